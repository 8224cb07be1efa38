import type { ServiceSettings } from '../../trace-events.ts';
import type { ClassicView } from '../../view/classic/classic.ts';
import type { ClusterView } from '../../view/cluster.ts';
import type { MachineView } from '../../view/reducers/machines.ts';
import { isRunning, runningContainers, runningTasks } from '../../view/running.ts';
import { Versions } from '../../view/versions.ts';
import type { Evidence } from './evidence.ts';
import { openPorts } from './open-ports.ts';
import type { ProgramFacts } from './programs.ts';
import { visitorFacts, type VisitorFacts } from './visitor-facts.ts';

/**
 * The cluster state that goal expressions can read. Apart from files and the learner's own activity, it's all available
 * from Docker's API, so goals also work on a real swarm.
 *
 * docs/lessons/fields.md is generated from the comments on these fields.
 */
export interface Snapshot {
	/** The time of the most recent event, in virtual seconds. */
	time: number;
	/** The current time, in virtual seconds. Unlike `time`, it advances between events. */
	clock: number;
	/** All machines by name, whether or not they're in the swarm. */
	machines: Record<
		string,
		{
			/** True if the machine is on, and Docker is running or isn't installed. */
			up: boolean;
			/** True if the machine has power, even if Docker is stopped. On real machines, it's the same as `up`. */
			powered: boolean;
			/** True if Docker is installed. */
			installed: boolean;
			/** When Docker last started or stopped on the machine, in virtual seconds. */
			since: number;
			/** The times at which Docker has stopped on the machine, for any reason, oldest first. Earlier steps are included. */
			stops: number[];
			/** The swarm state shown by `docker info`: 'inactive', 'pending', 'active', 'error' or 'locked'. */
			swarm: string;
			/** The machine's node ID, or '' outside a swarm. */
			node: string;
			/** True if the machine is an acting manager. */
			manager: boolean;
			/** Number of running containers. */
			containers: number;
			/** The running containers' names. A task's container has its name, such as `web.1`. */
			running: string[];
			/** The programs still running outside containers, such as `docker events`. */
			programs: string[];
			/** The published ports on which this machine serves requests. */
			ports: number[];
			/** The `ports` that are published in host mode. */
			hostPorts: number[];
			/** The images of the machine's containers. */
			images: string[];
			/** True if the firewall denies incoming connections by default. */
			firewall: boolean;
			/** The swarm ports, such as '4789/udp', that ufw or iptables rules close to other machines. */
			closed: string[];
			/** The swarm ports that the firewall leaves open to any address on eth0. */
			exposed: string[];
			/** The ports closed by a `block` fault. */
			blocked: number[];
			/** The engine's default log driver. */
			logDriver: string;
			/** The machine's Docker version, in the format of a lesson's `era` setting. It changes if Docker is upgraded. */
			era: string;
			/** The contents of each volume (by name) and bind-mounted directory (by path). */
			volumes: Record<string, { kind: string; count: number; unit: string }>;
		}
	>;
	/** The swarm as a whole. */
	swarm: {
		/** The swarm's ID. It changes if the swarm is recreated. */
		id: string;
		/** True if at least one machine is in a swarm. */
		active: boolean;
		/** Number of nodes, including those that are down. */
		nodes: number;
		/** Number of managers. */
		managers: number;
		/** Number of managers that are running and reachable from the leader. */
		reachable: number;
		/** The leader's machine, or '' if there is none. */
		leader: string;
		/** True if there is a leader and a majority of the managers is reachable. */
		quorum: boolean;
		/** True if a `partition` fault has split the network. Always false on real machines. */
		split: boolean;
		/** The current Raft term. */
		term: number;
		/** True if managers need the unlock key after a restart. */
		autolock: boolean;
		/** The workers' join token, or ''. */
		workerToken: string;
		/** The managers' join token, or ''. */
		managerToken: string;
		/** The unlock key, or '' if autolock is off. */
		unlockKey: string;
		/** The content of each secret, by name. Empty on real machines, because Docker never returns it. */
		secretTexts: Record<string, string>;
	};
	/** The swarm's nodes, by hostname. If two nodes share a hostname, the Down one is omitted. */
	nodes: Record<
		string,
		{
			/** The node ID. A machine gets a new ID when it rejoins. */
			id: string;
			/** The node's role: 'manager' or 'worker'. */
			role: string;
			/** The node's availability: 'active', 'pause' or 'drain'. */
			availability: string;
			/** The node's state according to the managers, such as 'ready' or 'down'. */
			state: string;
			/** When the node entered its current state, in virtual seconds. */
			since: number;
			/** True if the node is the Raft leader. */
			leader: boolean;
			/** The node's IP address. */
			address: string;
			/** The labels set with `docker node update --label-add`. */
			labels: Record<string, string>;
		}
	>;
	/** The swarm's services by name, such as `web` or `shop_web`. */
	services: Record<string, ServiceFacts>;
	/** The swarm's networks, including `ingress`. */
	networks: Record<
		string,
		{
			/** The network's subnet, such as `10.0.1.0/24`. */
			subnet: string;
			/** True if standalone containers can join the network. */
			attachable: boolean;
			/** The network's `--internal` flag. */
			internal: boolean;
			/** The network's `--opt encrypted` option. */
			encrypted: boolean;
			/** The value of the `com.docker.network.driver.mtu` option. Defaults to 1500. */
			mtu: number;
			/** True for the routing mesh's network. */
			ingress: boolean;
		}
	>;
	/** The secrets' names. */
	secrets: string[];
	/** The configs' names. */
	configs: string[];
	/** The files that the lesson's expressions refer to. Missing files are omitted. */
	files: Record<string, FileFacts>;
	/** The tasks of all services, including finished ones in the task history. */
	tasks: {
		/** The task ID. */
		id: string;
		/** The task's name, such as `web.1`. */
		name: string;
		/** The task's service. */
		service: string;
		/** The task's replica number. */
		slot: number;
		/** The task's node. */
		node: string;
		/** The task's state according to the managers, such as 'pending', 'running' or 'failed'. */
		state: string;
		/** The desired state, such as 'running' or 'shutdown'. */
		desired: string;
		/** The error message shown by `docker service ps`. */
		error: string;
		/** The task's image. */
		image: string;
		/** When the task was created, in virtual seconds. */
		created: number;
		/** When the task entered its current state, in virtual seconds. */
		since: number;
		/** True if the task's container is running and isn't being shut down. */
		running: boolean;
		/**
		 * The health status: 'starting', 'healthy' or 'unhealthy'. Empty if there is no health check or no running
		 * container.
		 */
		health: string;
		/** The contents of the task's volumes while it's running. */
		data: { count: number; unit: string }[];
	}[];
	/** Requests to published ports in this step, oldest first. Simulated visitors aren't included. */
	requests: {
		/** The machine that received the request. */
		via: string;
		/** The request's client. */
		from: string;
		/** The published port. */
		port: number;
		/** True if the request got a response, with any status. */
		ok: boolean;
		/** The response's HTTP status. */
		status: number;
		/** The service behind the port. */
		service: string;
		/** The task the request was routed to. */
		task: string;
		/** The node the request was routed to. */
		node: string;
		/** True if the machine that received the request was running a task of the service. */
		replica: boolean;
		/** The start of the response's first line. */
		text: string;
		/** The request's time, in virtual seconds. */
		time: number;
	}[];
	/** Statistics for all simulated visitors combined. */
	visitors: VisitorFacts & {
		/** Visitor statistics for each site, keyed by the site's name, such as `8080`. */
		at: Record<string, VisitorFacts>;
	};
	/** The state of standalone (classic) Swarm. */
	classic: {
		/** Number of cluster tokens issued by Docker Hub's discovery service. */
		tokens: number;
		/** Engine addresses registered with any discovery service. */
		registered: string[];
		/** The discovery services that have registered engines. */
		services: string[];
		/** Machines that are running `swarm join`. */
		agents: string[];
		/**
		 * Running managers, by address. `primary` is the manager that a replica follows, and `nodes` maps engine names to
		 * their states.
		 */
		managers: Record<
			string,
			{ machine: string; role: string; primary: string; strategy: string; nodes: Record<string, string> }
		>;
		/** Containers that were placed on a node in this step, oldest first. The name is '' if the user gave none. */
		placed: { name: string; image: string; node: string; strategy: string; time: number }[];
		/** The errors for containers that couldn't be placed in this step, oldest first. */
		refused: string[];
		/** Requests that a manager has answered in this step, oldest first. */
		answers: { from: string; method: string; path: string; status: number }[];
	};
	/** Programs that have ended in this step, oldest first. */
	programs: ProgramFacts[];
	/** Command lines that were typed and have ended in this step, oldest first. */
	commands: {
		/** The machine the command was typed on. */
		machine: string;
		/** The command line. */
		line: string;
		/** The exit code. */
		code: number;
		/** True if the machine's Docker daemon was running when the command started. */
		docker: boolean;
	}[];
}

export interface FileFacts {
	/** The file's content. */
	text: string;
	/** The content parsed as YAML or JSON, or null if it's invalid. */
	data: unknown;
	/** True if the content is valid YAML or JSON. */
	valid: boolean;
	/** When the file last changed, in virtual seconds. */
	since: number;
	/** True if `docker stack deploy` has used the file, and it hasn't changed since. */
	deployed: boolean;
}

export interface ServiceFacts extends Partial<ServiceSettings> {
	/** The service ID. It changes if the service is recreated. */
	id: string;
	/** The service's image, without the digest. */
	image: string;
	/** The digest that the image is pinned to (`sha256:…`), or ''. */
	digest: string;
	/** The service's stack, or ''. */
	stack: string;
	/** The service's mode, such as 'replicated' or 'global'. */
	mode: string;
	/** Number of tasks that should be running. */
	desired: number;
	/** Number of tasks whose containers are actually running. */
	running: number;
	/** Number of running tasks that an update still has to replace. On a real swarm, only images are compared. */
	outdated: number;
	/** The lowest number of running tasks during this step. It's 0 if the service didn't exist for the whole step. */
	fewest: number;
	/**
	 * The highest number of replicas that were down at once during this step. Resets when an update or rollback starts.
	 */
	mostDown: number;
	/** Number of tasks that are waiting for a node. */
	pending: number;
	/** Number of failed and rejected tasks in the task history. */
	failed: number;
	/** Published port numbers. */
	ports: number[];
	/** The container's port for each published port: `targets['8080'] == 80`. */
	targets: Record<string, number>;
	/** Number of running tasks by machine, with a key for every node in the swarm. */
	on: Record<string, number>;
	/** The state of the last update, such as 'updating', 'paused', 'completed' or 'rollback_completed'. */
	update: string;
	/** Number of tasks that an update replaces at a time. 0 means all at once. */
	parallelism: number;
	/** The delay between an update's batches, in seconds. */
	delay: number;
	/** Number of tasks that a rollback replaces at a time. */
	rollbackParallelism: number;
	/** The service's log driver, or '' if it uses each machine's default. */
	logDriver: string;
	/** How the ports are published: 'ingress' or 'host'. */
	publish: string[];
	/** The service's overlay networks, without `ingress`. */
	networks: string[];
}

const ENDED = new Set(['complete', 'shutdown', 'failed', 'rejected', 'orphaned', 'remove']);

/** Returns true if the machine is running, and its Docker daemon is too if Docker is installed. */
export function isUp({ power, daemon, paused }: Pick<MachineView, 'power' | 'daemon' | 'paused'>): boolean {
	return power === 'on' && daemon !== 'down' && !paused;
}

/** The snapshot fields that can be cached until the cluster changes. */
export type ClusterFacts = Omit<Snapshot, 'time' | 'clock' | 'files' | 'visitors' | 'programs'>;

/**
 * Builds the snapshot that goal expressions are evaluated against.
 * @param evidence limits commands and requests to the current step. If omitted, all of them are included.
 */
export function takeSnapshot(view: ClusterView, evidence?: Evidence): Snapshot {
	const fact = <Name extends keyof ClusterFacts>(name: Name): ClusterFacts[Name] =>
		evidence?.fact(name) ?? FACT_READERS[name](view);
	return {
		time: view.now / 1000,
		clock: Math.max(view.now, evidence?.now ?? 0) / 1000,
		machines: fact('machines'),
		swarm: fact('swarm'),
		nodes: fact('nodes'),
		services: fact('services'),
		networks: fact('networks'),
		secrets: fact('secrets'),
		configs: fact('configs'),
		files: evidence?.files?.facts() ?? {},
		tasks: fact('tasks'),
		requests: fact('requests'),
		visitors: visitorFacts(view, evidence),
		classic: fact('classic'),
		programs: evidence?.programs() ?? [],
		commands: fact('commands')
	};
}

const isOfStep = (evidence: Evidence | undefined, seq: number): boolean => evidence?.isInStep(seq) ?? true;

/** The function that computes each field of `ClusterFacts`. */
export const FACT_READERS: {
	readonly [Name in keyof ClusterFacts]: (view: ClusterView, evidence?: Evidence) => ClusterFacts[Name];
} = {
	machines(view, evidence) {
		const store = view.bestStore();
		const running = runningTasks(view);
		return Object.fromEntries(
			[...view.machines.values()].map((m) => [
				m.name,
				{
					up: isUp(m),
					// A real machine that has lost power only shows as a daemon that doesn't answer.
					powered: evidence?.isSimulated() === false ? isUp(m) : m.power === 'on',
					installed: m.daemon !== 'none',
					since: evidence?.since(m.name) ?? 0,
					stops: evidence?.stopsOf(m.name) ?? [],
					swarm: m.swarm,
					node: m.nodeId,
					manager: m.manager,
					containers: runningContainers(m).length,
					running: runningContainers(m).map(({ name, taskId }) => store?.tasks.get(taskId)?.name ?? name),
					programs: evidence?.programsOn(m.name) ?? [],
					...openPorts(view, m, running, evidence),
					images: [...new Set([...m.containers.values()].map((c) => c.image))].sort(),
					firewall: view.faults.firewalls?.[m.name]?.isOn ?? false,
					closed: view.faults.firewalls?.[m.name]?.closed ?? [],
					exposed: view.faults.firewalls?.[m.name]?.exposed ?? ['2377/tcp', '7946/tcp', '7946/udp', '4789/udp'],
					blocked: view.faults.ports.filter(({ machine }) => machine === m.name).map(({ port }) => parseInt(port)),
					logDriver: m.logDriver,
					era: m.era,
					volumes: Object.fromEntries(
						[...m.volumes.values()].map(({ name, kind, content: { count, unit } }) => [name, { kind, count, unit }])
					)
				}
			])
		);
	},
	swarm(view, evidence) {
		const store = view.bestStore();
		const leader = view.leader();
		const managers = view.managers();
		const reachable = managers.filter((name) => {
			const role = view.rafts.get(name)?.role ?? 'stopped';
			return role !== 'stopped' && !leader?.inactivePeers.has(name);
		});
		return {
			id: store?.swarm?.id ?? '',
			active: [...view.machines.values()].some((m) => m.swarm === 'active'),
			nodes: Object.keys(FACT_READERS.nodes(view)).length,
			managers: managers.length,
			reachable: reachable.length,
			leader: leader?.machine ?? '',
			quorum: leader !== undefined && reachable.length > managers.length / 2,
			split: view.partition.length > 0,
			term: leader?.term ?? 0,
			autolock: store?.swarm?.autolock ?? false,
			workerToken: store?.swarm?.workerToken ?? '',
			managerToken: store?.swarm?.managerToken ?? '',
			unlockKey: store?.swarm?.unlockKey ?? '',
			secretTexts: evidence?.secretTexts(store?.secrets ?? []) ?? {}
		};
	},
	nodes(view) {
		const store = view.bestStore();
		const leader = view.leader();
		const nodes: Snapshot['nodes'] = {};
		for (const node of store?.nodes.values() ?? []) {
			if (!node.hostname) continue;
			if (nodes[node.hostname] && node.state === 'down') continue;
			nodes[node.hostname] = {
				id: node.id,
				role: node.role,
				availability: node.availability,
				state: node.state,
				since: (view.nodeStateAt.get(node.id) ?? 0) / 1000,
				leader: leader?.machine === node.hostname,
				address: node.address,
				labels: node.labels?.value ?? {}
			};
		}
		return nodes;
	},
	services(view, evidence) {
		const store = view.bestStore();
		const running = runningTasks(view);
		const nodes = FACT_READERS.nodes(view);
		const services: Snapshot['services'] = {};
		for (const service of store?.services.values() ?? []) {
			const tasks = [...store!.tasks.values()].filter((task) => task.serviceId === service.id);
			const live = tasks.filter((task) => !ENDED.has(task.desired) || task.desired === 'complete');
			const on = Object.fromEntries(Object.keys(nodes).map((name) => [name, 0]));
			const up = live.filter((task) => isRunning(task, running));
			for (const task of up) {
				const machine = view.machineOfNode(task.nodeId);
				if (machine) on[machine] = (on[machine] ?? 0) + 1;
			}
			const versions = new Versions(service, [], view.toMove.get(service.id));
			services[service.name] = Object.assign({}, service.settings?.value, {
				id: service.id,
				image: service.image.replace(/@sha256:.*/, ''),
				digest: /@(sha256:.*)/.exec(service.image)?.[1] ?? '',
				stack: service.stack ?? '',
				mode: service.mode,
				desired: service.mode === 'global' ? live.length : service.replicas,
				running: up.length,
				outdated: up.filter((task) => !versions.isWanted(task)).length,
				fewest: 0,
				mostDown: 0,
				pending: live.filter((task) => task.state === 'new' || task.state === 'pending').length,
				failed: tasks.filter((task) => task.state === 'failed' || task.state === 'rejected').length,
				ports: service.ports.map((port) => port.published),
				targets: Object.fromEntries(service.ports.map((port) => [port.published, port.target])),
				on,
				update: service.updateState,
				parallelism: service.updateConfig?.parallelism ?? 1,
				delay: (service.updateConfig?.delayMs ?? 0) / 1000,
				rollbackParallelism: service.rollbackConfig?.parallelism ?? 1,
				logDriver: service.logDriver ?? '',
				publish: [...new Set(service.ports.map((port) => port.mode))].sort(),
				networks: (service.networks ?? [])
					.flatMap(({ id }) => store!.networks.get(id)?.name ?? [])
					.filter((name) => name !== 'ingress')
			});
		}
		const lows = evidence?.fewest(new Map(Object.entries(services).map(([name, service]) => [name, service.running])));
		for (const [name, service] of Object.entries(services)) {
			service.fewest = lows?.get(name) ?? 0;
			service.mostDown = evidence?.mostDown(name, service) ?? 0;
		}
		return services;
	},
	networks(view) {
		const store = view.bestStore();
		return Object.fromEntries(
			[...(store?.networks.values() ?? [])].map(
				({ name, subnet, attachable = false, internal = false, encrypted = false, mtu, ingress }) => [
					name,
					{ subnet, attachable, internal, encrypted, ingress, mtu: mtu?.value ?? 1500 }
				]
			)
		);
	},
	secrets(view) {
		return [...(view.bestStore()?.secrets.values() ?? [])].sort();
	},
	configs(view) {
		return [...(view.bestStore()?.configs.values() ?? [])].sort();
	},
	tasks(view) {
		const store = view.bestStore();
		const running = runningTasks(view);
		const containers = new Map(
			[...view.machines.values()].flatMap((machine) =>
				runningContainers(machine).map(({ taskId, health, mounts = [] }) => {
					const contents = mounts.flatMap(({ name }) => machine.volumes.get(name)?.content ?? []);
					return [taskId, { health, data: contents.map(({ count, unit }) => ({ count, unit })) }];
				})
			)
		);
		return [...(store?.tasks.values() ?? [])].map((task) => ({
			id: task.id,
			name: task.name,
			service: store!.services.get(task.serviceId)?.name ?? '',
			slot: task.slot,
			node: view.machineOfNode(task.nodeId),
			state: task.state,
			desired: task.desired,
			error: task.err,
			image: task.image,
			created: task.createdAt / 1000,
			since: task.stateAt / 1000,
			running: isRunning(task, running) && !ENDED.has(task.desired),
			health: containers.get(task.id)?.health ?? '',
			data: containers.get(task.id)?.data ?? []
		}));
	},
	requests(view, evidence) {
		return view.requests
			.filter((r) => (r.stage === 'answered' || r.stage === 'failed') && isOfStep(evidence, r.seqs[0] ?? 0))
			.map((r) => ({
				via: r.to,
				from: r.client,
				port: r.port,
				ok: r.stage === 'answered',
				status: r.status,
				service: r.service,
				task: r.task,
				node: r.node,
				replica: r.hadReplica,
				text: r.text,
				time: r.at / 1000
			}));
	},
	classic(view, evidence) {
		return classicFacts(view.classic, (seq) => isOfStep(evidence, seq));
	},
	commands(view, evidence) {
		return view.commands.flatMap((c) =>
			c.code === undefined || !isOfStep(evidence, c.id)
				? []
				: [{ machine: c.machine, line: c.line, code: c.code, docker: c.hadDocker }]
		);
	}
};

function classicFacts(
	{ tokens, keys, agents, managers, decisions: all, requests }: ClassicView,
	isOfStep: (seq: number) => boolean
): Snapshot['classic'] {
	const decisions = all.filter(({ seq }) => isOfStep(seq));
	const entries = [...keys.values()].filter(({ value }) => value !== '');
	const running = [...managers.values()].filter((manager) => manager.running);
	return {
		tokens: tokens.length,
		registered: [...new Set(entries.map(({ value }) => value))].sort(),
		services: [...new Set(entries.map(({ service }) => service))].sort(),
		agents: [...new Set([...agents.values()].map(({ machine }) => machine))].sort(),
		managers: Object.fromEntries(
			running.map(({ address, machine, role, primary, strategy, engines }) => [
				address,
				{
					machine,
					role,
					primary,
					strategy,
					nodes: Object.fromEntries(
						[...engines.values()].map((engine) => [engine.name || engine.address, engine.state])
					)
				}
			])
		),
		placed: decisions.flatMap(({ container, image, node, strategy, at }) =>
			node === '' ? [] : [{ name: container, image, node, strategy, time: at / 1000 }]
		),
		refused: decisions.flatMap(({ node, passes }) => (node === '' ? [passes.at(-1)?.error ?? ''] : [])),
		answers: requests.flatMap(({ n, from, method, path, status }) =>
			status === 0 || !isOfStep(n) ? [] : [{ from, method, path, status }]
		)
	};
}
