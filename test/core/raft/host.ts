import { NONE } from '../../../src/core/raft/message.ts';
import type { Entry, HardState, Message, PeerId, Snapshot } from '../../../src/core/raft/message.ts';
import { Raft } from '../../../src/core/raft/raft.ts';
import type { RaftConfig } from '../../../src/core/raft/raft.ts';
import type { Ready } from '../../../src/core/raft/ready.ts';
import { MemoryStorage } from '../../../src/core/raft/storage.ts';
import type { RaftTrace } from '../../../src/core/raft/trace.ts';

export const ELECTION_TICKS = 10;

export interface HostOptions extends Partial<Omit<RaftConfig, 'id' | 'storage' | 'trace'>> {
	voters?: readonly PeerId[];
	/** The initial log on disk, given as the term of each entry, starting at index 1. */
	log?: readonly number[];
	hardState?: Partial<HardState>;
	storage?: MemoryStorage;
	/** A deliberately broken Raft class to use instead of the real one. */
	raft?: new (config: RaftConfig) => Raft;
}

/** A Raft member with its disk, stepped manually by tests. Messages and Readys are frozen to catch mutation. */
export class Host {
	readonly id: PeerId;
	readonly storage: MemoryStorage;
	readonly raft: Raft;
	readonly trace: RaftTrace[] = [];
	readonly applied: Entry[] = [];

	constructor(id: PeerId, options: HostOptions = {}) {
		const { voters = ['1', '2', '3'], log = [], hardState, storage, raft = Raft, ...config } = options;
		this.id = id;
		this.storage = storage ?? new MemoryStorage();
		if (!storage) {
			this.storage.disk.snapshot = { term: 0, index: 0, confState: { voters }, data: null };
			this.storage.append(
				log.map((term, i): Entry => ({ term, index: i + 1, type: 'normal', data: `${term}/${i + 1}` }))
			);
			this.storage.setHardState({ term: Math.max(0, ...log), vote: NONE, commit: 0, ...hardState });
		}
		this.raft = new raft({
			id,
			electionTicks: ELECTION_TICKS,
			heartbeatTicks: 1,
			checkQuorum: false,
			maxSizePerMsg: 65535,
			maxInflight: 256,
			random: () => 0,
			...config,
			storage: this.storage,
			trace: (event) => this.trace.push(event)
		});
	}

	processReady(): Ready {
		const ready = deepFreeze(this.raft.ready());
		if (ready.hardState) this.storage.setHardState(ready.hardState);
		if (ready.snapshot) this.storage.applySnapshot(ready.snapshot);
		this.storage.append(ready.entries);
		for (const entry of ready.committedEntries) {
			this.applied.push(entry);
			if (entry.type === 'confChange') this.raft.applyConfChange(entry.data);
		}
		this.raft.advance();
		return ready;
	}

	/** Processes all pending Readys, and returns the outgoing messages. */
	drain(): Message[] {
		const messages: Message[] = [];
		while (this.raft.hasReady()) messages.push(...this.processReady().messages);
		return messages;
	}

	/** Delivers a message to this member, and returns the outgoing messages. */
	receive(message: Omit<Message, 'to'>): Message[] {
		this.raft.step(deepFreeze({ ...message, to: this.id }));
		return this.drain();
	}

	tick(count: number): Message[] {
		const messages: Message[] = [];
		for (let i = 0; i < count; i++) {
			this.raft.tick();
			messages.push(...this.drain());
		}
		return messages;
	}

	/** Makes this member the leader by granting it all votes. Its outgoing messages are discarded. */
	elect(): this {
		this.raft.campaign();
		this.drain();
		for (const from of this.raft.voters) {
			if (from !== this.id) this.receive({ type: 'MsgVoteResp', from, term: this.raft.term });
		}
		if (this.raft.role !== 'leader') throw new Error(`${this.id} was not elected`);
		return this;
	}

	/** Delivers an acknowledgement of all entries up to `index` from the follower `from`, and returns the outgoing messages. */
	acknowledged(from: PeerId, index: number): Message[] {
		return this.receive({ type: 'MsgAppResp', from, term: this.raft.term, index });
	}

	propose(data: unknown): Message[] {
		this.raft.propose(data);
		return this.drain();
	}

	/** Simulates a crash: returns a new host that only keeps this one's disk. */
	restarted(options: HostOptions = {}): Host {
		const { disk } = this.storage;
		return new Host(this.id, { ...options, storage: new MemoryStorage({ ...disk, entries: [...disk.entries] }) });
	}

	get terms(): number[] {
		const { log } = this.raft;
		return (log.entries(log.firstIndex(), Number.MAX_SAFE_INTEGER) ?? []).map(({ term }) => term);
	}

	snapshotAt(index: number): Snapshot {
		return this.storage.createSnapshot(index, { voters: this.raft.voters }, `state at ${index}`);
	}

	whys(type: 'ignored' | 'role' | 'vote'): string[] {
		return this.trace.flatMap((event) => (event.type === type ? event.why : []));
	}
}

/** Delivers messages until there are none left, except those that `isLost` selects. They're serialized as JSON on the way. */
export function settle(hosts: readonly Host[], isLost: (message: Message) => boolean = () => false): void {
	for (let isMoving = true; isMoving;) {
		isMoving = false;
		for (const host of hosts) {
			for (const message of host.drain()) {
				isMoving = true;
				const receiver = hosts.find(({ id }) => id === message.to);
				if (receiver && !isLost(message))
					receiver.raft.step(deepFreeze(JSON.parse(JSON.stringify(message)) as Message));
			}
		}
	}
}

/** Creates Raft members with the IDs 1 to `size`, all with the same options. */
export function cluster(size: number, options: HostOptions = {}): Host[] {
	const voters = Array.from({ length: size }, (_, i) => String(i + 1));
	return voters.map((id) => new Host(id, { voters, ...options }));
}

export function isolate(...ids: PeerId[]): (message: Message) => boolean {
	return ({ from, to }) => ids.includes(from) || ids.includes(to);
}

export function deepFreeze<T>(value: T): T {
	if (typeof value === 'object' && value !== null && !Object.isFrozen(value)) {
		Object.freeze(value);
		Object.values(value).forEach(deepFreeze);
	}
	return value;
}
