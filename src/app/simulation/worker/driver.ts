import type { ClusterView } from '../../../core/view/cluster.ts';
import type { StackFinding } from '../../../core/docker/compose/check.ts';
import type { DeployedStack } from '../../../core/drill/deployed-stack.ts';
import type { DrillResult } from '../../../core/drill/command.ts';
import type { Difference, Visible } from '../../../core/lesson/compare/difference.ts';
import type { BlameTrial, Verdict } from '../../../core/lesson/guide/blame-trial.ts';
import type { Problem } from '../../../core/view/diagnosis/problem.ts';
import type { Future } from '../../../core/lesson/guide/look-ahead.ts';
import type { StepRun } from '../../../core/lesson/guide/solution-run.ts';
import { MILESTONES } from '../../../core/lesson/incident/incident.ts';
import type { FixReport } from '../../../core/lesson/incident/test-fix.ts';
import type { Lesson } from '../../../core/lesson/lesson-types.ts';
import type { TrialList } from '../../../core/lesson/report/trial.ts';
import { TEST_MARKS } from '../../../core/lesson/run/test-marks.ts';
import type { TestFailure } from '../../../core/lesson/run/test-step.ts';
import type { Question } from '../../../core/sandbox/answer.ts';
import type { Chip, ChipRequest } from '../../../core/world/chips.ts';
import type { PageRequest, PageResult } from '../../../core/world/world.ts';
import type { Input, Recording } from '../../../core/world/recording.ts';
import type { FileChange } from '../../../core/world/file-changes.ts';
import { HOME, type FileLocation } from '../../../core/world/file-inputs.ts';
import { filesIn, peekFile, type SaveFailure, type FileContent } from '../../../core/world/machine-files.ts';
import { withRetry } from '../../ui/loading/retry.ts';
import type { Host } from './host.ts';
import { lastUndoableAction, type UndoableAction } from '../../../core/lesson/guide/undoable-action.ts';
import type { SeekRequest, HashedRecording, PastState, RunResult, StartRequest, ToWorker } from './protocol.ts';
import type { MachineInfo } from '../../../common/machine-info.ts';
import type { WorldFactory, WorldApi } from './world-api.ts';
import { playToStep, replay } from './fast-forward.ts';
import { Pacer } from './pacer.ts';
import type { Ending, Topic } from '../../../core/view/slow-motion.ts';
import type { TestFootage, TestRecord } from './test-record.ts';
import { TimeTravel } from './time-travel.ts';
import type { FilmedAnswer } from './what-if-copy.ts';

const loadTests = () => withRetry(() => import('./test-copy.ts'));

/** The worker's API for one simulation. The page calls the public methods by name, through `Source.call`. */
export class Driver {
	private readonly pacer: Pacer;
	private readonly timeTravel: TimeTravel;
	private script: Lesson | undefined;
	private lastTest: TestRecord | undefined;

	constructor(
		private readonly load: (start: StartRequest) => WorldFactory | Promise<WorldFactory>,
		private readonly host: Host
	) {
		this.pacer = new Pacer(host, () => this.timeTravel.follow());
		this.timeTravel = new TimeTravel(this.pacer, host);
	}

	/** Starts a new simulation, replacing the current one. All later frames belong to the new simulation. */
	async start(start: StartRequest): Promise<MachineInfo[]> {
		const opening = this.open(start);
		this.pacer.opening = opening;
		try {
			return await opening;
		} finally {
			if (this.pacer.opening === opening) this.pacer.opening = undefined;
		}
	}

	private async open(start: StartRequest): Promise<MachineInfo[]> {
		const generation = ++this.pacer.generation;
		this.script = start.lesson;
		this.lastTest = undefined;
		this.pacer.stopped = undefined;
		this.pacer.frames.clear();
		this.host.post({ type: 'started' });
		this.pacer.speed = start.speed;
		this.pacer.playing = false;
		this.pacer.detach();
		this.pacer.slowMotion.setBudget(start.lesson !== undefined);
		this.timeTravel.clear();
		let factory: WorldFactory;
		try {
			factory = await this.load(start);
		} catch (error) {
			if (generation === this.pacer.generation) this.pacer.fail(error, 'file');
			return [];
		}
		if (generation !== this.pacer.generation) return [];
		const opened = this.pacer.guard(() => {
			this.pacer.factory = factory;
			const instance = this.pacer.createInstance({ listener: this.pacer.slowMotion });
			this.pacer.instance = instance;
			return instance.world.machines.map(({ name, address, role }): MachineInfo => ({ name, address, role }));
		});
		if (!opened) return [];
		if (start.recording.inputs.length > 0)
			await replay(this.pacer, this.host, start.recording, generation, start.maxEvents);
		const needsHistory = start.lesson?.incident && start.recording.inputs.length === 0;
		if (start.lesson && (start.step || needsHistory))
			await playToStep(this.pacer, this.host, start.lesson, start.step ?? 0, generation);
		if (generation !== this.pacer.generation) return opened;
		this.pacer.replaying = undefined;
		this.pacer.playing = start.playing;
		this.timeTravel.follow();
		this.pacer.anchor();
		this.pacer.tick();
		return opened;
	}

	play(): void {
		this.pacer.play();
	}

	pause(): void {
		this.pacer.pause();
	}

	setSpeed(speed: number): void {
		this.pacer.setSpeed(speed);
	}

	/** Suspends the simulation while the user is away. This isn't recorded, and doesn't affect the outcome. */
	setAttended(isAttended: boolean): void {
		this.pacer.setAttended(isAttended);
	}

	/** Chooses what's shown in slow motion. This isn't recorded, and doesn't affect the outcome. */
	setSlowMotion(topics: readonly Topic[]): void {
		const { slowMotion } = this.pacer;
		slowMotion.topics = topics;
		if (slowMotion.beat && !topics.includes(slowMotion.beat.topic)) this.endBeat(slowMotion.beat.id, 'dropped');
	}

	/** Lets time go on, unless the beat has already ended. */
	endBeat(id: number, how: Ending): void {
		if (this.pacer.slowMotion.beat?.id === id) this.pacer.endBeat(how);
	}

	stepEvent(): void {
		this.pacer.stepEvent();
	}

	skipWait(): Promise<void> {
		return this.pacer.skipWait();
	}

	look(look: SeekRequest): PastState {
		return this.timeTravel.seek(look);
	}

	still(t: number, seq: number): ClusterView {
		return this.timeTravel.still(t, seq);
	}

	branch(at: number, staying?: readonly Input[]): Promise<PastState> {
		return this.timeTravel.branch(at, staying);
	}

	beside(recording: Recording, at: number): Promise<PastState> {
		return this.timeTravel.stateOfBranch(recording, at);
	}

	/** Returns the last command, fault or file edit up to the virtual time `until`, for Undo. */
	lastAction(until?: number): UndoableAction | undefined {
		return lastUndoableAction(this.recording(), this.pacer.requireWorld().view.commands, until);
	}

	/** Plays the lesson's solutions in a separate world, to find out what each step needs. */
	async runSolutions(): Promise<StepRun[]> {
		const { runInBackground, runSolutions } = await loadTests();
		return runInBackground(this.timeTravel.createFresh(false), runSolutions, this.pacer, this.host);
	}

	/** Lists where the present differs from the nearest solution of the current step. */
	async compare(visible: Visible): Promise<Difference[]> {
		const { compareInBackground } = await withRetry(() => import('./compare-worlds.ts'));
		return compareInBackground(visible, this.pacer, this.host);
	}

	/** Finds out on a copy what happens to the open goal if the learner only waits. */
	async lookAhead(): Promise<Future> {
		const { lookAheadOnCopy } = await loadTests();
		const future = await lookAheadOnCopy(this.timeTravel.takeCopy(), this.pacer, this.host);
		this.timeTravel.follow();
		return future;
	}

	/** Finds out on a copy what follows if a machine loses power, reboots or is drained. */
	async whatIf(question: Question): Promise<FilmedAnswer> {
		const { answerOnCopy } = await withRetry(() => import('./what-if-copy.ts'));
		await this.pacer.finishMillisecond();
		const answer = await answerOnCopy(question, this.timeTravel.takeCopy(), this.pacer, this.host);
		this.timeTravel.follow();
		return answer;
	}

	/** Tries on copies whether one of the learner's inputs keeps them from finishing a step. */
	async tryBlame(trial: BlameTrial): Promise<Verdict> {
		const { tryBlameOnCopy } = await loadTests();
		const verdict = await tryBlameOnCopy(trial, () => this.timeTravel.takeCopy(), this.pacer, this.host);
		this.timeTravel.follow();
		return verdict;
	}

	/** Returns a sandbox's problems, each with its input only if a copy has shown that it began there. */
	async tryCauses(problems: readonly Problem[]): Promise<Problem[]> {
		return (await loadTests()).tryCausesOnCopies(problems, this.pacer, this.host);
	}

	receive(message: ToWorker): void {
		switch (message.type) {
			case 'ack': {
				this.pacer.frames.acknowledge(message.machine, message.length);
				if (!this.pacer.frames.isBehind()) this.pacer.scheduleTick(0);
				return;
			}
			case 'input':
				this.pacer.endBeat('skipped');
				this.pacer.applyInput((world) => world.terminal(message.machine).input(message.text));
				this.pacer.finishEcho(message.machine);
				if (message.isOverdue) this.pacer.hurry();
				return;
			case 'resize':
				return this.pacer.afterBeats(() => {
					this.pacer.applyInput((world) => world.terminal(message.machine).resize(message.columns, message.rows));
					this.pacer.finishEcho(message.machine);
				});
			default:
				message satisfies never;
		}
	}

	run(machine: string, command: string): Promise<RunResult> {
		return this.request((world, resolve) => world.run(machine, command, resolve));
	}

	/** Sends an HTTP request from the simulated browser. Resolves when it succeeds or fails in virtual time. */
	browse(request: PageRequest): Promise<PageResult> {
		return this.request((world, resolve) => {
			this.pacer.slowMotion.beginAction();
			world.browse(request, resolve);
		});
	}

	/**
	 * Writes a file on a machine.
	 * @returns the reason for a failure, or undefined on success
	 */
	writeFile(machine: string, path: string, text: string): Promise<SaveFailure | undefined> {
		return this.request((world, resolve) => {
			// Check first, so that the editor's retries of a failing write don't fill up the recording.
			const refusal = world.disk(machine).refusal(path, text);
			if (refusal) resolve(refusal);
			else world.writeFile(machine, path, text, resolve);
		});
	}

	/** Sends an input to the simulation, and waits for its result. */
	private async request<T>(submit: (world: WorldApi, resolve: (result: T) => void) => void): Promise<T> {
		while (this.pacer.opening) await this.pacer.opening;
		return new Promise((resolve, reject) => {
			const done = this.pacer.applyInput((world) => {
				this.pacer.pendingResults++;
				submit(world, (result) => {
					this.pacer.pendingResults--;
					this.pacer.slowMotion.afterArrival(() => resolve(result));
				});
				return true;
			});
			if (!done) reject(new Error(this.pacer.stopped?.message ?? 'the simulation has stopped'));
		});
	}

	/**
	 * Reads a file, and checks whether it could be written.
	 * @param at the virtual time to read at, by default the present
	 * @param draft the text to use for the write check
	 */
	async readFile(
		{ machine, path }: FileLocation,
		at?: number,
		draft = '\n'
	): Promise<{ file: FileContent; refusal: SaveFailure | undefined }> {
		const disk = (await this.timeTravel.worldAt(at)).disk(machine);
		return { file: peekFile(disk.files, path), refusal: disk.refusal(path, draft) };
	}

	/** Returns the terminal's working directory, and the files in that directory and the home directory. */
	async listFiles(machine: string, at?: number): Promise<{ folder: string; paths: string[] }> {
		const { files, folder } = (await this.timeTravel.worldAt(at)).disk(machine);
		return { folder, paths: [...new Set([...filesIn(files, folder), ...filesIn(files, HOME)])] };
	}

	/** Returns the changes to the machines' files up to the present. */
	async fileChanges(): Promise<FileChange[]> {
		return (await this.timeTravel.worldAt()).fileChanges();
	}

	/** Returns true if a machine's terminal is waiting for a command. Commands started with `run` are ignored. */
	isAtPrompt(machine: string): boolean {
		return this.pacer.requireWorld().disk(machine).isAtPrompt;
	}

	/** Returns the words that can continue a command line. Like the other reads, this leaves the world as it is. */
	async chips(request: ChipRequest): Promise<Chip[]> {
		const { loadChips } = await withRetry(() => import('./load-chips.ts'));
		while (this.pacer.opening) await this.pacer.opening;
		const { inside } = this.pacer.requireWorld();
		return inside ? loadChips(inside, request) : [];
	}

	/** Returns the stack file that was deployed last, for the fire drill's page. */
	async deployedStack(): Promise<DeployedStack | undefined> {
		const { deployedStack } = await withRetry(() => import('../../../core/drill/deployed-stack.ts'));
		while (this.pacer.opening) await this.pacer.opening;
		return deployedStack(this.pacer.requireWorld().sim);
	}

	/** Returns the result of the last finished `swarmlab drill` command. */
	async lastDrill(): Promise<DrillResult | undefined> {
		const { lastDrill } = await withRetry(() => import('../../../core/drill/command.ts'));
		return lastDrill(this.pacer.requireWorld().sim);
	}

	/**
	 * Validates a stack file as `docker stack deploy` would. Returns undefined if the machine's Docker version doesn't
	 * support stacks.
	 */
	async checkStack({ machine, path }: FileLocation, text: string, at?: number): Promise<StackFinding[] | undefined> {
		const { checkStack } = await withRetry(() => import('../../../core/docker/compose/check.ts'));
		const disk = (await this.timeTravel.worldAt(at)).disk(machine);
		return disk.era.capabilities.compose.newest > 0 ? checkStack(text, path, disk) : undefined;
	}

	async fault(text: string): Promise<{ error?: string }> {
		while (this.pacer.opening) await this.pacer.opening;
		return this.pacer.applyInput((world) => world.fault(text)) ?? { error: this.pacer.stopped?.message ?? '' };
	}

	enterStep(index: number): void {
		this.pacer.applyInput((world) => {
			const id = this.script?.steps[index]?.id;
			if (id !== undefined && this.pacer.lesson && this.pacer.lesson.state.current !== index) world.enterStep(id);
		});
		// Preload the test code. Errors are ignored, because running the test retries the load.
		if (this.pacer.lesson?.expectsTest) loadTests().catch(() => {});
	}

	/**
	 * Tests an incident's goals on a copy of the cluster.
	 * @returns the report, and the recording that was tested
	 */
	async testFix(): Promise<{ report: FixReport; tested: Recording }> {
		const { testCopy, testFix, TestRecord } = await loadTests();
		await this.pacer.finishMillisecond();
		const tested = this.recording();
		const { result: report, log } = await testCopy(this.timeTravel.takeCopy(), testFix, this.pacer, this.host);
		this.timeTravel.follow();
		// A lost object isn't the outcome of anything that was tried.
		this.lastTest = report.loss ? undefined : new TestRecord(log, report.report);
		return { report, tested };
	}

	/**
	 * Tests the current step on a copy of the cluster. A failure includes the copy's recording. Returns undefined if
	 * `round` is out of date.
	 */
	async testStep(round: number): Promise<'passed' | (TestFailure & { copy: Recording }) | undefined> {
		const { testCopy, testStep, TestRecord } = await loadTests();
		if (this.pacer.replaying || !(await this.markTest('begun', round))) return undefined;
		const {
			result: failure,
			recording,
			log
		} = await testCopy(this.timeTravel.takeCopy(), testStep, this.pacer, this.host);
		this.timeTravel.follow();
		this.lastTest = failure?.invariant === undefined ? new TestRecord(log, failure?.report) : undefined;
		return failure ? { ...failure, copy: recording } : 'passed';
	}

	/** Returns what the last test tried. This is a call of its own, so that the verdict doesn't wait for it. */
	testTrials(): TrialList | undefined {
		return this.lastTest?.trials();
	}

	/** Returns the trace of the last test's copy. */
	testFootage(): TestFootage | undefined {
		return this.lastTest?.footage();
	}

	/**
	 * Records that `tested` has passed the incident's tests.
	 * @returns false if the simulation has advanced since the test
	 */
	markFixed(tested: Recording): boolean {
		const { inputs, sim } = this.pacer.requireWorld();
		if (sim.now !== tested.end || inputs.slice(tested.inputs.length).some(({ type }) => type !== 'size')) return false;
		this.pacer.applyInput((world) => world.enterStep(MILESTONES.fixed));
		this.pacer.frames.flush(true);
		return true;
	}

	/**
	 * Records that a step's tests have begun or passed.
	 * @returns false if `round` is out of date
	 */
	async markTest(mark: 'begun' | 'passed', round: number): Promise<boolean> {
		const isMarked = this.pacer.applyInput((world) => {
			const state = this.pacer.lesson?.state;
			if (state?.steps[state.current]?.testRound !== round) return false;
			world.enterStep(TEST_MARKS[mark]);
			return true;
		});
		await this.pacer.finishMillisecond();
		this.pacer.frames.flush(true);
		return isMarked ?? false;
	}

	markDebrief(): void {
		this.pacer.applyInput((world) => world.enterStep(MILESTONES.debrief));
		this.pacer.frames.flush(true);
	}

	recording(): Recording {
		return this.pacer.requireWorld().recording();
	}

	snapshot(): unknown {
		return this.pacer.requireWorld().snapshot();
	}

	/** Returns a hash of the whole trace. Identical runs have the same hash. */
	hash(): string {
		// A beat can be in the middle of a millisecond, where no replay stops.
		this.pacer.endBeat('dropped');
		return this.pacer.requireWorld().sim.trace.hash();
	}

	/** Returns the recording so far, together with the hash of its trace. */
	async moment(): Promise<HashedRecording> {
		while (this.pacer.opening) await this.pacer.opening;
		await this.pacer.finishMillisecond();
		return { recording: this.recording(), hash: this.hash() };
	}
}
