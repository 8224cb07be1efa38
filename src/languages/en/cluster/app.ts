import type { HopFailure } from '../../../core/trace-events.ts';
import type { AppFailure } from '../../../core/view/app-traffic.ts';
import type { AppBox } from '../../../core/view/app.ts';
import { count, list, listSome } from './phrases.ts';

const REASONS: Record<HopFailure, string> = {
	closed: 'Port closed',
	'no task': 'No running task',
	unreachable: 'Node unreachable',
	'not listening': 'Nobody listening',
	overlap: 'Address unreachable',
	'too large': 'Packet too large',
	ended: 'Task stopped',
	'no common network': 'No network in common',
	'unknown name': 'Unknown name',
	'no route': 'Address unreachable',
	'no proxy route': 'No route',
	'no server': 'No server',
	'refused login': 'Login refused',
	status: 'Error',
	content: 'Wrong page',
	'no answer': 'No answer'
};

const reason = ({ why, status, network }: AppFailure): string =>
	network ? 'Wrong network' : why === 'status' ? `${REASONS.status} ${status}` : REASONS[why];

const isOn = ({ name, networks }: AppBox): string =>
	networks.length > 0 ? `${name} is only on ${list(networks)}` : `${name} hasn't joined any network`;

const update: Partial<Record<string, (name: string) => string>> = {
	updating: (name) => `${name} is being updated, so some tasks may still have the old settings.`,
	paused: (name) => `The update of ${name} is paused, so some tasks may still have the old settings.`,
	rollback_started: (name) => `${name} is being rolled back.`,
	rollback_paused: (name) => `The rollback of ${name} is paused.`,
	rollback_completed: (name) => `The last update of ${name} was rolled back.`
};

export const app = {
	name: 'App diagram',
	empty: { title: 'No services yet', text: 'starts the services of an application.' },
	outside: (hasVisitors: boolean): string => (hasVisitors ? 'Visitors' : 'Clients'),
	blocked: 'Blocked by a firewall',
	nobody: 'nobody',
	stack: 'Stack',
	folded: (services: number): string => `stack of ${count(services, 'service')}`,
	container: (machine: string): string => `container on ${machine}`,
	task: { running: 'running', done: 'complete', waiting: 'not running' },
	kinds: { secret: 'secret', config: 'config', volume: 'mount' },
	stored: (machines: readonly string[], facts: string): string =>
		`on ${machines.length > 2 ? count(machines.length, 'node') : list(machines)}: ${facts}`,
	requests: (n: number): string => count(n, 'request'),
	failed: (n: number, all: number): string => (n === all ? `${n} failed` : `${n} of ${all} failed`),
	link: (from: string, to: string): string => `From ${from} to ${to}`,
	reason,
	failure(
		{ why, name, port, machine, network, status, site }: AppFailure,
		sender: AppBox,
		receiver: AppBox | undefined
	): string {
		const from = sender.name || 'the client';
		const to = receiver?.name ?? (machine || name);
		switch (why) {
			case 'closed':
				return `Port ${port} is closed on ${machine}.`;
			case 'no task':
				return `${to} has no running task to take requests.`;
			case 'unreachable':
				return `Requests for ${receiver?.name ?? name} can't reach ${machine}.`;
			case 'not listening':
				return `${to} is running, but nothing in it is listening on port ${port}.`;
			case 'overlap':
				return `${from} can't reach the machine at ${name}: one of its overlay networks uses the same addresses.`;
			case 'too large':
				return `${to} on ${machine} accepts connections, but large packets get lost between the machines.`;
			case 'ended':
				return `Requests went to a container of ${to} that had stopped.`;
			case 'no common network':
				return `${from} can't reach ${to}: ${receiver && sender.kind === 'service' ? `${isOn(sender)}, and ${isOn(receiver)}` : 'they have no network in common'}.`;
			case 'unknown name':
				return `${from} is looking for “${name}”, but nothing on its networks has that name.`;
			case 'no route':
				return network
					? `${from} is trying to reach ${to} on ${network}, but ${isOn(sender)}.`
					: `${from} is trying ${name}, but nothing answers at that address.`;
			case 'no proxy route':
				return `${from} has no route for ${name}${receiver ? `, although the labels of ${to} ask for one` : ''}.`;
			case 'no server':
				return `${from} has no working server for ${name}.`;
			case 'refused login':
				return `${from} reaches ${to}, which doesn't accept its user name or password.`;
			case 'status':
				return `${to} answers ${site && `${site} `}with error ${status}.`;
			case 'content':
				return `${to} answers, but not with the page that visitors ${site && `of ${site} `}expect.`;
			case 'no answer':
				return `Requests to ${to} get no answer.`;
		}
	},
	outcome: ({ count: n, outcome, why }: AppFailure): string =>
		`${count(n, 'request')} failed${outcome >= 400 && why !== 'status' ? ` with status ${outcome}` : ''}.`,
	earlier: (failure: AppFailure, n: number, to: string): string =>
		`Earlier, ${count(n, 'request')} to ${to} failed (${n > failure.count ? 'last reason: ' : ''}${reason(failure).toLowerCase()}).`,
	hasSecrets: (name: string, secrets: readonly string[]): string =>
		`${name} has the ${secrets.length > 1 ? 'secrets' : 'secret'} ${listSome(secrets)}.`,
	onWorker: (name: string, machine: string): string =>
		`${name} is running on ${machine}, a worker. Only managers can list services and their labels.`,
	short: ({ name, running, wanted, error }: AppBox): string =>
		`${name} has ${running} of ${count(wanted, 'task')} running: “${error}”.`,
	apart: (from: AppBox, to: AppBox): string =>
		`The settings point ${from.name} to ${to.name}, but they have no network in common.`,
	ambiguous: (from: string, name: string, all: readonly string[]): string =>
		`Requests from ${from} for ${name} have gone to different services: ${listSome(all)}.`,
	leftData: (name: string, here: string, there: string, content: string): string =>
		`${name} has no data in its volume on ${here}. Its old one on ${there} still has ${content}.`,
	update,
	unused: (names: readonly string[]): string => `Not used by any service: ${listSome(names)}.`,
	dotted: 'No requests have been seen on dotted links.',
	together: (names: readonly string[], network: string): string =>
		`${listSome(names)} are on the ${network} network, so they can find each other by name.`,
	alone: (names: readonly string[]): string =>
		`Other services can't find ${listSome(names)} by name: that takes a shared network other than ingress.`,
	total: (services: number, stacks: number): string =>
		`The swarm has ${count(services, 'service')}${stacks > 0 ? ` and ${count(stacks, 'stack')}` : ''}.`,
	basis: {
		port: 'a published port',
		label: "inferred from Traefik's labels",
		variable: 'inferred from a variable',
		requests: 'observed'
	},
	services: {
		caption: 'Services',
		head: ['Service', 'Image', 'Running', 'Ports', 'Networks', 'Secrets, configs and mounts']
	},
	links: { caption: 'Links', head: ['From', 'To', 'Name', 'Source', 'Requests seen', 'Failures'] }
};
