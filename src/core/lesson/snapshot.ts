import type { ServiceSettings } from '../trace-events.ts';
import type { ClassicView } from '../view/classic.ts';
import type { ClusterView } from '../view/cluster.ts';
import type { MachineView } from '../view/fold/machines.ts';
import { isRunning, runningContainers, runningTasks } from '../view/running.ts';
import { Versions } from '../view/versions.ts';
import type { Evidence } from './evidence.ts';
import { openPorts } from './open-ports.ts';
import type { ProgramFacts } from './programs.ts';
import { visitorFacts, type VisitorFacts } from './visitor-facts.ts';

/**
 * What checks can see. Everything here could also be read through Docker's API, apart from files and the learner's own commands and
 * requests, so the same checks could run on a real swarm. The keys of maps are names that learners know.
 * docs/lessons/fields.md is generated from the comments on the fields.
 */
export interface Snapshot {
	/** Virtual seconds from the start to the last thing that has happened. */
	time: number;
	/** Virtual seconds since the start. It also moves while nothing happens. */
	clock: number;
	/** All machines by name, in the swarm or not. */
	machines: Record<
		string,
		{
			/** It's on, and its Docker is running. */
			up: boolean;
			/** It has a Docker engine. Without one, `up` only says that it's on. */
			installed: boolean;
			/** Virtual seconds when Docker last started or stopped on it. */
			since: number;
			/** 'inactive', 'pending', 'active', 'error' or 'locked', as in `docker info`. */
			swarm: string;
			/** Its node's ID; '' outside a swarm. */
			node: string;
			/** It acts as a manager. */
			manager: boolean;
			/** Number of its running containers. */
			containers: number;
			/** Their names: `web.1` for a task's container. */
			running: string[];
			/** Published ports on which a container answers if you connect to this machine. */
			ports: number[];
			/** Those of them that lead directly to a container on this machine: they're published in host mode. */
			hostPorts: number[];
			/** The images of its containers. */
			images: string[];
			/** Its firewall closes the ports that no rule names. */
			firewall: boolean;
			/** The swarm's ports that rules of ufw or iptables close to other machines, such as '4789/udp'. */
			closed: string[];
			/** Those that they leave open to any address on eth0. */
			exposed: string[];
			/** The ports that the fault `block` has closed on it. */
			blocked: number[];
			/** The engine's default, for containers that don't choose their own. */
			logDriver: string;
			/** The version of its Docker, as a lesson's `era` names it. Upgrading with apt changes it. */
			era: string;
			/** Its volumes by name, and the directories that containers have mounted by path, with what the diagram shows in them. */
			volumes: Record<string, { kind: string; count: number; unit: string }>;
		}
	>;
	/** The swarm as a whole. */
	swarm: {
		/** A new swarm has a new ID. */
		id: string;
		/** At least one machine is in a swarm. */
		active: boolean;
		/** Number of nodes, including those that are down. */
		nodes: number;
		/** Number of managers. */
		managers: number;
		/** Number of managers that are running and in touch with the leader. */
		reachable: number;
		/** The leader's machine; '' if there's none. */
		leader: string;
		/** There's a leader, and most managers are reachable. */
		quorum: boolean;
		/** The fault `partition` has split the network. It's always false on real machines. */
		split: boolean;
		/** Raft's term. */
		term: number;
		/** Managers need a key after a restart. */
		autolock: boolean;
		/** What `docker swarm join-token -q` prints; '' if no manager can say. */
		workerToken: string;
		/** The same for managers. */
		managerToken: string;
		/** '' if autolock is off. */
		unlockKey: string;
	};
	/** By hostname. If two nodes have the same name, this is the one that isn't down. */
	nodes: Record<
		string,
		{
			/** A machine that joins again gets a new ID. */
			id: string;
			/** 'manager' or 'worker'. */
			role: string;
			/** 'active', 'pause' or 'drain'. */
			availability: string;
			/** What the managers believe, such as 'ready' or 'down'. */
			state: string;
			/** Virtual seconds at which it got into its state. */
			since: number;
			/** It's the leader. */
			leader: boolean;
			/** Its IP address. */
			address: string;
			/** Set with `docker node update --label-add`. */
			labels: Record<string, string>;
		}
	>;
	/** The swarm's services by name, such as `web` or `shop_web`. */
	services: Record<string, ServiceFacts>;
	/** The swarm's networks, including `ingress`. */
	networks: Record<
		string,
		{
			/** Such as `10.0.1.0/24`. */
			subnet: string;
			/** Standalone containers can join it. */
			attachable: boolean;
			/** It was created with `--internal`. */
			internal: boolean;
			/** It was created with `--opt encrypted`. */
			encrypted: boolean;
			/** Its option `com.docker.network.driver.mtu`, or 1500. */
			mtu: number;
			/** It's the network of the routing mesh. */
			ingress: boolean;
		}
	>;
	/** The names of the swarm's secrets. */
	secrets: string[];
	/** The names of its configs. */
	configs: string[];
	/** The files that the lesson's expressions name, if they exist. */
	files: Record<string, FileFacts>;
	/** The tasks of all services, with ended ones that are still in the history. */
	tasks: {
		/** Its ID. */
		id: string;
		/** Such as `web.1`. */
		name: string;
		/** Its service's name. */
		service: string;
		/** Its replica's number. */
		slot: number;
		/** Its node's name. */
		node: string;
		/** What the managers believe, such as 'pending', 'running' or 'failed'. */
		state: string;
		/** Its desired state, such as 'running' or 'shutdown'. */
		desired: string;
		/** As in `docker service ps`. */
		error: string;
		/** Its image. */
		image: string;
		/** Virtual seconds at which it was created. */
		created: number;
		/** Virtual seconds at which it got into its state. */
		since: number;
		/** The swarm wants it to run, and its container is running. */
		running: boolean;
		/** 'starting', 'healthy' or 'unhealthy'; '' without a health check, or if its container isn't running. */
		health: string;
	}[];
	/** Requests to published ports in this step, oldest first, without those of visitors. */
	requests: {
		/** The machine that got it. */
		via: string;
		/** Who sent it. */
		from: string;
		/** The published port. */
		port: number;
		/** It was answered, with any status. */
		ok: boolean;
		/** The answer's HTTP status. */
		status: number;
		/** The service behind the port. */
		service: string;
		/** The task that it went to. */
		task: string;
		/** That task's node. */
		node: string;
		/** The machine that got it runs a task of the service. */
		replica: boolean;
		/** The beginning of the answer's first line. */
		text: string;
		/** Virtual seconds. */
		time: number;
	}[];
	/** All simulated visitors together. */
	visitors: VisitorFacts & {
		/** The same for each site, by the name it was given, such as `8080`. */
		at: Record<string, VisitorFacts>;
	};
	/** Standalone Swarm. */
	classic: {
		/** Number of cluster tokens issued by Docker Hub's discovery service. */
		tokens: number;
		/** Engine addresses registered with any discovery service. */
		registered: string[];
		/** The names of those services. */
		services: string[];
		/** Machines that are running `swarm join`. */
		agents: string[];
		/** Running managers by their address. `primary` is the leader that a replica follows; `nodes` has each engine's state by name. */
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
		/** Where it was typed. */
		machine: string;
		/** What was typed. */
		line: string;
		/** Its exit code. */
		code: number;
		/** Whether the machine's Docker daemon was running when it started. */
		docker: boolean;
	}[];
}

export interface FileFacts {
	/** What's in the file. */
	text: string;
	/** The text as YAML or JSON; null if it's neither. */
	data: unknown;
	/** It's valid YAML or JSON. */
	valid: boolean;
	/** Virtual seconds at which it got this text. */
	since: number;
	/** It hasn't changed since `docker stack deploy` last used it. */
	deployed: boolean;
}

export interface ServiceFacts extends Partial<ServiceSettings> {
	/** A service that's removed and created again has a new ID. */
	id: string;
	/** Its image, without the digest. */
	image: string;
	/** What its image is pinned to: `sha256:…`, or ''. */
	digest: string;
	/** '' if it isn't part of one. */
	stack: string;
	/** Such as 'replicated' or 'global'. */
	mode: string;
	/** Number of tasks that should be running. */
	desired: number;
	/** Number of tasks whose containers really run. */
	running: number;
	/** Running tasks that an update has yet to replace. On a real swarm, only their image tells. */
	outdated: number;
	/** The fewest tasks that were running at any moment of this step; 0 if the service didn't exist all the time. */
	fewest: number;
	/** The most replicas that were missing at once in this step. Each update or rollback starts the count again. */
	mostDown: number;
	/** Number of tasks that are waiting for a node. */
	pending: number;
	/** Failed and rejected tasks that are still in the history. */
	failed: number;
	/** Published port numbers. */
	ports: number[];
	/** The container's port for each published port: `targets['8080'] == 80`. */
	targets: Record<string, number>;
	/** Number of running tasks by machine, with a key for every node in the swarm. */
	on: Record<string, number>;
	/** The state of its last update, such as 'updating', 'paused', 'completed' or 'rollback_completed'. */
	update: string;
	/** Tasks that an update replaces at a time; 0 for all at once. */
	parallelism: number;
	/** Seconds between those batches. */
	delay: number;
	/** Tasks that a rollback replaces at a time. */
	rollbackParallelism: number;
	/** '' if the service uses each machine's default log driver. */
	logDriver: string;
	/** How the ports are published: 'ingress' or 'host'. */
	publish: string[];
	/** Names of the overlay networks that it's connected to, without `ingress`. */
	networks: string[];
}

const ENDED = new Set(['complete', 'shutdown', 'failed', 'rejected', 'orphaned', 'remove']);

/** Docker is running on a machine. One without Docker is up when it's on. */
export function isUp({ power, daemon, paused }: Pick<MachineView, 'power' | 'daemon' | 'paused'>): boolean {
	return power === 'on' && daemon !== 'down' && !paused;
}

/** The part of a snapshot that neither time, visitors, files nor programs change. */
export type ClusterFacts = Omit<Snapshot, 'time' | 'clock' | 'files' | 'visitors' | 'programs'>;

/** @param evidence what has happened in the learner's step; without it, everything counts that has happened so far */
export function takeSnapshot(view: ClusterView, evidence?: Evidence): Snapshot {
	const fact = <Name extends keyof ClusterFacts>(name: Name): ClusterFacts[Name] =>
		evidence?.fact(name) ?? CLUSTER[name](view);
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

const isOfStep = (evidence: Evidence | undefined, seq: number): boolean => evidence?.isOfStep(seq) ?? true;

/** How each of the cluster's facts is worked out. */
export const CLUSTER: {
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
					installed: m.daemon !== 'none',
					since: evidence?.since(m.name) ?? 0,
					swarm: m.swarm,
					node: m.nodeId,
					manager: m.manager,
					containers: runningContainers(m).length,
					running: runningContainers(m).map(({ name, taskId }) => store?.tasks.get(taskId)?.name ?? name),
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
	swarm(view) {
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
			nodes: Object.keys(CLUSTER.nodes(view)).length,
			managers: managers.length,
			reachable: reachable.length,
			leader: leader?.machine ?? '',
			quorum: leader !== undefined && reachable.length > managers.length / 2,
			split: view.partition.length > 0,
			term: leader?.term ?? 0,
			autolock: store?.swarm?.autolock ?? false,
			workerToken: store?.swarm?.workerToken ?? '',
			managerToken: store?.swarm?.managerToken ?? '',
			unlockKey: store?.swarm?.unlockKey ?? ''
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
		const nodes = CLUSTER.nodes(view);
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
		const health = new Map(
			[...view.machines.values()].flatMap(runningContainers).map((container) => [container.taskId, container.health])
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
			health: health.get(task.id) ?? ''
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
