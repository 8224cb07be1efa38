import { isSameSubnet } from './ip-address.ts';

/** The packet fields that firewall rules can match, named as in iptables. `in` and `out` are interface names. */
export type Header = Record<
	'protocol' | 'source' | 'destination' | 'in' | 'out' | 'ctstate' | 'ctdir' | 'ctorigdst',
	string
> &
	Record<'sport' | 'dport' | 'ctorigdstport', number>;

/**
 * A rule's conditions in iptables syntax, such as '80,8000:8010', '10.0.0.0/24' or 'eth+'. A leading '!' negates a
 * condition.
 */
export type Match = Partial<Record<keyof Header, string>>;

export interface Rule {
	match: Match;
	/**
	 * ACCEPT, DROP, REJECT, RETURN or the name of a chain. With any other target, the packet continues to the next rule.
	 */
	target: string;
	/** The sequence number of the trace event that created this rule. */
	by: number;
	/** The blocked port, if this rule was created by the `fault block` command. */
	fault?: number;
	/** True if REJECT reports the host as unreachable, instead of refusing the port. */
	isProhibited?: boolean;
	/** An additional, stateful condition. `isSent` is false for probes, which must not change the state. */
	when?: (header: Header, isSent: boolean) => boolean;
	packets?: number;
	bytes?: number;
}

export interface Chain {
	rules: Rule[];
	/** The default rule. Only the built-in chains (INPUT, FORWARD, OUTPUT) have a policy. */
	policy?: Rule;
}

/** The combined size of an IP header and a TCP header with timestamps. */
const HEADER_BYTES = 52;

/** A machine's iptables filter table. It is shared by ufw, iptables, Docker and the `fault block` command. */
export class Firewall {
	readonly chains = new Map<string, Chain>(
		['INPUT', 'FORWARD', 'OUTPUT'].map((name) => [name, { rules: [], policy: { match: {}, target: 'ACCEPT', by: 0 } }])
	);
	/** True once the firewall has been configured. While this is false, all packets are accepted. */
	isUsed = false;
	/** Brings Docker's own rules up to date. */
	refresh: (() => void) | undefined;
	/** Returns true if `machine` has an established connection to this swarm port that predates the rules. */
	isConnected: ((machine: string, port: number) => boolean) | undefined;

	/**
	 * Runs a packet through a chain.
	 * @param bytes the payload size. If omitted, the rule counters aren't updated.
	 * @returns the rule or policy that blocks the packet, or undefined if it is accepted
	 */
	evaluate(chain: string, header: Header, bytes?: number): Rule | undefined {
		if (!this.isUsed) return undefined;
		if (chain === 'FORWARD') this.refresh?.();
		const hits = (rule: Rule): boolean => {
			for (const field in rule.match)
				if (!matches(rule.match[field as keyof Header]!, header[field as keyof Header])) return false;
			if (rule.when?.(header, bytes !== undefined) === false) return false;
			if (bytes !== undefined) {
				rule.packets = (rule.packets ?? 0) + 1;
				rule.bytes = (rule.bytes ?? 0) + bytes + HEADER_BYTES;
			}
			return true;
		};
		const passed = new Set<string>();
		const walk = (name: string): Rule | undefined => {
			if (passed.has(name)) return undefined;
			passed.add(name);
			const { rules = [], policy } = this.chains.get(name) ?? {};
			for (const rule of rules) {
				if (!hits(rule)) continue;
				if (rule.target === 'RETURN') break;
				const last = /^(ACCEPT|DROP|REJECT)$/.test(rule.target) ? rule : walk(rule.target);
				if (last) return last;
			}
			return policy && hits(policy) ? policy : undefined;
		};
		const last = walk(chain)!;
		return last.target === 'ACCEPT' ? undefined : last;
	}

	/**
	 * Returns the name of the chain that contains `rule`, if any. ufw's chains and its default INPUT policy are all
	 * reported as 'ufw'.
	 */
	chainOf(rule: Rule): string | undefined {
		for (const [name, { rules, policy }] of this.chains) {
			if (policy === rule) return name === 'INPUT' && this.chains.has('ufw-user-input') ? 'ufw' : name;
			if (rules.includes(rule)) return name.replace(/^ufw-.*/, 'ufw');
		}
		return undefined;
	}

	/** Adds the DROP rules for the `fault block` command. Port 443 is also blocked for outgoing and forwarded traffic. */
	block(port: number, by: number): void {
		this.unblock(port);
		this.isUsed = true;
		const dport = String(port);
		const drop = (chain: string, match: Match): void => {
			this.chains.get(chain)!.rules.unshift({ match: { protocol: 'tcp', ...match }, target: 'DROP', by, fault: port });
		};
		if (port === 443) {
			const outward = { destination: '!10.0.0.0/8', out: 'eth+', dport, ctstate: 'NEW' };
			drop('INPUT', { in: 'eth+', dport, ctstate: 'NEW' });
			drop('FORWARD', { in: 'eth+', ctstate: 'NEW', ctorigdstport: dport });
			drop('FORWARD', outward);
			drop('OUTPUT', outward);
			return;
		}
		drop('INPUT', port === 2377 ? { in: 'eth+', sport: dport } : { in: 'eth+', protocol: 'udp', dport });
		if (port !== 4789) drop('INPUT', { in: 'eth+', dport });
	}

	/** The ports that `fault block` has closed. */
	get blocked(): number[] {
		return [...new Set([...this.chains.values()].flatMap(({ rules }) => rules.flatMap(({ fault }) => fault ?? [])))];
	}

	/** Removes the rules that `block` added for `port`, or for all ports if it is omitted. */
	unblock(port?: number): void {
		for (const chain of this.chains.values())
			chain.rules = chain.rules.filter(({ fault }) => !fault || fault !== (port ?? fault));
	}
}

/** Returns true if a packet's field satisfies a condition in iptables syntax (see `Match`). */
export function matches(wanted: string, value: string | number): boolean {
	if (!/[!,:/+]/.test(wanted)) return value === (typeof value === 'number' ? Number(wanted) : wanted);
	if (wanted.startsWith('!')) return !matches(wanted.slice(1), value);
	return wanted.split(',').some((one) => {
		const [first = '', last] = one.split(/[:/]/);
		if (typeof value === 'number') return value >= Number(first) && value <= Number(last ?? first);
		if (last === undefined) return one.endsWith('+') ? value.startsWith(one.slice(0, -1)) : one === value;
		return isSameSubnet(first, value, Number(last));
	});
}
