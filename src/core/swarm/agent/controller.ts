import type { Process } from '../../sim/process.ts';
import type { LogSubscribeOptions } from '../swarm.ts';
import type { Config, Network, NetworkAttachment, NodeDescription, PortConfig, Secret, Task } from '../objects.ts';

/**
 * Runs the container of one task. The engine implements this interface, and the agent calls it one step at a time.
 * Steps take virtual time and can be interrupted. Source: swarmkit agent/exec/controller.go.
 */
export interface Controller {
	/** Called when the task changes, for example when it gets a new desired state. */
	update(task: Task): void;
	/**
	 * Pulls the image and creates the container.
	 * @throws TaskError
	 */
	prepare(): Process<void>;
	/**
	 * Starts the container. If it has a health check, waits until it's healthy.
	 * @throws TaskError
	 */
	start(): Process<void>;
	/**
	 * Waits for the container to exit.
	 * @throws TaskError unless it exits with code 0
	 */
	wait(): Process<void>;
	/**
	 * Removes the container from load balancing, then stops it with SIGTERM, followed by SIGKILL after the grace period.
	 */
	shutdown(): Process<void>;
	/** Removes the container and its associated resources. */
	remove(): Process<void>;
	/**
	 * Waits for the task to start and returns a reader for its logs. Returns undefined if the log driver can't be read or
	 * the task will never start.
	 */
	logs(options: LogSubscribeOptions): Process<LogReader | undefined>;
	/** Returns the container details to include in the task's status. */
	status(): { containerId?: string; pid?: number; exitCode?: number; ports?: PortConfig[] };
}

/** One line of a task's output. */
export interface LogLine {
	/** Timestamp in RFC 3339 format. */
	timestamp: string;
	stream: 'stdout' | 'stderr';
	/** The line's text, including the trailing newline. */
	text: string;
	/** Extra attributes selected with `--log-opt labels` or `--log-opt env`. */
	attributes?: Record<string, string>;
}

export interface LogReader {
	/** Waits for at least one line and returns all available lines, or undefined at the end of the log. */
	read(): Process<LogLine[] | undefined>;
	close(): void;
}

/** The interface through which a swarm agent uses its local engine. */
export interface Executor {
	describe(): NodeDescription;
	/** Called at the start of a session and whenever the node's assignment changes. */
	configure(node: NodeAssignment): void;
	/** Loads the controller implementation, if it's in a lazy module. */
	load?(): Process<void>;
	controller(task: Task): Controller;
	/** Removes task containers whose task isn't in `taskIds`. Used to clean up after a daemon restart. */
	removeStale(taskIds: ReadonlySet<string>): void;
}

/**
 * The data other than tasks that the dispatcher sends to a node. Engines learn about other nodes' tasks through gossip.
 */
export interface NodeAssignment {
	nodeId: string;
	/** The gossip peers: all swarm nodes that aren't down. */
	peers: readonly { nodeId: string; hostname: string; address: string }[];
	/** The ingress network and the networks that this node's tasks use. */
	networks: readonly Network[];
	secrets: readonly Secret[];
	configs: readonly Config[];
	/** This node's own load-balancer endpoints, one for each overlay network that it is on. */
	attachments?: readonly NetworkAttachment[];
}

/**
 * Thrown when a controller step fails. Temporary errors are retried. Otherwise, the task becomes REJECTED if it hadn't
 * reached STARTING, and FAILED if it had. `docker service ps` shows the message.
 */
export class TaskError extends Error {
	override name = 'TaskError';
	constructor(
		message: string,
		readonly temporary = false
	) {
		super(message);
	}
}
