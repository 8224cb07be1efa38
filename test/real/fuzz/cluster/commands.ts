import type { Rng } from '../../../../src/core/sim/rng.ts';

/** Random values for building a command line. */
interface Dice {
	readonly rng: Rng;
	/**
	 * A number from 0 to 2 that selects a port, image, network or secret. The range is small so that commands often use the
	 * same object.
	 */
	readonly n: number;
	/** The name of a random machine. */
	readonly node: string;
	readonly worker: string;
	readonly manager: string;
	/** A service that might exist. */
	readonly service: string;
	/** A replicated service that might exist. */
	readonly replicated: string;
}

/** Placeholders that are replaced with the swarm's current values when the command runs. */
export const WORKER_TOKEN = 'WORKER-TOKEN';
export const UNLOCK_KEY = 'UNLOCK-KEY';

const IMAGES = ['nginx', 'httpd', 'redis'] as const;
const AVAILABILITIES = ['active', 'drain', 'pause', 'drain'] as const;

/**
 * Argument generators for each swarm command. `swarm leave --force` and `swarm init --force-new-cluster` are excluded, because
 * they deliberately give up the guarantees that we check.
 */
const COMMANDS: Readonly<Record<string, readonly ((dice: Dice) => string)[]>> = {
	'service create': [
		({ replicated, rng, n }) => `--name ${replicated} --replicas ${1 + rng.int(5)} -p ${8000 + n}:80 -d nginx`,
		({ replicated, rng }) => `--name ${replicated} --replicas ${1 + rng.int(5)} -p 80 -d httpd`,
		({ replicated, rng, n }) => `--name ${replicated} --replicas ${1 + rng.int(5)} --network net${n} -d nginx`,
		({ replicated, n }) => `--name ${replicated} --replicas 3 --secret secret${n} --config config${n} -d nginx`,
		({ replicated }) => `--name ${replicated} --replicas 3 --constraint node.role==worker -d nginx`,
		({ replicated, n }) => `--name ${replicated} --replicas 4 --constraint node.labels.zone!=${n} -d nginx`,
		() => '--name glob --mode global -d nginx',
		() => '--name flaky --replicas 2 -d busybox sh -c "sleep 3; exit 1"',
		() => '--name job --mode replicated-job --replicas 3 --max-concurrent 1 -d busybox sleep 2'
	],
	'service scale': [
		({ replicated, rng }) => `-d ${replicated}=${rng.int(7)}`,
		({ replicated, rng }) => `-d ${replicated}=${1 + rng.int(5)}`
	],
	'service update': [
		({ service, n }) => `-d --image ${IMAGES[n]} ${service}`,
		({ service }) => `-d --force --update-order start-first ${service}`,
		({ service, n }) => `-d --force --update-parallelism ${n} --update-delay ${n}s ${service}`,
		({ replicated }) => `-d --image nginx:nosuch --update-failure-action=rollback ${replicated}`,
		({ replicated, n }) => `-d --constraint-add node.labels.zone==${n} ${replicated}`,
		({ replicated, n }) => `-d --constraint-rm node.labels.zone==${n} ${replicated}`,
		({ service, n }) => `-d --publish-add ${8000 + n}:80 ${service}`,
		({ service, n }) => `-d --network-add net${n} ${service}`
	],
	'service rollback': [({ service }) => `-d ${service}`],
	'service rm': [({ service }) => service],
	'service ls': [() => ''],
	'service ps': [({ service }) => service],
	'service inspect': [({ service }) => service],
	'service logs': [({ service, n }) => `--tail ${n} ${service}`],
	'node update': [
		({ node, rng }) => `--availability ${AVAILABILITIES[rng.int(4)]} ${node}`,
		({ node, rng }) => `--availability ${AVAILABILITIES[rng.int(4)]} ${node}`,
		({ node, n }) => `--label-add zone=${n} ${node}`
	],
	'node promote': [({ node }) => node],
	'node demote': [({ node }) => node],
	'node rm': [({ worker }) => worker],
	'node ls': [() => ''],
	'node ps': [({ node }) => node],
	'node inspect': [({ node }) => node],
	'stack deploy': [
		({ rng, n }) =>
			`printf 'services: {web: {image: ${IMAGES[n]}, deploy: {replicas: ${1 + rng.int(4)}}}}' | docker stack deploy -d -c - shop`
	],
	'stack rm': [() => 'shop'],
	'stack ls': [() => ''],
	'stack ps': [() => 'shop'],
	'stack services': [() => 'shop'],
	'stack config': [() => "printf 'services: {web: {image: nginx}}' | docker stack config -c -"],
	'secret create': [({ n }) => `printf ${n} | docker secret create secret${n} -`],
	'secret rm': [({ n }) => `secret${n}`],
	'secret ls': [() => ''],
	'secret inspect': [({ n }) => `secret${n}`],
	'config create': [({ n }) => `printf ${n} | docker config create config${n} -`],
	'config rm': [({ n }) => `config${n}`],
	'config ls': [() => ''],
	'config inspect': [({ n }) => `config${n}`],
	'network create': [({ n }) => `-d overlay net${n}`, ({ n }) => `-d overlay --attachable net${n}`],
	'network rm': [({ n }) => `net${n}`],
	'network prune': [() => '-f'],
	'network ls': [() => ''],
	'network inspect': [({ n }) => `net${n}`],
	'network connect': [({ n }) => `net${n} alone`],
	'network disconnect': [({ n }) => `net${n} alone`],
	'swarm init': [() => ''],
	'swarm join': [({ manager }) => `--token ${WORKER_TOKEN} ${manager}:2377`],
	'swarm leave': [() => ''],
	'swarm join-token': [() => '--rotate worker', () => 'manager'],
	'swarm update': [
		({ rng }) => `--task-history-limit ${rng.int(6)}`,
		({ n }) => `--autolock=${n === 0}`,
		({ n }) => `--dispatcher-heartbeat ${3 + n}s`
	],
	'swarm ca': [() => '', () => '-d --rotate'],
	'swarm unlock': [() => `echo ${UNLOCK_KEY} | docker swarm unlock`],
	'swarm unlock-key': [() => '-q', () => '--rotate'],
	// These aren't swarm commands, but the swarm has to react to them.
	run: [({ n }) => `-d --name alone --network net${n} nginx`],
	kill: [() => '$(docker ps -q | head -1)']
};

export const COMMAND_NAMES = Object.keys(COMMANDS);

/** Commands that rarely or never change anything, and so get the lowest weight. */
const LOOKS = /(ls|ps|inspect|logs|services|config|ca|join-token|unlock-key|init|unlock)$/;

/** Weight multipliers for the commands that cause the most activity in a cluster. */
const OFTEN: Readonly<Record<string, number>> = {
	'service create': 10,
	'service scale': 6,
	'service update': 10,
	'node update': 6,
	'service rm': 2,
	'network create': 3,
	'network rm': 2
};

const WEIGHTED = COMMAND_NAMES.flatMap((name) =>
	Array<string>(LOOKS.test(name) ? 1 : 2 * (OFTEN[name] ?? 1)).fill(name)
);

export interface RandomCommand {
	name: string;
	machine: string;
	command: string;
}

/**
 * Generates a random swarm command, and picks a machine to run it on.
 * @param isLossy whether the network is currently dropping messages
 */
export function randomCommand(names: readonly string[], isLossy: boolean, rng: Rng): RandomCommand {
	let name = WEIGHTED[rng.int(WEIGHTED.length)]!;
	// Don't promote nodes on a lossy network. If a lone manager adds a second Raft member and its reply is lost, the swarm
	// loses quorum for good, because the new member can't retry without a leader. Real SwarmKit has the same problem.
	if (isLossy && name === 'node promote') name = 'node ls';
	const pick = (from: readonly string[]): string => from[rng.int(from.length)]!;
	const managers = names.filter((machine) => machine.startsWith('mgr'));
	const workers = names.filter((machine) => machine.startsWith('wrk'));
	const replicated = pick(['web', 'web', 'app']);
	const worker = pick(workers.length > 0 ? workers : managers);
	const dice: Dice = {
		rng,
		n: rng.int(3),
		node: pick(names),
		worker,
		manager: pick(managers),
		replicated,
		service: pick([replicated, replicated, 'glob', 'shop_web'])
	};
	const forms = COMMANDS[name]!;
	const line = forms[rng.int(forms.length)]!(dice);
	const command = line.includes('| docker ') ? line : `docker ${name} ${line}`.trimEnd();
	// Workers reject most commands, so we usually pick a manager.
	const machine = /^swarm (join|leave)$/.test(name) ? worker : rng.int(8) > 0 ? dice.manager : pick(names);
	// Only run `swarm init` on the first manager, which never leaves. Elsewhere it could start a second swarm with its own Raft log.
	const [first = machine] = names;
	if (name === 'swarm init') return { name, machine: first, command };
	return { name, machine: name === 'swarm leave' && machine === first ? names.at(-1)! : machine, command };
}
