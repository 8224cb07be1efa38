import type { HopFailure } from '../../../core/trace-events.ts';
import type { AppFailure } from '../../../core/view/app/traffic.ts';
import type { AppBox } from '../../../core/view/app/app.ts';
import { count, list, listSome } from './phrases.ts';

const REASONS: Record<HopFailure, string> = {
	closed: 'Port closed',
	'no task': 'No running task',
	unreachable: 'Node unreachable',
	'not listening': 'Nobody listening',
	overlap: 'Address unreachable',
	certificate: 'Certificate refused',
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

const update: Partial<Record<string, (name: string) => string>> = {
	updating: (name) => `${name} is being updated, so some tasks may still have the old settings.`,
	paused: (name) => `The update of ${name} is paused, so some tasks may still have the old settings.`,
	rollback_started: (name) => `${name} is being rolled back.`,
	rollback_paused: (name) => `The rollback of ${name} is paused.`,
	rollback_completed: (name) => `The last update of ${name} was rolled back.`
};

export const app = {
	name: 'App diagram',
	empty: { title: 'No services', text: 'starts the services of an application.' },
	outside: (hasVisitors: boolean): string => (hasVisitors ? 'Visitors' : 'Clients'),
	blocked: 'Blocked by a firewall',
	partlyBlocked: (port: string, machines: readonly string[]): string =>
		`${port} (only blocked on ${listSome(machines)})`,
	nobody: 'nobody',
	stack: 'Stack',
	folded: (services: number): string => `stack of ${count(services, 'service')}`,
	container: (machine: string): string => `container on ${machine}`,
	task: { running: 'running', done: 'complete', waiting: 'not running' },
	kinds: { secret: 'secret', config: 'config', volume: 'mount', network: 'network' },
	stored: (machines: readonly string[], facts: string): string =>
		`on ${machines.length > 2 ? count(machines.length, 'node') : list(machines)}: ${facts}`,
	requests: (n: number): string => count(n, 'request'),
	failed: ({ count: n, total, share }: AppFailure): string =>
		share < n ? `${share} of ${n} failures` : n === total ? `${n} failed` : `${n} of ${total} failed`,
	link: (from: string, to: string): string => `From ${from} to ${to}`,
	reason,
	failure: (link: string, why: string, counts: string): string => `${link}: ${why} (${counts}).`,
	earlier: (failure: AppFailure, n: number, to: string): string =>
		`Earlier, ${count(n, 'request')} to ${to} failed (${n > failure.share ? 'last reason: ' : ''}${reason(failure).toLowerCase()}).`,
	hasSecrets: (name: string, secrets: readonly string[]): string =>
		`${name} has the ${secrets.length > 1 ? 'secrets' : 'secret'} ${listSome(secrets)}.`,
	short: ({ name, running, wanted, error }: AppBox): string =>
		`${name} has ${running} of ${count(wanted, 'task')} running: “${error}”.`,
	apart: (from: AppBox, to: AppBox): string =>
		`The settings point ${from.name} to ${to.name}, but they have no network in common.`,
	ambiguous: (from: string, name: string, all: readonly string[]): string =>
		`Requests from ${from} for ${name} have gone to different services: ${listSome(all)}.`,
	update,
	onlyStored: 'Stored in the swarm, but not used by any service yet',
	unused: (names: readonly string[]): string => `Not used by any service: ${listSome(names)}.`,
	dotted: "A dotted line is a connection that you've configured, but that has no requests yet.",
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
