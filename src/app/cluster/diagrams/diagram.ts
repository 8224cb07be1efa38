import type { Component } from 'svelte';
import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import type { ClusterView, SeenEvent } from '../../../core/view/cluster.ts';
import type { Moment, StillOf } from '../../../core/view/moments/story.ts';
import type { Subject } from '../../../core/view/subject.ts';
import type { Language } from '../../../core/locale/languages.ts';
import type { Live } from './diagram-props.ts';
import { diagramModule } from './diagram-table.ts';

/** Props of every diagram's top-level component. */
export interface DiagramProps {
	/**
	 * Holds the cluster state. The cluster is mutated in place, so the parent passes either a new holder after each change
	 * or one with a reactive getter. Read `source.cluster` in each `$derived` that uses it.
	 */
	source: { readonly cluster: ClusterView };
	/** The current virtual time, in ms. */
	now: number;
	/** Virtual seconds per real second. Animations are turned off at a speed of 10 or more. */
	speed: number;
	playing: boolean;
	/** How to render the diagram: at full size ('full'), as a wide strip ('low'), or as tables ('text'). */
	form: 'full' | 'low' | 'text';
	/** True if the panel is so narrow that the diagram must use its phone layout. */
	narrow: boolean;
	language: Language;
	/** All simulated machines, in order. `role` selects the shape of a machine's icon while it isn't in a swarm. */
	machines: readonly { name: string; address: string; role: 'manager' | 'worker' }[];
	/** True if the Replicas diagram should also show the images on nodes and in registries. */
	images?: boolean;
	/** True if the Raft diagram should also show each manager's log. */
	log?: boolean;
	/** True if the Raft diagram should also show each manager's own view of the cluster. */
	beliefs?: boolean;
	/** True if the Raft diagram should show what each machine's disk gives away, instead of timers and messages. */
	disks?: boolean;
	/** Set while `source` is a moment of a story. */
	still?: StillOf<ClusterView> | undefined;
	/** The moments of the current story that have only just happened, for the live diagram to point out. */
	recent?: readonly Moment[] | undefined;
	/** Without this, nothing travels, and the diagram only shows results. */
	live?: Live | undefined;
	/** What to draw large. Without it, nothing is preferred. */
	subject?: Subject | undefined;
	/** True while a prediction is open. The diagram then shows its premises, but nothing that follows from them. */
	isAsked?: boolean;
	/** True until a puzzle's first attempt. The diagram then shows what fails, but not why. */
	hidesDiagnosis?: boolean;
	/** False on a page that shows no commands. */
	hasTerminal?: boolean;
	/** Subscribes to new batches of trace events, for animations. Returns a function that unsubscribes. */
	watch: (watcher: (events: readonly SeenEvent[]) => void) => () => void;
	/**
	 * Called when an element is hovered or focused, with the sequence number of the trace event to explain. Called with
	 * undefined when the pointer or focus leaves.
	 */
	onpick: (seq: number | undefined) => void;
	/**
	 * Called on click, Enter or Shift+F10 to open a machine's menu next to `mark`. The focus returns to `mark` when the
	 * menu closes.
	 */
	onmenu: (machine: string, mark: Element) => void;
	/** Returns the lesson's current step, even while `source` shows an earlier time. */
	presentStep?: () => number;
	/** Called to seek to the virtual time `t`. */
	onlook?: ((t: number) => void) | undefined;
}

/** Returns a diagram's top-level component, or undefined while it's loading. */
export function diagramComponent(name: DiagramName): Component<DiagramProps> | undefined {
	return diagramModule(name)?.Page;
}
