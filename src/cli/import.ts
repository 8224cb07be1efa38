import { writeFileSync } from 'node:fs';
import { InputError } from '../site/input-error.ts';
import { parseOptions, UsageError, type OptionRow } from './arguments.ts';
import { machinesOf } from './import/machines.ts';
import { readSwarm } from './import/read-swarm.ts';
import { rebuild } from './import/rebuild.ts';
import { contextEndpoint, hostEndpoint } from './real/endpoint.ts';

export const IMPORT_OPTIONS: readonly OptionRow[] = [
	{ name: 'host', value: 'HOST', text: 'a manager as for "docker -H", such as ssh://root@10.0.0.1' },
	{ name: 'context', value: 'CONTEXT', text: 'a manager by its Docker context' },
	{ name: 'out', value: 'FILE', text: 'write to this file instead of standard output' },
	{ name: 'seed', value: 'N', text: 'seed for the random numbers of the sandbox (default 1)' }
];

/** `swarmlab import`: copies the state of a real swarm into a recording. @throws UsageError, InputError */
export async function importSwarm(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, IMPORT_OPTIONS);
	if (options.words.length > 0)
		throw new UsageError(`name the manager with --host or --context: --host ${options.words[0]!}`);
	const endpoints = [
		...options.all('host').map((text) => hostEndpoint(text)),
		...options.all('context').map((text) => contextEndpoint(text))
	];
	if (endpoints.length === 0) throw new UsageError('name a manager of the swarm with --host or --context');
	const seed = options.count('seed', 1);
	const state = await readSwarm(endpoints);
	const { recording, notes } = rebuild(state, machinesOf(state.nodes), seed);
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
	const lines = [
		`Copied ${counts.join(', ')}. Secrets only have their names, and passwords in settings are replaced by "hidden".`,
		...notes
	];
	process.stderr.write(`${lines.join('\n- ')}\n`);
	return 0;
}

const count = (number: number, what: string): string => `${number} ${what}${number === 1 ? '' : 's'}`;

/** Only its owner can read it: it says much about the swarm. */
function save(file: string, text: string): void {
	try {
		writeFileSync(file, text, { mode: 0o600 });
	} catch (error) {
		throw new InputError(`can't write ${file}: ${(error as Error).message}`);
	}
}
