// Handles the host page's calls that play code blocks: `block` (from a live post) and `play` (from `<swarm-lab for>`).
import type { PlayedAction } from '../../../post/play/play-action.ts';
import type { ActionResult, PostAction } from '../../../post/post-types.ts';
import type { Notice } from '../../state/notices.svelte.ts';
import type { EmbedState, Lab } from '../embed-state.svelte.ts';
import { actionsIn } from './actions-in.ts';
import { BlockPlayer } from './block-player.ts';
import { readBlock } from './read-block.ts';
import { PANEL_TEXTS } from './texts.ts';

const players = new WeakMap<Lab, BlockPlayer>();
/**
 * The notice about the last failed action, which is dismissed when the next block starts. Setup failures aren't stored
 * here: they affect later blocks, so their notice stays.
 */
let transientNotice: Notice | undefined;

export function playBlock(app: EmbedState, lab: Lab, call: Record<string, unknown>): Promise<ActionResult[]> {
	const names = lab.session.shape?.machines.map(({ name }) => name) ?? [];
	const block = readBlock(call, names);
	if (app.notices.note === transientNotice) app.notices.note = undefined;
	return playerOf(app, lab)
		.play(block)
		.finally(() => app.saveInHost());
}

export async function playCode(app: EmbedState, lab: Lab, code: string): Promise<void> {
	const { machines, terminals } = lab.session;
	const actions = actionsIn(code, machines, terminals.shown);
	if (actions.length === 0) return app.notices.show(PANEL_TEXTS[app.settings.language].noCommands);
	try {
		await playerOf(app, lab).play({ actions, setup: [], isHurried: true });
	} catch (error) {
		// Ignore the error if the lab was reset, or has stopped and already shows the reason.
		if (!lab.closed.signal.aborted && !lab.session.stopped) throw error;
	}
}

function playerOf(app: EmbedState, lab: Lab): BlockPlayer {
	const { session, tap, closed, memory } = lab;
	const { requests } = app;
	const player =
		players.get(lab) ??
		new BlockPlayer(session, tap, closed.signal, memory, {
			ask: requests && ((question) => requests.send(question)),
			onProgress(progress) {
				lab.progress = progress;
				if (progress) session.changed();
			},
			onPrepared() {
				session.time.givenInputs = session.inputs.length;
				app.saveInHost();
				if (requests) app.emit({ type: 'prepared' });
			},
			onMachine: (machine) => session.terminals.show(machine),
			onFailure(action, result, isSetup) {
				if (app.isPost) app.workspace.showTerminal();
				const note = failureNotice(app, action, result, isSetup);
				if (!note) return;
				app.notices.note = note;
				if (!isSetup) transientNotice = note;
			},
			onError: (error) => app.reportError(PANEL_TEXTS[app.settings.language].broken, error)
		});
	players.set(lab, player);
	return player;
}

/** Returns the notice for a failed action, or undefined if the terminal output already explains the failure. */
function failureNotice(
	app: EmbedState,
	action: PostAction,
	result: PlayedAction,
	isSetup: boolean
): Notice | undefined {
	const t = PANEL_TEXTS[app.settings.language];
	const { reason, problem, remark, ranOn: machine = action.machine } = result;
	let text = '';
	if (reason === 'off' || reason === 'busy') text = t[reason](machine);
	else if (reason === 'syntax') text = t.syntax;
	else if (remark === 'missing') text = t.nothingFits(action.text);
	else if (action.type === 'file') text = t.notSaved(action.name, problem ?? '');
	if (isSetup) return { tone: 'bad', title: t.setupFailed, text: text || t.seeTerminal(machine) };
	return text ? { tone: 'bad', title: '', text } : undefined;
}
