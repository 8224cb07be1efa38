export const VERSION = 'v1.8.9 (nf_tables)';
export const TRY_HELP = "Try `iptables -h' or 'iptables --help' for more information.";

/** A fatal error of a firewall command, with its complete error output and exit code. */
export class FirewallError extends Error {
	override name = 'FirewallError';
	constructor(
		message: string,
		readonly code = 1
	) {
		super(message);
	}
}

export const badUsage = (problem: string): FirewallError =>
	new FirewallError(`iptables ${VERSION}: ${problem}\n${TRY_HELP}`, 2);
export const ufwError = (problem: string): FirewallError => new FirewallError(`ERROR: ${problem}`);
export const unsimulated = (what: string, program = 'iptables'): FirewallError =>
	new FirewallError(`${program}: swarmlab does not simulate ${what}`, 2);
