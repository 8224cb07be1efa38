import type { SeenEvent } from '../../core/view/cluster.ts';
import { callOf, forwardCall, type Source, type SourceListener } from '../simulation/worker-client/source.ts';
import type { CallName, ToWorker } from '../simulation/worker/protocol.ts';
import type { MachineInfo } from '../../common/machine-info.ts';
import type { Peers } from './peers.svelte.ts';

/**
 * Lets several frames on a page share one cluster. The host frame runs the simulation and broadcasts its output. Guest
 * frames forward their calls to the host.
 */
type Message =
	| { type: 'join'; from: string }
	/** The complete output so far, sent to a frame that has just joined. */
	| { type: 'past'; to: string; machines: MachineInfo[]; told: ListenerCall[] }
	| ({ type: 'told' } & ListenerCall)
	/**
	 * The host is starting the simulation. `isResumed` is true if it continues the same cluster in a new worker or frame.
	 */
	| { type: 'starting'; isResumed: boolean }
	| { type: 'call'; from: string; id: number; name: CallName; given: unknown[] }
	| { type: 'send'; message: ToWorker }
	| { type: 'answer'; to: string; id: number; value?: unknown; error?: string };

/** A serialised call to a `SourceListener` method. */
type ListenerCall = {
	[Name in ListenerMethod]: { name: Name; given: Parameters<SourceListener[Name]> };
}[ListenerMethod];
type ListenerMethod = Exclude<keyof SourceListener, 'pulse'>;

/**
 * Fire-and-forget calls. They resolve instead of rejecting when the host goes away, because no caller would handle the
 * rejection.
 */
const UNAWAITED: readonly CallName[] = [
	'play',
	'pause',
	'setSpeed',
	'setAttended',
	'setSlowMotion',
	'stepEvent',
	'enterStep'
];
const HOST_GONE_MESSAGE = 'The lab that was running this cluster has been closed or restarted.';

/**
 * Returns a source for the cluster that this frame shares with its peers. If the host is removed, the next oldest frame
 * takes over.
 * @param createSource creates a local simulation if this frame becomes the host
 */
export function sharedSource(peers: Peers, createSource: () => Source): Source {
	return peers.isHost ? hostSource(peers, createSource(), false) : guestSource(peers, createSource);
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

/**
 * Wraps a local source, and serves it to the guest frames.
 * @param isResumed true if the next start continues the cluster that the guests already show
 */
function hostSource(peers: Peers, source: Source, isResumed: boolean): Source {
	const { channel, post, close } = openChannel(peers.name);
	let told: ListenerCall[] = [];
	/** The cluster's machines, or undefined while the simulation is starting. */
	let machines: MachineInfo[] | undefined;
	const joining = new Set<string>();
	/** IDs of the frames with an active user. The simulation is only suspended when this set is empty. */
	const attended = new Set([peers.id]);
	let speedSetBy = peers.id;
	const stopWatching = peers.watch(() => {
		// An older frame replied late and is the real host. Reload to join it as a guest.
		if (!peers.isHost) return location.reload();
		for (const id of attended) if (!peers.has(id)) void answer('setAttended', [false], id);
		// Reset the speed if the frame that set it is gone, because it may have been fast-forwarding.
		if (!peers.has(speedSetBy)) void answer('setSpeed', [1]);
	});
	const broadcast = (one: ListenerCall): void => {
		const last = told.at(-1);
		// Most frame updates only advance the clock. Replace the previous such update, to keep the log small.
		const isSilent = last?.name === 'frame' && last.given[1].length === 0 && last.given[3].length === 0;
		if (isSilent && one.name === 'frame') told.pop();
		told.push(one);
		post({ type: 'told', ...one });
	};
	source.listen({
		frame: (...given) => broadcast({ name: 'frame', given }),
		output: (...given) => broadcast({ name: 'output', given }),
		recorded: (...given) => broadcast({ name: 'recorded', given }),
		stopped(stopped) {
			// Don't broadcast a crash caused by another lab in the shared worker, because this frame restarts the cluster
			// automatically.
			if (stopped.cause === 'neighbour') isResumed = true;
			else broadcast({ name: 'stopped', given: [stopped] });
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
		const own: ListenerCall[] = (told = []);
		machines = undefined;
		post({ type: 'starting', isResumed });
		isResumed = false;
		const started = (await forwardCall(source, 'start', given)) as MachineInfo[];
		// Ignore the result if a newer start is in progress or pending.
		if (told === own && !isResumed) machines = started;
		welcome();
		return started;
	}
	async function answer(name: CallName, given: readonly unknown[], from = peers.id): Promise<unknown> {
		if (name === 'start') return start(given);
		// One lab's slow motion would hold up the others.
		if (name === 'setSlowMotion') return undefined;
		if (name === 'setSpeed') speedSetBy = from;
		if (name === 'setAttended') {
			if (given[0]) attended.add(from);
			else attended.delete(from);
			return source.call(name, attended.size > 0);
		}
		// Shared clusters don't support undo or branches, because guests would keep the discarded events. A branch request
		// returns to the present instead.
		if (name === 'lastAction') return undefined;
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

/**
 * Returns a source that forwards to the host frame. It switches to a local simulation if this frame becomes the host.
 */
function guestSource(peers: Peers, createSource: () => Source): Source {
	const { channel, post, close } = openChannel(peers.name);
	const me = peers.id;
	const listeners = new Set<SourceListener>();
	const calls = new Map<number, Deferred<unknown> & { name: CallName }>();
	let starting: (Deferred<unknown> & { given: unknown[] }) | undefined;
	let hosted: Source | undefined;
	let hasJoined = false;
	let lastCall = 0;
	const dispatch = ({ name, given }: ListenerCall): void => {
		for (const listener of listeners) (listener[name] as (...given: unknown[]) => void)(...given);
	};
	const dropCalls = (): void => {
		for (const { name, resolve, reject } of calls.values())
			if (UNAWAITED.includes(name)) resolve(undefined);
			else reject(new Error(HOST_GONE_MESSAGE));
		calls.clear();
	};
	/** Makes the session restart from its copy of the recording. */
	const resume = (): void => {
		hasJoined = false;
		dispatch({ name: 'stopped', given: [{ at: 0, cause: 'neighbour', message: HOST_GONE_MESSAGE }] });
	};
	const stopWatching = peers.watch(() => {
		if (!peers.isHost) return;
		stopWatching();
		close();
		dropCalls();
		hosted = hostSource(peers, createSource(), hasJoined);
		for (const listener of listeners) hosted.listen(listener);
		if (hasJoined) resume();
		else starting?.resolve(forwardCall(hosted, 'start', starting.given));
	});
	channel.onmessage = ({ data }: MessageEvent<Message>) => {
		if (data.type === 'past' && data.to === me && starting) {
			hasJoined = true;
			for (const one of mergeFrames(data.told)) dispatch(one);
			starting.resolve(data.machines);
			starting = undefined;
		} else if (data.type === 'told' && hasJoined) dispatch(data);
		else if (data.type === 'starting') {
			dropCalls();
			// Repeat the join request, because the host may have missed the first one.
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
			const call = createDeferred<unknown>();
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
			// Drop acknowledgements, because flow control only applies to the host's terminals.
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

/** Merges all frame updates into one, so that a joining guest renders once instead of once per update. */
function mergeFrames(told: readonly ListenerCall[]): ListenerCall[] {
	const events: SeenEvent[] = [];
	let last: Extract<ListenerCall, { name: 'frame' }> | undefined;
	for (const one of told) {
		if (one.name !== 'frame') continue;
		events.push(...one.given[1]);
		last = one;
	}
	const rest = told.filter(({ name }) => name !== 'frame');
	return last ? [{ ...last, given: [last.given[0], events, last.given[2], last.given[3]] }, ...rest] : rest;
}

/** A promise together with its resolve and reject functions. */
interface Deferred<T> {
	promise: Promise<T>;
	resolve: (value: T) => void;
	reject: (error: Error) => void;
}

function createDeferred<T>(): Deferred<T> {
	const settled = {} as Deferred<T>;
	settled.promise = new Promise((resolve, reject) => Object.assign(settled, { resolve, reject }));
	return settled;
}
