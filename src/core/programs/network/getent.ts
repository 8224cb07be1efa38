import { sleep, type Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { reportLookup, resolve } from './resolve.ts';

const HINT = "Try `getent --help' or `getent --usage' for more information.\n";
const NOT_FOUND = 2;
const FILES: Readonly<Record<string, string>> = { passwd: '/etc/passwd', group: '/etc/group' };

/** Imitates `getent` of glibc 2.36 for hosts, users and groups. */
export const getent: Program = {
	name: 'getent',
	*run(sys) {
		const [database, ...keys] = sys.argv.slice(1);
		if (database === undefined) {
			yield* sys.stderr.write(`getent: wrong number of arguments\n${HINT}`);
			return 1;
		}
		const file = entryOf(FILES, database);
		if (file !== undefined) return yield* entries(sys, file, keys);
		if (!/^a?hosts(v4)?$/.test(database)) {
			yield* sys.stderr.write(`Unknown database: ${database}\n${HINT}`);
			return 1;
		}
		let code = 0;
		for (const key of keys) if (!(yield* hosts(sys, key, database.startsWith('a')))) code = NOT_FOUND;
		return code;
	}
};

function* hosts(sys: Sys, name: string, isDetailed: boolean): Process<boolean> {
	const { net, hostname } = sys.machine;
	const found = yield* resolve(sys, name);
	if (typeof found === 'string') {
		// `getent hosts` queries IPv6 and IPv4 in turn, so it waits for a second timeout.
		if (found === 'temporary failure' && !isDetailed && net.uplink?.isUp === false) yield* sleep(10_000);
		return false;
	}
	// List all addresses if the name has several inside the cluster.
	const inside = net.resolve(name, hostname);
	const addresses = inside.length > 1 ? inside : found.addresses;
	reportLookup(sys, name, addresses);
	const rows = addresses.map((address, i) => {
		if (!isDetailed) return `${address.padEnd(15)} ${name}\n`;
		const first = `${address.padEnd(15)} STREAM ${i === 0 ? name : ''}\n`;
		return `${first}${address.padEnd(15)} DGRAM  \n${address.padEnd(15)} RAW    \n`;
	});
	yield* sys.stdout.write(rows.join(''));
	return true;
}

function* entries({ machine: { files }, stdout }: Sys, file: string, keys: readonly string[]): Process<number> {
	const lines = files.exists(file) ? files.read(file).split('\n').filter(Boolean) : [];
	const wanted = keys.map((key) => lines.find((line) => line.split(':')[0] === key || line.split(':')[2] === key));
	const shown = keys.length === 0 ? lines : wanted.filter((line) => line !== undefined);
	yield* stdout.write(shown.map((line) => `${line}\n`).join(''));
	return wanted.includes(undefined) ? NOT_FOUND : 0;
}
