// Runs every code block of a blog post or series in order, like a reader who presses every Run button.
import { playNow } from '../../core/lesson/run/player.ts';
import { takeSnapshot } from '../../core/lesson/snapshot/snapshot.ts';
import type { ServiceSummary } from '../../core/trace-events.ts';
import type { ClusterView } from '../../core/view/cluster.ts';
import { diagnoseService } from '../../core/view/diagnosis/hangs.ts';
import { World } from '../../common/eager-world.ts';
import { playAction, type PlayedAction } from '../../post/play/play-action.ts';
import { isSettled, isUpdating, SETTLING_MS } from '../../post/play/settled.ts';
import { postRecording } from '../../post/play/shape.ts';
import type { PostBlock, PostPlan, Question } from '../../post/post-types.ts';
import { grownRecording } from '../../post/series-recording.ts';
import type { DoubtedAction } from './stops.ts';
import { WorldTerminals } from './world-terminals.ts';

export type CheckedAction = DoubtedAction &
	PlayedAction & {
		isSetup: boolean;
		output: string;
		notes: string[];
		/** What a reader would be asked. The check has taken the first choice, or accepted the offer. */
		questions: Question[];
	};

/** A service whose tasks still weren't running when it was removed, or at the end of the post. */
interface BrokenService {
	name: string;
	error: string;
	/** The last error in the log of a container that has exited. */
	log?: string;
}

export interface CheckedBlock extends Pick<PostBlock, 'part' | 'mayFail'> {
	actions: CheckedAction[];
	/** The broken services that this block has deployed. */
	broken: BrokenService[];
}

export interface CheckedPost {
	/** The simulated machines. `wanted` is set if a machine couldn't get the address that the post uses. */
	machines: { name: string; address: string; wanted?: string }[];
	blocks: CheckedBlock[];
	nodes: { name: string; role: string; state: string; availability: string }[];
	services: { name: string; image: string; running: number; desired: number }[];
	/** The services that have had a running task so far, including those that were removed. */
	ranServices: string[];
}

/** Virtual ms to wait after the last block. That's long enough for a crash-looping container to crash twice. */
const AFTERWARDS_MS = 25_000;
/** Matches a note's advice to drop files on the terminal, which an author can't do for the readers. */
const DROP_FILES = /\b(?:Clone|Download) [^.]* on this terminal.*/;
const SHOW_FILES = 'Show the files in your post, or create them with the hint "setup: COMMANDS".';

/** Runs the pages of a series in order on one cluster. A post by itself is a series of one. */
export function checkSeries(plans: readonly PostPlan[]): CheckedPost[] {
	const [first = plans[0]!, ...later] = plans.filter(({ blocks }) => blocks.length > 0);
	const world = new World(
		later.reduce((all, { cluster }) => grownRecording(all, cluster), postRecording(first.cluster))
	);
	const terminals = new WorldTerminals(world);
	const notes: string[] = [];
	world.sim.notes.listen((note) => notes.push(note));
	const deployments = new Deployments(world.view);
	world.sim.trace.listen((event) => {
		if (event.type === 'error') deployments.logs.set(event.task.split('.').at(-1)!, event.text.value);
	});
	const posts = plans.map((plan) => {
		const blocks = plan.blocks.map(({ part, mayFail, setup, actions }) => {
			const block: CheckedBlock = { part, mayFail, actions: [], broken: [] };
			for (const [i, action] of [...setup, ...actions].entries()) {
				block.actions.push({ ...checkAction(action, terminals, notes), isSetup: i < setup.length });
				deployments.update(block);
			}
			return block;
		});
		if (blocks.length > 0) {
			waitUntilQuiet(terminals);
			deployments.update(blocks.at(-1)!);
		}
		return { ...stateOf(world, plan), ranServices: [...deployments.ran], blocks };
	});
	deployments.blameBlocks();
	return posts;
}

function checkAction(
	action: DoubtedAction,
	terminals: WorldTerminals,
	notes: string[]
): DoubtedAction & PlayedAction & Pick<CheckedAction, 'output' | 'notes' | 'questions'> {
	if (action.doubt?.isElsewhere) {
		const problem = `the text is about another machine, but readers would run it on ${action.machine}`;
		return { ...action, status: 'failed', code: 1, problem, output: '', notes: [], questions: [] };
	}
	const result = playNow(playAction(action, terminals));
	const printed = terminals.takeOutput(result.ranOn ?? action.machine);
	const lines = action.type === 'file' || (result.remark && result.code === 0) ? [] : printed.split('\n');
	const output = lines
		.filter((line) => !notes.includes(line))
		.join('\n')
		.trim();
	playNow(terminals.until(() => isSettled(terminals.cluster), SETTLING_MS));
	const forAuthor = notes.splice(0).map((note) => note.replace(DROP_FILES, SHOW_FILES));
	return { ...action, ...result, output, notes: forAuthor, questions: terminals.questions.splice(0) };
}

function waitUntilQuiet(terminals: WorldTerminals): void {
	const view = terminals.cluster;
	playNow(terminals.until(() => servicesOf(view).length === 0, AFTERWARDS_MS));
	const isQuiet = (): boolean =>
		isSettled(view) && !servicesOf(view).some((one) => isUpdating(one) || errorOf(view, one));
	playNow(terminals.until(isQuiet, 2 * SETTLING_MS));
}

function stateOf(world: World, { cluster }: PostPlan): Omit<CheckedPost, 'blocks' | 'ranServices'> {
	const { nodes, services, swarm } = takeSnapshot(world.view);
	return {
		// The world also has the machines of later pages, at the end.
		machines: world.machines.slice(0, cluster.machines.length).map(({ hostname: name, address }) => {
			const wanted = cluster.machines.find((one) => one.name === name)?.address ?? address;
			return { name, address, ...(wanted !== address && { wanted }) };
		}),
		nodes: Object.entries(swarm.active ? nodes : {}).map(([name, { role, state, availability }]) => ({
			name,
			role,
			state,
			availability
		})),
		services: Object.entries(swarm.active ? services : {}).map(([name, { image, running, desired }]) => ({
			name,
			image,
			running,
			desired
		}))
	};
}

const servicesOf = (view: ClusterView): ServiceSummary[] => [...(view.bestStore()?.services.values() ?? [])];

/**
 * Returns the reason why a service's tasks aren't running, or undefined if they're fine. Prefers Docker's own error
 * message.
 */
function errorOf(view: ClusterView, service: ServiceSummary): string | undefined {
	const problem = diagnoseService(view, service);
	if (problem && 'error' in problem) return problem.error;
	if (problem) return 'image' in problem ? `No such image: ${problem.image}` : 'its containers keep exiting';
	const tasks = [...view.bestStore()!.tasks.values()].filter(({ serviceId }) => serviceId === service.id);
	if (service.mode === 'global' && tasks.length === 0) return 'no node is suitable for it';
	// Also catch tasks that aren't restarted or never become healthy, which the check above misses.
	if (tasks.some(({ state }) => ['running', 'complete', 'shutdown'].includes(state))) return undefined;
	const last = tasks.findLast(({ err }) => err !== '') ?? tasks.at(-1);
	return last && (last.err || `its tasks are still in the state "${last.state}"`);
}

/**
 * Tracks which block deployed each service, so that later failures can be attributed to it. `docker stack deploy`
 * succeeds even if no task can start.
 */
class Deployments {
	readonly ran = new Set<string>();
	/** The last error that each task's program has logged, by task ID. */
	readonly logs = new Map<string, string>();
	private readonly services = new Map<
		string,
		{
			service: ServiceSummary;
			block: CheckedBlock;
			error: string | undefined;
			log: string | undefined;
			hasRun: boolean;
		}
	>();

	constructor(private readonly view: ClusterView) {}

	update(block: CheckedBlock): void {
		for (const service of servicesOf(this.view)) {
			const known = this.services.get(service.id);
			const error = errorOf(this.view, service);
			// A service only has to start once per spec version, because later commands such as a drain may stop it on
			// purpose.
			const isSame = known && (!known.hasRun || known.service.specVersion === service.specVersion);
			const tasks = [...this.view.bestStore()!.tasks.values()].filter(({ serviceId }) => serviceId === service.id);
			const isRunning = tasks.some(({ state }) => state === 'running');
			if (isRunning || (error === undefined && tasks.some(({ state }) => state === 'complete')))
				this.ran.add(service.name);
			const isUnplaced = diagnoseService(this.view, service)?.kind === 'placement';
			const hadRun = isSame === true && known.hasRun;
			const exited = tasks.findLast(({ err }) => err === error && err.includes('non-zero exit'));
			this.services.set(service.id, {
				service,
				block: isSame ? known.block : block,
				error: hadRun && isUnplaced ? undefined : error,
				log: exited && this.logs.get(exited.id),
				hasRun: hadRun || (isRunning && error === undefined)
			});
		}
	}

	blameBlocks(): void {
		for (const { service, block, error, log } of this.services.values())
			if (error !== undefined) block.broken.push({ name: service.name, error, ...(log && { log }) });
	}
}
