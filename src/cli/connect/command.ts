import { LessonError } from '../../core/lesson/lesson-error.ts';
import { parseOptions, type OptionRow } from '../arguments.ts';
import type { KeepList } from '../../core/redaction/redactor.ts';
import { KEEP_OPTIONS, keepListOf } from '../keep-options.ts';
import { connect, type ConnectOptions } from '../real/connect.ts';
import { contextEndpoint, currentContext, hostEndpoint, type Endpoint } from '../real/endpoint.ts';
import { faultProgram } from '../real/faults.ts';
import { COURSE } from '../../site/built-page.ts';
import { untilStopped } from '../../site/file-server.ts';
import { pageFiles } from './page-files.ts';
import { serveSwarm } from './server.ts';
import { SharedSwarm } from './shared-swarm.ts';

export const CONNECT_OPTIONS: readonly OptionRow[] = [
	{
		name: 'host',
		value: '[NAME=]HOST',
		text: 'an engine as for "docker -H", such as mgr1=ssh://root@10.0.0.1; once for each machine that gets a terminal'
	},
	{
		name: 'context',
		value: '[NAME=]CONTEXT',
		text: 'an engine by its Docker context (default: the context that docker uses)'
	},
	{
		name: 'faults',
		value: 'PROGRAM',
		text: 'causes the faults of lessons once you have allowed them; gets their words, such as power off wrk1'
	},
	{ name: 'port', value: 'N', text: 'port of the page (default: a free one)' },
	...KEEP_OPTIONS
];

/**
 * Runs `swarmlab connect`: shows a real swarm in the browser until interrupted.
 * @returns 0 after SIGINT or SIGTERM, or 1 if a lesson is invalid
 */
export async function connectCommand(argv: readonly string[]): Promise<number> {
	const options = parseOptions(argv, CONNECT_OPTIONS);
	const endpoints = [
		...options.all('host').map((text) => hostEndpoint(text)),
		...options.all('context').map((text) => contextEndpoint(text))
	];
	const faults = options.has('faults') ? faultProgram(options.text('faults', '')) : undefined;
	try {
		const { address, close } = await showSwarm(endpoints.length > 0 ? endpoints : [contextEndpoint(currentContext())], {
			port: options.count('port', 0),
			lessons: [...options.positionals, COURSE],
			keep: keepListOf(options),
			...(faults && { faults })
		});
		const stopped = untilStopped();
		process.stdout.write(
			`Open this address in a browser on this computer:\n\n  ${address}\n\nWhoever has it can use your swarm, so don't share it. Press Ctrl-C to stop.\n`
		);
		await stopped;
		close();
		return 0;
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		process.stderr.write(`${error.message}\n`);
		return 1;
	}
}

interface ShowOptions {
	port: number;
	/** Folders to load lessons from. */
	lessons: readonly string[];
	faults?: ReturnType<typeof faultProgram>;
	keep?: KeepList;
	connect?: ConnectOptions;
}

/**
 * Connects to the engines, and starts the web server.
 * @throws InputError, LessonError
 */
export async function showSwarm(
	endpoints: readonly Endpoint[],
	{ port, lessons: paths, faults, keep, connect: how }: ShowOptions
): Promise<{ address: string; close(): void }> {
	const swarm = await connect(endpoints, how);
	try {
		const { files, lessons } = pageFiles(swarm, paths);
		const { address, close } = await serveSwarm(new SharedSwarm(swarm, lessons, faults, keep), files, port);
		return {
			address,
			close() {
				close();
				swarm.close();
			}
		};
	} catch (error) {
		swarm.close();
		throw error;
	}
}
