import type { Component } from 'svelte';
import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { ShapeOf } from '../../../core/view/machine-mark.ts';
import { raftView } from '../../../core/view/raft/raft.ts';
import { replicasView } from '../../../core/view/replicas/replicas.ts';
import { replicasText } from '../../../languages/narration/replicas-text.ts';
import { raftText, type TextAlternative } from '../../../languages/narration/text-alternative.ts';
import type { Language } from '../../../core/locale/languages.ts';
import type { DrawingProps } from './diagram-props.ts';
import Raft from './raft/Raft.svelte';
import RaftDiagram from './raft/RaftDiagram.svelte';
import Replicas from './replicas/Replicas.svelte';
import ReplicasDiagram from './replicas/ReplicasDiagram.svelte';
import { ICONS } from '../../ui/icons/icons.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import type { DiagramProps } from './diagram.ts';

interface DiagramRow {
	/** SVG path of the diagram's icon, in the same format as ui/icons/icons.ts. */
	icon: string;
	/** The components that render the diagram. Most diagrams are loaded lazily, because most users never open them. */
	parts: DiagramModule | Lazy<DiagramModule>;
}

export interface DiagramModule {
	/** The component that renders the diagram on the page, at any size or as text. */
	Page: Component<DiagramProps>;
	/** How to print the diagram, or undefined if it can't be printed. */
	printable: Printable | undefined;
}

/** The functions and the component that are needed to print a snapshot of a diagram with a one-sentence summary. */
export interface Printable<View = unknown> {
	view(cluster: ClusterView, shapeOf: ShapeOf): View;
	/** Returns true if the view model has anything to draw. */
	hasContent(view: View): boolean;
	textAlternative(view: View, language: Language): TextAlternative;
	Drawing: Component<DrawingProps<View>>;
}

/** Erases the view model's type, so that all diagrams fit into one table. */
export const asPrintable = <View>(parts: Printable<View>): Printable => parts as unknown as Printable;

const screenOnly = (load: () => Promise<{ default: DiagramModule['Page'] }>): Lazy<DiagramModule> =>
	new Lazy(async () => ({ Page: (await load()).default, printable: undefined }));

/**
 * The lazily loaded Ingress diagram. It's exported because any lesson's printout may need it for steps that send
 * requests.
 */
export const INGRESS = new Lazy<DiagramModule>(async () => {
	const { Page, print } = await import('./ingress/ingress.ts');
	return { Page, printable: asPrintable(print) };
});

/**
 * All diagrams, by key. The keys and the order of the tabs are defined in core/lesson/lesson-types.ts, and the display
 * names in src/languages.
 */
export const DIAGRAMS: Readonly<Record<DiagramName, DiagramRow>> = {
	replicas: {
		icon: ICONS.replicas,
		parts: {
			Page: Replicas,
			printable: asPrintable({
				view: replicasView,
				hasContent: ({ inSwarm }) => inSwarm,
				textAlternative: replicasText,
				Drawing: ReplicasDiagram
			})
		}
	},
	raft: {
		icon: 'M8 1.5 10.2 2.75v2.5L8 6.5 5.8 5.25v-2.5zM4 8.75 6.2 10v2.5L4 13.75 1.8 12.5V10zM12 8.75 14.2 10v2.5L12 13.75 9.8 12.5V10z',
		parts: {
			Page: Raft,
			printable: asPrintable({
				view: raftView,
				hasContent: ({ managers }) => managers.length > 0,
				textAlternative: raftText,
				Drawing: RaftDiagram
			})
		}
	},
	ingress: {
		icon: 'M1.75 8h5M6.75 8c3 0 2.25-4.25 6-4.25M6.75 8c3 0 2.25 4.25 6 4.25M6.75 8h6.5M11.5 2.5l1.5 1.25-1.5 1.25M11.5 11l1.5 1.25-1.5 1.25',
		parts: INGRESS
	},
	app: {
		icon: 'M1.5 6h4v4h-4zM10.5 2h4v4h-4zM10.5 10h4v4h-4zM5.5 8C8.5 8 7.5 4 10.5 4M5.5 8c3 0 2 4 5 4',
		parts: new Lazy(async () => {
			const { Page, print } = await import('./app/app.ts');
			return { Page, printable: asPrintable(print) };
		})
	},
	messages: {
		icon: 'M3 1.75v12.5M13 1.75v12.5M3.5 4.25l9 2M10.5 4.25l2 2-2.5 1M12.5 9.75l-9 2M5.5 9.75l-2 2 2.5 1',
		parts: screenOnly(() => import('./messages/Messages.svelte'))
	},
	networks: {
		icon: 'M1.5 8h13M4.5 8V5.25M11.5 8V5.25M8 8v2.75M2.75 2h3.5v3.25h-3.5zM9.75 2h3.5v3.25h-3.5zM6.25 10.75h3.5V14h-3.5z',
		parts: new Lazy(async () => {
			const { Page, print } = await import('./networks/networks.ts');
			return { Page, printable: asPrintable(print) };
		})
	},
	rollout: {
		icon: 'M1.75 2.5h7v3h-7zM6.25 7.5h8v3h-8zM1.75 13.5h12.5',
		parts: new Lazy(async () => {
			const { Page, print } = await import('./rollout/rollout.ts');
			return { Page, printable: asPrintable(print) };
		})
	},
	classic: {
		icon: 'M8 5.1 10.5 6.55v2.9L8 10.9 5.5 9.45v-2.9zM1.25 6.75h1.75v2.5H1.25zM12.75 2h2v2h-2zM12.75 7h2v2h-2zM12.75 12h2v2h-2z',
		parts: screenOnly(() => import('./classic/Classic.svelte'))
	},
	schedule: {
		icon: 'M1.5 4h5.25M1.5 8h12.75M1.5 12h8.25M7 2.75v2.5M10 10.75v2.5M12 5.75 14.25 8 12 10.25',
		parts: screenOnly(() => import('./classic/Schedule.svelte'))
	},
	discovery: {
		icon: 'M2.5 3.25h11v9.5h-11zM2.5 6.4h11M2.5 9.6h11M4.75 4.85h.5M4.75 8h.5M4.75 11.2h.5',
		parts: screenOnly(() => import('./classic/Discovery.svelte'))
	}
};

/**
 * Returns a diagram's components, or undefined while they're loading. Reactive callers run again when loading finishes.
 */
export function diagramModule(name: DiagramName): DiagramModule | undefined {
	const { parts } = DIAGRAMS[name];
	return parts instanceof Lazy ? parts.current : parts;
}
