import { Deferred, sleep, type Process } from '../../sim/process.ts';
import type { Timer } from '../../sim/sim.ts';
import { DEFAULT_EXPIRY_MS, nodeCertificate } from '../ca/certificates.ts';
import { parseToken } from '../ca/tokens.ts';
import { rootValidFrom, validityError, validityOf } from '../ca/validity.ts';
import type { NodeRecord, SwarmDisk } from '../disk.ts';
import { newId } from '../identity.ts';
import { hostOf, withPort } from '../manager/address.ts';
import { DEFAULT_POOLS, isUnlockKey, newRootDigest, type BootstrapOptions } from '../manager/bootstrap.ts';
import {
	SwarmError,
	type AttachmentApi,
	type ControlApi,
	type InitRequest,
	type JoinRequest,
	type Swarm,
	type SwarmInfo
} from '../swarm.ts';
import { removeOtherMembers, membersOf } from '../manager/raft/force-new-cluster.ts';
import type { ReadTx } from '../store/store.ts';
import {
	badRequest,
	hasAddress,
	resolveDataPathAddr,
	checkDataPathPort,
	checkPools,
	checkRemoteName,
	joiningAddr,
	noteForeignAddress,
	noteOtherPort,
	noteLoopback,
	resolveAdvertiseAddr,
	resolveListenAddr
} from './addresses.ts';
import { NodeRunner, type FirstStart } from './node-runner.ts';
import type { SwarmOptions } from './options.ts';
import * as texts from './texts.ts';
import { noteUnknownAddress } from '../../sim/net/unknown-address.ts';

/** How long init and join wait for the node to become ready. Source: moby daemon/cluster/cluster.go. */
const READY_TIMEOUT_MS = 20_000;
/**
 * Range of the delay between starting the daemon and starting its swarm node. Real nodes are ready after 0.6–2.7 s in
 * total.
 */
const START_MS: readonly [number, number] = [300, 900];
/** Simulated time to generate a new swarm's keys and certificates. A real `swarm init` takes about 0.65 s. */
const INIT_MS: readonly [number, number] = [400, 550];
/** Simulated time to stop a manager that has lost its quorum. A real `--force-new-cluster` takes 8.1–8.8 s in total. */
const STOP_WITHOUT_QUORUM_MS = 7_600;
/** Simulated time to tear down sessions and networks. A real `swarm leave` takes 0.7–1.1 s. */
const LEAVE_MS: readonly [number, number] = [650, 1050];

/** @param hasEmittedInactive true if the 'inactive' state has already been emitted to the trace */
export function createSwarm(options: SwarmOptions, hasEmittedInactive = false): Swarm {
	return new Membership(options, hasEmittedInactive ? 'inactive  false' : '');
}

/**
 * Implements swarm mode for the daemon. Handles init, join and leave, and runs a swarm node if the state on disk calls
 * for it.
 *
 * Source: moby daemon/cluster/{cluster,swarm,noderunner}.go. Not modelled: several addresses on one interface.
 */
class Membership implements Swarm {
	private runner: NodeRunner | undefined;
	/** True while a locked manager is waiting for its unlock key. */
	private isLocked = false;
	private error = '';
	/** True during the delay before the node starts, after `swarm init` or a daemon start. */
	private isStarting = false;
	/** Timer for starting the node after a daemon start. */
	private startTimer: Timer | undefined;
	/** True while a restarted daemon is reconnecting to its swarm. */
	private isRejoining = false;
	/** True from `swarm init` until the node becomes active. */
	private isCreating = false;
	/**
	 * True if `--force-new-cluster` stopped the manager and then failed validation. The manager stays stopped until the
	 * daemon restarts.
	 */
	private isStranded = false;
	/**
	 * True if `--force-new-cluster` stopped the manager and then couldn't read its encrypted key. Until the daemon
	 * restarts, it acts as if it weren't in a swarm, although the state is still on disk.
	 */
	private isForgotten = false;
	/** Number of times the node has been started. Used to give each run different random numbers. */
	private runs = 0;

	/** @param lastEmitted the state last emitted to the trace, used to skip duplicate events */
	constructor(
		private readonly options: SwarmOptions,
		private lastEmitted: string
	) {}

	// ── Lifecycle and status ───────────────────────────────────────────────────────────────────────────────────────────

	start(): void {
		const { disk, scope, rng, sim } = this.options;
		this.options.diskFiles?.load();
		if (!disk.node) {
			this.emitState();
			return;
		}
		this.isRejoining = true;
		if (disk.node.lockKey) {
			this.isLocked = true;
			this.emitState();
			return;
		}
		this.error = startError(disk, disk.node, sim.wallMs) ?? '';
		if (this.error !== '') {
			this.emitState();
			return;
		}
		this.isStarting = true;
		this.emitState();
		this.startTimer = scope.after(rng.fork(`start ${sim.now}`).between(...START_MS), () => {
			this.isStarting = false;
			this.run();
		});
	}

	stop(): void {
		this.isStarting = this.isCreating = this.isStranded = this.isForgotten = false;
		this.runner?.stop('daemon stopped');
		this.runner = undefined;
	}

	/** The node that the daemon knows about, if any. */
	private get record(): NodeRecord | undefined {
		return this.isForgotten ? undefined : this.options.disk.node;
	}

	private run(firstStart: FirstStart = {}): NodeRunner {
		const { sim, rng } = this.options;
		const runner = new NodeRunner({
			...this.options,
			rng: rng.fork(`run ${++this.runs} at ${sim.now}`),
			record: this.record!,
			firstStart,
			onChange: () => this.emitState()
		});
		this.runner = runner;
		this.error = '';
		runner.start();
		this.emitState();
		return runner;
	}

	private emitState(): void {
		const { sim, host, disk } = this.options;
		this.options.diskFiles?.sync();
		const nodeId = disk.node?.nodeId ?? '';
		const manager = this.runner?.manager !== undefined;
		const summary = `${this.state} ${nodeId} ${manager}`;
		if (summary === this.lastEmitted) return;
		this.lastEmitted = summary;
		const back = this.isRejoining && this.state === 'active';
		const created = this.isCreating && this.state === 'active';
		if (back) this.isRejoining = false;
		if (created) this.isCreating = false;
		sim.trace.emit({
			type: 'engine.swarm',
			where: host.name,
			state: this.state,
			nodeId,
			manager,
			...(back && { back }),
			...(created && { created })
		});
		sim.trace.error(host.name, this.error);
	}

	private get state(): SwarmInfo['localNodeState'] {
		if (this.isLocked) return 'locked';
		if (this.error !== '') return 'error';
		if (this.isStarting || this.isStranded) return 'pending';
		if (!this.runner) return 'inactive';
		return this.runner.ready.isSettled ? 'active' : 'pending';
	}

	local(): SwarmInfo {
		const { record, runner } = this;
		const isStopped = this.isStranded || (this.error !== '' && this.error !== texts.EXPIRED);
		return {
			nodeId: isStopped ? '' : (record?.nodeId ?? ''),
			nodeAddr: record ? hostOf(record.advertiseAddr) : '',
			// Docker 20.10.24 keeps calling a stranded manager active, so that it looks like a worker without an ID.
			localNodeState: this.isStranded ? 'active' : this.state,
			controlAvailable: runner?.manager !== undefined,
			error: this.isLocked ? texts.LOCKED : this.error,
			remoteManagers: isStopped ? [] : [...(record?.remotes ?? [])]
		};
	}

	*info(): Process<SwarmInfo> {
		const info = this.local();
		const api = this.runner?.manager?.api;
		if (!api) return info;
		try {
			const { cluster, node } = yield* api.listMany(['cluster', 'node']);
			const statuses = yield* api.managerStatuses();
			if (cluster[0]) info.cluster = cluster[0];
			info.nodes = node.length;
			info.managers = statuses.length;
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			info.error = error.text;
		}
		return info;
	}

	control(): ControlApi {
		if (this.isLocked) throw texts.notAvailable(texts.LOCKED);
		if (this.error !== '') throw texts.notAvailable(this.error === texts.EXPIRED ? this.error : texts.NO_SWARM);
		if (!this.runner) throw texts.notAvailable(texts.NO_SWARM);
		const { manager } = this.runner;
		if (manager) return manager.api;
		throw texts.notAvailable(this.runner.isManagerPreparing ? texts.MANAGER_PREPARING : texts.NO_MANAGER);
	}

	localStore(): ReadTx | undefined {
		return this.runner?.manager?.store;
	}

	attachments(): AttachmentApi | undefined {
		const { runner } = this;
		return runner && this.state === 'active' ? runner.attachments() : undefined;
	}

	// ── init ─────────────────────────────────────────────────────────────────────────────────────────────────────────

	*init(request: InitRequest): Process<string> {
		if (request.forceNewCluster && this.record) return yield* this.forceNewCluster(request, this.record);
		if (this.record || this.runner) throw texts.notAvailable(texts.ALREADY_MEMBER);
		const { disk, era, rng, sim } = this.options;
		const addresses = this.checkInit(request);
		if (this.isForgotten) this.failToReadKey({ keepsState: request.forceNewCluster });
		this.options.net.tunnelPort = request.dataPathPort || 4789;
		const initRng = rng.fork(`init at ${sim.now}`);
		const rootDigest = newRootDigest(initRng);
		disk.validity = validityOf(sim.wallMs, DEFAULT_EXPIRY_MS, rootValidFrom(sim.wallMs));
		disk.tasks = {};
		delete disk.raft;
		disk.node = {
			nodeId: newId(initRng),
			role: 'MANAGER',
			certificateEndsMs: sim.wallMs + DEFAULT_EXPIRY_MS,
			rootDigest,
			...addresses,
			joinAddrs: [],
			token: '',
			wishesManager: true,
			availability: request.availability,
			remotes: []
		};
		disk.certificate = nodeCertificate(disk.node.nodeId, 'MANAGER', disk.validity);
		this.isStarting = this.isCreating = true;
		yield* sleep(initRng.between(...INIT_MS));
		this.isStarting = false;
		const newSwarm: BootstrapOptions = {
			rootDigest,
			availability: request.availability,
			autoLockManagers: request.autoLockManagers,
			// Use the daemon's default only if the field is missing. Newer Docker clients send an empty list instead.
			defaultAddressPool: request.defaultAddressPool ?? (era.capabilities.addressPools ? [...DEFAULT_POOLS] : []),
			subnetSize: request.subnetSize || 24,
			dataPathPort: request.dataPathPort || 4789,
			spec: request.spec
		};
		const runner = this.run({ newSwarm });
		yield* runner.ready.wait(READY_TIMEOUT_MS);
		return disk.node.nodeId;
	}

	/**
	 * Restarts this manager as the only member of its Raft cluster.
	 *
	 * Docker validates the request only after stopping the manager, so an invalid request leaves the manager stopped. It
	 * also starts the manager again without the unlock key, so this always fails with autolock (moby/moby#36852).
	 * Source: moby daemon/cluster/swarm.go, Init.
	 */
	private *forceNewCluster(request: InitRequest, record: NodeRecord): Process<string> {
		const { disk, rng, sim } = this.options;
		// A node that failed to start doesn't count as a manager, even if it has a manager certificate.
		if (record.role !== 'MANAGER' || this.isStranded || this.isLocked || this.error !== '')
			throw texts.notAvailable(texts.NO_MANAGER);
		const { runner } = this;
		this.startTimer?.cancel();
		const wasReady = runner?.ready.isSettled ?? false;
		runner?.stop('forced to begin a new cluster');
		this.runner = undefined;
		this.isStarting = true;
		this.emitState();
		const initRng = rng.fork(`force new cluster at ${sim.now}`);
		yield* sleep(initRng.between(...INIT_MS) + (wasReady ? STOP_WITHOUT_QUORUM_MS : 0));
		this.isStarting = false;
		const formerAddr = record.advertiseAddr;
		try {
			Object.assign(record, { dataPathAddr: undefined }, this.checkInit(request));
		} catch (error) {
			this.isStranded = true;
			this.emitState();
			throw error;
		}
		if (record.lockKey) this.failToReadKey({ keepsState: true });
		if (record.advertiseAddr !== formerAddr)
			sim.notes.show(
				'Swarmlab moves this manager to its new address. Real Docker keeps the old one in its list of managers and in the join command, so restore a real swarm at the address that it had.'
			);
		if (wasReady && Object.values(disk.tasks).some(({ spec, status }) => spec.container && status.state === 'RUNNING'))
			sim.notes.show(
				"Swarmlab keeps this manager's own tasks running. On real Docker, --force-new-cluster stops them, and the swarm starts new ones."
			);
		record.availability = request.availability;
		record.remotes = [];
		const again = this.run({ dropped: disk.raft ? removeOtherMembers(disk.raft, record) : [] });
		yield* again.ready.wait(READY_TIMEOUT_MS);
		return record.nodeId;
	}

	/**
	 * Fails to start a node whose key is locked. Docker cleans up after a failed join, and after a failed init without
	 * `--force-new-cluster`, which erases the old swarm's state. Source: moby daemon/cluster/swarm.go; Docker 20.10.24.
	 */
	private failToReadKey({ keepsState }: { keepsState: boolean }): never {
		this.isForgotten = true;
		if (keepsState) this.emitState();
		else this.clearState(undefined);
		throw texts.notAvailable(texts.LOCKED);
	}

	/** Validates an init request in the same order as moby, and returns the resolved addresses. */
	private checkInit(request: InitRequest): Pick<NodeRecord, 'listenAddr' | 'advertiseAddr' | 'dataPathAddr'> {
		const { host, net } = this.options;
		// With --force-new-cluster, the note must not suggest `swarm leave`, which would destroy the swarm being recovered.
		for (const own of [request.advertiseAddr, request.listenAddr, request.dataPathAddr ?? ''])
			noteForeignAddress(own, host, net, request.forceNewCluster ? undefined : 'swarm');
		const listenAddr = resolveListenAddr(request.listenAddr, host);
		const advertiseAddr = resolveAdvertiseAddr(request.advertiseAddr, host);
		const dataPath = resolveDataPathAddr(request.dataPathAddr, host);
		// If the advertise address isn't local, Docker must pick a local address too. That fails on a machine with two
		// interfaces.
		if (host.publicAddress && hostOf(listenAddr) === '0.0.0.0' && !hasAddress(host, hostOf(advertiseAddr)))
			throw badRequest(texts.NO_LISTEN_ADDRESS);
		// The subnet size is only validated if a pool was specified.
		if (request.defaultAddressPool) checkPools(request.defaultAddressPool, request.subnetSize);
		checkDataPathPort(request.dataPathPort);
		this.checkListening(listenAddr);
		noteOtherPort(listenAddr, net);
		noteLoopback([advertiseAddr, listenAddr, dataPath.dataPathAddr], net);
		return { listenAddr, advertiseAddr, ...dataPath };
	}

	/** Throws Docker's startup error if the manager couldn't listen on `listenAddr`. */
	private checkListening(listenAddr: string): void {
		const host = hostOf(listenAddr);
		const port = listenAddr.slice(host.length + 1);
		if (!/^\d+$/.test(port)) {
			throw new SwarmError(
				'docker',
				`manager stopped: failed to listen on remote API address: listen tcp: address tcp/${port}: unknown port`,
				500
			);
		}
		const isOwn = host === '0.0.0.0' || hasAddress(this.options.host, host) || host.startsWith('127.');
		if (isOwn && (this.record || !this.options.host.isListening(`tcp/${port}`))) return;
		throw new SwarmError(
			'docker',
			`manager stopped: failed to listen on remote API address: listen tcp ${listenAddr}: bind: ${isOwn ? 'address already in use' : 'cannot assign requested address'}`,
			500
		);
	}

	// ── join ─────────────────────────────────────────────────────────────────────────────────────────────────────────

	*join(request: JoinRequest): Process<void> {
		if (this.record || this.runner) throw texts.notAvailable(texts.ALREADY_MEMBER);
		const { disk, net, host, era } = this.options;
		if (request.remoteAddrs.length === 0) throw badRequest('at least 1 RemoteAddr is required to join');
		const remotes = request.remoteAddrs.map((remote) => {
			const name = hostOf(remote);
			return net.find(name, host.name) ? remote : remote.replace(name, this.options.addressInHosts?.(name) ?? name);
		});
		for (const remote of remotes) noteUnknownAddress(net, hostOf(remote), 'swarm');
		for (const own of [request.advertiseAddr, request.listenAddr]) noteForeignAddress(own, host, net, 'swarm');
		const listenAddr = resolveListenAddr(request.listenAddr, host);
		const advertiseAddr = joiningAddr(request.advertiseAddr, host, net.resolve(hostOf(remotes[0]!))[0]);
		const dataPath = resolveDataPathAddr(request.dataPathAddr, host);
		for (const remote of remotes) checkRemoteName(net, remote, host.name);
		if (era.capabilities.joinTokens && request.token !== '' && !parseToken(request.token)) {
			throw new SwarmError('docker', texts.BAD_TOKEN, 500);
		}
		if (this.isForgotten) this.failToReadKey({ keepsState: false });
		noteOtherPort(listenAddr, net);
		noteLoopback([advertiseAddr, listenAddr, dataPath.dataPathAddr], net);
		disk.tasks = {};
		delete disk.raft;
		disk.node = {
			nodeId: '',
			certificateEndsMs: 0,
			rootDigest: '',
			listenAddr,
			advertiseAddr,
			...dataPath,
			joinAddrs: remotes.map((addr) => withPort(addr)),
			token: request.token,
			wishesManager: request.manager ?? false,
			availability: request.availability,
			remotes: []
		};
		const runner = this.run();
		const outcome = yield* waitForJoin(runner, READY_TIMEOUT_MS);
		if (outcome === 'ready') return;
		// After a timeout, the join continues in the background, and the node's state stays "pending".
		if (outcome === 'timeout') throw texts.notAvailable(texts.JOIN_TIMEOUT);
		this.clearState(runner);
		throw outcome;
	}

	/** Stops the node and erases its swarm state, after a leave or a failed join. */
	private clearState(runner: NodeRunner | undefined): void {
		const { disk } = this.options;
		runner?.stop('left');
		this.runner = undefined;
		this.isLocked = false;
		this.isStarting = this.isStranded = this.isForgotten = false;
		this.error = '';
		delete disk.node;
		delete disk.raft;
		disk.tasks = {};
		this.options.diskFiles?.clear();
		this.emitState();
	}

	// ── leave ────────────────────────────────────────────────────────────────────────────────────────────────────────

	*leave(force: boolean): Process<void> {
		const { runner } = this;
		const { executor, rng, sim } = this.options;
		if (!this.record && !runner) throw texts.notAvailable(texts.NOT_MEMBER);
		if (!force) {
			if (this.isLocked) throw texts.notAvailable(texts.LEAVE_LOCKED);
			const warning = yield* this.leaveWarning();
			if (warning !== undefined) throw texts.notAvailable(warning);
		}
		// Cancel any pending start of the node.
		this.startTimer?.cancel();
		runner?.stop('left');
		yield* sleep(rng.fork(`leave at ${sim.now}`).between(...LEAVE_MS));
		executor.removeStale(new Set());
		this.clearState(undefined);
	}

	private *leaveWarning(): Process<string | undefined> {
		const { runner } = this;
		// Docker only protects a manager that's running.
		if (this.error !== '' || this.isStranded) return undefined;
		if (runner ? !runner.manager && !runner.isManagerPreparing : this.record?.role !== 'MANAGER') return undefined;
		if (!runner?.manager) return texts.leaveWarning('inactive');
		try {
			const statuses = yield* runner.manager.api.managerStatuses();
			const reachable = statuses.filter((status) => status.reachability === 'reachable').length;
			return texts.leaveWarning({ reachable, unreachable: statuses.length - reachable });
		} catch (error) {
			if (!(error instanceof SwarmError)) throw error;
			return texts.leaveWarning(undefined);
		}
	}

	// ── autolock ─────────────────────────────────────────────────────────────────────────────────────────────────────

	*unlock(key: string): Process<void> {
		if (!this.record) throw texts.notAvailable(texts.NO_SWARM);
		if (this.record.role === 'WORKER') throw texts.notAvailable(texts.NO_MANAGER);
		if (!this.isLocked) throw new SwarmError('docker', texts.NOT_LOCKED, 409);
		if (!isUnlockKey(key)) throw badRequest(texts.BAD_KEY);
		if (key !== this.record.lockKey) throw new SwarmError('docker', texts.WRONG_KEY, 401);
		this.isLocked = false;
		this.error = startError(this.options.disk, this.record, this.options.sim.wallMs) ?? '';
		if (this.error !== '') {
			this.emitState();
			throw new SwarmError('docker', `swarm component could not be started: ${this.error}`, 500);
		}
		const runner = this.run();
		yield* runner.ready.wait(READY_TIMEOUT_MS);
	}

	*unlockKey(): Process<string> {
		const [cluster] = yield* this.control().list('cluster');
		return cluster?.unlockKeys?.find(({ subsystem }) => subsystem === 'swarm-manager')?.key ?? '';
	}
}

/** Returns the error that prevents the node from starting with its saved state, or undefined if it can start. */
function startError({ validity, raft, isLogDamaged }: SwarmDisk, node: NodeRecord, nowMs: number): string | undefined {
	const invalid = validity && validityError(nowMs, node.nodeId, validity);
	if (invalid !== undefined) return invalid;
	// For a certificate restored from a backup, only the expiry time is known, so check it separately.
	if (node.certificateEndsMs > 0 && node.certificateEndsMs <= nowMs) return texts.EXPIRED;
	if (node.role !== 'MANAGER') return undefined;
	if (isLogDamaged) return texts.DAMAGED_LOG;
	const owner = raft && membersOf(raft.storage).get(raft.raftId);
	return owner && owner.nodeId !== node.nodeId ? texts.FOREIGN_LOG : undefined;
}

function* waitForJoin(runner: NodeRunner, timeoutMs: number): Process<'ready' | 'timeout' | SwarmError> {
	const either = new Deferred<'ready' | SwarmError>();
	runner.onOutcome((error) => either.resolve(error ?? 'ready'));
	const outcome = yield* either.wait(timeoutMs);
	if (!outcome) runner.onOutcome(undefined);
	return outcome ?? 'timeout';
}
