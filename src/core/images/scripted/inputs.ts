import { FileError } from '../../sim/fs/files.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { sendHttpRequest, dial } from '../../formats/http/client.ts';
import { NetError, type Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { withTimeout } from '../common/timeout.ts';
import type { ScriptedCall, ScriptedFile, ScriptedInput, ScriptedSetting } from './scripted-image.ts';

/** Values for `{name}` placeholders, by name. */
export type Values = Map<string, string>;

type Outcome = { value: string } | { error: string };

const ADDRESS = /^(http:\/\/)?([^\s:/]+)(?::(\d+))?(\/\S*)?$/;
const HTTP_PORT = 80;
const FIRST_ERROR_STATUS = 400;

const NET_ERRORS: Readonly<Record<NetError['kind'], string>> = {
	refused: 'connection refused',
	reset: 'connection reset by peer',
	timeout: 'timed out',
	unreachable: 'no route to host',
	'no network': 'network is unreachable',
	'unknown host': 'no such host'
};

/** Replaces the placeholders that have a value, and leaves all other braces alone. */
export function fillPlaceholders(text: string, values: ReadonlyMap<string, string>): string {
	return text.replace(/\{([\w.-]+)\}/g, (whole, name: string) => values.get(name) ?? whole);
}

/**
 * Reads each setting, file or network response in order, and stores it in `values`.
 * @returns the first required input that is unavailable, after logging its error message
 */
export function* readInputs<Input extends ScriptedSetting | ScriptedFile | ScriptedCall>(
	sys: ContainerSys,
	inputs: readonly Input[],
	values: Values
): Process<Input | undefined> {
	for (const input of inputs) {
		const outcome = yield* get(sys, input, values);
		const value = 'value' in outcome ? outcome.value : input.default;
		if (value !== undefined) values.set(input.name, value);
		else {
			yield* logFailure(sys, input, outcome, values);
			return input;
		}
	}
	return undefined;
}

function* logFailure(sys: ContainerSys, input: ScriptedInput, outcome: Outcome, values: Values): Process<void> {
	if ('error' in outcome) values.set('error', outcome.error);
	if (input.says !== '')
		yield* sys.stderr.write(`${fillPlaceholders(input.says, new Map(values).set('name', input.name))}\n`);
}

function* get(
	sys: ContainerSys,
	input: ScriptedSetting | ScriptedFile | ScriptedCall,
	values: Values
): Process<Outcome> {
	if ('hasFileForm' in input) return readSetting(sys, input);
	if ('path' in input) return readFile(sys, fillPlaceholders(input.path, values));
	for (let tries = 1; ; tries++) {
		const outcome = yield* call(sys, fillPlaceholders(input.to, values), input.timeoutMs);
		if ('value' in outcome || tries === input.tries) return outcome;
		yield* logFailure(sys, input, outcome, values);
		yield* sleep(input.everyMs);
	}
}

/**
 * Reads a setting from NAME or NAME_FILE. As in the official images, an empty variable counts as unset, and a file's
 * trailing newlines are stripped.
 */
function readSetting(sys: ContainerSys, { name, hasFileForm }: ScriptedSetting): Outcome {
	const value = sys.env.get(name);
	if (value) return { value };
	const path = hasFileForm && sys.env.get(`${name}_FILE`);
	if (!path) return { error: 'not set' };
	const outcome = readFile(sys, path);
	return 'value' in outcome ? { value: outcome.value.replace(/(?<![\r\n])[\r\n]+$/, '') } : outcome;
}

function readFile({ machine, cwd }: ContainerSys, path: string): Outcome {
	try {
		return { value: machine.files.read(joinPath(cwd, path)) };
	} catch (error) {
		if (error instanceof FileError) return { error: `${path}: ${error.text}` };
		throw error;
	}
}

/**
 * Connects to an address, and sends a GET request if it's an HTTP URL. The timeout covers both the connection and the
 * response.
 */
function* call(sys: ContainerSys, address: string, timeoutMs: number): Process<Outcome> {
	const [, isHttp, host, port, target = '/'] = ADDRESS.exec(address) ?? [];
	if (host === undefined) return { error: `${address}: invalid address` };
	const deadline = sys.machine.sim.now + timeoutMs;
	let connection: Connection | undefined;
	try {
		connection = yield* dial(sys.machine, host, Number(port ?? HTTP_PORT), timeoutMs);
		if (!isHttp) return { value: '' };
		const authority = port === undefined ? host : `${host}:${port}`;
		const answer = yield* withTimeout(deadline - sys.machine.sim.now, httpGet(connection, authority, target));
		const outcome = answer ?? { error: NET_ERRORS.timeout };
		return 'value' in outcome ? outcome : { error: `${address}: ${outcome.error}` };
	} catch (error) {
		if (error instanceof NetError) return { error: `${address}: ${NET_ERRORS[error.kind]}` };
		throw error;
	} finally {
		connection?.close();
	}
}

function* httpGet(connection: Connection, host: string, target: string): Process<Outcome> {
	const answer = yield* sendHttpRequest(connection, { method: 'GET', target, headers: [['Host', host]] });
	if (typeof answer === 'string') return { error: answer === 'garbage' ? 'no HTTP response' : NET_ERRORS.reset };
	return answer.status < FIRST_ERROR_STATUS ? { value: answer.body } : { error: `status ${answer.status}` };
}
