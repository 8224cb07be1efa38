import type { Chain } from '../../sim/net/firewall.ts';
import type { FirewallMachine } from './lazy.ts';
import type { Module, ParsedRule } from './modules.ts';
import { ruleText } from './print-rules.ts';
import { readRule, type RuleContext } from './read-rule.ts';
import { FirewallError, unsimulated } from './errors.ts';

/** Maximum number of rules and chains per machine, which limits the cost of filtering a packet. */
export const RULES_MAX = 1000;
/** Maximum number of timestamps that `-m recent` stores per address. */
const RECENT_MAX = 100;

/** Splits a line of `iptables -S` output into arguments, respecting double quotes. */
export function splitRule(line: string): string[] {
	return [...line.matchAll(/"((?:\\.|[^"\\])*)"|\S+/g)].map(
		([word, quoted]) => quoted?.replace(/\\(.)/g, '$1') ?? word
	);
}

/** A machine's iptables filter table. A new instance is created for each boot. */
export class FilterTable implements RuleContext {
	readonly chains: Map<string, Chain>;
	/** Names of the firewall's systemd units that are inactive. */
	readonly stopped = new Set<string>();
	private readonly seen = new Map<string, number[]>();

	constructor(readonly machine: FirewallMachine) {
		this.chains = machine.host.firewall.chains;
	}

	/** @throws FirewallError if the chain doesn't exist */
	chain(name: string): Chain {
		const chain = this.chains.get(name);
		if (!chain) throw new FirewallError('iptables: No chain/target/match by that name.');
		return chain;
	}

	/** Creates a chain, or replaces its rules if it exists. */
	setChain(name: string, lines: readonly string[] = []): void {
		this.chains.set(name, { ...this.chains.get(name), rules: this.read(lines) });
	}

	read(lines: readonly string[]): ParsedRule[] {
		return lines.flatMap((line) => readRule(splitRule(line), this));
	}

	setPolicy(name: string, target: string): void {
		const chain = this.chain(name);
		if (chain.policy?.target !== target) chain.policy = { match: {}, target, by: 0 };
	}

	/** Deletes all user-defined chains, resets the policies, and removes all rules except those that `keeps` accepts. */
	clear(keeps: (rule: ParsedRule) => boolean = () => false): void {
		for (const [name, chain] of this.chains) {
			chain.rules = chain.rules.filter(keeps);
			if (chain.policy) this.setPolicy(name, 'ACCEPT');
			else this.chains.delete(name);
		}
	}

	/**
	 * Runs `change`, and rolls the table back if it throws.
	 * @throws FirewallError
	 */
	atomically<T>(change: () => T): T {
		const before = [...this.chains].map(([name, chain]): [string, Chain] => [
			name,
			{ ...chain, rules: [...chain.rules] }
		]);
		const { size } = this;
		try {
			const result = change();
			if (this.size > Math.max(size, RULES_MAX)) throw unsimulated(`more than ${RULES_MAX} rules`);
			return result;
		} catch (error) {
			this.chains.clear();
			for (const [name, chain] of before) this.chains.set(name, chain);
			throw error;
		}
	}

	/** A string that changes whenever a rule or policy changes. */
	get fingerprint(): string {
		return JSON.stringify(
			[...this.chains].map(([name, { policy, rules }]) => [name, policy?.target, rules.map(ruleText)])
		);
	}

	private get size(): number {
		return [...this.chains.values()].reduce((sum, { rules }) => sum + 1 + rules.length, 0);
	}

	addressOf(name: string): string | undefined {
		if (name === 'localhost') return '127.0.0.1';
		return /^[a-z]/i.test(name) ? this.machine.net.resolve(name, this.machine.hostname)[0] : undefined;
	}

	recent({
		set,
		name = 'DEFAULT',
		seconds = 'Infinity',
		hitcount = '1'
	}: Module['options']): NonNullable<ParsedRule['when']> {
		return ({ source }, isSent) => {
			const { now } = this.machine.sim;
			const times = this.seen.get(`${name} ${source}`) ?? [];
			const hits =
				set !== undefined || times.filter((at) => now - at <= 1000 * Number(seconds)).length >= Number(hitcount);
			if (hits && isSent) this.seen.set(`${name} ${source}`, [...times.slice(-RECENT_MAX), now]);
			return hits;
		};
	}
}
