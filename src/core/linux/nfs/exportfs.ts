import { MountError, NFS_PORT, nfsServers, reachPort } from '../../engine/volumes/nfs-client.ts';
import { Failure, gnuProgram } from '../../programs/common/options.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import type { Options } from '../../formats/getopt.ts';
import { choice, byPrecedence, optionError, valueOf, type Export } from './exports.ts';
import type { NfsMachine } from './machine-nfs.ts';
import { NfsService } from './service.ts';

const nameOf = ({ client, path }: Export): string => `${client}:${path}`;

/** Implements `exportfs`. The output matches nfs-utils 2.6.2. */
export function exportfsProgram(service: NfsService): Program {
	return gnuProgram(
		{ name: 'exportfs', short: 'afio:ruvs', unsimulated: 'd', help: 'usage: exportfs [-adfhioruvs] [host:/path]' },
		function* (sys, options) {
			if (options.has('u')) return yield* unexport(sys, service, options);
			if (options.has('a') || options.has('r') || options.operands.length > 0) return yield* add(sys, service, options);
			if (!options.has('f')) yield* sys.stdout.write(service.exports.map((entry) => lineOf(entry, options)).join(''));
			return 0;
		}
	);
}

function* add(sys: Sys, service: NfsService, options: Options): Process<number> {
	const isAll = options.has('a') || options.has('r');
	const file = isAll ? service.readFile() : { exports: [], messages: [], isWrong: false };
	const given = options.values('o').flatMap((list) => list.split(','));
	const error = optionError(given);
	if (error !== undefined) throw new Failure(`command line:1: ${error}`, 1);
	const added = byPrecedence([...file.exports, ...options.operands.map((text) => operandOf(text, given))]);
	const missing = added.filter(({ path }) => !sys.machine.files.exists(path));
	const messages = [
		...file.messages,
		...missing.map(({ path }) => `Failed to stat ${path}: No such file or directory`)
	];
	for (const message of messages) yield* sys.stderr.write(`exportfs: ${message}\n`);
	if (options.has('v')) for (const entry of added) yield* sys.stdout.write(`exporting ${nameOf(entry)}\n`);
	const names = added.map(nameOf);
	const kept = options.has('r') ? [] : service.exports.filter((entry) => !names.includes(nameOf(entry)));
	service.setExports([...kept, ...added]);
	return file.isWrong || missing.length > 0 ? 1 : 0;
}

function* unexport(sys: Sys, service: NfsService, options: Options): Process<number> {
	const known = service.exports.map(nameOf);
	const names = options.has('a') ? known : options.operands.map((text) => nameOf(operandOf(text, [])));
	for (const name of names) {
		if (!known.includes(name)) throw new Failure(`Could not find '${name}' to unexport.`, 1);
		if (options.has('v')) yield* sys.stdout.write(`unexporting ${name}\n`);
		service.setExports(service.exports.filter((entry) => nameOf(entry) !== name));
	}
	return 0;
}

/** @throws Failure */
function operandOf(text: string, options: readonly string[]): Export {
	const [, client, path] = /^([^:]*):(\/.*)$/.exec(text) ?? [];
	if (path === undefined) throw new Failure(`Invalid export syntax: ${text}`, 1);
	return { client: client || '*', path: absolutePath('/', path), options };
}

function lineOf(entry: Export, options: Options): string {
	const { path, client } = entry;
	const values = ['fsid', 'anonuid', 'anongid'].filter((name) => valueOf(entry, name) !== undefined);
	const all = [
		choice(entry, 'sync', 'async'),
		choice(entry, 'wdelay', 'no_wdelay'),
		choice(entry, 'hide', 'nohide'),
		...(entry.options.includes('crossmnt') ? ['crossmnt'] : []),
		...(entry.options.includes('subtree_check') ? [] : ['no_subtree_check']),
		...values.map((name) => `${name}=${valueOf(entry, name)}`),
		'sec=sys',
		choice(entry, 'ro', 'rw'),
		choice(entry, 'secure', 'insecure'),
		choice(entry, 'root_squash', 'no_root_squash'),
		choice(entry, 'no_all_squash', 'all_squash')
	];
	if (options.has('s')) return `${path}  ${client}(${all.join(',')})\n`;
	const start = path.length > 14 ? `${path}\n\t\t` : `${path.padEnd(14)}\t`;
	return `${start}${client === '*' ? '<world>' : client}${options.has('v') ? `(${all.join(',')})` : ''}\n`;
}

export function showmountProgram(machine: NfsMachine): Program {
	return gnuProgram(
		{
			name: 'showmount',
			short: 'e',
			long: { exports: 'e', 'no-headers': 'H' },
			unsimulated: 'a d all directories',
			help: 'Usage: showmount [-adehv]'
		},
		function* (sys, options) {
			if (!options.has('e')) throw new Failure('swarmlab only simulates showmount -e', 1);
			const [name = machine.hostname] = options.operands;
			const address = /^[\d.]+$/.test(name) ? name : machine.net.find(name, machine.hostname)?.address;
			let exports: readonly Export[] | string = 'Unknown host';
			if (address !== undefined) exports = yield* exportsAt(machine, address);
			if (typeof exports === 'string') {
				yield* sys.stderr.write(`clnt_create: RPC: ${exports}\n`);
				return 1;
			}
			const paths = [...new Set(exports.map(({ path }) => path))];
			const width = paths.reduce((most, { length }) => Math.max(most, length), 0);
			if (!options.has('H')) yield* sys.stdout.write(`Export list for ${name}:\n`);
			for (const path of paths) {
				const clients = exports.filter((entry) => entry.path === path).map(({ client }) => client);
				yield* sys.stdout.write(`${path.padEnd(width)} ${clients.join(',')}\n`);
			}
			return 0;
		}
	);
}

/** Returns the exports of the server at `address`, or an RPC error message. */
function* exportsAt(machine: NfsMachine, address: string): Process<readonly Export[] | string> {
	try {
		const server = nfsServers.get(yield* reachPort(machine, address, NFS_PORT));
		return server instanceof NfsService ? server.exports : 'Program not registered';
	} catch (error) {
		if (!(error instanceof MountError)) throw error;
		return error.text === 'Connection refused' ? 'Program not registered' : 'Unable to receive';
	}
}
