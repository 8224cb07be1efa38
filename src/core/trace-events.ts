/**
 * The vocabulary of the trace: everything meaningful that happens, one event each. Types only; everybody may import it.
 * `where` is always the name of a machine. The sentence a learner reads for each type is in core/view/explain.
 */

/** What the trace adds to every event. */
export interface Stamp {
	/** 1, 2, 3 …, and fractions for the asides in between (`isAside`). */
	seq: number;
	/** Virtual milliseconds since the start of the world. */
	t: number;
	/** `seq` of the event that led to this one, 0 for none. Noise is never a cause. */
	cause: number;
}

export type RaftRole = 'follower' | 'candidate' | 'leader';
export type TaskStateName =
	| 'new'
	| 'pending'
	| 'assigned'
	| 'accepted'
	| 'preparing'
	| 'ready'
	| 'starting'
	| 'running'
	| 'complete'
	| 'shutdown'
	| 'failed'
	| 'rejected'
	| 'remove'
	| 'orphaned';

/** A swarm node as pictures need it. */
export interface NodeSummary {
	id: string;
	/** Name of its machine; '' until the node has described itself. */
	hostname: string;
	role: 'manager' | 'worker';
	availability: 'active' | 'pause' | 'drain';
	state: 'unknown' | 'down' | 'ready' | 'disconnected';
	message: string;
	address: string;
	labels?: NotInJson<Record<string, string>>;
}

/** Left out of the event's JSON; see `sim/unwritten.ts`. */
export interface NotInJson<T> {
	readonly value: T;
}

/** The firewall rule that stops a new connection. */
export interface PortBlock {
	/** 'ufw', or a chain of iptables such as 'DOCKER-USER'. */
	by: string;
	/** False if the rule drops packets silently. */
	rejects: boolean;
	/** The event that made the rule; 0 if there's none. */
	seq: number;
}

/** What a machine's firewall does with new connections to one port. */
export interface PortAccess {
	/** The port number; 0 for ESP, which has no ports. */
	port: number;
	protocol: string;
	/** What stops a stranger on eth0. */
	outside: PortBlock | undefined;
	/** What stops at least one other node, on the private interface if there is one. */
	neighbours: PortBlock | undefined;
	/** Set if Docker forwards the port. `bypasses` names what would stop a stranger if it didn't: 'ufw'. */
	published?: { boundTo: string | undefined; bypasses: string | undefined };
}

export interface PortSummary {
	protocol: 'tcp' | 'udp' | 'sctp';
	target: number;
	/** 0 until allocated. */
	published: number;
	mode: 'ingress' | 'host';
}

/** What a service's tasks were like at some time, and what the diagrams call that. */
export interface ServiceVersion {
	key: string;
	image: string;
	label: string;
}

export interface ServiceSummary {
	id: string;
	name: string;
	/** The stack that it was deployed with; left out for none. */
	stack?: string;
	image: string;
	mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
	/** Wanted replicas; 0 for global. */
	replicas: number;
	ports: PortSummary[];
	/** Grows with each change of the spec. */
	specVersion: number;
	/** What its tasks are like: an update replaces those with another number. If it's left out, only the image tells. */
	template?: number;
	/** All that it has had, oldest first. Only in the stores of a `ClusterView`. */
	versions?: readonly ServiceVersion[];
	/** Order of creation in this swarm, from 0: gives hue and pattern. */
	order: number;
	updateState: string;
	updateMessage: string;
	/** Who takes its lines; left out where the machines' own driver does. */
	logDriver?: string;
	/** Its last update changed something else than the image. */
	keepsImage?: true;
	/** Left out where the service does not say. */
	updateConfig?: UpdatePace;
	rollbackConfig?: UpdatePace;
	/** The overlay networks that it's on; left out for none. */
	networks?: ServiceNetwork[];
	settings?: NotInJson<ServiceSettings>;
	/** Only from a real swarm, whose settings never reach the page. */
	wiring?: ServiceWiring;
}

/** A service's place in its application, going by its settings. */
export interface ServiceWiring {
	secrets: string[];
	configs: string[];
	/** Names of volumes, and paths of bind mounts. */
	mounts: string[];
	/** The services that its variables name, and the proxies that its labels are for, with the host names in them. */
	uses: { id: string; names: string[] }[];
	proxies: { id: string; names: string[] }[];
}

/** What a service's spec says, with Docker's defaults for what it leaves out. */
export interface ServiceSettings {
	/** Its environment variables. */
	env: Record<string, string>;
	/** Those of the service, not of its containers. */
	labels: Record<string, string>;
	/** As given with `--hostname`. */
	hostname: string;
	/** The names of its secrets in the swarm. */
	secrets: string[];
	/** The same for its configs. */
	configs: string[];
	/** `type` is 'bind', 'volume' or 'tmpfs'. `shared` says that it's a volume on an NFS server. */
	mounts: { type: string; source: string; target: string; shared: boolean }[];
	/** Without blanks: `node.role==manager`. */
	constraints: string[];
	/** What its tasks are spread over: `node.labels.zone`. */
	spread: string[];
	/** 0 for any number. */
	maxPerNode: number;
	/** Processors and MiB that each task reserves; 0 for none. */
	reserved: ResourceAmount;
	/** The most that each task may use, in the same units. */
	limit: ResourceAmount;
	/** The command of its own health check; '' if it has none, or only that of its image. */
	healthcheck: string;
	/** Of an update: 'stop-first' or 'start-first'. */
	order: string;
	/** What a failing update does: 'pause', 'continue' or 'rollback'. */
	onFailure: string;
	/** Seconds for which an update watches a new task. */
	monitor: number;
	/** Seconds between the stop signal and SIGKILL. */
	grace: number;
	/** '' for that of its image. */
	stopSignal: string;
	/** 'any', 'on-failure' or 'none'. */
	restart: string;
	/** How often a task is restarted; 0 for no limit. */
	maxAttempts: number;
	/** As given with `--log-opt`. */
	logOptions: Record<string, string>;
}

/** Processors and MiB; 0 for none. */
export interface ResourceAmount {
	cpus: number;
	memory: number;
}

/** A service on an overlay network. */
export interface ServiceNetwork {
	id: string;
	/** Its virtual IP; '' with DNS round robin, and until it's allocated. */
	vip: string;
	/** Other names for it in the network's DNS. */
	aliases: string[];
}

/** How an update or a rollback goes. */
export interface UpdatePace {
	/** Tasks at a time; 0: all at once. */
	parallelism: number;
	delayMs: number;
	order: 'stop-first' | 'start-first';
}

export interface TaskSummary {
	id: string;
	/** service.slot, or service.nodeID for global services */
	name: string;
	serviceId: string;
	slot: number;
	nodeId: string;
	image: string;
	state: TaskStateName;
	desired: TaskStateName;
	message: string;
	err: string;
	specVersion: number;
	/** As in its service. */
	template?: number;
	/** Virtual time of the last change of `state`, and of the task's creation. */
	stateAt: number;
	createdAt: number;
	containerId: string;
	/** Task this one replaces, '' for none. */
	replaces: string;
	/** Its addresses on overlay networks; left out for none. */
	networks?: { id: string; address: string }[];
	/** Of a task that only connects somebody's own container to a network: that container's ID. */
	connects?: string;
}

export interface NetworkSummary {
	id: string;
	name: string;
	subnet: string;
	ingress: boolean;
	/** Left out for overlay. */
	driver?: string;
	/** Containers that no service has started can connect to it. */
	attachable?: true;
	/** Without a way out to other networks. */
	internal?: true;
	encrypted?: true;
	/** If one was given. */
	mtu?: NotInJson<number>;
}

/** What a manager can tell about the swarm as a whole. */
export interface ClusterSummary {
	/** '' in an era without tokens. */
	workerToken: string;
	managerToken: string;
	autolock: boolean;
	/** '' while autolock is off. */
	unlockKey: string;
}

export type StoreChange =
	| { op: 'put'; kind: 'node'; object: NodeSummary }
	| { op: 'put'; kind: 'service'; object: ServiceSummary }
	| { op: 'put'; kind: 'task'; object: TaskSummary }
	| { op: 'put'; kind: 'network'; object: NetworkSummary }
	| { op: 'put'; kind: 'cluster'; id: string; name: string; object: ClusterSummary }
	| { op: 'put'; kind: 'secret' | 'config' | 'volume'; id: string; name: string; data?: NotInJson<string> }
	| {
			op: 'delete';
			kind: 'node' | 'service' | 'task' | 'network' | 'cluster' | 'secret' | 'config' | 'volume';
			id: string;
	  };

/** Why a request failed. `who` is a task or a container. */
export type VisitFailure =
	| { why: 'closed'; port: number; machine?: string }
	| { why: 'no task'; service: string }
	| { why: 'unreachable'; machine: string; firewall?: FirewallVerdict }
	| { why: 'not listening'; who: string; port: number }
	| { why: 'too large'; from: string; machine: string }
	| { why: 'certificate'; who: string }
	| { why: 'unknown name' | 'no route' | 'overlap'; who: string; to: string }
	| { why: 'no common network' | 'no proxy route' | 'no server'; who: string; to: string }
	| { why: 'status'; who: string; status: number }
	| { why: 'refused login'; who: string; to: string; status: number }
	| { why: 'content'; who: string; text: string }
	| { why: 'ended' | 'slow' | 'no page'; who: string };

/** Somebody who sends or receives a request. */
export interface Party {
	/** 'outside': a computer beside the cluster, named 'visitors' or 'browser'. */
	kind: 'outside' | 'machine' | 'container';
	/** 'wrk1', 'web.1', or the name of a plain container. */
	name: string;
	/** '' outside. */
	machine: string;
	/** Both are '' unless it's a task. The service is given by its name. */
	taskId: string;
	service: string;
}

export type HopFailure =
	/** Nothing is published on that port of the machine. */
	| 'closed'
	| 'no task'
	/** The receiver's machine is off, frozen or cut off, or a firewall is in the way (`Hop.firewall`). */
	| 'unreachable'
	| 'not listening'
	/** The receiver had stopped. */
	| 'ended'
	| 'no common network'
	| 'unknown name'
	/** Nothing answers at that address. */
	| 'no route'
	/** The address is a machine's, but the sender looks for it on an overlay network with the same addresses. */
	| 'overlap'
	/** Small packets get through, but not those of full size. */
	| 'too large'
	| 'certificate'
	/** The receiver is a proxy that has no route for the host and path, or no working server behind that route. */
	| 'no proxy route'
	| 'no server'
	| 'refused login'
	/** The receiver has answered with a status of 400 or more, or without the text that visitors expect. */
	| 'status'
	| 'content'
	| 'no answer';

/** What a machine's firewall did with a connection. */
export interface FirewallVerdict {
	machine: string;
	action: 'drop' | 'reject' | 'pass';
	/** The chain whose rule or policy stopped it, or else the one that could have: 'DOCKER-USER', 'INPUT'. All of ufw's are 'ufw'. */
	chain: string;
	/** The network interface: 'eth0'. */
	card: string;
	/** As on the wire: between containers on two machines, that's the tunnel's 4789/udp, or ESP. */
	protocol: string;
	port: number;
}

/** One connection on a request's way. */
export interface Hop {
	from: Party;
	/** Left out if it led to nobody. */
	to?: Party;
	/** The name of the service that was meant, even if it wasn't reached; '' for none. */
	service: string;
	/** How a machine has passed it on from a published port: by the routing mesh, in host mode, or by `docker run -p`. */
	rule?: 'ingress' | 'host' | 'container';
	/** The name or address that the sender asked for; '' with a `rule`. */
	name: string;
	/** At the receiver; 0 if it didn't get as far as that. */
	port: number;
	/** IDs of the tasks that took turns in the routing mesh of `from`. */
	order?: string[];
	isAnswered: boolean;
	/** 0 unless the answer was HTTP. */
	status: number;
	/** Only where it went wrong, not on the hops before. A request may succeed all the same, if somebody tries again. */
	failure?: HopFailure;
	/** Set if a firewall stopped the connection, or let the learner's own one in at a public address. */
	firewall?: FirewallVerdict;
}

/** A request from its sender to the last one who worked on it. */
export interface JourneyReport {
	/** The same for all requests with the same sender, host, hops and outcome. */
	way: string;
	/** How many have gone this way since the step began, with this one. 0: it's still waiting for an answer. */
	count: number;
	/** 'command': curl or wget anywhere, or nc, telnet or redis-cli on a machine. 'program': any other connection that a container opens. */
	by: 'visitor' | 'browser' | 'command' | 'program';
	from: Party;
	/** '' for a plain connection. */
	url: string;
	/** The Host header without its port, or else the name that was asked for. */
	host: string;
	/** The visitors' site; '' for others. */
	site: string;
	/** At least one, in the order in which they began. An app that asks two databases is the sender of two. */
	hops: Hop[];
	/** The index of the hop that made it fail; left out if it hasn't failed. */
	failedAt?: number;
	/** The service whose port was closed because it had no running task. */
	idleService?: string;
	/** Only the application's log has the reason, and the learner of a lesson hasn't read any logs yet. Sentences leave it out. */
	isLeftToLogs?: true;
	status: number;
	/** The beginning of the reply. */
	text: string;
	ms: number;
}

/** How a site's visitors have fared since they began to come. */
export interface VisitTally {
	served: number;
	failed: number;
	/** An outage begins with a failure, and ends when ten visitors in a row have been served. */
	isFailing: boolean;
	/** When the outage began; otherwise, since when nobody has failed. */
	since: number;
}

/** What happens between two states of a task, and the timers that it waits for. `ms` is how long such a timer runs from now. */
export type LifeDetail =
	/** 'routed': it's behind its service's name, virtual IP and ports. */
	| { what: 'pulling' | 'pulled' | 'routed' | 'unrouted'; taskId: string }
	/** On how many ports its programs are listening now. */
	| { what: 'listening'; container: string; ports: number }
	| { what: 'next check'; container: string; ms: number }
	/** 'ignored': it failed within the start period. */
	| { what: 'check'; container: string; result: 'passed' | 'failed' | 'ignored' }
	/** It has been sent its stop signal. With a negative `ms`, it's never killed. */
	| { what: 'grace'; container: string; ms: number }
	| { what: 'grace over' | 'out of memory'; container: string }
	| { what: 'delay' | 'monitor'; where: string; serviceId: string; ms: number }
	| { what: 'update over'; where: string; serviceId: string }
	/** The leader expects a node's next heartbeat in `dueMs`, and marks the node Down after `ms`. */
	| { what: 'heartbeat'; where: string; nodeId: string; dueMs: number; ms: number }
	/** An engine has stopped sending requests to the tasks that it knew on another machine. */
	| { what: 'peer dropped'; where: string; machine: string };

export type Health = 'starting' | 'healthy' | 'unhealthy';

/** 'bind': a directory of the machine that a container has mounted. 'shared': a volume or such a directory on an NFS server. */
export type VolumeKind = 'named' | 'anonymous' | 'bind' | 'shared';

/** What's in a volume, counted in what people would miss. */
export interface VolumeContent {
	unit: 'files' | 'tables' | 'posts' | 'keys' | 'documents';
	count: number;
	/** In all tables together. */
	rows?: number;
	/** All its files are as they were copied from an image. */
	isOfImage?: true;
}

/** A name of an image. `tag` is '' if it was pulled by its digest, and `digest` if it has never been in that repository. */
export interface ImageName {
	repository: string;
	tag: string;
	digest: string;
}

export interface VolumeMount {
	/** Of the volume; of a directory, its path. */
	name: string;
	/** Where it is in the container. */
	target: string;
}

export type TraceEvent =
	// ── the world ──────────────────────────────────────────────────────────────────────────────────────────────────
	/** A machine exists or changed: power, freeze, Docker daemon. First thing in every trace, once per machine. */
	| {
			type: 'machine';
			where: string;
			address: string;
			power: 'on' | 'off';
			paused: boolean;
			/** 'none' on a machine without an engine. */
			daemon: 'up' | 'down' | 'none';
			/** The daemon's own, for containers that do not choose; left out for json-file. */
			logDriver?: string;
			era: string;
	  }
	/** A fault as typed, clicked or scripted ('stop mgr1'). `leader` is the machine that the word 'leader' in it meant. */
	| { type: 'fault'; text: string; leader?: string }
	| { type: 'net.partition'; sides: string[][] }
	/** A machine's place on the internet, and what its firewall lets in. `ports` is empty while it's off or has never had rules. */
	| { type: 'net.access'; where: string; publicAddress: string | undefined; isOutside: boolean; ports: PortAccess[] }
	/** ufw or iptables has changed a machine's rules. */
	| {
			type: 'net.firewall';
			where: string;
			/** It closes the ports that no rule names. */
			isOn: boolean;
			/** The swarm's ports that its rules close to a neighbour: '4789/udp'. */
			closed: string[];
			/** Those that they leave open to strangers. */
			exposed: string[];
			/** Those that `fault block` still closes. */
			blocked: number[];
	  }
	/** The network works normally again, or only its parts are joined. */
	| { type: 'net.heal'; only?: 'partition' }
	/** The cluster loses its connection to the internet, or gets it back. */
	| { type: 'net.uplink'; isUp: boolean }
	| { type: 'net.link'; a: string; b: string; delayMs: number; /** 0..1 */ loss: number; isCut?: true }
	/** The registries that images are pulled from answer slowly or not at all, or normally again. */
	| {
			type: 'net.registry';
			state: 'up' | 'slow' | 'down';
			/** How many times longer downloads take, unless it's ten. */ slowness?: number;
	  }
	| { type: 'machine.disk'; where: string; isFull: boolean }
	/** A machine's clock is so much ahead of the real time, or behind it if that's negative. */
	| { type: 'machine.clock'; where: string; aheadMs: number }
	| {
			type: 'net.send';
			id: number;
			from: string;
			to: string;
			kind: 'V' | 'A' | 'H' | 'S' | 'C' | 'T' | 'D';
			what: string;
			latencyMs: number;
			reply?: '+' | '-';
			noise?: true;
	  }
	| { type: 'net.recv'; id: number; from: string; to: string }
	| {
			type: 'net.drop';
			id: number;
			from: string;
			to: string;
			kind: string;
			what: string;
			why: 'partition' | 'loss' | 'down';
	  }
	/** A command line begins and ends in the shell of a machine. */
	| { type: 'command'; where: string; id: number; line: string }
	/** One of several commands on the line with this `id` begins. */
	| { type: 'command.part'; where: string; id: number; line: string }
	| { type: 'command.end'; where: string; id: number; line: string; code: number; ms: number }
	// ── lesson ─────────────────────────────────────────────────────────────────────────────────────────────────────
	/** Somebody wants to go back to before the last command or fault. */
	| { type: 'undo'; where: string }
	| { type: 'lesson.step'; lesson: string; step: string; /** from 1 */ number: number }
	| { type: 'check.pass'; step: string; /** index of the check in its step */ index: number }
	// ── raft: `where` is the manager it happened on ────────────────────────────────────────────────────────────────
	/** `leader` is the machine it follows, '' for none. why: short key such as 'election timeout'. */
	| { type: 'raft.role'; where: string; role: RaftRole; term: number; leader: string; why: string }
	/** The manager's Raft ended (left, demoted, daemon stopped). */
	| { type: 'raft.stop'; where: string; why: string }
	/** The election timer was reset: it fires `timeoutMs` after `t` unless reset again. */
	| { type: 'raft.timer'; where: string; timeoutMs: number }
	| { type: 'raft.vote'; where: string; candidate: string; term: number; granted: boolean; why: string }
	| { type: 'raft.votes'; where: string; term: number; granted: number; rejected: number; needed: number }
	| {
			type: 'raft.append';
			where: string;
			entries: { index: number; term: number; /** in Swarm's words: 'scale=6' */ label: string }[];
	  }
	/** What a manager finds on its disk when it starts: nothing, its own log, or that of a backup. */
	| {
			type: 'raft.load';
			where: string;
			/** Everything up to here is in the snapshot; 0 for none. */
			snapshot: number;
			commit: number;
			entries: { index: number; term: number; label: string }[];
	  }
	| { type: 'raft.truncate'; where: string; fromIndex: number }
	| { type: 'raft.commit'; where: string; index: number }
	| { type: 'raft.members'; where: string; voters: string[] }
	| { type: 'raft.snapshot'; where: string; index: number }
	/** How one manager sees another: the flag behind Reachable / Unreachable. */
	| { type: 'raft.peer'; where: string; peer: string; active: boolean }
	| { type: 'raft.ignored'; where: string; from: string; what: string; why: string }
	// ── swarm ──────────────────────────────────────────────────────────────────────────────────────────────────────
	/** A committed transaction changed the store of manager `where`; every manager applies every one. */
	| {
			type: 'store.apply';
			where: string;
			index: number;
			term: number;
			label: string;
			leader: boolean;
			changes: StoreChange[];
	  }
	/** Manager `where` has an empty store again (left, restored from a snapshot follows as store.apply). */
	| { type: 'store.reset'; where: string }
	/** Told once, by the leader, when it happened in the replicated store. */
	| {
			type: 'node.state';
			where: string;
			node: NodeSummary;
			was: 'none' | NodeSummary['state'];
			gone?: true;
			/** Its machine has joined again since, as another node. */
			isFormer?: true;
	  }
	| { type: 'node.spec'; where: string; node: NodeSummary; what: string }
	| {
			type: 'service.change';
			where: string;
			service: ServiceSummary;
			what: 'created' | 'updated' | 'scaled' | 'removed' | 'rolled back';
			detail: string;
			/** IDs of tasks that are only replaced because their nodes don't meet its constraints; left out for none. */
			toMove?: string[];
	  }
	/** Too many of its new tasks have failed. */
	| { type: 'service.pause'; where: string; service: string; isRollback: boolean }
	/** An object was created, changed or removed that nothing else is told of. */
	| {
			type: 'object.change';
			where: string;
			kind: 'network' | 'secret' | 'config' | 'volume';
			name: string;
			what: 'created' | 'updated' | 'removed';
			/** It only exists on this machine; left out for those of the swarm. */
			isLocal?: true;
	  }
	| {
			type: 'task.state';
			where: string;
			task: TaskSummary;
			service: string;
			/** machine, '' while unassigned */ node: string;
			was: TaskStateName | 'none';
			wasDesired: TaskStateName | 'none';
	  }
	| { type: 'task.gone'; where: string; task: TaskSummary; service: string; node: string }
	| {
			type: 'scheduler.assign';
			where: string;
			taskId: string;
			task: string;
			node: string;
			/** 'fewest tasks of web (0), fewest in all (1)' */ why: string;
	  }
	| { type: 'scheduler.wait'; where: string; taskId: string; task: string; err: string }
	| {
			type: 'restart';
			where: string;
			taskId: string;
			task: string;
			replacement: string;
			delayMs: number;
			why: 'failed' | 'node down' | 'node drained' | 'node gone' | 'finished' | 'rejected';
	  }
	| { type: 'dispatcher.register'; where: string; node: string }
	// ── engine ─────────────────────────────────────────────────────────────────────────────────────────────────────
	/** The local swarm membership of an engine, as `docker info` says it. */
	| {
			type: 'engine.swarm';
			where: string;
			state: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
			nodeId: string;
			manager: boolean;
			/** It was in the swarm before its daemon was started. */
			back?: true;
			/** The swarm is new: this engine has just created it. */
			created?: true;
	  }
	| { type: 'api.request'; where: string; id: number; method: string; path: string }
	| { type: 'api.response'; where: string; id: number; status: number; method: string; path: string }
	| {
			type: 'container';
			where: string;
			id: string;
			name: string;
			image: string;
			state: 'created' | 'running' | 'paused' | 'exited' | 'removed';
			exitCode: number;
			taskId: string;
			/** Only when it's started, and left out for none. */
			mounts?: VolumeMount[];
	  }
	/** A container with a health check has been started, or its checks have come to another result. */
	| {
			type: 'health';
			where: string;
			id: string;
			name: string;
			taskId: string;
			status: Health;
			/** Only when it's unhealthy: the last line that the failed check printed, '' for none. */
			output?: NotInJson<string>;
	  }
	/** What Docker or a task's program has said about a failure, where no state has it. `task` is a container's name, or ''. */
	| { type: 'error'; where: string; task: string; text: NotInJson<string> }
	| ({ type: 'life' } & LifeDetail)
	/** A volume is there, or what's in it has changed. Without `content`, it has been removed. */
	| { type: 'volume'; where: string; name: string; kind: VolumeKind; content?: VolumeContent }
	/** A task has started on a volume without data, while the data that it had or would have had is `left` elsewhere. */
	| {
			type: 'volume.empty';
			where: string;
			name: string;
			kind: VolumeKind;
			task: string;
			left: { where: string; content: VolumeContent };
	  }
	| { type: 'image'; where: string; image: string; state: 'pulling' | 'pulled' | 'missing' }
	/** All the named images on a machine now. */
	| { type: 'image.list'; where: string; images: ImageName[] }
	/** All the tags that the registry in a container has now. */
	| { type: 'image.registry'; container: string; images: ImageName[] }
	/** A push, or a pull that a client has asked for, is complete. `outside`: the registry that took it, if it's on no machine. */
	| { type: 'image.transfer'; where: string; how: 'pushed' | 'pulled'; image: ImageName; outside?: string }
	// ── ingress ────────────────────────────────────────────────────────────────────────────────────────────────────
	/** What a machine's published-port table holds now (whole table). */
	| {
			type: 'ingress.ports';
			where: string;
			ports: { port: number; protocol: string; service: string; serviceId: string; mode: 'ingress' | 'host' }[];
	  }
	/** The round-robin order of one virtual server on one machine (whole list of task ids, in turn order). */
	| { type: 'ingress.backends'; where: string; service: string; serviceId: string; port: number; tasks: string[] }
	/** Request number n (from 1) leaves a client. */
	| {
			type: 'ingress.request';
			n: number;
			client: string;
			to: string;
			address: string;
			port: number;
			/** It's part of the journey of a command or the browser. */
			isFollowed?: NotInJson<true>;
	  }
	/** Hop a: the machine's port took it. rule: 'ingress' = published on every node; 'host' = this node's task. */
	| {
			type: 'ingress.accept';
			n: number;
			where: string;
			port: number;
			service: string;
			rule: 'ingress' | 'host' | 'container';
	  }
	/** Hop b: IPVS chose task `chosen` (index into order). */
	| {
			type: 'ingress.balance';
			n: number;
			where: string;
			service: string;
			order: string[];
			chosen: number;
			taskId: string;
			task: string;
	  }
	/** Hop c: to the machine of the task; overlay when it leaves this machine. */
	| { type: 'ingress.forward'; n: number; from: string; to: string; overlay: boolean; taskId: string }
	/** Hop d: the answer is back at the client. */
	| {
			type: 'ingress.reply';
			n: number;
			taskId: string;
			task: string;
			node: string;
			status: number;
			ms: number;
			text: string;
	  }
	| {
			type: 'ingress.fail';
			n: number;
			where: string;
			port: number;
			why: 'refused' | 'timeout' | 'no task' | 'unreachable';
			/** The container that was reached and refused, and the port in it. */
			by?: { task: string; port: number };
	  }
	// ── visitors ───────────────────────────────────────────────────────────────────────────────────────────────────
	/** Visitors begin to come to a site, such as '8080' or 'blog.test/shop'. With 0, they stop. */
	| { type: 'visitors'; site: string; everyMs: number }
	/** A request has ended, or has been waiting for a while. */
	| ({ type: 'journey' } & JourneyReport)
	/** A visitor has got the page, or has given up. The cause of a failure is what went wrong on the way. */
	| {
			type: 'visit';
			site: string;
			/** The machine that took the request. */
			via: string;
			/** 0 if no response came. */
			status: number;
			ms: number;
			/** For goals and scripts. It's part of the hashes in people's links, so it can't get more precise. */
			failure?: VisitFailure;
			/** The reason that the page shows (view/request-account.ts). A real swarm's visits only have `failure`. */
			reason?: NotInJson<VisitFailure>;
			/** It's the first visit, or an outage begins or ends with it. */
			isNews?: true;
			/** With this visit. */
			tally: VisitTally;
	  }
	// ── classic: the standalone Swarm ──────────────────────────────────────────────────────────────────────────────
	/** A key of a discovery service; `where` is its machine, 'hub' for Docker's own. ttlMs 0: it does not end. */
	| {
			type: 'discovery.key';
			where: string;
			service: 'hub' | 'consul' | 'etcd' | 'zookeeper';
			key: string;
			value: string;
			op: 'created' | 'refreshed' | 'deleted' | 'expired';
			ttlMs: number;
	  }
	/** `swarm join` runs on a machine, for an engine's address. */
	| { type: 'classic.agent'; where: string; address: string; discovery: string; state: 'registering' | 'stopped' }
	/** `swarm manage` runs; `manager` is where it listens. primary: '' where there is no replication or nobody leads. */
	| {
			type: 'classic.manager';
			where: string;
			manager: string;
			state: 'running' | 'stopped';
			dialect: 'rc1' | '1.2.5';
			role: 'primary' | 'replica';
			primary: string;
			strategy: string;
			filters: string[];
			/** Where it learns of engines, and how often it looks there when it is not told. */
			discovery: string;
			heartbeatMs: number;
	  }
	/** What a manager knows of an engine has changed. `machine`: whose engine it is, '' for nobody's. */
	| {
			type: 'classic.engine';
			where: string;
			manager: string;
			address: string;
			name: string;
			machine: string;
			state: 'Pending' | 'Healthy' | 'Unhealthy' | 'Disconnected';
			/** 'changed': it answers under another ID. */
			event: 'found' | 'connect' | 'disconnect' | 'reconnect' | 'removed' | 'changed';
	  }
	/** A client asks a manager. Later events of the same request carry this one's number as `n`. */
	| { type: 'classic.request'; where: string; manager: string; from: string; method: string; path: string }
	/** How a node was found for a container; `n` 0 for one that moves. */
	| {
			type: 'classic.schedule';
			where: string;
			manager: string;
			n: number;
			container: string;
			image: string;
			/** What it asks of its node, in the words of the command line. */
			asks: string[];
			strategy: string;
			/** All engines that were looked at. */
			nodes: string[];
			passes: {
				/** Soft expressions counted. */
				soft: boolean;
				filters: { name: string; left: string[] }[];
				/** Best first; weight 0 where the strategy does not weigh. */
				ranking: { node: string; weight: number }[];
				error: string;
			}[];
			/** '' for none. */
			node: string;
	  }
	/** The manager hands it to the engine of machine `to`. */
	| {
			type: 'classic.forward';
			where: string;
			manager: string;
			n: number;
			to: string;
			node: string;
			method: string;
			path: string;
	  }
	| {
			type: 'classic.answer';
			where: string;
			manager: string;
			n: number;
			method: string;
			path: string;
			status: number;
	  };

/** Visitors and containers may ask for ever. Of a container's requests, only the first on each way are kept. */
export const isRoutine = ({ by, from, count }: JourneyReport): boolean =>
	by === 'visitor' || (from.kind === 'container' && count > (by === 'command' ? 20 : 1));

const ASIDES: ReadonlySet<TraceEvent['type']> = new Set([
	'life',
	'error',
	'command.part',
	'journey',
	'net.access',
	'service.pause',
	'image.list',
	'image.registry',
	'image.transfer'
]);

/**
 * Events that only diagrams and explanations need. They cause nothing, and they're neither counted nor hashed, so the hashes and
 * event numbers in people's links don't depend on them. Their numbers are fractions.
 */
export const isAside = (event: TraceEvent): boolean => ASIDES.has(event.type);
