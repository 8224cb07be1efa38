import type { KeepList } from '../core/redaction/redactor.ts';
import { closeSync, constants, fchmodSync, fstatSync, ftruncateSync, openSync, writeFileSync } from 'node:fs';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { KEEP_OPTIONS, keepListOf } from './keep-options.ts';
import { HIDDEN, redactState } from './import/redact-state.ts';
import { machinesOf } from './import/machines.ts';
import { readSwarm } from './import/read-swarm.ts';
import { rebuild } from './import/rebuild.ts';
import { contextEndpoint, hostEndpoint } from './real/endpoint.ts';

export const IMPORT_OPTIONS: readonly OptionRow[] = [
	{ name: 'host', value: 'HOST', text: 'a manager as for "docker -H", such as ssh://root@10.0.0.1' },
	{ name: 'context', value: 'CONTEXT', text: 'a manager by its Docker context' },
	{ name: 'out', value: 'FILE', text: 'write to this file, which only you can read, instead of standard output' },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers of the sandbox (default 1)' },
	...KEEP_OPTIONS
];

/**
 * Runs `swarmlab import`, which copies the state of a real swarm into a recording.
 * @throws UsageError, InputError
 */
export async function importSwarm(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, IMPORT_OPTIONS);
	if (options.positionals.length > 0)
		throw new UsageError(`name the manager with --host or --context: --host ${options.positionals[0]!}`);
	const endpoints = [
		...options.all('host').map((text) => hostEndpoint(text)),
		...options.all('context').map((text) => contextEndpoint(text))
	];
	if (endpoints.length === 0) throw new UsageError('name a manager of the swarm with --host or --context');
	const seed = options.count('seed', 1);
	const keep = keepListOf(options);
	const { state, kept, changedCommands } = redactState(await readSwarm(endpoints), keep);
	const { recording, notes } = rebuild(state, machinesOf(state.nodes), seed, changedCommands);
	const text = `${JSON.stringify(recording)}\n`;
	const out = options.text('out', '');
	if (out === '') process.stdout.write(text);
	else save(out, text);
	const { nodes, services, networks, configs, secrets } = state;
	const counts = [
		count(nodes.length, 'node'),
		count(services.length, 'service'),
		count(networks.length, 'network'),
		count(configs.length, 'config'),
		count(secrets.length, 'secret')
	];
	const unused = keep.unused.map((name) => `--keep ${name} has no effect, because nothing in the copy has this name.`);
	process.stderr.write(list(`Copied ${counts.join(', ')}. Secrets only have their names.`, [...notes, ...unused]));
	process.stderr.write(keptText(kept, keep));
	return 0;
}

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`;

const list = (title: string, lines: readonly string[]): string => `${[title, ...lines].join('\n- ')}\n`;

function keptText(kept: readonly string[], keep: KeepList): string {
	if (keep.isAll)
		return 'Kept all values, including passwords, as you asked. Only join tokens and unlock keys are hidden.\n';
	const always =
		'Kept the names of objects, variables, labels and options; images, addresses, ports, constraints and the paths of mounts in containers; and settings such as replicas, limits and update policies.';
	const others = `All other values are left out or replaced by "${HIDDEN}". To keep one, use --keep NAME.\n`;
	return `${list(kept.length === 0 ? always : `${always} Also kept these values:`, kept)}${others}`;
}

/** Writes the file with mode 600, because it reveals details of the swarm. */
function save(file: string, text: string): void {
	try {
		const open = openSync(file, constants.O_WRONLY | constants.O_CREAT, 0o600);
		try {
			// `openSync` doesn't change an existing file's mode, so set it here. Leave devices such as /dev/stdout alone.
			if (fstatSync(open).isFile()) {
				fchmodSync(open, 0o600);
				ftruncateSync(open);
			}
			writeFileSync(open, text);
		} finally {
			closeSync(open);
		}
	} catch (error) {
		throw new InputError(`can't write ${file}: ${(error as Error).message}`);
	}
}
