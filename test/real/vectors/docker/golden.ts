import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { Template } from '../../../../src/core/docker/format/template.ts';
import { describeClient, type ClientInfo } from '../../../../src/core/docker/commands/system/info.ts';
import { describeInfo, serverWarnings } from '../../../../src/core/docker/commands/system/info-text.ts';
import type { SystemInfo } from '../../../../src/core/api/wire/system.ts';
import { v29 } from '../../../../src/core/era/v29.ts';
import { fakeEngine, runDocker, type Call } from './fake-client.ts';
import { formatCase, type FormatFile } from './golden-formats.ts';
import {
	clockOf,
	inspectObjects,
	onSomeNode,
	taskTable,
	type InspectInputs,
	type TaskTable
} from './golden-objects.ts';
import { judge, type VectorResult } from '../vector.ts';

/**
 * The input of one of docker/cli's golden tests: a command, and the responses of the fake client in the order of the
 * calls.
 */
interface Golden {
	id: string;
	golden: string;
	upstreamTest: string;
	command: string;
	args: string[];
	flags: [string, string][];
	configFile: Record<string, string>;
	api: { method: string; args: unknown[]; result?: Record<string, unknown> | null; error?: string | null }[];
	/** Objects that the test prints directly, without running a command. */
	direct: Direct[];
	now: string;
}

type Direct =
	| { kind: 'prettyPrintInfo'; info: Record<string, unknown> }
	| { kind: 'formatInfo'; info: Record<string, unknown>; format: string }
	| ({ kind: 'task table' } & TaskTable)
	| { kind: 'service inspect objects'; format: string; inputs: InspectInputs };

/** Full commands for test inputs that only name a command group. */
const BARE: Readonly<Record<string, string>> = { 'docker service': 'docker service inspect' };

/** Flags that docker/cli's tests set but our copies of their inputs omit, by golden file. */
const NOT_RECORDED: Readonly<Record<string, readonly string[]>> = {
	'stack-services-with-quiet-option.golden': ['--quiet']
};

export function isGoldenDirectory(directory: string): boolean {
	return readdirSync(directory).includes('formats') || readdirSync(directory).some((name) => name === 'index.json');
}

/** Runs all golden tests and formatter cases in a folder. @returns the results by topic */
export function runGoldens(directory: string): { topic: string; results: VectorResult[] }[] {
	const folders = readdirSync(directory, { withFileTypes: true }).filter((entry) => entry.isDirectory());
	return folders
		.map(({ name }) => name)
		.sort()
		.map((name) => ({ topic: name, results: name === 'formats' ? formats(directory) : goldens(directory, name) }));
}

function goldens(directory: string, folder: string): VectorResult[] {
	const names = readdirSync(join(directory, folder)).filter((name) => name.endsWith('.json'));
	return names.sort().map((name) => {
		const golden = JSON.parse(readFileSync(join(directory, folder, name), 'utf8')) as Golden;
		const expected = readFileSync(join(directory, golden.golden), 'utf8');
		return judge(`${folder}/${name.replace(/\.json$/, '')}`, () => [expected, printedBy(golden)]);
	});
}

function formats(directory: string): VectorResult[] {
	const names = readdirSync(join(directory, 'formats')).filter((name) => name.endsWith('.json'));
	return names.sort().flatMap((name) => {
		const { formatter, cases } = JSON.parse(readFileSync(join(directory, 'formats', name), 'utf8')) as FormatFile;
		return cases.map((one) =>
			judge(one.id, () => [{ output: one.output, error: one.error }, formatCase(formatter, one)])
		);
	});
}

function printedBy(golden: Golden): string {
	const wantsErrors = /stderr|-warnings?\.golden$/.test(golden.golden);
	const direct = golden.direct[0];
	const nowMs = clockOf(golden.now);
	if (direct?.kind === 'prettyPrintInfo') return info(direct.info)[wantsErrors ? 'stderr' : 'stdout'];
	if (direct?.kind === 'formatInfo') {
		// Default to an empty plugin list, because `docker info` prints the list even if there are no plugins.
		const client = direct.info['ClientInfo'] as ClientInfo | undefined;
		if (client) client.Plugins ??= [];
		const source = direct.format === 'json' ? '{{json .}}' : direct.format;
		return `${new Template(source).execute(direct.info, 'system.dockerInfo', v29.id)}\n`;
	}
	if (direct?.kind === 'service inspect objects') {
		return inspectObjects('service', direct.format, direct.inputs, nowMs).output;
	}
	const api = golden.api.map(({ method, args, result, error }): Call => ({
		method,
		args,
		result: [result ?? {}, error ? { error } : null]
	}));
	if (api.some(({ method, args }) => method === 'NodeInspect' && args?.[0] === '')) onSomeNode(api, direct);
	if (direct?.kind === 'task table' && golden.command.startsWith('(')) return taskTable(direct, api, nowMs);
	const isInterrupted = /PromptTerminate/.test(golden.upstreamTest);
	const outcome = runDocker({
		argv: argvOf(golden),
		handler: fakeEngine(api),
		nowMs,
		files: { '/root/.docker/config.json': JSON.stringify(golden.configFile) },
		...(isInterrupted
			? { interrupted: true }
			: { stdin: golden.api.some(({ method }) => method === 'VolumePrune') ? 'y\n' : 'n\n' })
	});
	return wantsErrors ? outcome.stderr : outcome.stdout;
}

function argvOf({ command, args, flags, golden }: Golden): string[] {
	const words = (BARE[command] ?? command).split(' ');
	// The inputs of list tests only name the command group, such as `docker node`, so add `ls`.
	if (words.length === 2 && golden.includes('-list-')) words.push('ls');
	// Add the test's flags, unless its arguments already include them.
	const missing = NOT_RECORDED[golden.replace(/^.*\//, '')] ?? [];
	const given = args.some((arg) => arg.startsWith('--')) ? [] : flags.map(([name, value]) => `--${name}=${value}`);
	return [...words, ...missing, ...given, ...args];
}

/** Formats an /info response as `docker info` does. Source: docker/cli command/system/info.go, prettyPrintInfo. */
function info(whole: Record<string, unknown>): { stdout: string; stderr: string } {
	const { ServerErrors = [], ClientErrors = [] } = whole as { ServerErrors?: string[]; ClientErrors?: string[] };
	const client = whole['ClientInfo'] as ClientInfo | undefined;
	const isAnswered = whole['ID'] !== undefined;
	const server = isAnswered ? `${describeInfo(whole as unknown as SystemInfo, v29)}\n` : '';
	const warnings = (client?.Plugins ?? []).flatMap(({ Err, Path }) =>
		Err ? [`WARNING: Plugin "${Path}" is not valid: ${Err}`] : []
	);
	const errors = [
		...warnings,
		...ClientErrors.map((text) => `ERROR: ${text}`),
		...(isAnswered ? serverWarnings(whole as unknown as SystemInfo) : []),
		...ServerErrors.map((text) => `ERROR: ${text}`)
	];
	return {
		stdout: `${describeClient(client, v29)}\nServer:\n${server}`,
		stderr: errors.map((text) => `${text}\n`).join('')
	};
}
