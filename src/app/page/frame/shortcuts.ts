import { flushSync, tick } from 'svelte';
import { diagramOfKey } from '../../../core/lesson/lesson-types.ts';
import { CLUSTER_VIEWS, viewsFor } from '../../cluster/views/lazy.ts';
import { openSearch } from '../../course/search/open-search.ts';
import { altShortcut, hasOptionKey, isComposing, isGlobalKey, typedCharacter } from '../../ui/dom/keyboard.ts';
import type { AppState } from '../../state/app-state.svelte.ts';
import { paneCycle } from './pane-cycle.ts';
import { typingToTerminal } from './typing.ts';

// Maps Alt shortcuts to the panes that they focus. Alt+D, Alt+E, Alt+F and Alt+Space are reserved by the browser or the
// window manager.
const ids = { L: 'lesson', G: 'diagram', M: 'time', W: 'explanation' } as const;

/** Matches the keys that have a shortcut with Alt. */
const SHORTCUT = /^(?:[1-7BGHJLMOPTWXZ,./?[\]]|PageUp|PageDown)$/;
const MODIFIERS = ['Shift', 'Control', 'Alt', 'AltGraph', 'Meta'];

type Pane = (typeof ids)[keyof typeof ids];

/** Opens a pane if it's closed, and focuses it once it has rendered. */
export function focusPane(app: AppState, pane: Pane): void {
	if (!document.getElementById(pane)) open(app, pane);
	flushSync();
	const focus = (): void => document.getElementById(pane)?.focus();
	if (pane === 'lesson' || viewsFor(app.session, app.settings.language)) focus();
	else
		void CLUSTER_VIEWS.request()
			.then(tick)
			.then(focus, () => {});
}

function open({ workspace, session }: AppState, pane: Pane): void {
	if (!session) return;
	if (pane === 'time') workspace.setOpen('timeline', true);
	else if (pane === 'lesson') workspace.showLesson();
	else {
		workspace.showDiagram();
		workspace.area = 'diagram';
	}
}

/**
 * Returns the handler for keys pressed outside text fields, and for the keys that turn the step or leave a pane.
 * While a cluster is shown, shortcuts require Alt, and other typing goes to the terminal.
 * That includes what is typed with Option or AltGr.
 * @param hasTerminal returns false if there is no terminal to type into
 * @param hasSearch false in an embed, whose host page may have a search of its own
 */
export function shortcuts(
	app: AppState,
	hasTerminal = (): boolean => true,
	hasSearch = true
): (event: KeyboardEvent) => void {
	const type = typingToTerminal(app);
	const nextPane = paneCycle(app, hasTerminal);
	/** True after Alt+T, when the next digit selects a terminal. */
	let isChoosingTerminal = false;
	return (event) => {
		if (isTextInput(event.target) && !isGlobalKey(event)) return;
		if (!isComposing(event) && handle(event)) event.preventDefault();
	};

	function handle(event: KeyboardEvent): boolean {
		const { session, workspace } = app;
		const { key, ctrlKey, metaKey } = event;
		if (key === 'Escape' && workspace.enlarged) {
			workspace.enlarged = undefined;
			return false;
		}
		if (isUndo(event) && session) {
			void (event.shiftKey ? session.time.redo() : session.time.undo());
			return true;
		}
		if (event.defaultPrevented || MODIFIERS.includes(key)) return false;
		if (document.querySelector('dialog[open], [role=menu]')) return false;
		const name = altShortcut(event);
		const typed = typedCharacter(event);
		if (!session || !['lesson', 'sandbox'].includes(app.router.route.page)) {
			const wanted = name ?? (app.settings.singleKeys ? typed : undefined);
			return (wanted === '/' || wanted === '?') && runShortcut(wanted);
		}
		const machine = isChoosingTerminal ? session.machines[Number(name ?? typed) - 1] : undefined;
		isChoosingTerminal = false;
		if (machine) {
			app.openTerminal(machine.name);
			return true;
		}
		if (name !== undefined && SHORTCUT.test(name)) return runShortcut(name, event.target as Element);
		if (metaKey || (ctrlKey && typed === undefined)) return false;
		if (key === 'End' || key === 'Escape') return runShortcut(key);
		// Option also types on the keys that have no shortcut.
		return hasTerminal() && (name === undefined || hasOptionKey()) && type(event);
	}

	function runShortcut(key: string, target?: Element): boolean {
		const { session } = app;
		switch (key) {
			case 'P':
				if (!session) return false;
				if (session.playback.isRunning) session.playback.pause();
				else session.playback.play();
				return true;
			case ',':
				void session?.time.step(-1);
				return session !== undefined;
			case '.':
				session?.playback.stepEvent();
				return session !== undefined;
			case 'End':
			case 'Escape':
				if (!session?.facts.pastView && !session?.selection.still) return false;
				void session.time.toNow();
				return true;
			case '[':
			case 'PageUp':
				return turn(-1);
			case ']':
			case 'PageDown':
				return turn(1);
			case 'X':
				app.settings.setAsText(!app.settings.asText);
				return true;
			case 'Z':
				app.workspace.enlarged = app.workspace.enlarged
					? undefined
					: target?.closest?.('#terminal, #editor')
						? 'terminal'
						: 'diagram';
				return true;
			case 'O':
				if (!session) return false;
				app.workspace.showTerminal();
				session.files.show();
				return true;
			case 'J':
				nextPane();
				return true;
			case 'T':
				isChoosingTerminal = true;
				return true;
			case 'H':
				if (!app.workspace.onHint && app.workspace.step()) flushSync(() => open(app, 'lesson'));
				app.workspace.onHint?.();
				return app.workspace.onHint !== undefined;
			case 'B': {
				if (!document.getElementById('diagram')) flushSync(() => open(app, 'diagram'));
				const broken = document.querySelector<HTMLElement>('[data-key=B]');
				broken?.click();
				return broken !== null;
			}
			case 'L':
			case 'G':
			case 'M':
			case 'W':
				focusPane(app, ids[key]);
				return true;
			case '/':
				if (hasSearch) void openSearch(app);
				return hasSearch;
			case '?':
				app.workspace.keysOpen = true;
				return true;
			default: {
				const diagram = diagramOfKey(session?.shape, key);
				if (!diagram) return false;
				app.workspace.choose(diagram);
				app.workspace.showDiagram();
				return true;
			}
		}
	}

	/** Does what the lesson's Back or Next button does. The lesson has to be visible, because Next may refuse. */
	function turn(by: 1 | -1): boolean {
		if (!app.workspace.onTurn && app.workspace.step()) flushSync(() => open(app, 'lesson'));
		app.workspace.onTurn?.(by);
		return app.workspace.onTurn !== undefined;
	}
}

/** Returns true if `target` handles keys itself, as text fields and terminals do. */
function isTextInput(target: EventTarget | null): boolean {
	return (
		target instanceof Element &&
		target.closest('input:not([type=checkbox], [type=radio]), textarea, select, [contenteditable], .xterm') !== null
	);
}

/** Returns true for Ctrl+Z or ⌘Z, with or without Shift (Redo). */
const isUndo = ({ key, ctrlKey, metaKey, altKey }: KeyboardEvent): boolean =>
	key.toLowerCase() === 'z' && (ctrlKey || metaKey) && !altKey;
