import { fakeEngine, runDocker, type Call } from './fake-client.ts';
import { each } from '../vector.ts';

interface ErrorVector {
	id: string;
	upstreamTest: string;
	command: string;
	args: string[];
	flags: Record<string, string>[];
	api: Call[];
	match: 'contains' | 'equals';
	expected: string;
}

/** docker/cli's tests check argument counts with dummy commands. We use real commands that take the same number. */
const DUMMIES: readonly (readonly [RegExp, readonly string[]])[] = [
	[/TestRequiresNoArgs/, ['swarm', 'leave']],
	[/TestRequiresMinArgs.* 1 argument$/, ['node', 'rm']],
	[/TestRequiresMinArgs.* 2 arguments$/, ['container', 'exec']],
	[/TestRequires(Max|Range)Args.* 2 arguments$/, ['container', 'port']],
	[/TestExactArgs.* 1 argument$/, ['service', 'rollback']],
	[/TestExactArgs.* 2 arguments$/, ['network', 'connect']],
	[/TestRequires(Max|Range)Args.*1 argument$/, ['volume', 'create']]
];

/** Runs docker/cli's error tests. Each command must fail with the expected message, given the test's mocked API responses. */
export const cliErrors = each<ErrorVector>((vector) => {
	const { code, stderr } = runDocker({
		argv: argvOf(vector),
		handler: fakeEngine(withIds(vector.api)),
		files: filesOf(vector)
	});
	if (vector.expected === 'no error') return ['no error', code === 0 ? 'no error' : stderr];
	// Expect a cancelled command to exit silently. docker/cli's test sees an error, but the real client's main function discards it.
	if (vector.expected.endsWith('has been cancelled'))
		return [
			{ code: 0, stderr: '' },
			{ code, stderr }
		];
	// Remove our "from daemon" prefix, which docker/cli's test lacks because it has no daemon.
	const isTold = stderr.replaceAll('Error response from daemon: ', '').includes(vector.expected);
	return [
		{ told: vector.expected, failed: true },
		{ told: isTold ? vector.expected : stderr, failed: code !== 0 }
	];
});

/** Fills in empty IDs. docker/cli's fake client accepts them, but an HTTP client like ours can't. */
function withIds(api: readonly Call[]): Call[] {
	return JSON.parse(JSON.stringify(api).replace(/"((?:Node)?ID)":""/g, '"$1":"someID"')) as Call[];
}

/** Flags that docker/cli's tests set but the test vectors omit, each with a pattern for the error that it causes. */
const NOT_RECORDED: readonly (readonly [RegExp, string])[] = [
	[/wrong number of args for join/, '--format={{join}}'],
	[/function "invalid" not defined/, '--format={{invalid}}']
];

/** Returns the config and certificate files that a docker/cli test expects to exist. */
function filesOf({ flags }: ErrorVector): Record<string, string> {
	const files: Record<string, string> = {
		// The input file for `config create`. Its content doesn't matter, because the fake engine rejects the request.
		'/root/testdata/config-create-with-name.golden': 'config_foo_bar\n'
	};
	for (const [name, value] of flags.flatMap((flag) => Object.entries(flag))) {
		if (name === 'ca-cert' || name === 'ca-key')
			files[value] = '-----BEGIN CERTIFICATE-----\nTUlJ\n-----END CERTIFICATE-----\n';
	}
	return files;
}

function argvOf({ upstreamTest, command, args, flags, expected }: ErrorVector): string[] {
	const group = /\(docker\/cli cli\/command\/(\w+)\)/.exec(upstreamTest)?.[1];
	const options = flags.flatMap((flag) =>
		Object.entries(flag).flatMap(([name, value]) =>
			value.split(',').map((part) => (name === 'external-ca' ? `--${name}=${value}` : `--${name}=${part}`))
		)
	);
	if (upstreamTest.includes('/command/container') && flags.length === 0) {
		const format = NOT_RECORDED.find(([pattern]) => pattern.test(expected));
		if (format) options.push(format[1]);
	}
	const given = args.filter(
		(arg, i) => !isOption(arg, flags) && !(isOption(args[i - 1], flags) && isValue(arg, args[i - 1]!, flags))
	);
	if (group === 'system') return ['docker', command, ...options, ...given];
	if (group !== undefined) return ['docker', group, command, ...options, ...given];
	const dummy = DUMMIES.find(([pattern]) => pattern.test(`${upstreamTest} ${expected}`));
	if (!dummy) throw new Error('no command of ours takes such arguments');
	return ['docker', ...dummy[1], ...given];
}

/** Returns true if an argument repeats one of `flags`. Some test vectors list a flag in both places. */
function isOption(arg: string | undefined, flags: readonly Record<string, string>[]): boolean {
	return arg?.startsWith('--') === true && flags.some((flag) => arg.slice(2) in flag);
}

function isValue(arg: string, option: string, flags: readonly Record<string, string>[]): boolean {
	return flags.some((flag) => flag[option.slice(2)] === arg);
}
