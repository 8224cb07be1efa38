import type { Component } from 'svelte';
import type { DiagramName } from '../../core/lesson/lesson-types.ts';
import type { Area } from '../saving/desk.ts';

/** What's in view around the lesson, and what's open above it. */
export class Workspace {
	/** The large diagram. */
	focus = $state<DiagramName>('replicas');
	area = $state<Area>('lesson');
	/** On a phone that lies on its side the lesson takes the diagram's place when asked for. */
	lessonAside = $state(false);
	enlarged = $state<'terminal' | 'diagram' | undefined>();
	keysOpen = $state(false);
	/** The search, while it's open, with what was typed before it had loaded. */
	search = $state.raw<{ Dialog: Component<{ typed: string }>; typed: string } | undefined>();
	/** What H does: the step in view says so. */
	onHint: (() => void) | undefined;
}
