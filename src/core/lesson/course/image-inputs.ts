import type { ScriptedImage } from '../../world/cluster-shape.ts';
import type { YamlNode } from '../yaml/yaml-node.ts';

type Inputs = Pick<ScriptedImage, 'settings' | 'files' | 'calls'>;
type Setting = NonNullable<Inputs['settings']>[number];
type File = NonNullable<Inputs['files']>[number];
type Call = NonNullable<Inputs['calls']>[number];
type Reply = ScriptedImage['replies'][string];

const REPLY_KEYS = ['status', 'type', 'body', 'takes'];
const INPUT_KEYS = ['default', 'says', 'code'];
const SETTING_KEYS = [...INPUT_KEYS, 'file'];
const REPEATABLE_KEYS = [...INPUT_KEYS, 'when', 'paths', 'fails'];
const FILE_KEYS = ['path', ...REPEATABLE_KEYS];
const CALL_KEYS = ['to', ...REPEATABLE_KEYS, 'timeout', 'tries', 'every'];
/** Placeholders that every image has. */
const BUILT_IN = ['container', 'version', 'path', 'client', 'method', 'status', 'name', 'error'];
/** Matches an HTTP URL, `host:port`, or an address that starts with a `{setting}` placeholder. */
const ADDRESS = /^(http:\/\/[^\s/]+(\/\S*)?|[^\s:/]+:(\d+|\{[\w.-]+\})|\{[\w.-]+\}\S*)$/;
const TRIES_MAX = 1_000_000;
/** Minimum retry interval, so that endless retries can't stall the virtual clock. */
const EVERY_MS_MIN = 100;

/** Parses an HTTP response, given either as its body or as a map with `status`, `type`, `body` and `takes`. */
export function readReply(given: YamlNode, status: number): Reply {
	const reply = typeof given.value === 'string' ? given.shorthandFor('body') : given.map(REPLY_KEYS);
	const body = reply.get('body', '').string();
	const takes = reply.get('takes');
	return {
		status: reply.get('status', status).number(),
		type: reply.get('type', body.startsWith('<') ? 'text/html' : 'text/plain').string(),
		body,
		...(takes.isGiven && { takesMs: takes.duration() })
	};
}

/** Parses an image's dependencies: the settings and files that it reads, and the services that it calls. */
export function readInputs(image: YamlNode): Inputs {
	const taken = [...BUILT_IN];
	const named = (key: keyof Inputs): [string, YamlNode][] =>
		image
			.get(key)
			.entries()
			.map(([name, entry]) => {
				if (!/^[\w.-]+$/.test(name)) entry.fail(`\`${name}\` isn't a name. Use letters, digits, _, . and -.`);
				if (taken.includes(name)) entry.fail(`\`{${name}}\` already stands for something else. Choose another name.`);
				taken.push(name);
				return [name, entry];
			});
	const replies = image.get('replies').entries();
	const paths = replies.map(([path]) => path);
	const settings = named('settings').map(([name, entry]) => readSetting(name, entry));
	const files = named('files').map(([name, entry]) => readFile(name, entry, paths, settings));
	const calls = named('calls').map(([name, entry]) => readCall(name, entry, paths, [...settings, ...files]));
	return {
		...(settings.length > 0 && { settings }),
		...(files.length > 0 && { files }),
		...(calls.length > 0 && { calls })
	};
}

function readSetting(name: string, given: YamlNode): Setting {
	const setting = given.shorthandFor('default').map(SETTING_KEYS);
	return { ...readInput(name, setting), hasFileForm: setting.get('file', false).boolean() };
}

function readFile(name: string, given: YamlNode, paths: readonly string[], known: readonly { name: string }[]): File {
	const file = given.shorthandFor('path').map(FILE_KEYS);
	const path = file.get('path');
	if (!/^[/{]/.test(String(path.value))) path.fail('a file needs a `path` that starts with /, or with a setting.');
	return { ...readRepeatable(name, file, 'start', paths), path: withKnownNames(path, known) };
}

function readCall(name: string, given: YamlNode, paths: readonly string[], known: readonly { name: string }[]): Call {
	const call = given.shorthandFor('to').map(CALL_KEYS);
	const to = call.get('to');
	if (!ADDRESS.test(String(to.value)))
		to.fail('a call needs a `to`, such as `http://api:8080/prices` for a request or `db:5432` for a connection.');
	const tries = call.get('tries', 1);
	const every = call.get('every', '1s');
	if (every.duration() < EVERY_MS_MIN) every.fail(`this must be ${EVERY_MS_MIN}ms or longer.`);
	return {
		...readRepeatable(name, call, paths.length > 0 ? 'request' : 'start', paths),
		to: withKnownNames(to, known),
		timeoutMs: call.get('timeout', '5s').duration(),
		tries: tries.value === 'forever' ? 0 : readTries(tries),
		everyMs: every.duration()
	};
}

function readTries(tries: YamlNode): number {
	return typeof tries.value === 'number'
		? tries.wholeNumber(1, TRIES_MAX)
		: tries.fail('write a number, or `forever`.');
}

function readInput(name: string, input: YamlNode): Omit<Setting, 'hasFileForm'> {
	const value = input.get('default');
	// Accept numbers and booleans too, so that authors don't have to quote them.
	const isPlain = ['number', 'boolean'].includes(typeof value.value);
	return {
		name,
		...(value.isGiven && { default: isPlain ? String(value.value) : value.string() }),
		says: input.get('says', '{name}: {error}').string(),
		code: input.get('code', 1).wholeNumber(0, 255)
	};
}

function readRepeatable(
	name: string,
	input: YamlNode,
	usual: File['when'],
	replies: readonly string[]
): Omit<File, 'path'> {
	const when = input.get('when', usual).oneOf('a time', ['start', 'request']);
	if (when === 'request' && replies.length === 0)
		input.get('when').fail('an image without `replies` gets no requests.');
	for (const key of when === 'start' ? ['paths', 'fails'] : ['code'])
		if (input.get(key).isGiven)
			input.get(key).fail(`\`${key}\` only works with \`when: ${when === 'start' ? 'request' : 'start'}\`.`);
	const paths = input.get('paths');
	return {
		...readInput(name, input),
		when,
		...(paths.isGiven && { paths: paths.items().map((path) => path.oneOf('a key of `replies`', replies)) }),
		fails: readReply(input.get('fails', '{error}\n'), 500)
	};
}

/** Returns a path or address after checking that it only uses known placeholders. */
function withKnownNames(entry: YamlNode, known: readonly { name: string }[]): string {
	const allowed = [...known.map(({ name }) => name), 'container', 'version', 'path'];
	const text = entry.string();
	for (const [, name = ''] of text.matchAll(/\{([\w.-]+)\}/g))
		if (!allowed.includes(name)) entry.fail(`\`{${name}}\` has no value here. Allowed: ${allowed.join(', ')}.`);
	return text;
}
