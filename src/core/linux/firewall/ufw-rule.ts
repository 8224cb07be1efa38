import { parsePort } from '../../formats/port-names.ts';
import { readNetwork } from './modules.ts';
import { FirewallError, ufwError, unsimulated } from './errors.ts';

/** The source or destination of a ufw rule. An empty string matches any address or port. */
export interface UfwEndpoint {
	address: string;
	port: string;
}

export interface UfwRule {
	/** One of 'allow', 'deny', 'reject' or 'limit'. */
	action: string;
	chain: 'input' | 'output' | 'forward';
	in: string;
	out: string;
	protocol: string;
	from: UfwEndpoint;
	to: UfwEndpoint;
	/** Name of the application profile that defines the port, or '' if there is none. */
	app: string;
	comment: string;
}

/** Maps ufw's application profiles to their TCP ports. */
export const APPS: ReadonlyMap<string, string> = new Map([
	['OpenSSH', '22'],
	['SSH', '22'],
	['WWW', '80'],
	['WWW Full', '80,443'],
	['WWW Secure', '443']
]);
/** Protocols of the services in /etc/services that aren't TCP-only. '' means both TCP and UDP. */
const PROTOCOL_OF: ReadonlyMap<string, string> = new Map([
	...['domain', 'https', 'nfs', 'sunrpc'].map((name) => [name, ''] as const),
	['ntp', 'udp']
]);
export const USAGE = `Usage: ufw COMMAND

Commands: enable, disable, reload, reset, default, logging, allow, deny, reject, limit, delete, insert, prepend, route,
          status [numbered|verbose], show added, app list, version`;

export const invalidSyntax = (): FirewallError => ufwError(`Invalid syntax\n\n${USAGE}`);

/**
 * Parses a ufw rule, such as `allow 80/tcp` or `route deny in on eth0 from 10.0.0.0/8`.
 * @throws FirewallError
 */
export function readUfwRule(args: readonly string[]): UfwRule {
	const words = [...args];
	const isRoute = words[0] === 'route' && Boolean(words.shift());
	const action = words.shift()?.toLowerCase() ?? '';
	if (!/^(allow|deny|reject|limit)$/.test(action)) throw invalidSyntax();
	const rule: UfwRule = {
		action,
		chain: isRoute ? 'forward' : words[0] === 'out' ? 'output' : 'input',
		in: '',
		out: '',
		protocol: '',
		from: { address: '', port: '' },
		to: { address: '', port: '' },
		app: '',
		comment: words.includes('comment') ? (words.splice(words.indexOf('comment'), 2)[1] ?? '').replace(/\s/g, ' ') : ''
	};
	if (rule.comment.includes("'")) throw ufwError('Comment may not contain "\'"');
	for (let i = 0; i < (isRoute ? 2 : 1) && /^(in|out)$/.test(words[0] ?? ''); i++) {
		const direction = words.shift() as 'in' | 'out';
		if (words[0] !== 'on') continue;
		rule[direction] = words.splice(0, 2)[1] ?? '';
		if (!/^\w[\w.+-]{0,14}$/.test(rule[direction])) throw ufwError('Bad interface name');
	}
	if (/^log(-all)?$/.test(words[0] ?? '')) throw unsimulated("a firewall's log", 'ufw');
	const hasCard = rule.in + rule.out !== '';
	if (words.length === 0 && !hasCard) throw invalidSyntax();
	if (words.length === 1 && !hasCard) readShort(rule, words[0]!);
	else if (words.length % 2 === 1) throw ufwError('Wrong number of arguments');
	else if (!hasCard && !words.includes('from') && !words.includes('to')) throw ufwError("Need 'to' or 'from' clause");
	else readClauses(rule, words);
	const ports = rule.from.port + rule.to.port;
	if (/[,:]/.test(ports) && !rule.protocol) throw ufwError("Must specify 'tcp' or 'udp' with multiple ports");
	if (ports && !/^(tcp|udp|)$/.test(rule.protocol)) throw ufwError(`Invalid port with protocol '${rule.protocol}'`);
	return rule;
}

function readShort(rule: UfwRule, word: string): void {
	const [port = '', protocol = ''] = word.split(/\/(.*)/);
	if (/^\D/.test(port) && !protocol && parsePort(port) === undefined) return readApp(rule, word);
	if (!/^(tcp|udp|esp|ah|gre|)$/.test(protocol)) throw ufwError('Bad port');
	rule.protocol = protocol;
	rule.to.port = readPorts(rule, port, 'Bad port');
}

function readApp(rule: UfwRule, name: string): void {
	const found = [...APPS].find(([app]) => app.toLowerCase() === name.toLowerCase());
	if (!found) throw ufwError(`Could not find a profile matching '${name}'`);
	[rule.app, rule.to.port] = found;
	rule.protocol = 'tcp';
}

function readPorts(rule: UfwRule, text: string, problem: string): string {
	const ranges = text.split(',').map((range) => range.split(':').map((port) => parsePort(port) ?? 0));
	if (ranges.some(([first = 0, last = Infinity, more]) => first === 0 || first >= last || more !== undefined))
		throw ufwError(problem);
	if (/^\D/.test(text)) rule.protocol ||= PROTOCOL_OF.get(text) ?? 'tcp';
	return ranges
		.sort((a, b) => a[0]! - b[0]!)
		.map((range) => range.join(':'))
		.join(',');
}

function readClauses(rule: UfwRule, words: string[]): void {
	let end: UfwEndpoint | undefined;
	while (words.length > 0) {
		const [key, value] = words.splice(0, 2) as [string, string];
		if (key === 'from' || key === 'to') {
			end = rule[key];
			end.address = readAddress(value, key === 'from' ? 'source' : 'destination');
		} else if (key === 'proto') {
			if (!/^(tcp|udp|esp|ah|gre|igmp|vrrp|any)$/.test(value)) throw ufwError(`Unsupported protocol '${value}'`);
			rule.protocol = value === 'any' ? '' : value;
		} else if (key !== 'port' && key !== 'app') throw ufwError(`Invalid token '${key}'`);
		else if (!end) throw ufwError(`Need 'from' or 'to' with '${key}'`);
		else if (key === 'port') end.port = readPorts(rule, value, `Bad port '${value}'`);
		else if (end === rule.to) readApp(rule, value);
		else throw unsimulated("a profile for the sender's port", 'ufw');
	}
}

function readAddress(text: string, what: string): string {
	if (/:.*:/.test(text)) throw unsimulated('IPv6', 'ufw');
	try {
		return text === 'any' ? '' : readNetwork(text).replace(/^0\.0\.0\.0\/0$|\/32$/, '');
	} catch (error) {
		throw error instanceof FirewallError ? ufwError(`Bad ${what} address`) : error;
	}
}

/** Formats a rule as the shortest ufw arguments that would create it. */
export function ufwCommand(rule: UfwRule): string {
	const { action, chain, protocol, from, to, comment } = rule;
	const app = rule.app.includes(' ') ? `'${rule.app}'` : rule.app;
	const isShort = to.port && !(from.address + from.port + to.address + rule.in + rule.out);
	const clauses = [
		from.address + from.port && `from ${from.address || 'any'}`,
		from.port && `port ${from.port}`,
		(to.address + to.port || !(from.address + from.port + rule.in + rule.out)) && `to ${to.address || 'any'}`,
		...(app ? [`app ${app}`] : [to.port && `port ${to.port}`, protocol && `proto ${protocol}`])
	];
	return [
		chain === 'forward' && 'route',
		action,
		rule.in && `in on ${rule.in}`,
		rule.out ? `out on ${rule.out}` : chain === 'output' && 'out',
		...(isShort ? [app || to.port + (protocol && `/${protocol}`)] : clauses),
		comment && `comment '${comment}'`
	]
		.filter(Boolean)
		.join(' ');
}

/** Translates a ufw rule into iptables rule specifications. */
export function iptablesLines(rule: UfwRule): string[] {
	const { action, from, to, app } = rule;
	const port = (option: string, ports: string): string =>
		ports && (/[,:]/.test(from.port + to.port) ? `-m multiport ${option}s ${ports}` : `${option} ${ports}`);
	return (rule.protocol || !(from.port + to.port) ? [rule.protocol] : ['tcp', 'udp']).flatMap((protocol) => {
		const match = [
			...Object.entries({ i: rule.in, o: rule.out, p: protocol, s: from.address, d: to.address }).map(
				([flag, value]) => value && `-${flag} ${value}`
			),
			port('--dport', to.port),
			port('--sport', from.port),
			app && `-m comment --comment 'dapp_${app.replace(' ', '%20')}'`
		]
			.filter(Boolean)
			.join(' ');
		const recent = (how: string): string =>
			`${match} -m conntrack --ctstate NEW -m recent ${how} --name DEFAULT --mask 255.255.255.255 --rsource`;
		if (action === 'limit')
			return [
				recent('--set'),
				`${recent('--update --seconds 30 --hitcount 6')} -j ufw-user-limit`,
				`${match} -j ufw-user-limit-accept`
			];
		const reject = protocol === 'tcp' ? 'REJECT --reject-with tcp-reset' : 'REJECT';
		return [`${match} -j ${{ allow: 'ACCEPT', deny: 'DROP' }[action] ?? reject}`];
	});
}
