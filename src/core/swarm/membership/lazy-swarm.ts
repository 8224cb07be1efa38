import { LazyModule } from '../../sim/lazy.ts';
import type { Process } from '../../sim/process.ts';
import type { ReadTx } from '../store/store.ts';
import type { AttachmentApi, ControlApi, InitRequest, JoinRequest, Swarm, SwarmInfo } from '../swarm.ts';
import type { createSwarm } from './membership.ts';
import type { SwarmOptions } from './options.ts';
import { NO_SWARM, notAvailable } from './texts.ts';

/** The lazy module that implements swarm mode (membership.ts), including managers, agents and Raft. */
export const swarmMode = new LazyModule<{ createSwarm: typeof createSwarm }>('swarm mode');

/** A Swarm that reports 'inactive' until swarm mode is needed, and then delegates to a lazily created `Membership`. */
export class LazySwarm implements Swarm {
	private membership: Swarm | undefined;
	private hasEmittedInactive = false;

	constructor(private readonly options: SwarmOptions) {}

	start(): void {
		const { disk, diskFiles, host, sim } = this.options;
		diskFiles?.load();
		if (disk.node) {
			this.ensureMembership().start();
			return;
		}
		this.hasEmittedInactive = true;
		sim.trace.emit({ type: 'engine.swarm', where: host.name, state: 'inactive', nodeId: '', manager: false });
	}

	stop(): void {
		this.membership?.stop();
	}

	local(): SwarmInfo {
		return (
			this.membership?.local() ?? {
				nodeId: '',
				nodeAddr: '',
				localNodeState: 'inactive',
				controlAvailable: false,
				error: '',
				remoteManagers: []
			}
		);
	}

	*info(): Process<SwarmInfo> {
		return this.membership ? yield* this.membership.info() : this.local();
	}

	control(): ControlApi {
		if (!this.membership) throw notAvailable(NO_SWARM);
		return this.membership.control();
	}

	localStore(): ReadTx | undefined {
		return this.membership?.localStore();
	}

	attachments(): AttachmentApi | undefined {
		return this.membership?.attachments();
	}

	init(request: InitRequest): Process<string> {
		return this.ensureMembership().init(request);
	}

	join(request: JoinRequest): Process<void> {
		return this.ensureMembership().join(request);
	}

	leave(force: boolean): Process<void> {
		return this.ensureMembership().leave(force);
	}

	unlock(key: string): Process<void> {
		return this.ensureMembership().unlock(key);
	}

	unlockKey(): Process<string> {
		return this.ensureMembership().unlockKey();
	}

	private ensureMembership(): Swarm {
		return (this.membership ??= swarmMode.loaded.createSwarm(this.options, this.hasEmittedInactive));
	}
}
