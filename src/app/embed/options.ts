import { parseRemoteLessonHash } from '../page/routing/remote-lesson.ts';
import { readCluster } from './cluster.ts';

const VIEWS = ['both', 'diagram', 'terminal', 'lesson'] as const;
const CONTROLS = ['timeline', 'faults', 'reset', 'share'] as const;
/** Without any wishes. */
const USUAL_CONTROLS = /* @__PURE__ */ CONTROLS.slice(0, 3);

/** Names in the address of a frame, and of the attributes of `<swarm-lab>`. */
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
	'sync',
	'progress'
] as const;

/** What somebody wants to have embedded. */
export interface EmbedOptions {
	/** ID of the lesson, or the address of its file on another site; '' for a sandbox. */
	lesson: string;
	/** Number of an incident's variant; '' for any. */
	variant: string;
	/** The fire drill, instead of a sandbox. */
	drill: boolean;
	/** IDs of the first and the last step to show; '' where the lesson begins and ends. */
	steps: { first: string; last: string };
	/** The machines of a sandbox. */
	cluster: { managers: number; workers: number };
	/** Machines whose terminals are offered, as machine-names.ts reads them; [] for all. */
	nodes: readonly string[];
	/** A link that somebody has shared, after `#/session/`; '' for none. */
	state: string;
	/** Opens at an earlier moment: the number of an event, or the ID of a step that had been entered; '' for the end. */
	at: string;
	view: (typeof VIEWS)[number];
	/** Names of diagrams, the first of which is in view; [] for those of the lesson. */
	panels: readonly string[];
	controls: ReadonlySet<(typeof CONTROLS)[number]>;
	/** Nobody can type: the steps' commands are played instead. */
	readonly: boolean;
	/** Embeds that have the same text here share a cluster; '' for none. */
	sync: string;
	/** The page around it hears how far the reader gets, and the reader can continue another day. */
	progress: boolean;
}

/** @param search the part of the address that begins with a question mark */
export function readOptions(search: string): EmbedOptions {
	const given = new URLSearchParams(search);
	const text = (name: string): string => given.get(name)?.trim() ?? '';
	const words = (name: string): string[] =>
		text(name)
			.split(/[\s,]+/)
			.filter(Boolean);
	const [first = '', last = first] = (text('steps') || text('step')).split('..').map((id) => id.trim());
	const controls = words('controls');
	const drill = given.has('drill') && !text('lesson') && !text('state');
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
		controls: new Set(given.has('controls') ? CONTROLS.filter((name) => controls.includes(name)) : USUAL_CONTROLS),
		readonly: given.has('readonly'),
		sync: given.has('sync') && !drill ? `${text('sync')} ${text('page')}`.trim() : '',
		progress: given.has('progress')
	};
}
