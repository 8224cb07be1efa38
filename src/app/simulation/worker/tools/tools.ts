import type { Work } from '../../../../core/cleaning/clean-attempts.ts';
import type { Session } from '../../../../core/cleaning/clean.ts';
import type { Run } from '../../../../core/drill/report.ts';
import type { ErrorExample } from '../../../../core/lesson/errors/entry.ts';
import { reproduceError } from '../../../../core/lesson/errors/play-example.ts';
import { measure } from '../../../../core/lesson/experiment/measure.ts';
import type { ExportFormat } from '../../../../core/lesson/export/export-session.ts';
import type { ProjectFacts } from '../../../../core/lesson/export/folder/project-folder.ts';
import type { Titles } from '../../../../core/lesson/export/titles.ts';
import type { StepRange } from '../../../../core/lesson/film/film-range.ts';
import type { Footage } from '../../../../core/lesson/film/footage.ts';
import { lessonRecording } from '../../../../core/lesson/run/lesson-recording.ts';
import { attachRunner } from '../../../../core/lesson/run/attach-runner.ts';
import { readClueValues, type ClueValue } from '../../../../core/lesson/incident/clues.ts';
import { learnerStartIndex, MILESTONES } from '../../../../core/lesson/incident/incident.ts';
import { findRisks, type Risk } from '../../../../core/lesson/incident/remarks.ts';
import type { Lesson } from '../../../../core/lesson/lesson-types.ts';
import { playNow } from '../../../../core/lesson/run/player.ts';
import { recordedLesson } from '../../../../core/lesson/draft/record.ts';
import { WorldMachines } from '../../../../core/lesson/run/world-machines.ts';
import type { MachineShape } from '../../../../core/world/cluster-shape.ts';
import type { Recording } from '../../../../core/world/recording.ts';
import { drillModule } from '../../../../core/world/swarmlab-program.ts';
import { tryAdding } from '../../../../core/world/try-adding.ts';
import { World } from '../../../../core/world/world.ts';
import type { Authoring } from '../../../../languages/en/authoring.ts';
import { folderOf, type Language } from '../../../../core/locale/languages.ts';
import { withRetry } from '../../../ui/loading/retry.ts';
import type { DrillUpdate, DrillRequest } from './drilling.ts';
import { continueReplay } from './grading.ts';
import { unpackRecording } from '../../../../classroom/progress/unpack.ts';
import { loadAllButDrill, loadModule } from '../lazy.ts';

const cleaning = () => withRetry(() => import('./cleaning.ts'));
const puzzles = () => withRetry(() => import('./puzzles.ts'));
const drillPictures = () => withRetry(() => import('../../../../core/drill/output/pictures.ts'));

/**
 * Worker functions that don't use the running simulation. They create their own worlds, so the page runs them in a
 * separate worker.
 */
const TOOLS = {
	/** Takes one measurement for an experiment. */
	measure,
	/** Plays some of a lesson's steps, for its film. */
	async lessonFootage(lesson: Lesson, range: StepRange): Promise<Footage> {
		const { shootLesson } = await withRetry(() => import('../../../../core/lesson/film/shoot-lesson.ts'));
		return playNow(shootLesson(lesson, range, new World(lessonRecording(lesson))));
	},
	/** Converts a recording to the Markdown draft of a lesson. */
	async recordedLesson(recording: Recording, language: Language): Promise<string> {
		const texts: unknown = await withRetry(
			() => import(`../../../../languages/${folderOf(language, 'authoring.ts')}/authoring.ts`)
		);
		return recordedLesson(recording, new World(recording), (texts as { authoring: Authoring }).authoring.recorded);
	},
	/** Returns the risks that remained when an incident's latest fix passed. Later inputs are ignored. */
	findRisks(lesson: Lesson, recording: Recording): Risk[] {
		const fixed = recording.inputs.findLastIndex((input) => input.type === 'step' && input.step === MILESTONES.fixed);
		const inputs = recording.inputs.slice(0, fixed);
		const world = new World({ ...recording, inputs });
		const runner = attachRunner(world, lesson);
		world.sim.runUntil(recording.inputs[fixed]!.t);
		return playNow(findRisks(runner, new WorldMachines(world)));
	},
	/** Reads the settings that caused an incident, as they were when the learner took over. */
	readClueValues(lesson: Lesson, recording: Recording): ClueValue[] {
		const arrival = learnerStartIndex(recording.inputs);
		const world = new World({ ...recording, inputs: recording.inputs.slice(0, arrival) });
		const machines = new WorldMachines(world);
		world.sim.runUntil(recording.inputs[arrival]!.t);
		return playNow(readClueValues(lesson.incident!.causes[0]!.clues ?? [], machines));
	},
	/**
	 * Returns a recording that reproduces an error. The outcome is omitted, because there's no earlier run to compare
	 * with.
	 */
	errorRecording(example: ErrorExample): Recording {
		const world = new World(example.start);
		reproduceError(example, world);
		const { outcome: _, ...recording } = world.recording();
		return recording;
	},
	/** Finds out whether a recording turns out the same with one more machine. */
	tryAdding: (recording: Recording, machine: MachineShape) => tryAdding(recording, machine, (of) => new World(of)),
	/** Continues this worker's fire drill until there is progress to report. */
	drillOn: async (request: DrillRequest): Promise<DrillUpdate> =>
		(await withRetry(() => import('./drilling.ts'))).drillOn(request),
	/** The diagrams of a drill's report. */
	appPicture: async (run: Run, stackText: string) => (await drillPictures()).appPicture(run, stackText),
	rolloutPicture: async (run: Run, service: string, stackText: string) =>
		(await drillPictures()).rolloutPicture(run, service, stackText),
	/** Lists the goals that a broken sandbox could have as a puzzle. */
	draftPuzzle: async (recording: Recording) => (await puzzles()).draftPuzzle(recording),
	/** Replays a puzzle's history in advance, for this worker's next `checkFix`. */
	prepareFix: async (recording: Recording) => (await puzzles()).prepareFix(recording),
	/** Returns what's still wrong with each of a puzzle's goals. */
	checkFix: async (recording: Recording) => (await puzzles()).checkFix(recording),
	/** Replays a learner's submitted recordings for grading. */
	continueReplay,
	/**
	 * Zips the learner's files.
	 * @param packed the recordings of other lessons, in their storage format
	 */
	ownFiles: async (recording: Recording, packed: readonly string[]) =>
		(await withRetry(() => import('./own-files.ts'))).ownFiles([
			...packed.map((text) => unpackRecording(text)),
			recording
		]),
	zippedFolder: async (recording: Recording, language: Language, facts: ProjectFacts) =>
		(await withRetry(() => import('./zipped-folder.ts'))).zippedFolder(recording, language, facts),
	/** Replaces the learner's passwords in a session's branches, except for the `kept` values. */
	cleanSessions: async (sessions: Session[], kept: readonly string[]) =>
		(await cleaning()).cleanedSessions(sessions, kept),
	/** Replaces the learner's passwords in a hand-in, except for the `kept` values. */
	cleanWork: async (work: Work[], kept: readonly string[]) => (await cleaning()).cleanedWork(work, kept),
	/** Exports a recording as a script, a transcript or an asciicast. */
	async exported(recording: Recording, form: ExportFormat, titles: Titles): Promise<string> {
		const { exportSession } = await withRetry(() => import('../../../../core/lesson/export/export-session.ts'));
		return exportSession(recording, (beginning) => new World(beginning), form, titles);
	}
};

export type Tools = typeof TOOLS;

/**
 * Runs a tool by name. Tools simulate synchronously, so all lazy modules are loaded first, except for the large and
 * rarely used drill module. If a tool turns out to need that module, it's loaded and the tool runs again.
 */
export async function runTool(name: keyof Tools, args: readonly unknown[]): Promise<unknown> {
	await loadAllButDrill();
	const run = async (): Promise<unknown> => await Reflect.apply(TOOLS[name], undefined, args);
	if (drillModule.isLoaded) return run();
	const first = run();
	await first.catch(() => {});
	if (!drillModule.wasAwaited) return first;
	await loadModule(drillModule);
	return run();
}
