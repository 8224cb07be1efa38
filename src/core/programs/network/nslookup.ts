import { isIpAddress } from '../../sim/net/ip-address.ts';
import { nameServerOf } from '../../formats/name-server.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { LookupResult } from '../../sim/net/uplink.ts';
import { reportLookup } from './resolve.ts';

const TIMEOUT_MS = 5000;
const ONLY_A = /^-(type|q|query|querytype)=a$/i;

/**
 * Imitates BusyBox's `nslookup`, which queries both A and AAAA records. IPv6 isn't simulated, so the second answer is
 * always empty.
 */
export const nslookup: Program = {
	name: 'nslookup',
	*run(sys) {
		const name = parseQueryName(sys);
		if (name === undefined) {
			yield* sys.stderr.write('Usage: nslookup [-type=QUERY_TYPE] HOST [DNS_SERVER]\n');
			return 1;
		}
		const server = nameServerOf(sys.machine.files) ?? '127.0.0.11';
		const isOnlyA = sys.argv.some((word) => ONLY_A.test(word));
		const isAddress = isIpAddress(name);
		const asked = isAddress ? reverseName(name) : name;
		const found = isAddress
			? yield* reverseLookup(sys, name)
			: yield* sys.machine.net.queryDns(name, sys.machine.hostname);
		if (!isAddress) reportLookup(sys, name, found);
		if (found === 'no answer') {
			yield* sleep(TIMEOUT_MS);
			yield* sys.stdout.write(';; connection timed out; no servers could be reached\n\n');
			return 1;
		}
		yield* sys.stdout.write(`Server:\t\t${server}\nAddress:\t${server}:53\n\n`);
		if (found === 'failure' || found.length === 0) {
			const why = found === 'failure' ? 'SERVFAIL' : 'NXDOMAIN';
			yield* sys.stdout.write(`** server can't find ${asked}: ${why}\n\n`.repeat(isAddress || isOnlyA ? 1 : 2));
			return 1;
		}
		if (isAddress) {
			yield* sys.stdout.write(`Non-authoritative answer:\n${asked}\tname = ${found[0]}\n\n`);
			return 0;
		}
		const rows = found.map((address) => `Name:\t${name}\nAddress: ${address}\n`).join('');
		yield* sys.stdout.write(`Non-authoritative answer:\n${rows}\n${isOnlyA ? '' : 'Non-authoritative answer:\n\n'}`);
		return 0;
	}
};

/**
 * Returns the name to look up from the arguments of nslookup or host. Notifies the learner of any options or server
 * that we ignore.
 */
export function parseQueryName(sys: Sys): string | undefined {
	const [program, ...words] = sys.argv.join('\0').replace('\0-t\0', '\0-type=').split('\0');
	const [name, server] = words.filter((word) => !word.startsWith('-'));
	for (const word of words)
		if (word.startsWith('-') && !ONLY_A.test(word)) sys.machine.sim.notes.ignored(`the option ${word} of ${program}`);
	noteOtherServer(sys, server);
	return name;
}

export function noteOtherServer({ machine }: Sys, server: string | undefined): void {
	const usual = nameServerOf(machine.files);
	if (server !== undefined && server !== usual)
		machine.sim.notes.show(
			'Swarmlab only simulates the name server in /etc/resolv.conf, so the answer comes from there and not from the one you named.'
		);
}

/** Returns the reverse DNS name of an address, such as '4.3.2.1.in-addr.arpa' for 1.2.3.4. */
export function reverseName(address: string): string {
	return `${address.split('.').reverse().join('.')}.in-addr.arpa`;
}

/** Looks up the name of an IP address. */
export function* reverseLookup({ machine: { net } }: Sys, address: string): Process<LookupResult> {
	const name = yield* net.nameOf(address);
	return name === 'no answer' || name === 'failure' ? name : name === undefined ? [] : [name];
}
