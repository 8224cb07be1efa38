import { mapStrings } from '../../docker/compose/interpolate.ts';
import type { KeyPath } from '../../docker/compose/key-path.ts';
import type { YamlMap } from '../../docker/compose/yaml/read.ts';
import { readDotenv } from '../../docker/compose-plugin/project/dotenv.ts';
import { asLimitError } from '../../sim/limits/limits.ts';
import type { DrillInput } from '../input.ts';
import { assumption, type Assumption } from '../report.ts';
import { namesRead } from './names-read.ts';

const VARIABLE = /\$(?:\$|([a-z_]\w*)(:?[-?])?|\{([a-z_]\w*)\b(:?[-?])?[^}]*\})/gi;
const FIRST_PORT = 8000;
/** The second octet of the first made-up subnet. The machines and Swarm's own networks have lower ones. */
const FIRST_SUBNET = 100;

/** Plausible values for an unset variable, by the YAML path where it's used. The first match wins. */
const PLAUSIBLE_VALUES: readonly (readonly [keys: RegExp, value: string])[] = [
	[/\.replicas$/, '2'],
	[/\.(parallelism|retries|max_attempts|max_replicas_per_node|max-file)$/, '1'],
	[/\.(delay|monitor|window|interval|timeout|start_period|start_interval|stop_grace_period)$/, '10s'],
	[/\.limits\.memory$/, '2G'],
	[/\.(memory|max-size)$/, '128m'],
	[/\.cpus$/, '0.5'],
	[/\.(external|attachable)$/, 'true'],
	[/\.(internal|read_only|tty|stdin_open|disable)$/, 'false'],
	[/\.(user|uid|gid)$/, '0'],
	[/\.order$/, 'stop-first'],
	[/\.failure_action$/, 'pause'],
	[/\.condition$/, 'any'],
	[/\.deploy\.mode$/, 'replicated'],
	[/\.logging\.driver$/, 'json-file']
];

export interface Variables {
	/** The values of the variables that the stack file uses. */
	values: Map<string, string>;
	madeUp: Set<string>;
	/** Names of the variables whose values come from an env file. */
	fromFile: readonly string[];
	assumptions: Assumption[];
}

/**
 * Resolves the stack's variables from the environment or `.env`. Makes up a value for any that are unset and have no
 * default.
 */
export function variablesOf(contents: readonly YamlMap[], request: DrillInput): Variables {
	const dotEnv = dotEnvOf(request);
	const values = new Map<string, string>();
	const madeUp = new Set<string>();
	const fromFile: string[] = [];
	const take = (name: string): boolean => {
		const value = request.variable(name) ?? dotEnv.get(name);
		if (value !== undefined && request.variable(name) === undefined && !values.has(name)) fromFile.push(name);
		if (value !== undefined) values.set(name, value);
		return values.has(name);
	};
	const makeUp = (name: string, value: string): void => {
		values.set(name, value);
		madeUp.add(name);
	};
	// Visit Docker's own keys before environment, command and labels, because they say more about which value a variable
	// needs.
	for (const isSetting of [false, true])
		for (const content of contents)
			mapStrings(content, (text, _, place) => {
				if (isSetting !== (!place[0]?.startsWith('x-') ? /^(environment|command|labels)$/.test(place[2] ?? '') : true))
					return text;
				const read = namesRead(text);
				for (const { 1: bare, 2: bareSign, 3: braced, 4: sign = bareSign, index, 0: whole } of text.matchAll(
					VARIABLE
				)) {
					const name = bare ?? braced;
					if (name === undefined || !read.includes(name) || take(name) || sign?.endsWith('-')) continue;
					makeUp(
						name,
						plausibleValue(name, place, text.slice(0, index), text.slice(index + whole.length), madeUp.size)
					);
				}
				return text;
			});
	for (const { name } of contents.flatMap(inheritedVariables)) if (!take(name)) makeUp(name, plainValue(name));
	const fileNames = envFilesOf(request).map((path) => path.split(/[\\/]/).at(-1));
	const assumptions = [
		...(fromFile.length > 0 ? [assumption('dotEnv', { name: fromFile.join(', '), detail: fileNames.join(', ') })] : []),
		...[...madeUp].map((name) => assumption('variable', { name, detail: values.get(name)! }))
	];
	return { values, madeUp, fromFile, assumptions };
}

/** Returns the names listed under `environment` without a value. Docker takes their values from the shell. */
export function inheritedVariables(content: YamlMap): { service: string; name: string }[] {
	const services = Object.entries((content['services'] ?? {}) as Record<string, { environment?: unknown } | null>);
	return services.flatMap(([service, keys]) => {
		const environment = keys?.environment ?? [];
		const names: unknown[] = Array.isArray(environment)
			? environment
			: Object.entries(environment).flatMap(([name, value]) => (value === null ? [name] : []));
		return names.flatMap((name) => (typeof name === 'string' && /^[a-z_]\w*$/i.test(name) ? { service, name } : []));
	});
}

function plausibleValue(name: string, place: KeyPath, before: string, after: string, count: number): string {
	const keys = place.join('.');
	const key = place[0] === 'services' ? place[2] : undefined;
	if (key === 'image') {
		if (/:[^/:]*$/.test(before) && !after.includes('/')) return before.endsWith(':') && after === '' ? 'latest' : '1';
		if (before !== '') return plainValue(name);
		if (after.startsWith('/')) return 'registry.example.com';
		return /^(:|$)/.test(after) ? `registry.example.com/${plainValue(name)}` : 'registry.example.com/';
	}
	if (key === 'ports') return /(IP|ADDR|ADDRESS|HOST)$/i.test(name) ? '0.0.0.0' : String(FIRST_PORT + count);
	if (key === 'volumes' && before === '' && !keys.endsWith('.target')) return `/srv/${plainValue(name)}`;
	if (key === 'environment') return plainValue(name);
	if (before + after === '' && /^networks\..*\.subnet$/.test(keys)) return `10.${FIRST_SUBNET + (count % 100)}.0.0/24`;
	if (before + after === '' && /\.constraints\.\d+$/.test(keys)) return 'node.platform.os == linux';
	return PLAUSIBLE_VALUES.find(([pattern]) => pattern.test(keys))?.[1] ?? plainValue(name);
}

function plainValue(name: string): string {
	const word =
		name
			.toLowerCase()
			.replace(/^_+|(?<!_)_+$/g, '')
			.replaceAll('_', '-') || 'value';
	if (/PORT$/i.test(name)) return '8080';
	return /DOMAIN|HOSTNAME|FQDN/i.test(name) ? `${word}.test` : word;
}

const envFilesOf = ({ envFiles = [] }: DrillInput): readonly string[] => (envFiles.length > 0 ? envFiles : ['.env']);

/** Parses the env files like Compose, but skips invalid lines, because a file may be written for a shell. */
function dotEnvOf(request: DrillInput): Map<string, string> {
	const found = new Map<string, string>();
	try {
		for (const path of envFilesOf(request)) {
			const text = (request.read(path) ?? '').replace(/\r\n?/g, '\n');
			readDotenv(path, text, found, { lookup: (name) => request.variable(name), warn() {} }, 'skip');
		}
	} catch (error) {
		// Stop reading if an expanded value exceeds a size limit. The remaining variables are then made up and reported as
		// assumptions.
		if (!asLimitError(error)) throw error;
	}
	return found;
}
