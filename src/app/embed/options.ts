import { parseRemoteLessonHash } from '../routing/remote-lesson.ts';
import { readCluster } from './cluster.ts';

const VIEWS = ['both', 'diagram', 'terminal', 'lesson'] as const;
const CONTROLS = ['timeline', 'faults', 'commands', 'reset', 'share'] as const;
/** The controls shown if the `controls` option isn't set. */
const DEFAULT_CONTROLS = /* @__PURE__ */ CONTROLS.slice(0, 4);

/** The option names, used both as `<swarm-lab>` attributes and as query parameters of the frame. */
export const OPTIONS = [
	'lesson',
	'figure',
	'variant',
	'drill',
	'step',
	'steps',
	'cluster',
	'nodes',
	'state',
	'at',
	'view',
	'panels',
	'controls',
	'readonly',
	'watch',
	'sync',
	'progress'
] as const;

export interface EmbedOptions {
	/** ID of the lesson, or the address of its file on another site; '' for a sandbox. */
	lesson: string;
	/** The variant number of an incident lesson, or '' for any variant. */
	variant: string;
	/** True to show the fire drill instead of a sandbox. */
	drill: boolean;
	/** IDs of the first and last steps to show. '' means the lesson's first or last step. */
	steps: { first: string; last: string };
	/** The machines of a sandbox. */
	cluster: { managers: number; workers: number };
	/** The machines that get a terminal tab, by name or role (see machine-names.ts). Empty means all machines. */
	nodes: readonly string[];
	/** The part of a share link after `#/session/`, or '' if there is none. */
	state: string;
	/** The point in history to show initially: an event number, a step ID, or '' for the present. */
	at: string;
	view: (typeof VIEWS)[number];
	/** Names of the diagrams to offer. The first is shown initially. If empty, the lesson's diagrams are used. */
	panels: readonly string[];
	controls: ReadonlySet<(typeof CONTROLS)[number]>;
	/** True if readers can't type. The steps' commands are played for them instead. */
	readonly: boolean;
	/** True if the lesson plays itself. */
	watch: boolean;
	/** Embeds with the same non-empty value share a cluster. */
	sync: string;
	/** True if the reader's progress is saved, and reported to the host page. */
	progress: boolean;
}

/** @param search the URL's query string, including the `?` */
export function readOptions(search: string): EmbedOptions {
	const params = new URLSearchParams(search);
	const text = (name: string): string => params.get(name)?.trim() ?? '';
	const words = (name: string): string[] =>
		text(name)
			.split(/[\s,]+/)
			.filter(Boolean);
	const [first = '', last = first] = (text('steps') || text('step')).split('..').map((id) => id.trim());
	const controls = words('controls');
	const drill = params.has('drill') && !text('lesson') && !text('state');
	return {
		lesson: parseRemoteLessonHash(`#/from/${text('lesson')}`)?.lesson ?? text('lesson'),
		variant: text('variant'),
		drill,
		steps: { first, last },
		cluster: readCluster(text('cluster')),
		nodes: words('nodes'),
		state: text('state').replace(/^.*#?\/session\//, ''),
		at: text('at'),
		view: VIEWS.find((view) => view === text('view')) ?? 'both',
		panels: words('panels'),
		controls: new Set(params.has('controls') ? CONTROLS.filter((name) => controls.includes(name)) : DEFAULT_CONTROLS),
		readonly: params.has('readonly'),
		// Watch starts new machines, which would replace a cluster that other labs share.
		watch: params.has('watch') && !params.has('sync'),
		sync: params.has('sync') && !drill ? `${text('sync')} ${text('page')}`.trim() : '',
		progress: params.has('progress')
	};
}
