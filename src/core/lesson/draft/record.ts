import { isSameLocation, withWholeFiles } from '../../world/file-inputs.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { Recording } from '../../world/recording.ts';
import type { World } from '../../world/world.ts';
import { shellQuote } from '../../formats/shell-quote.ts';
import { changeOf, type Edit } from '../files/describe-edit.ts';
import { trackEditor } from '../files/track-editor.ts';
import type { Action } from '../lesson-types.ts';
import { clusterYaml, withLessonNames } from './draft-machines.ts';
import { skeleton, type SkeletonStep } from './skeleton.ts';
import { takeSnapshot, type Snapshot } from '../snapshot/snapshot.ts';
import { suggestGoals, type GoalTexts } from './suggest.ts';

/** The most commands to put into one step. */
const COMMANDS_PER_STEP = 3;
/** Pauses shorter than `least` are ignored as typing time. Longer pauses are capped at `most`. */
const PAUSE_MS = { least: 2000, most: 60_000 } as const;

/** A command, a fault or a saved file, with the state of the cluster just before it. */
interface RecordedAction {
	action: Action;
	at: number;
	endedAt: number;
	before: Snapshot;
	edit?: Edit;
}

/** Placeholder texts for a lesson draft that is generated from a recording. */
export interface RecordedTexts {
	title: string;
	summary: string;
	step: (n: number) => string;
	prose: string;
	/** The separator between two goals. */
	semicolon: string;
	goals: GoalTexts;
}

/**
 * Replays a recording and generates a lesson draft in Markdown. Each change in the cluster ends a step and becomes that
 * step's goal.
 * @param world the recording's world, not yet run
 */
export function recordedLesson(recording: Recording, world: World, texts: RecordedTexts): string {
	const { view, sim } = world;
	const recorded: RecordedAction[] = [];
	const recordAction = (action: Action): RecordedAction => ({
		action,
		at: sim.now,
		endedAt: sim.now,
		before: takeSnapshot(view)
	});
	// Create the machines' initial files in the first step, because a draft has no `files` folder.
	for (const { executable, ...file } of recording.cluster.files ?? []) {
		recorded.push(recordAction(actionOf({ ...file, before: undefined })));
		if (executable)
			recorded.push(recordAction({ type: 'command', node: file.machine, text: `chmod +x ${shellQuote(file.path)}` }));
	}
	const editors = new Map<RecordedAction, ReturnType<typeof trackEditor>>();
	/** The commands as they were typed. */
	const lines = new Map<RecordedAction, string>();
	sim.trace.listen((event) => {
		if (event.type === 'fault') {
			recorded.push(recordAction({ type: 'fault', text: event.text }));
		} else if (event.type === 'command' && !event.line.startsWith('fault ')) {
			recorded.push(
				recordAction({ type: 'command', node: event.where, text: withTokenPlaceholders(event.line, view) })
			);
			lines.set(recorded.at(-1)!, event.line);
			editors.set(recorded.at(-1)!, trackEditor(world, event.where, event.line));
		} else if (event.type === 'command.end') {
			const ended = recorded.findLast(
				(one) => one.action.type === 'command' && one.action.node === event.where && lines.get(one) === event.line
			);
			if (!ended) return;
			ended.endedAt = sim.now;
			editors.get(ended)?.((edit) => {
				if (edit) ended.action = actionOf(edit);
				else recorded.splice(recorded.indexOf(ended), 1);
			});
		}
	});
	for (const input of withWholeFiles(recording.inputs, recording.cluster)) {
		if (input.type !== 'file') continue;
		const { machine, path, text } = input;
		if (input.t > sim.now) sim.runUntil(input.t - 1);
		if (!world.machine(machine).isOn) continue;
		// Merge consecutive saves of the same file, because the editor autosaves about once a second.
		const last = recorded.at(-1)?.edit;
		const earlier = last && isSameLocation(last, input) ? recorded.pop() : undefined;
		const edit = { machine, path, text, before: earlier ? last?.before : world.readFile(machine, path) };
		if (edit.text !== edit.before) recorded.push({ ...recordAction(actionOf(edit)), at: earlier?.at ?? sim.now, edit });
	}
	sim.runUntil(recording.end);
	const steps = groupIntoSteps(recorded, takeSnapshot(view), texts.goals).map(
		({ actions, before, after }, i): SkeletonStep => {
			const goals = suggestGoals(before, after, texts.goals);
			const step: SkeletonStep = { id: `step-${i + 1}`, title: texts.step(i + 1), prose: texts.prose, actions };
			if (goals.length === 0) return step;
			return {
				...step,
				checks: [
					{
						goal: goals.map(({ goal }) => goal).join(texts.semicolon),
						that: goals.map(({ that }) => that).join(' && ')
					}
				]
			};
		}
	);
	const { title, summary } = texts;
	const draft = skeleton({
		title,
		summary,
		source: 'sandbox',
		minutes: 10,
		era: recording.era,
		cluster: clusterYaml(recording),
		steps
	});
	return withLessonNames(draft, recording.cluster);
}

/** Replaces the swarm's join tokens, because a lesson's swarm may have others. */
function withTokenPlaceholders(line: string, view: ClusterView): string {
	const swarm = view.bestStore()?.swarm;
	return line.replace(/SWMTKN-[\w-]+/g, (token) =>
		token === swarm?.workerToken ? '{{worker-token}}' : token === swarm?.managerToken ? '{{manager-token}}' : token
	);
}

/** Converts a file edit to a diff action. Falls back to a command that writes the whole file. */
export function actionOf(edit: Edit): Action {
	const change = changeOf(edit);
	if (change) return { type: 'change', ...change };
	const text = edit.text.replace(/(?<=[^\n])$/, '\n');
	let end = 'EOF';
	while (text.includes(end)) end += '_';
	return { type: 'command', node: edit.machine, text: `cat > ${shellQuote(edit.path)} <<'${end}'\n${text}${end}` };
}

function groupIntoSteps(
	recorded: readonly RecordedAction[],
	end: Snapshot,
	goals: GoalTexts
): { actions: Action[]; before: Snapshot; after: Snapshot }[] {
	const steps: { actions: Action[]; before: Snapshot; after: Snapshot }[] = [];
	let open: { actions: Action[]; before: Snapshot; shown: number } | undefined;
	recorded.forEach((entry, i) => {
		const next = recorded[i + 1];
		const after = next?.before ?? end;
		open ??= { actions: [], before: entry.before, shown: 0 };
		open.actions.push(entry.action);
		open.shown++;
		const pause = next ? next.at - entry.endedAt : 0;
		const hasChanged = suggestGoals(open.before, after, goals).length > 0;
		if (pause >= PAUSE_MS.least)
			open.actions.push({ type: 'wait', ms: Math.ceil(Math.min(pause, PAUSE_MS.most) / 1000) * 1000 });
		if (hasChanged || open.shown === COMMANDS_PER_STEP || !next) {
			steps.push({ actions: open.actions, before: open.before, after });
			open = undefined;
		}
	});
	return steps;
}
