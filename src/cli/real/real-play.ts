import { setTimeout as sleep } from 'node:timers/promises';
import { awaited, playInRealTime } from '../../common/real-time.ts';
import { FileWatch } from '../../core/lesson/files/file-watch.ts';
import type { Attempt, Lesson, LessonCommand } from '../../core/lesson/lesson-types.ts';
import {
	playActions,
	resultOf,
	waitForGoals,
	type Machines,
	type Play,
	type ActionResult
} from '../../core/lesson/run/player.ts';
import { LessonRunner, type StepState } from '../../core/lesson/run/runner.ts';
import { conditionOn } from '../../core/lesson/script/condition.ts';
import type { RunResult } from '../../core/world/world.ts';
import { InputError } from '../../site/input-error.ts';
import type { RealSwarm } from './connect.ts';
import { causeFault, type FaultInjector } from './faults.ts';
import { RealFiles } from './files.ts';
import type { ShellMemory } from './shell.ts';
import { RealVisitors } from './visitors.ts';

/** We stop waiting for a goal if nothing changes for this long, unless a rolling update is in progress. */
const QUIET_MS = 25_000;
const POLL_MS = 1000;

/** Runs a lesson on real machines. */
export class RealPlay implements Machines {
	readonly runner: LessonRunner;
	readonly files: RealFiles;
	private readonly visitors: RealVisitors;
	private readonly memories = new Map<string, ShellMemory>();
	private changedAt = Date.now();

	constructor(
		readonly lesson: Lesson,
		readonly swarm: RealSwarm,
		/** Maps the lesson's machine names and addresses to the real ones. */
		private readonly realNames: ReadonlyMap<string, string>,
		private readonly faults: FaultInjector | undefined,
		private readonly log: (text: string) => void = () => {}
	) {
		this.files = new RealFiles(swarm, lesson);
		this.visitors = new RealVisitors(swarm);
		this.runner = new LessonRunner(
			swarm.sim,
			lesson,
			swarm.view,
			undefined,
			(order) => this.visitors.follow(order),
			new FileWatch(swarm.sim, lesson, this.files)
		);
		this.runner.canBeCopied = false;
		swarm.listen((event) => {
			const isRoutine = event.type === 'visit' ? !event.isNews : ['check.pass', 'lesson.step'].includes(event.type);
			if (!isRoutine) this.changedAt = Date.now();
			if (event.type === 'fault') log(`# fault ${event.text}\n`);
			if (event.type === 'visit' && event.isNews)
				log(`# a visitor at ${event.via}: ${event.failure?.why ?? 'served'}\n`);
		});
	}

	close(): void {
		this.visitors.follow({ type: 'off', site: undefined });
	}

	async enter(index: number): Promise<void> {
		await this.refresh();
		this.runner.enter(index);
		await this.swarm.poll();
	}

	async attempt({ actions }: Attempt): Promise<ActionResult[]> {
		const real = actions.map((action) =>
			action.type === 'change'
				? { ...action, lines: action.lines.map((line) => withRealNames(line, this.realNames)) }
				: action
		);
		return (await playInRealTime(playActions(real, this)))!;
	}

	async untilDone(): Promise<StepState> {
		const { step, state } = this.runner;
		const own = state.steps[state.current]!;
		await playInRealTime(waitForGoals(step, () => own.done, this));
		return own;
	}

	get cluster(): RealSwarm['view'] {
		return this.swarm.view;
	}

	*prepare(): Play {
		yield this.swarm.poll();
	}

	*run({ node, text, typed }: LessonCommand): Play<RunResult> {
		// Handle `fault` here, because that program only exists in the simulation.
		if (text.startsWith('fault ')) return resultOf(yield* this.fault(text.slice('fault '.length)));
		const memory = this.memories.get(node) ?? { script: '' };
		this.memories.set(node, memory);
		this.log(`${node}$ ${text}\n`);
		const result = yield* awaited(
			this.swarm.run(node, withRealNames(text, this.realNames), { memory, ...(typed && { typed }) })
		);
		this.log(`${result.stdout}${result.stderr}# exit ${result.code}\n`);
		yield this.refresh();
		return result;
	}

	*fault(text: string): Play<string | undefined> {
		const problem = causeFault(this.swarm, text, this.faults).then(
			() => undefined,
			(error: unknown) => {
				if (!(error instanceof InputError)) throw error;
				return error.message;
			}
		);
		return yield* awaited(problem.finally(() => this.swarm.poll()));
	}

	*readFile(machine: string, path: string): Play<string | undefined> {
		return yield* awaited(this.files.read({ machine, path }));
	}

	*writeFile(machine: string, path: string, text: string): Play<string | undefined> {
		return yield* awaited(this.files.write({ machine, path }, text).finally(() => this.refresh()));
	}

	*wait(ms: number): Play {
		yield sleep(ms);
	}

	*condition(expression: string): Play<() => boolean> {
		yield this.refresh();
		return conditionOn(this.cluster, expression);
	}

	*until(isDone: () => boolean, ms: number): Play {
		const { slowness } = this.swarm;
		const end = Date.now() + ms * slowness;
		this.changedAt = Date.now();
		while (!isDone() && Date.now() < end && (this.isUpdating() || Date.now() - this.changedAt < QUIET_MS)) {
			yield this.refresh();
			yield sleep(POLL_MS * slowness);
		}
	}

	private async refresh(): Promise<void> {
		await this.files.refresh();
		await this.swarm.poll();
	}

	private isUpdating(): boolean {
		const services = [...(this.swarm.view.bestStore()?.services.values() ?? [])];
		return services.some(({ updateState }) => updateState === 'updating' || updateState === 'rollback_started');
	}
}

/**
 * Replaces the lesson's machine names and addresses with the real ones. Names without digits, such as `manager`, are
 * only replaced where a node is expected.
 */
export function withRealNames(text: string, words: ReadonlyMap<string, string>): string {
	let line = text;
	for (const [word, real] of words) {
		if (word === real) continue;
		const plain = word.replace(/\./g, '\\.');
		const isDistinct = /\d/.test(word);
		const where = isDistinct ? '(?<![\\w.-])' : '(?<=node\\.hostname *[=!]= *|://|docker node .* )(?<!--role[ =])';
		line = line.replace(new RegExp(`${where}${plain}(?![\\w-]|\\.\\w)`, 'g'), real);
	}
	return line;
}
