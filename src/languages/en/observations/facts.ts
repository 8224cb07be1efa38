import type { ListSetting, ScalarSetting } from '../../../core/lesson/explain/facts/settings.ts';
import type { GoalFact, MachineState, Need, Repair } from '../../../core/lesson/explain/goal-fact.ts';
import type { Wording } from '../../../core/lesson/explain/observation.ts';
import { code } from '../../../core/view/text/code.ts';
import { list } from '../page/phrases.ts';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten'];
const BOUNDS = { exactly: '', atLeast: 'at least ', atMost: 'at most ' };

const counted = (count: number, noun: string): string => `${NUMBERS[count] ?? count} ${noun}${count === 1 ? '' : 's'}`;

function needsCount(needs: Need | undefined): string {
	if (!needs || (needs.bound === 'atLeast' && needs.value === 0)) return '';
	if (needs.value === 0) return ', and should have none';
	return `, and ${needs.bound === 'atMost' ? 'may have' : 'needs'} ${BOUNDS[needs.bound]}${NUMBERS[needs.value] ?? needs.value}`;
}

/** Ends a sentence about a value whose replacement is secret, so that it doesn't read like praise. */
const UNWANTED = ", which isn't what this step needs";

const needsToBe = (value: string | undefined): string => (value === undefined ? '' : `, and needs to be ${value}`);

function repairing(repair: Repair | undefined, service: string): string {
	if (!repair) return '';
	if (repair.by === 'command') return ` Run ${code(repair.text)}.`;
	if (repair.by === 'option') return ` Correct that with ${code(repair.text)}.`;
	if (repair.by === 'file') return " Correct that in the stack's file, and deploy it again.";
	return ` Run ${code(`docker service rm ${service}`)}, and create it again.`;
}

/** Each setting's name, and the unit of its value. */
const SETTINGS: Record<ScalarSetting, [name: string, unit?: string]> = {
	image: ['image'],
	mode: ['mode'],
	hostname: ['hostname setting'],
	stopSignal: ['stop signal'],
	logDriver: ['log driver'],
	healthcheck: ['health check'],
	order: ['update order'],
	onFailure: ['failure action'],
	restart: ['restart condition'],
	parallelism: ['update parallelism'],
	rollbackParallelism: ['rollback parallelism'],
	maxPerNode: ['limit of replicas per node'],
	maxAttempts: ['limit of restarts'],
	delay: ['update delay', ' s'],
	monitor: ['monitoring period', ' s'],
	grace: ['grace period', ' s'],
	'reserved.memory': ['memory reservation', ' MB'],
	'reserved.cpus': ['CPU reservation'],
	'limit.memory': ['memory limit', ' MB'],
	'limit.cpus': ['CPU limit']
};

/** For each list, the verb, its negation, and the noun for an item. */
const LISTS: Record<ListSetting, [does: string, doesNot: string, noun: string]> = {
	ports: ['publishes', "doesn't publish", 'port'],
	networks: ['uses', "doesn't use", 'network'],
	secrets: ['uses', "doesn't use", 'secret'],
	configs: ['uses', "doesn't use", 'config'],
	constraints: ['has', "doesn't have", 'constraint'],
	spread: ['has', "doesn't have", 'placement preference'],
	mounts: ['has', "doesn't have", 'mount'],
	env: ['has', "doesn't have", 'variable']
};

function items(setting: ListSetting, names: readonly string[]): string {
	const noun = LISTS[setting][2] + (names.length > 1 ? 's' : '');
	return setting === 'ports' ? `${noun} ${list(names)}` : `the ${noun} ${list(names.map(code))}`;
}

const MACHINES: Record<MachineState, (name: string, plain: string) => string> = {
	off: (name) => `${name} is off. You can click it in the diagram to turn it on.`,
	on: (name) => `${name} is still running.`,
	poweredWithoutDocker: (name, plain) =>
		`Docker isn't responding on ${name}, but the machine still has power. Cut it with ${code(`fault power off ${plain}`)}.`,
	noDocker: (name) => `${name} has power, but Docker isn't responding there. \`fault repair\` gets it going again.`,
	notInstalled: (name) => `Docker isn't installed on ${name}.`,
	outside: (name) => `${name} isn't in the swarm.`,
	inside: (name) => `${name} is still in the swarm.`,
	inOtherSwarm: (name) => `${name} is in a swarm of its own.`,
	joining: (name) => `${name} hasn't finished joining the swarm.`,
	locked: (name) => `${name} is locked.`,
	worker: (name) => `${name} is a worker.`,
	manager: (name) => `${name} is a manager.`,
	down: (name) => `The managers can't reach ${name}.`,
	firewallOn: (name) => `${name} denies incoming connections by default.`,
	firewallOff: (name) =>
		`${name} accepts incoming connections by default. Its firewall is off, or has \`allow\` as its default.`
};

const AVAILABILITIES = { active: 'active', pause: 'paused', drain: 'drained' };

export const facts: Wording<GoalFact> = {
	absent({ object, name, inStack }) {
		if (object === 'file') return `The file ${code(name)} doesn't exist.`;
		return `There's no ${object} called ${code(name)}${inStack ? `, only one called ${code(inStack)}` : ''}.`;
	},
	present: ({ object, name }) =>
		object === 'node' ? `${code(name)} is still on the list of nodes.` : `The ${object} ${code(name)} still exists.`,
	container: ({ name, machine, isRunning }) =>
		isRunning
			? `The container ${code(name)} is still running on ${code(machine)}.`
			: `No container called ${code(name)} is running on ${code(machine)}.`,
	replicas: ({ service, has, needs, repair }) =>
		`${code(service)} has ${counted(has, 'replica')}${needsCount(needs)}.${repairing(repair, service)}`,
	placement: ({ service, node, has, needs }) =>
		`${code(service)} has ${counted(has, 'replica')} on ${code(node)}${needsCount(needs)}${needsCount(needs) && ' there'}.`,
	occupied: ({ node }) => `${code(node)} is still running tasks.`,
	tasks({ service, are }) {
		const [name, ps] = [code(service), code(`docker service ps --no-trunc ${service}`)];
		return {
			unplaced: `A task of ${name} can't be placed on any node. ${ps} shows why.`,
			rejected: `A task of ${name} can't start. ${ps} shows why.`,
			stopping: `The containers of ${name} keep stopping. Find out why with ${ps} and ${code(`docker service logs ${service}`)}.`,
			notRestarted: `A container of ${name} has stopped, and the swarm isn't replacing it.`
		}[are];
	},
	noImage: ({ service, image, repair }) =>
		`The nodes can't find the image ${code(image)}, so ${code(service)} can't start.${repairing(repair, service)}`,
	update({ service, is }) {
		const name = code(service);
		return {
			paused: `A new task of ${name} has failed, so its update is paused. ${code(`docker service ps --no-trunc ${service}`)} shows why.`,
			rolledBack: `The last update of ${name} was rolled back.`,
			notRolledBack: `${name} hasn't been rolled back.`,
			missing: `${name} is still running tasks from before this step.`,
			recreated: `${name} is a new service, not the one that you began this step with.`
		}[is];
	},
	setting({ service, setting, has, needs, repair }) {
		const [name, unit = ''] = SETTINGS[setting];
		const value = (one: string | number): string => (typeof one === 'string' ? code(one) : `${one}${unit}`);
		const wanted = needs && (needs.value === '' ? 'unset' : BOUNDS[needs.bound] + value(needs.value));
		// A parallelism of zero means all tasks at once.
		const state =
			has || setting.endsWith('arallelism')
				? `The ${name} of ${code(service)} is ${value(has)}${needsToBe(wanted) || UNWANTED}.`
				: `${code(service)} has no ${name}${wanted ? `, and needs ${wanted}` : ''}.`;
		return state + repairing(repair, service);
	},
	settings({ service, setting, has, repair }) {
		const [does, doesNot, noun] = LISTS[setting];
		const state = has.length > 0 ? `${does} ${items(setting, has)}` : `${doesNot} any ${noun}s`;
		return `${code(service)} ${state}${repair || has.length > 0 ? UNWANTED : ''}.${repairing(repair, service)}`;
	},
	item({ service, setting, item, isThere, repair }) {
		const [does, doesNot] = LISTS[setting];
		return `${code(service)} ${isThere ? `still ${does}` : doesNot} ${items(setting, [item])}.${repairing(repair, service)}`;
	},
	variable: ({ service, name, has, needs, repair }) =>
		`In ${code(service)}, ${code(name)} is ${has ? code(has) : 'empty'}${needsToBe(needs && code(needs)) || UNWANTED}.${repairing(repair, service)}`,
	target: ({ service, port, has, needs, repair }) =>
		`Port ${port} leads to port ${has} in the containers of ${code(service)}${needs ? `, and needs to lead to ${needs}` : ''}.${repairing(repair, service)}`,
	publishMode: ({ service, isHost }) =>
		`${code(service)} publishes a port ${isHost ? 'in host mode' : 'through the routing mesh'}.`,
	sharedNetwork: ({ services, isShared }) =>
		`${list(services.map(code))} ${isShared ? 'still share' : "don't share"} a network.`,
	unpublished: ({ port }) => `No service publishes port ${port}.`,
	silentPort: ({ service, port, target, machine, isStarting }) =>
		isStarting
			? `${code(service)} is running, but its app isn't listening on any port yet.`
			: machine
				? `${code(service)} is running, but nothing answers on port ${port} of ${code(machine)}.`
				: `${code(service)} is running, but nothing answers on port ${port}. It leads to port ${target} in the containers, so check that the app listens there.`,
	machine: ({ name, is }) => MACHINES[is](code(name), name),
	availability: ({ node, has, needs }) =>
		`${code(node)} is ${AVAILABILITIES[has]}${needsToBe(needs && AVAILABILITIES[needs])}.` +
		(needs ? ` Run ${code(`docker node update --availability ${needs} ${node}`)}.` : ''),
	label({ node, key, has, needs }) {
		if (has === undefined) return `${code(node)} doesn't have the label ${code(needs ? `${key}=${needs}` : key)}.`;
		return `${code(node)} has the label ${code(has ? `${key}=${has}` : key)}${needs ? `, and needs ${code(`${key}=${needs}`)}` : UNWANTED}.`;
	},
	labels: ({ node, has }) =>
		`${code(node)} has ${has.length === 0 ? 'no labels' : `the label${has.length > 1 ? 's' : ''} ${list(has.map(code))}${UNWANTED}`}.`,
	firewall: ({ machine, ports, are }) =>
		are === 'closed'
			? `The firewall of ${code(machine)} closes ${list(ports)} to the other machines.`
			: `${code(machine)} leaves ${list(ports)} open to anyone.`,
	members: ({ of, has, needs }) => `The swarm has ${counted(has, of.slice(0, -1))}${needsCount(needs)}.`,
	leader: ({ has, needs }) => `The leader is ${code(has)}${needsToBe(needs && code(needs))}.`,
	swarm: ({ is }) =>
		({
			missing: "There's no swarm yet.",
			leaderless: "The swarm has no working leader, so it can't change anything.",
			split: 'The network is still split.',
			whole: "The network isn't split.",
			autolocked: 'Autolock is still on.',
			unlocked: 'Autolock is off.'
		})[is],
	file: ({ file, is }) =>
		({
			invalid: `${code(file)} isn't valid YAML. Open it in the Files tab, and look for wrong indentation, a missing quote or a repeated key.`,
			undeployed: `You haven't deployed this version of ${code(file)} yet.`,
			unchanged: `You haven't changed ${code(file)} in this step yet.`
		})[is],
	text: ({ file, text, isThere }) => `${code(file)} ${isThere ? 'still contains' : "doesn't contain"} ${code(text)}.`,
	key({ file, service, key, has, needs }) {
		const owner = service ? `In ${code(file)}, ${code(service)}` : code(file);
		if (!has) return `${owner} ${has === '' ? 'still has' : "doesn't have"} ${code(needs ? `${key}: ${needs}` : key)}.`;
		return `${owner} has ${code(`${key}: ${has}`)}${needs ? `, and needs ${code(needs)}` : UNWANTED}.`;
	},
	noTraffic: ({ command }) =>
		`There's no traffic. Generate some with ${command ? code(command) : '`visitors` and a port'}.`,
	visitorsFailing: () => "Some of your visitors' latest requests have failed.",
	program({ command, is }) {
		const name = code(command);
		return {
			unrun: `You haven't run ${name} yet.`,
			different: `You've run ${name}, but not in the way that this goal needs. Check its arguments, and which machine you're on.`,
			early: `You ran ${name} too early. Run it again now.`,
			inconclusive: `You've run ${name}, but it didn't show what this goal is about. Check the command, and try again.`
		}[is];
	},
	noRequest: () => 'No request has reached a published port in this step yet.',
	request({ via, port, status, task }) {
		const request = `Your last request went to ${code(`${via}:${port}`)}`;
		if (status === 0) return `${request}, and got no answer.`;
		return status >= 400 || !task
			? `${request}, and got status ${status}.`
			: `${request}, and ${code(task)} answered it.`;
	},
	waiting: ({ on, name }) =>
		({
			starting: `The tasks of ${code(name)} are still starting.`,
			replacing: `The swarm is replacing the tasks of ${code(name)}.`,
			removing: `Docker is still removing the network ${code(name)}.`,
			leaving: `The containers on ${code(name)} are still stopping.`,
			booting: `${code(name)} isn't ready yet.`,
			noticing: `The swarm hasn't marked ${code(name)} as down yet. That takes up to 20 seconds.`,
			role: `${code(name)} is changing its role.`,
			election: 'The managers need a little time to elect a leader.',
			managers: 'The managers are still connecting to each other.',
			requests: 'Your visitors are getting answers. Keep watching for a few seconds.'
		})[on]
};
