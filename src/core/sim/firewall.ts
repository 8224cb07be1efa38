import { isSameSubnet } from './ip-address.ts';

/** What rules can ask about a packet, by the names of iptables. `in` and `out` are interfaces. */
export type Header = Record<
	'protocol' | 'source' | 'destination' | 'in' | 'out' | 'ctstate' | 'ctdir' | 'ctorigdst',
	string
> &
	Record<'sport' | 'dport' | 'ctorigdstport', number>;

/** As iptables writes them: '80,8000:8010', '10.0.0.0/24', 'eth+'. A '!' in front means "not". */
export type Match = Partial<Record<keyof Header, string>>;

export interface Rule {
	match: Match;
	/** ACCEPT, DROP, REJECT, RETURN or a chain. Anything else lets the packet go on. */
	target: string;
	/** For the trace: the event in which it was made. */
	by: number;
	/** The port that `fault block` has made it for. */
	fault?: number;
	/** Its REJECT says that the host can't be reached, rather than the port. */
	isProhibited?: boolean;
	/** One more condition, which has a memory. */
	when?: (header: Header, isSent: boolean) => boolean;
	packets?: number;
	bytes?: number;
}

export interface Chain {
	rules: Rule[];
	/** Only the kernel's own chains have one. */
	policy?: Rule;
}

/** Of IP and TCP with timestamps. */
const HEADER_BYTES = 52;

/** A machine's filter table. `fault block`, ufw, iptables and Docker all write to it (world/firewall). */
export class Firewall {
	readonly chains = new Map<string, Chain>(
		['INPUT', 'FORWARD', 'OUTPUT'].map((name) => [name, { rules: [], policy: { match: {}, target: 'ACCEPT', by: 0 } }])
	);
	/** Until then, everything passes. */
	isUsed = false;
	/** Brings Docker's own rules up to date. */
	refresh: (() => void) | undefined;
	/** Whether a machine's connection to one of the swarm's ports is older than the rules, and still stands. */
	isConnected: ((machine: string, port: number) => boolean) | undefined;

	/**
	 * @param bytes of the payload, if the packet is to be counted
	 * @returns the rule or the policy that stops it
	 */
	judge(chain: string, header: Header, bytes?: number): Rule | undefined {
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

	/** The chain that has a rule, if this firewall has it. All of ufw's are 'ufw', and so is its default, the policy of INPUT. */
	chainOf(rule: Rule): string | undefined {
		for (const [name, { rules, policy }] of this.chains) {
			if (policy === rule) return name === 'INPUT' && this.chains.has('ufw-user-input') ? 'ufw' : name;
			if (rules.includes(rule)) return name.replace(/^ufw-.*/, 'ufw');
		}
		return undefined;
	}

	/** `fault block`. Port 443 is also closed on the way to the internet, and for containers. */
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

	/** @param port all, if it's missing */
	unblock(port?: number): void {
		for (const chain of this.chains.values())
			chain.rules = chain.rules.filter(({ fault }) => !fault || fault !== (port ?? fault));
	}
}

/** Whether a value fits one field of a Match. */
export function matches(wanted: string, value: string | number): boolean {
	if (wanted.startsWith('!')) return !matches(wanted.slice(1), value);
	return wanted.split(',').some((one) => {
		const [first = '', last] = one.split(/[:/]/);
		if (typeof value === 'number') return value >= Number(first) && value <= Number(last ?? first);
		if (last === undefined) return one.endsWith('+') ? value.startsWith(one.slice(0, -1)) : one === value;
		return isSameSubnet(first, value, Number(last));
	});
}
