import { SvelteSet } from 'svelte/reactivity';
import type { SeenEvent } from '../../core/view/cluster.ts';
import { callOf, passOn, type Source, type SourceListener } from '../simulation/worker-client/source.ts';
import type { CallName, ToWorker } from '../simulation/worker/protocol.ts';
import type { MachineInfo } from '../../common/machine-info.ts';
import { takeWorker } from '../simulation/worker-client/spare.ts';

/**
 * Lets several frames of one page show the same cluster. The first one runs it and tells the others everything that comes from
 * it, from the beginning. What they want goes back to it.
 */
type Message =
	| { type: 'join'; from: string }
	/** Everything so far, for a frame that has joined. */
	| { type: 'past'; to: string; machines: MachineInfo[]; told: Told[] }
	| ({ type: 'told' } & Told)
	/** The machines begin anew. */
	| { type: 'again' }
	| { type: 'seen'; from: string; isSeen: boolean }
	| { type: 'call'; from: string; id: number; name: CallName; given: unknown[] }
	| { type: 'send'; message: ToWorker }
	| { type: 'answer'; to: string; id: number; value?: unknown; error?: string };

/** A call of a `SourceListener`. */
type Told = { [Name in ToldName]: { name: Name; given: Parameters<SourceListener[Name]> } }[ToldName];
type ToldName = Exclude<keyof SourceListener, 'pulse'>;

/** The other frames that can be seen now. */
const seen = new SvelteSet<string>();
export const isSeenElsewhere = (): boolean => seen.size > 0;

/** Whether this frame shares its cluster with others, and then whether it's the one that runs it. */
export type Role = 'alone' | 'host' | 'guest';

/**
 * @param name that the frames have in common; '' if they share nothing
 * @returns 'alone' also where the browser doesn't let frames talk
 */
export async function roleIn(name: string): Promise<Role> {
	if (name === '') return 'alone';
	try {
		new BroadcastChannel(name).close();
		return await new Promise((resolve, reject) => {
			navigator.locks
				.request(name, { ifAvailable: true }, (lock) => {
					resolve(lock ? 'host' : 'guest');
					// It's kept until the frame is gone.
					return lock ? new Promise(() => {}) : undefined;
				})
				.catch(reject);
		});
	} catch {
		return 'alone';
	}
}

/**
 * The cluster of this frame, which others can join.
 * @param source runs it
 */
export function sharedSource(name: string, source: Source): Source {
	const channel = new BroadcastChannel(name);
	const post = (message: Message): void => channel.postMessage(message);
	let told: Told[] = [];
	let machines = createPromise<MachineInfo[]>();
	let isFirst = true;
	/** The frames that somebody is using; '' is this one. The cluster only rests when there are none. */
	const attended = new SvelteSet(['']);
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
			// Otherwise, this frame starts the cluster again by itself.
			if (stopped.cause !== 'neighbour') tell({ name: 'stopped', given: [stopped] });
		}
	});
	channel.onmessage = async ({ data }: MessageEvent<Message>) => {
		if (data.type === 'join') {
			void answer('setAttended', [true], data.from);
			const known = await machines.promise;
			post({ type: 'past', to: data.from, machines: known, told });
		} else if (data.type === 'seen') {
			if (data.isSeen) seen.add(data.from);
			else seen.delete(data.from);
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
	async function start(given: readonly unknown[]): Promise<MachineInfo[]> {
		told = [];
		if (!isFirst) {
			machines = createPromise();
			post({ type: 'again' });
		}
		isFirst = false;
		const started = (await passOn(source, 'start', given)) as MachineInfo[];
		machines.resolve(started);
		return started;
	}
	async function answer(name: CallName, given: readonly unknown[], from = ''): Promise<unknown> {
		if (name === 'start') return start(given);
		if (name === 'setAttended') {
			if (given[0]) attended.add(from);
			else attended.delete(from);
			return source.call(name, attended.size > 0);
		}
		// The other frames would still have what comes after a branch. So whatever is done in the past is done now, and nothing is
		// undone.
		if (name === 'lastAct') return undefined;
		if (name !== 'branch') return passOn(source, name, given);
		return source.call('look', { at: Infinity, machines: (await machines.promise).map((machine) => machine.name) });
	}
	return { ...source, call: callOf(answer) };
}

export interface JoinedSource extends Source {
	/** The cluster keeps running while one of its frames can be seen. */
	tellSeen(isSeen: boolean): void;
}

/** The cluster that another frame runs. */
export function joinedSource(name: string): JoinedSource {
	// This frame has begun to load a worker that it doesn't need.
	takeWorker(() => {}).terminate();
	const channel = new BroadcastChannel(name);
	const post = (message: Message): void => channel.postMessage(message);
	const me = crypto.getRandomValues(new Uint32Array(4)).join('-');
	const listeners = new Set<SourceListener>();
	const joined = createPromise<MachineInfo[]>();
	const calls = new Map<number, Settled<unknown>>();
	let hasJoined = false;
	let lastCall = 0;
	const hear = ({ name, given }: Told): void => {
		for (const listener of listeners) (listener[name] as (...given: unknown[]) => void)(...given);
	};
	channel.onmessage = ({ data }: MessageEvent<Message>) => {
		if (data.type === 'past' && data.to === me) {
			hasJoined = true;
			for (const one of joinFrames(data.told)) hear(one);
			joined.resolve(data.machines);
		} else if (data.type === 'told' && hasJoined) hear(data);
		else if (data.type === 'again') location.reload();
		else if (data.type === 'answer' && data.to === me) {
			if (data.error === undefined) calls.get(data.id)?.resolve(data.value);
			else calls.get(data.id)?.reject(new Error(data.error));
			calls.delete(data.id);
		}
	};
	return {
		call: callOf((name, given) => {
			if (name === 'start') {
				post({ type: 'join', from: me });
				return joined.promise;
			}
			const call = createPromise<unknown>();
			calls.set(++lastCall, call);
			post({ type: 'call', from: me, id: lastCall, name, given });
			return call.promise;
		}),
		send(message) {
			// Time only waits for the terminals of the frame that runs the cluster.
			if (message.type !== 'ack') post({ type: 'send', message });
		},
		listen(listener) {
			listeners.add(listener);
			return () => listeners.delete(listener);
		},
		close: () => channel.close(),
		tellSeen: (isSeen) => post({ type: 'seen', from: me, isSeen })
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
