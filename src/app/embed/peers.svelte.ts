import { SvelteMap } from 'svelte/reactivity';

/** The state that a frame broadcasts to other frames with the same `sync` value. */
interface Peer {
	/** A unique ID that starts with the join time, so older frames sort first. */
	id: string;
	isSeen: boolean;
	/**
	 * The time at which this frame's pending block was requested, `PLAYING` while it runs, or undefined if there is none.
	 */
	turn: number | undefined;
}

type Message = { type: 'hello' | 'state' | 'bye'; peer: Peer };

const PLAYING = 0;
/**
 * A new frame sends `hello` several times to discover its peers. Each time, it waits for its own echo, which takes
 * about as long as a reply even on a busy computer.
 */
const DISCOVERY = { count: 3, pauseMs: 30, echoMs: 3000 };

/**
 * Coordinates the frames that share a cluster. The oldest frame is the host and runs the simulation. Web Locks would be
 * simpler, but Chromium denies them to frames when third-party cookies are blocked.
 */
export class Peers {
	private own: Peer = { id: `${Date.now()} ${Math.random()}`, isSeen: true, turn: undefined };
	private readonly others = new SvelteMap<string, Peer>();
	private readonly listeners = new Set<() => void>();
	private readonly channel: BroadcastChannel;

	/** Joins the named group. Returns undefined if the name is empty or BroadcastChannel is unavailable. */
	static async join(name: string): Promise<Peers | undefined> {
		if (name === '') return undefined;
		try {
			const peers = new Peers(name);
			await peers.discover();
			return peers;
		} catch {
			return undefined;
		}
	}

	private constructor(readonly name: string) {
		this.channel = new BroadcastChannel(`peers ${name}`);
		this.channel.onmessage = ({ data: { type, peer } }: MessageEvent<Message>) => {
			if (type === 'bye') this.others.delete(peer.id);
			else this.others.set(peer.id, peer);
			if (type === 'hello') this.post('state');
			for (const listener of [...this.listeners]) listener();
		};
	}

	get id(): string {
		return this.own.id;
	}

	get isHost(): boolean {
		return [...this.others.keys()].every((id) => id > this.id);
	}

	get isSeenElsewhere(): boolean {
		return [...this.others.values()].some(({ isSeen }) => isSeen);
	}

	has(id: string): boolean {
		return id === this.id || this.others.has(id);
	}

	setSeen(isSeen: boolean): void {
		if (isSeen !== this.own.isSeen) this.update({ isSeen });
	}

	/** Calls the listener when another frame joins, changes or leaves. Returns an unsubscribe function. */
	watch(listener: () => void): () => void {
		this.listeners.add(listener);
		return () => this.listeners.delete(listener);
	}

	/** Calls `play` once `ready` has resolved and other frames have finished the blocks that were requested earlier. */
	async inTurn<T>(requestedAt: number, ready: Promise<unknown>, play: () => Promise<T>): Promise<T> {
		const isAhead = ({ id, turn = Infinity }: Peer): boolean =>
			turn < requestedAt || (turn === requestedAt && id < this.id);
		this.update({ turn: requestedAt });
		try {
			await ready;
			while ([...this.others.values()].some(isAhead)) await this.nextChange();
			this.update({ turn: PLAYING });
			return await play();
		} finally {
			this.update({ turn: undefined });
		}
	}

	leave(): void {
		this.post('bye');
		this.channel.onmessage = null;
	}

	private nextChange(): Promise<void> {
		return new Promise((resolve) => {
			const stop = this.watch(() => resolve(stop()));
		});
	}

	private async discover(): Promise<void> {
		// Register this first, because the frame can be removed during discovery.
		globalThis.addEventListener?.('pagehide', (event) => {
			if (!('persisted' in event && event.persisted)) this.leave();
		});
		const echo = new BroadcastChannel(this.channel.name);
		for (let i = 0; i < DISCOVERY.count; i++)
			await new Promise((resolve) => {
				setTimeout(resolve, DISCOVERY.echoMs);
				echo.onmessage = ({ data }: MessageEvent<Message>) => {
					if (data.type === 'hello' && data.peer.id === this.id) setTimeout(resolve, DISCOVERY.pauseMs);
				};
				this.post('hello');
			});
		echo.close();
	}

	private update(change: Partial<Peer>): void {
		this.own = { ...this.own, ...change };
		this.post('state');
	}

	private post(type: Message['type']): void {
		if (this.channel.onmessage) this.channel.postMessage({ type, peer: this.own } satisfies Message);
	}
}
