import type { SeenEvent } from '../../core/view/cluster.ts';
import { callOf, forwardCall, type Source, type SourceListener } from '../simulation/worker-client/source.ts';
import type { CallName, ToWorker } from '../simulation/worker/protocol.ts';
import type { MachineInfo } from '../../common/machine-info.ts';
import type { Peers } from './peers.svelte.ts';

/**
 * Lets several frames of one page show the same cluster. The first one runs it and tells the others everything that comes from
 * it, from the beginning. What they want goes back to it.
 */
type Message =
	| { type: 'join'; from: string }
	/** Everything so far, for a frame that has joined. */
	| { type: 'past'; to: string; machines: MachineInfo[]; told: Told[] }
	| ({ type: 'told' } & Told)
	/** The host is starting the machines. `isResumed`: they go on where they were, in another worker or frame. */
	| { type: 'starting'; isResumed: boolean }
	| { type: 'call'; from: string; id: number; name: CallName; given: unknown[] }
	| { type: 'send'; message: ToWorker }
	| { type: 'answer'; to: string; id: number; value?: unknown; error?: string };

/** A call of a `SourceListener`. */
type Told = { [Name in ToldName]: { name: Name; given: Parameters<SourceListener[Name]> } }[ToldName];
type ToldName = Exclude<keyof SourceListener, 'pulse'>;

/** Nobody waits for these calls, so they don't fail when the host is gone. */
const UNAWAITED: readonly CallName[] = ['play', 'pause', 'setSpeed', 'setAttended', 'stepEvent', 'enterStep'];
const MOVED = 'The lab that was running this cluster has been closed or restarted.';

/**
 * The cluster that this frame shares with its peers. If the host is removed from the page, the next frame takes over.
 * @param createSource runs a cluster in this frame
 */
export function sharedSource(peers: Peers, createSource: () => Source): Source {
	return peers.isHost ? hostedSource(peers, createSource(), false) : joinedSource(peers, createSource);
}

function openChannel(name: string): { channel: BroadcastChannel; post: (message: Message) => void; close: () => void } {
	const channel = new BroadcastChannel(name);
	let isOpen = true;
	return {
		channel,
		post(message) {
			if (isOpen) channel.postMessage(message);
		},
		close() {
			isOpen = false;
			channel.close();
		}
	};
}

/** @param isResumed the next start continues the cluster that the other frames are showing */
function hostedSource(peers: Peers, source: Source, isResumed: boolean): Source {
	const { channel, post, close } = openChannel(peers.name);
	let told: Told[] = [];
	/** undefined while they're starting. */
	let machines: MachineInfo[] | undefined;
	const joining = new Set<string>();
	/** The frames that somebody is using. The cluster only rests when there are none. */
	const attended = new Set([peers.id]);
	let speedSetBy = peers.id;
	const stopWatching = peers.watch(() => {
		// An older frame has answered late, and there can only be one host.
		if (!peers.isHost) return location.reload();
		for (const id of attended) if (!peers.has(id)) void answer('setAttended', [false], id);
		// That frame may have been removed while it was hurrying through a block.
		if (!peers.has(speedSetBy)) void answer('setSpeed', [1]);
	});
	const tell = (one: Told): void => {
		const last = told.at(-1);
		// Most of what's told are frames in which only time has passed.
		const isSilent = last?.name === 'frame' && last.given[1].length === 0 && last.given[3].length === 0;
		if (isSilent && one.name === 'frame') told.pop();
		told.push(one);
		post({ type: 'told', ...one });
	};
	source.listen({
		frame: (...given) => tell({ name: 'frame', given }),
		output: (...given) => tell({ name: 'output', given }),
		recorded: (...given) => tell({ name: 'recorded', given }),
		stopped(stopped) {
			// After a neighbour's failure, this frame starts the cluster again by itself.
			if (stopped.cause === 'neighbour') isResumed = true;
			else tell({ name: 'stopped', given: [stopped] });
		}
	});
	channel.onmessage = async ({ data }: MessageEvent<Message>) => {
		if (data.type === 'join') {
			void answer('setAttended', [true], data.from);
			joining.add(data.from);
			welcome();
		} else if (data.type === 'send') source.send(data.message);
		else if (data.type === 'call') {
			const { from: to, id } = data;
			try {
				const value = await answer(data.name, data.given, to);
				post({ type: 'answer', to, id, value });
			} catch (error) {
				post({ type: 'answer', to, id, error: String(error) });
			}
		}
	};
	function welcome(): void {
		if (!machines) return;
		for (const to of joining) post({ type: 'past', to, machines, told });
		joining.clear();
	}
	async function start(given: readonly unknown[]): Promise<MachineInfo[]> {
		const own: Told[] = (told = []);
		machines = undefined;
		post({ type: 'starting', isResumed });
		isResumed = false;
		const started = (await forwardCall(source, 'start', given)) as MachineInfo[];
		// Otherwise, another start has begun or is about to.
		if (told === own && !isResumed) machines = started;
		welcome();
		return started;
	}
	async function answer(name: CallName, given: readonly unknown[], from = peers.id): Promise<unknown> {
		if (name === 'start') return start(given);
		if (name === 'setSpeed') speedSetBy = from;
		if (name === 'setAttended') {
			if (given[0]) attended.add(from);
			else attended.delete(from);
			return source.call(name, attended.size > 0);
		}
		// The other frames would still have what comes after a branch. So whatever is done in the past is done now, and nothing is
		// undone.
		if (name === 'lastAct') return undefined;
		if (name !== 'branch') return forwardCall(source, name, given);
		return source.call('look', { at: Infinity, machines: (machines ?? []).map((machine) => machine.name) });
	}
	return {
		...source,
		call: callOf(answer),
		close() {
			stopWatching();
			close();
			source.close();
		}
	};
}

/** The cluster that another frame runs, until this one becomes the host. */
function joinedSource(peers: Peers, createSource: () => Source): Source {
	const { channel, post, close } = openChannel(peers.name);
	const me = peers.id;
	const listeners = new Set<SourceListener>();
	const calls = new Map<number, Settled<unknown> & { name: CallName }>();
	let starting: (Settled<unknown> & { given: unknown[] }) | undefined;
	let hosted: Source | undefined;
	let hasJoined = false;
	let lastCall = 0;
	const hear = ({ name, given }: Told): void => {
		for (const listener of listeners) (listener[name] as (...given: unknown[]) => void)(...given);
	};
	const dropCalls = (): void => {
		for (const { name, resolve, reject } of calls.values())
			if (UNAWAITED.includes(name)) resolve(undefined);
			else reject(new Error(MOVED));
		calls.clear();
	};
	/** Makes the session start again, from its copy of the recording. */
	const resume = (): void => {
		hasJoined = false;
		hear({ name: 'stopped', given: [{ at: 0, cause: 'neighbour', message: MOVED }] });
	};
	const stopWatching = peers.watch(() => {
		if (!peers.isHost) return;
		stopWatching();
		close();
		dropCalls();
		hosted = hostedSource(peers, createSource(), hasJoined);
		for (const listener of listeners) hosted.listen(listener);
		if (hasJoined) resume();
		else starting?.resolve(forwardCall(hosted, 'start', starting.given));
	});
	channel.onmessage = ({ data }: MessageEvent<Message>) => {
		if (data.type === 'past' && data.to === me && starting) {
			hasJoined = true;
			for (const one of joinFrames(data.told)) hear(one);
			starting.resolve(data.machines);
			starting = undefined;
		} else if (data.type === 'told' && hasJoined) hear(data);
		else if (data.type === 'starting') {
			dropCalls();
			// The host may not have been listening when this frame first asked.
			if (starting) post({ type: 'join', from: me });
			else if (hasJoined && data.isResumed) resume();
			else if (hasJoined) location.reload();
		} else if (data.type === 'answer' && data.to === me) {
			if (data.error === undefined) calls.get(data.id)?.resolve(data.value);
			else calls.get(data.id)?.reject(new Error(data.error));
			calls.delete(data.id);
		}
	};
	return {
		call: callOf((name, given) => {
			if (hosted) return forwardCall(hosted, name, given);
			const call = createPromise<unknown>();
			if (name === 'start') {
				hasJoined = false;
				starting?.resolve([]);
				starting = { ...call, given };
				post({ type: 'join', from: me });
			} else {
				calls.set(++lastCall, { ...call, name });
				post({ type: 'call', from: me, id: lastCall, name, given });
			}
			return call.promise;
		}),
		send(message) {
			if (hosted) hosted.send(message);
			// Time only waits for the terminals of the frame that runs the cluster.
			else if (message.type !== 'ack') post({ type: 'send', message });
		},
		listen(listener) {
			if (hosted) return hosted.listen(listener);
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		close() {
			stopWatching();
			close();
			hosted?.close();
		}
	};
}

/** All events at once: the page would draw each frame of the past. */
function joinFrames(told: readonly Told[]): Told[] {
	const events: SeenEvent[] = [];
	let last: Extract<Told, { name: 'frame' }> | undefined;
	for (const one of told) {
		if (one.name !== 'frame') continue;
		events.push(...one.given[1]);
		last = one;
	}
	const rest = told.filter(({ name }) => name !== 'frame');
	return last ? [{ ...last, given: [last.given[0], events, last.given[2], last.given[3]] }, ...rest] : rest;
}

/** A promise, and what settles it. */
interface Settled<T> {
	promise: Promise<T>;
	resolve: (value: T) => void;
	reject: (error: Error) => void;
}

function createPromise<T>(): Settled<T> {
	const settled = {} as Settled<T>;
	settled.promise = new Promise((resolve, reject) => Object.assign(settled, { resolve, reject }));
	return settled;
}
