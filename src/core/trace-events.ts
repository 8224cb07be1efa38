/**
 * The types of all trace events. Any folder may import this file. In every event, `where` is a machine's name. The
 * explanations that learners see are in src/languages.
 */

/** The metadata that the trace adds to every event. */
export interface Stamp {
	/** The sequence number, starting at 1. Auxiliary events get fractional numbers (see `isAuxiliary`). */
	seq: number;
	/** Virtual milliseconds since the simulation started. */
	t: number;
	/** The `seq` of the event that caused this event, or 0 if there is none. */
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

/** The fields of a swarm node that the diagrams need. */
export interface NodeSummary {
	id: string;
	/** The name of the node's machine, or '' until the node has sent its description. */
	hostname: string;
	role: 'manager' | 'worker';
	availability: 'active' | 'pause' | 'drain';
	state: 'unknown' | 'down' | 'ready' | 'disconnected';
	message: string;
	address: string;
	labels?: NotInJson<Record<string, string>>;
	/** The CPUs and memory that tasks can reserve. */
	resources?: NotInJson<ResourceAmount>;
}

/** A field that is omitted when the event is serialized as JSON (see `JsonOmitted`). */
export interface NotInJson<T> {
	readonly value: T;
}

/** The firewall rule that stops a new connection. */
export interface PortBlock {
	/** The source of the rule: 'ufw', or an iptables chain such as 'DOCKER-USER'. */
	by: string;
	/** False if the rule drops packets silently. */
	rejects: boolean;
	/** The trace event that created the rule, or 0 if there is none. */
	seq: number;
}

/** How a machine's firewall treats new connections to one port. */
export interface PortAccess {
	/** The port number; 0 for ESP, which has no ports. */
	port: number;
	protocol: string;
	/** The rule that blocks external clients on eth0, if any. */
	outside: PortBlock | undefined;
	/**
	 * The rule that blocks at least one other node, if any. It is tested on the private interface if the machine has one.
	 */
	neighbours: PortBlock | undefined;
	/**
	 * Set if Docker publishes the port. `bypasses` names a firewall, such as 'ufw', whose rule the published port
	 * bypasses.
	 */
	published?: { boundTo: string | undefined; bypasses: string | undefined };
}

export interface PortSummary {
	protocol: 'tcp' | 'udp' | 'sctp';
	target: number;
	/** The published port, or 0 until one is allocated. */
	published: number;
	mode: 'ingress' | 'host';
}

/** One version of a service's task template, with its label and its look in the diagrams. */
export interface ServiceVersion {
	key: string;
	image: string;
	label: string;
	/** True if its tasks are filled with the service's colour. Otherwise, they're light. */
	isSolid: boolean;
}

export interface ServiceSummary {
	id: string;
	name: string;
	/** The stack that the service belongs to, if any. */
	stack?: string;
	image: string;
	mode: 'replicated' | 'global' | 'replicated-job' | 'global-job';
	/** The desired number of replicas, or 0 for a global service. */
	replicas: number;
	ports: PortSummary[];
	/** Increases with every change to the service's spec. */
	specVersion: number;
	/**
	 * Identifies the task template. An update replaces tasks whose number differs. If omitted, tasks are compared by
	 * image.
	 */
	template?: number;
	/** The service's versions, oldest first. Only set by `ClusterView`. */
	versions?: readonly ServiceVersion[];
	/**
	 * The service's place, colour and pattern in diagrams, starting at 0. It follows the order of creation, but from the
	 * sixth service on, the places of removed services are reused.
	 */
	order: number;
	updateState: string;
	updateMessage: string;
	/** The service's logging driver. Omitted if it uses the daemon's default. */
	logDriver?: string;
	/** True if the last update left the image unchanged. */
	keepsImage?: true;
	/** The update settings, if the service specifies any. */
	updateConfig?: UpdatePace;
	rollbackConfig?: UpdatePace;
	/** The service's overlay networks. Omitted if there are none. */
	networks?: ServiceNetwork[];
	settings?: NotInJson<ServiceSettings>;
	/** True if the service carries a login for its image's registry (`--with-registry-auth`). */
	hasLogin?: NotInJson<true>;
	/** The service's dependencies. Only set for a real swarm, whose full settings are never sent to the page. */
	wiring?: ServiceWiring;
}

/** A service's dependencies within its application, inferred from its settings. */
export interface ServiceWiring {
	secrets: string[];
	configs: string[];
	/** Names of volumes, and paths of bind mounts. */
	mounts: string[];
	/**
	 * The services that this service's environment variables refer to. `proxies` lists the proxies that its labels
	 * configure. Both include the hostnames used.
	 */
	uses: { id: string; names: string[] }[];
	proxies: { id: string; names: string[] }[];
}

/** A service's settings, with Docker's defaults filled in. */
export interface ServiceSettings {
	/** The words after the image in `docker service create`, or `command` in a stack file. */
	args: string[];
	/** The environment variables. */
	env: Record<string, string>;
	/** The service's labels, not its container labels. */
	labels: Record<string, string>;
	/** The value of `--hostname`. */
	hostname: string;
	/** The names of the swarm secrets that the service uses. */
	secrets: string[];
	/** The names of the swarm configs that the service uses. */
	configs: string[];
	/** The mounts. `type` is 'bind', 'volume' or 'tmpfs'. `shared` is true for a volume on an NFS server. */
	mounts: { type: string; source: string; target: string; shared: boolean }[];
	/** The placement constraints, without spaces, such as `node.role==manager`. */
	constraints: string[];
	/** The labels that tasks are spread over, such as `node.labels.zone`. */
	spread: string[];
	/** The maximum number of replicas per node, or 0 for no limit. */
	maxPerNode: number;
	/** The CPUs and MiB of memory that each task reserves, or 0 for none. */
	reserved: ResourceAmount;
	/** The CPUs and MiB of memory that each task may use, or 0 for no limit. */
	limit: ResourceAmount;
	/** The service's health check command, or '' if it sets none. The image's health check isn't included. */
	healthcheck: string;
	/** The update order: 'stop-first' or 'start-first'. */
	order: string;
	/** The action when an update fails: 'pause', 'continue' or 'rollback'. */
	onFailure: string;
	/** How long an update monitors each new task, in seconds. */
	monitor: number;
	/** Seconds between the stop signal and SIGKILL. */
	grace: number;
	/** The stop signal, or '' to use the image's signal. */
	stopSignal: string;
	/** The restart condition: 'any', 'on-failure' or 'none'. */
	restart: string;
	/** The maximum number of restart attempts, or 0 for no limit. */
	maxAttempts: number;
	/** The values of `--log-opt`. */
	logOptions: Record<string, string>;
}

/** A number of CPUs and an amount of memory in MiB. 0 means not set. */
export interface ResourceAmount {
	cpus: number;
	memory: number;
}

/** A service's attachment to an overlay network. */
export interface ServiceNetwork {
	id: string;
	/** The service's virtual IP. Empty in DNS round-robin mode, or if it hasn't been allocated yet. */
	vip: string;
	/** The service's DNS aliases on this network. */
	aliases: string[];
}

/** The settings that control the pace of an update or rollback. */
export interface UpdatePace {
	/** The number of tasks to update at a time, or 0 for all at once. */
	parallelism: number;
	delayMs: number;
	order: 'stop-first' | 'start-first';
}

export interface TaskSummary {
	id: string;
	/** The task's name: `service.slot`, or `service.nodeID` for global services. */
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
	/** Identifies the task's template (see `ServiceSummary.template`). */
	template?: number;
	/** The virtual time at which `state` last changed. */
	stateAt: number;
	createdAt: number;
	containerId: string;
	/** The task that this task replaces, or '' if there is none. */
	replaces: string;
	/** The task's addresses on overlay networks. Omitted if there are none. */
	networks?: { id: string; address: string }[];
	/** For a network attachment task, the ID of the standalone container that it attaches. */
	connects?: string;
	/** Omitted if the task reserves nothing. */
	reserved?: NotInJson<ResourceAmount>;
	/** True if the task brings a login for its image's registry to its node. */
	hasLogin?: NotInJson<true>;
}

/** The first of the scheduler's filters that rejects a node. Memory is in MiB. */
export type Refusal =
	| { filter: 'available'; state: 'down' | 'drain' | 'pause' }
	| { filter: 'resources'; lacks: keyof ResourceAmount; left: number }
	| { filter: 'resources'; lacks: 'generic'; kind: string }
	| { filter: 'plugin'; name: string }
	| { filter: 'constraint'; constraint: string }
	| { filter: 'platform'; platform: string }
	| { filter: 'port'; port: number }
	| { filter: 'max replicas'; max: number }
	| { filter: 'volume' };

/** What the scheduler knew about one node when it looked for a place for a task. */
export interface NodeFinding {
	nodeId: string;
	refusal: Refusal | undefined;
	/** The later filters that would reject the node, too. Omitted if there are none. */
	others?: Refusal[];
	/** The node's active tasks of the same service, and of all services. */
	ofService: number;
	inAll: number;
	/** The recent failures of the task's version, if there were enough to avoid the node. Otherwise 0. */
	failures: number;
	/** The node's values of the labels that the service is spread over, such as 'zone=east', or ''. */
	group: string;
}

/** Why the scheduler chose a node. */
export interface SchedulerChoice {
	/**
	 * What set the node apart from the other suitable nodes of its group:
	 * - 'fewest': it had the fewest tasks of the service.
	 * - 'fewest in all': among those, it had the fewest tasks of any service.
	 * - 'random': it was drawn from `equal` such nodes.
	 * - 'turn': nothing. The scheduler was going round the nodes.
	 */
	kind: 'only' | 'global' | 'fewest' | 'fewest in all' | 'random' | 'turn';
	service: string;
	nodeId: string;
	equal: number;
	/** All nodes before the decision. For a global service, only the task's own node. */
	nodes: readonly NodeFinding[];
}

export interface NetworkSummary {
	id: string;
	name: string;
	subnet: string;
	ingress: boolean;
	/** The network driver. Omitted for 'overlay'. */
	driver?: string;
	/** True if standalone containers can connect to the network. */
	attachable?: true;
	/** True if the network has no external connectivity. */
	internal?: true;
	encrypted?: true;
	/** The network's MTU, if one was specified. */
	mtu?: NotInJson<number>;
}

/** Swarm-wide settings from a manager's store. */
export interface ClusterSummary {
	/** The join token for workers, or '' in Docker versions without join tokens. */
	workerToken: string;
	managerToken: string;
	autolock: boolean;
	/** The unlock key, or '' while autolock is off. */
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

/** The reason why a request failed. `who` is the name of a task or container. */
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

/** A program in the foreground of a shell. A loop that can't end is reported as the program `while`. */
export interface RunningProgram {
	argv: readonly string[];
	/** True if the program's standard input is the terminal. */
	readsTerminal: boolean;
	/** The programs that this one has started and is waiting for. */
	children: RunningProgram[];
}

/** The sender or receiver of a request. */
export interface Party {
	/** The type of endpoint. 'outside' is a client outside the cluster, named 'visitors' or 'browser'. */
	kind: 'outside' | 'machine' | 'container';
	/** The name of the machine ('wrk1'), task ('web.1') or standalone container. */
	name: string;
	/** The machine's name, or '' for a client outside the cluster. */
	machine: string;
	/** The task's ID and its service's name. Both are '' if the endpoint isn't a task. */
	taskId: string;
	service: string;
}

export type HopFailure =
	/** The port isn't published on the machine. */
	| 'closed'
	| 'no task'
	/** The receiver's machine is off, frozen, partitioned or blocked by a firewall (see `Hop.firewall`). */
	| 'unreachable'
	| 'not listening'
	/** The receiver had stopped. */
	| 'ended'
	| 'no common network'
	| 'unknown name'
	/** No host responds at the address. */
	| 'no route'
	/**
	 * The target is a machine, but the sender routes to an overlay network whose subnet overlaps the machine's address.
	 */
	| 'overlap'
	/** Full-size packets are dropped because they exceed the MTU. */
	| 'too large'
	| 'certificate'
	/**
	 * The receiver is a proxy with no route for the host and path. 'no server' means that the route has no working
	 * backend.
	 */
	| 'no proxy route'
	| 'no server'
	| 'refused login'
	/** 'status': the response had a status of 400 or above. 'content': it lacked the expected text. */
	| 'status'
	| 'content'
	| 'no answer';

/** A firewall's decision about a connection. */
export interface FirewallVerdict {
	machine: string;
	action: 'drop' | 'reject' | 'pass';
	/**
	 * The chain that blocked the connection or let it pass, such as 'DOCKER-USER'. All ufw chains are reported as 'ufw'.
	 */
	chain: string;
	/** The name of the network interface, such as 'eth0'. */
	card: string;
	/** The protocol on the wire. For overlay traffic between machines, this is the tunnel's protocol (UDP or ESP). */
	protocol: string;
	port: number;
}

/** One connection on a request's path. */
export interface Hop {
	from: Party;
	/** The receiver. Omitted if none was found. */
	to?: Party;
	/** The name of the target service, even if it wasn't reached, or '' if the target isn't a service. */
	service: string;
	/** How a published port forwarded the connection: through the routing mesh, in host mode, or by `docker run -p`. */
	rule?: 'ingress' | 'host' | 'container';
	/** The hostname or address that the sender dialled, or '' if `rule` is set. */
	name: string;
	/** The receiver's port, or 0 if the request failed before the port was known. */
	port: number;
	/** The IDs of the backend tasks in the sender's routing mesh, in round-robin order. */
	order?: string[];
	isAnswered: boolean;
	/** The HTTP status, or 0 if there was no HTTP response. */
	status: number;
	/** Set only on the hop that failed. The request as a whole can still succeed after a retry. */
	failure?: HopFailure;
	/** Set if a firewall blocked the connection, or admitted the learner's connection to a public address. */
	firewall?: FirewallVerdict;
}

/** The complete path and outcome of a request. */
export interface JourneyReport {
	/** A key shared by all requests with the same sender, host, hops and outcome. */
	way: string;
	/**
	 * The number of requests with the same `way` in this lesson step, including this request. It is 0 while the request
	 * is pending.
	 */
	count: number;
	/**
	 * The origin of the request. 'command' means curl or wget, or nc, telnet or redis-cli on a machine. 'program' means
	 * any other connection from a container.
	 */
	by: 'visitor' | 'browser' | 'command' | 'program';
	from: Party;
	/** The requested URL, or '' for a plain TCP connection. */
	url: string;
	/** The Host header without its port. Falls back to the dialled name. */
	host: string;
	/** The site that a simulated visitor requested, or '' for other requests. */
	site: string;
	/**
	 * The request's connections, in the order in which they were opened. There is at least one, and several can have the
	 * same sender.
	 */
	hops: Hop[];
	/** The index of the hop that caused the request to fail, if it failed. */
	failedAt?: number;
	/**
	 * Set if a simulated visitor only tries machines that accept connections: behind a load balancer, or because the site's
	 * name has several addresses.
	 */
	entry?: 'balancer' | 'addresses';
	/** The service whose port was closed because it had no running task. */
	idleService?: string;
	/**
	 * True if explanations should hide the failure's reason, because it only appears in the application's log and the
	 * learner hasn't read any logs yet.
	 */
	isLeftToLogs?: true;
	status: number;
	/** The beginning of the reply. */
	text: string;
	ms: number;
}

/** Running totals of the simulated visits to a site. */
export interface VisitTally {
	served: number;
	failed: number;
	/** True during an outage, which starts with a failed visit and ends after ten consecutive successful visits. */
	isFailing: boolean;
	/** The start time of the current outage, or of the current period without failures. */
	since: number;
}

/** Fine-grained progress of tasks, nodes and commands. For events that start a timer, `ms` is its duration. */
export type LifecycleDetail =
	/** The programs that the command line `id` is waiting for have changed. They're sampled once per second. */
	| { what: 'programs'; where: string; id: number; programs: RunningProgram[] }
	/** A site's first visitor has begun to wait for an answer, or the last one has stopped waiting. */
	| { what: 'hanging'; site: string; isHanging: boolean }
	/** A container's addresses have changed. They're in the order of its interfaces, from eth0. */
	| { what: 'interfaces'; where: string; id: string; addresses: string[] }
	/** A container that isn't a task has published these TCP ports on its machine, for as long as it runs. */
	| { what: 'published'; where: string; id: string; ports: number[] }
	/** Progress of a task. 'routed' means that it was added to its service's DNS records and load balancer. */
	| { what: 'pulling' | 'pulled' | 'routed' | 'unrouted'; taskId: string }
	/** The number of ports that a container listens on has changed. */
	| { what: 'listening'; container: string; ports: number; numbers?: NotInJson<number[]> }
	| { what: 'next check'; container: string; ms: number }
	/** A health check finished. The result is 'ignored' if it failed during the start period. */
	| { what: 'check'; container: string; result: 'passed' | 'failed' | 'ignored' }
	/** A container was sent its stop signal, and will be killed after `ms`. A negative `ms` means never. */
	| { what: 'grace'; container: string; ms: number }
	| { what: 'grace over' | 'out of memory'; container: string }
	| { what: 'delay' | 'monitor'; where: string; serviceId: string; ms: number }
	| { what: 'update over'; where: string; serviceId: string }
	/** The leader expects a node's next heartbeat in `dueMs`, and marks the node Down after `ms`. */
	| { what: 'heartbeat'; where: string; nodeId: string; dueMs: number; ms: number }
	/** A published port will give its next connection to the task `next`, or to none if that's ''. */
	| { what: 'turn'; where: string; port: number; next: string }
	/** An engine has stopped routing requests to the tasks on another machine. */
	| { what: 'peer dropped'; where: string; machine: string };

export type Health = 'starting' | 'healthy' | 'unhealthy';

/**
 * The type of a volume. 'bind' is a bind-mounted host directory, and 'shared' is a volume or directory on an NFS
 * server.
 */
export type VolumeKind = 'named' | 'anonymous' | 'bind' | 'shared';

/** A summary of a volume's data, in units that are meaningful to users. */
export interface VolumeContent {
	unit: 'files' | 'tables' | 'posts' | 'keys' | 'documents';
	count: number;
	/** The total number of rows in all tables. */
	rows?: number;
	/** True if the volume only contains unmodified files copied from an image. */
	isOfImage?: true;
}

/**
 * An image reference. `tag` is '' if the image was pulled by digest. `digest` is '' if it was never pushed to or pulled
 * from this repository.
 */
export interface ImageName {
	repository: string;
	tag: string;
	digest: string;
}

export interface VolumeMount {
	/** The volume's name, or the host path of a bind mount. */
	name: string;
	/** The mount point in the container. */
	target: string;
}

export type TraceEvent =
	// Machine and network events
	/** A machine's power, pause or daemon state changed. Every trace starts with one of these events per machine. */
	| {
			type: 'machine';
			where: string;
			address: string;
			power: 'on' | 'off';
			paused: boolean;
			/** The Docker daemon's state, or 'none' if Docker isn't installed. */
			daemon: 'up' | 'down' | 'none';
			/** The daemon's default logging driver. Omitted for json-file. */
			logDriver?: string;
			/** True from the start of a reboot until the machine is on again. */
			isRebooting?: NotInJson<true>;
			era: string;
	  }
	/**
	 * A fault such as 'stop mgr1' was injected. If the text contains the word 'leader', `leader` is the machine that it
	 * resolved to.
	 */
	| { type: 'fault'; text: string; leader?: string }
	| { type: 'net.partition'; sides: string[][] }
	/**
	 * Reports a machine's public address and the ports that its firewall allows. `ports` is empty if the machine is off
	 * or has never had rules.
	 */
	| { type: 'net.access'; where: string; publicAddress: string | undefined; isOutside: boolean; ports: PortAccess[] }
	/** ufw or iptables has changed a machine's rules. */
	| {
			type: 'net.firewall';
			where: string;
			/** True if the firewall blocks incoming connections by default. */
			isOn: boolean;
			/** The swarm ports that are closed to another node, such as '4789/udp'. */
			closed: string[];
			/** The swarm ports that are open to external clients. */
			exposed: string[];
			/** The ports that are still closed by the `fault block` command. */
			blocked: number[];
	  }
	/** All network faults were removed. If `only` is set, just the partition was removed. */
	| { type: 'net.heal'; only?: 'partition' }
	/** The cluster loses its connection to the internet, or gets it back. */
	| { type: 'net.uplink'; isUp: boolean }
	| {
			type: 'net.link';
			a: string;
			b: string;
			delayMs: number;
			/** probability, from 0 to 1 */ loss: number;
			isCut?: true;
	  }
	/** The image registries became slow, went down or recovered. */
	| {
			type: 'net.registry';
			state: 'up' | 'slow' | 'down';
			/** The factor by which downloads are slowed. Defaults to 10. */ slowness?: number;
	  }
	| { type: 'machine.disk'; where: string; isFull: boolean }
	/** A machine's clock was set `aheadMs` ahead of the correct time. A negative value means behind. */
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
	/** A machine's shell started running a command line. */
	| { type: 'command'; where: string; id: number; line: string }
	/** One command within the compound command line `id` started. */
	| { type: 'command.part'; where: string; id: number; line: string }
	| { type: 'command.end'; where: string; id: number; line: string; code: number; ms: number }
	// Lesson events
	/** The user requested to undo the last command or fault. */
	| { type: 'undo'; where: string }
	| { type: 'lesson.step'; lesson: string; step: string; /** The step's number, starting at 1. */ number: number }
	| { type: 'check.pass'; step: string; /** The check's index in its step. */ index: number }
	// Raft events. `where` is the manager on which the event happened.
	/**
	 * A manager's role, term or leader changed. `leader` is '' if unknown, and `why` is a short reason such as 'election
	 * timeout'.
	 */
	| { type: 'raft.role'; where: string; role: RaftRole; term: number; leader: string; why: string }
	/** A manager stopped running Raft, because it left the swarm, was demoted or its daemon stopped. */
	| { type: 'raft.stop'; where: string; why: string }
	/** The election timer was reset: it fires `timeoutMs` after `t` unless reset again. */
	| { type: 'raft.timer'; where: string; timeoutMs: number }
	| { type: 'raft.vote'; where: string; candidate: string; term: number; granted: boolean; why: string }
	| { type: 'raft.votes'; where: string; term: number; granted: number; rejected: number; needed: number }
	| {
			type: 'raft.append';
			where: string;
			entries: { index: number; term: number; /** A short description, such as 'scale=6'. */ label: string }[];
	  }
	/** A manager loaded its Raft log from disk at startup. The log may be empty or restored from a backup. */
	| {
			type: 'raft.load';
			where: string;
			/** The last index in the snapshot, or 0 if there is no snapshot. */
			snapshot: number;
			commit: number;
			entries: { index: number; term: number; label: string }[];
			/** The machines whose managers `--force-new-cluster` has just removed from this log. */
			dropped?: NotInJson<string[]>;
	  }
	| { type: 'raft.truncate'; where: string; fromIndex: number }
	| { type: 'raft.commit'; where: string; index: number }
	| { type: 'raft.members'; where: string; voters: string[] }
	| { type: 'raft.snapshot'; where: string; index: number }
	/** A manager marked a peer as Reachable or Unreachable. */
	| { type: 'raft.peer'; where: string; peer: string; active: boolean }
	| { type: 'raft.ignored'; where: string; from: string; what: string; why: string }
	// Swarm events
	/** A manager applied a committed transaction to its store. Each manager emits its own event. */
	| {
			type: 'store.apply';
			where: string;
			index: number;
			term: number;
			label: string;
			leader: boolean;
			changes: StoreChange[];
	  }
	/** A manager's store was cleared. If it is being restored from a snapshot, a `store.apply` event follows. */
	| { type: 'store.reset'; where: string }
	/** A node's state changed in the replicated store. Only the leader emits this event. */
	| {
			type: 'node.state';
			where: string;
			node: NodeSummary;
			was: 'none' | NodeSummary['state'];
			gone?: true;
			/** True if the node's machine has since rejoined the swarm as a new node. */
			isFormer?: true;
	  }
	| { type: 'node.spec'; where: string; node: NodeSummary; what: string }
	| {
			type: 'service.change';
			where: string;
			service: ServiceSummary;
			what: 'created' | 'updated' | 'scaled' | 'removed' | 'rolled back';
			detail: string;
			/** The IDs of tasks that are replaced only because their nodes no longer meet the service's constraints. */
			toMove?: string[];
	  }
	/** An update or rollback was paused, because too many new tasks failed. */
	| { type: 'service.pause'; where: string; service: string; isRollback: boolean }
	/** A network, secret, config or volume was created, updated or removed. */
	| {
			type: 'object.change';
			where: string;
			kind: 'network' | 'secret' | 'config' | 'volume';
			name: string;
			what: 'created' | 'updated' | 'removed';
			/** True if the object is local to this machine instead of swarm-scoped. */
			isLocal?: true;
	  }
	| {
			type: 'task.state';
			where: string;
			task: TaskSummary;
			service: string;
			/** The task's machine, or '' while the task is unassigned. */ node: string;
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
			/** The choice in English, such as 'fewest tasks of web (0), fewest in all (1)'. It's part of the trace's hash. */
			why: string;
			choice: NotInJson<SchedulerChoice>;
	  }
	| {
			type: 'scheduler.wait';
			where: string;
			taskId: string;
			task: string;
			err: string;
			nodes: NotInJson<readonly NodeFinding[]>;
	  }
	/** Pending tasks still fit nowhere, and have the same error, but the nodes are rejected for other details. */
	| { type: 'scheduler.retry'; where: string; taskIds: string[]; nodes: readonly NodeFinding[] }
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
	// Engine events
	/** An engine's swarm membership changed. `state` is the value shown by `docker info`. */
	| {
			type: 'engine.swarm';
			where: string;
			state: 'inactive' | 'pending' | 'active' | 'error' | 'locked';
			nodeId: string;
			manager: boolean;
			/** True if the engine is resuming its membership after a daemon restart. */
			back?: true;
			/** True if this engine has just created the swarm. */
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
			/** The container's volumes, if any. Only set when the container starts. */
			mounts?: VolumeMount[];
	  }
	/** A container's health status was initialized or changed. */
	| {
			type: 'health';
			where: string;
			id: string;
			name: string;
			taskId: string;
			status: Health;
			/** The last output line of the failed health check. Only set if the container is unhealthy. */
			output?: NotInJson<string>;
			/** Set if the container had already been told to stop, so that failing checks are expected. */
			isStopping?: NotInJson<true>;
	  }
	/**
	 * An error message from Docker or a task's program that no other event records. `task` is the container's name, or
	 * ''.
	 */
	| { type: 'error'; where: string; task: string; text: NotInJson<string> }
	| ({ type: 'life' } & LifecycleDetail)
	/** A volume was created or its content changed. If `content` is omitted, the volume was removed. */
	| { type: 'volume'; where: string; name: string; kind: VolumeKind; content?: VolumeContent }
	/**
	 * A task started with an empty volume, although its data exists elsewhere. `left` describes that data and its
	 * location.
	 */
	| {
			type: 'volume.empty';
			where: string;
			name: string;
			kind: VolumeKind;
			task: string;
			left: { where: string; content: VolumeContent };
	  }
	| { type: 'image'; where: string; image: string; state: 'pulling' | 'pulled' | 'missing' }
	/** The IDs of the overlay networks that currently exist on a machine. */
	| { type: 'engine.overlays'; where: string; ids: string[] }
	/** A container was connected to one of its machine's bridge networks, or disconnected if `address` is ''. */
	| { type: 'engine.bridge'; where: string; container: string; network: string; subnet: string; address: string }
	/** A DNS tool such as dig has looked a name up. `addresses` is empty if it got none. */
	| { type: 'dns.lookup'; host: string; addresses: readonly string[] }
	/** The current list of named images on a machine. */
	| { type: 'image.list'; where: string; images: ImageName[] }
	/** The current list of tags in a registry container. */
	| { type: 'image.registry'; container: string; images: ImageName[] }
	/** A client's push or pull finished. `outside` names the receiving registry if it is outside the cluster. */
	| { type: 'image.transfer'; where: string; how: 'pushed' | 'pulled'; image: ImageName; outside?: string }
	/** A client saved or removed its login for a registry. `file` is the config file, because each user has their own. */
	| { type: 'image.login'; where: string; file: string; registry: string; isLoggedIn: boolean }
	/** An engine looked for an image in a registry outside the cluster that requires a login. */
	| { type: 'image.private'; where: string; registry: string }
	// Ingress events
	/** The complete current list of a machine's published ports. */
	| {
			type: 'ingress.ports';
			where: string;
			ports: { port: number; protocol: string; service: string; serviceId: string; mode: 'ingress' | 'host' }[];
	  }
	/** The complete list of backend task IDs for one load-balanced port on a machine, in round-robin order. */
	| { type: 'ingress.backends'; where: string; service: string; serviceId: string; port: number; tasks: string[] }
	/** A client sent a request. `n` numbers the requests, starting at 1. */
	| {
			type: 'ingress.request';
			n: number;
			client: string;
			to: string;
			address: string;
			port: number;
			/** True if the request comes from a command or the browser, and is also reported as a `journey` event. */
			isFollowed?: NotInJson<true>;
			/** True if the request uses the connection of an earlier one. */
			isKept?: NotInJson<true>;
	  }
	/** A machine accepted the request on a published port. `rule` is the port's publishing mode. */
	| {
			type: 'ingress.accept';
			n: number;
			where: string;
			port: number;
			service: string;
			rule: 'ingress' | 'host' | 'container';
	  }
	/** The IPVS load balancer picked a task for the request. `chosen` is an index into `order`. */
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
	/** The request was forwarded to the task's machine. `overlay` is true if that is a different machine. */
	| { type: 'ingress.forward'; n: number; from: string; to: string; overlay: boolean; taskId: string }
	/** The response reached the client. */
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
			/** The container and port that refused the connection, if the request got that far. */
			by?: { task: string; port: number };
	  }
	// Events of simulated visitors
	/**
	 * Simulated visitors started requesting a site, such as '8080' or 'blog.test/shop'. If `everyMs` is 0, they stopped.
	 */
	| { type: 'visitors'; site: string; everyMs: number }
	/** A request has ended, or has been waiting for a while. */
	| ({ type: 'journey' } & JourneyReport)
	/** A simulated visit succeeded or failed. On failure, `cause` is the event responsible for the problem. */
	| {
			type: 'visit';
			site: string;
			/** The machine that received the request. */
			via: string;
			/** The HTTP status, or 0 if there was no response. */
			status: number;
			ms: number;
			/**
			 * The failure reason for lesson goals and scripts. Its values must not change, because saved links contain hashes
			 * of it.
			 */
			failure?: VisitFailure;
			/** A more precise failure reason for display. Not available for visits to a real swarm. */
			reason?: NotInJson<VisitFailure>;
			/** True for the first visit, and for visits that start or end an outage. */
			isNews?: true;
			/** The site's totals, including this visit. */
			tally: VisitTally;
	  }
	// Events of the classic standalone Swarm
	/**
	 * A key changed in a discovery service. `where` is the service's machine, or 'hub' for Docker Hub. A `ttlMs` of 0
	 * means no expiry.
	 */
	| {
			type: 'discovery.key';
			where: string;
			service: 'hub' | 'consul' | 'etcd' | 'zookeeper';
			key: string;
			value: string;
			op: 'created' | 'refreshed' | 'deleted' | 'expired';
			ttlMs: number;
	  }
	/** `swarm list` read a file or a static list of addresses. */
	| { type: 'discovery.list'; where: string; discovery: string; addresses: string[] }
	/** `swarm join` couldn't register an address, because a file or a static list is read-only. */
	| { type: 'discovery.refusal'; where: string; discovery: string; address: string }
	/** A `swarm join` agent started or stopped advertising an engine's address. */
	| { type: 'classic.agent'; where: string; address: string; discovery: string; state: 'registering' | 'stopped' }
	/**
	 * The state of a `swarm manage` process changed. `manager` is its listen address. `primary` is '' if replication is
	 * off or there is no leader.
	 */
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
			/** The discovery backend that lists the engines. `heartbeatMs` is its polling interval. */
			discovery: string;
			heartbeatMs: number;
	  }
	/** A manager's view of an engine changed. `machine` is the engine's machine, or '' if no machine has that address. */
	| {
			type: 'classic.engine';
			where: string;
			manager: string;
			address: string;
			name: string;
			machine: string;
			state: 'Pending' | 'Healthy' | 'Unhealthy' | 'Disconnected';
			/** The type of change. 'changed' means that the engine now reports a different ID. */
			event: 'found' | 'connect' | 'disconnect' | 'reconnect' | 'removed' | 'changed';
	  }
	/** A manager received a client request. Later events for this request have this event's `seq` as their `n`. */
	| { type: 'classic.request'; where: string; manager: string; from: string; method: string; path: string }
	/**
	 * The scheduler's decision for a container. `n` identifies the request, or is 0 if the container is being
	 * rescheduled.
	 */
	| {
			type: 'classic.schedule';
			where: string;
			manager: string;
			n: number;
			container: string;
			image: string;
			/** The container's placement requirements, in command-line syntax. */
			asks: string[];
			strategy: string;
			/** All engines that the scheduler considered. */
			nodes: string[];
			/** What the scheduler knew about those nodes, in the same order. Memory is in bytes. */
			known?: NotInJson<
				{ labels: Readonly<Record<string, string>>; containers: number; usedMemory: number; totalMemory: number }[]
			>;
			/** The memory that the container reserves, in bytes. */
			memory?: NotInJson<number>;
			passes: {
				/** True if this pass enforced soft constraints and affinities. */
				soft: boolean;
				filters: { name: string; left: string[] }[];
				/** The remaining nodes, best first. `weight` is 0 if the strategy doesn't use weights. */
				ranking: { node: string; weight: number }[];
				error: string;
			}[];
			/** The chosen node, or '' if none was suitable. */
			node: string;
	  }
	/** The manager forwarded a request to the engine on machine `to`. */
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

/**
 * Returns true for requests that are too frequent to retain in the trace: all simulated visits, and a container's
 * repeated requests along the same path.
 */
export const isRoutine = ({ by, from, count }: JourneyReport): boolean =>
	by === 'visitor' || (from.kind === 'container' && count > (by === 'command' ? 20 : 1));

const AUXILIARY_EVENTS: ReadonlySet<TraceEvent['type']> = new Set([
	'life',
	'error',
	'command.part',
	'journey',
	'net.access',
	'engine.overlays',
	'engine.bridge',
	'dns.lookup',
	'discovery.list',
	'discovery.refusal',
	'service.pause',
	'scheduler.retry',
	'image.list',
	'image.login',
	'image.private',
	'image.registry',
	'image.transfer'
]);

/**
 * Returns true for events that only diagrams and explanations need. They get fractional sequence numbers, never cause
 * other events and aren't hashed, so adding them doesn't break saved links.
 */
export const isAuxiliary = (event: TraceEvent): boolean => AUXILIARY_EVENTS.has(event.type);
