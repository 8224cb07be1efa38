import { inNoteColour } from '../../sim/notes.ts';
import { type Command } from '../command.ts';
import { HUB, hostOf, type AuthConfig } from '../config-file.ts';
import type { CommandContext } from '../context.ts';
import { CliError, EngineError } from '../errors.ts';
import { readFileOrStdin } from '../files.ts';
import type { Process } from '../../sim/process.ts';
import { formatInfo, type InfoMessage } from './info-message.ts';
import { prompt } from './prompt.ts';

/** Source: docker/cli cli/command/registry/login.go; recorded by test/core/docker/real-client (login). */
export const login: Command = {
	path: 'login',
	use: '[OPTIONS] [SERVER]',
	short: 'Authenticate to a registry',
	long: 'Authenticate to a registry.\nDefaults to Docker Hub if no server is specified.',
	was: {
		'20.10': {
			short: 'Log in to a Docker registry',
			long: 'Log in to a Docker registry.\nIf no server is specified, the default is defined by the daemon.'
		}
	},
	flags: [
		{
			name: 'password',
			short: 'p',
			type: 'string',
			text: 'Password or Personal Access Token (PAT)',
			was: { '20.10': { text: 'Password' } }
		},
		{
			name: 'password-stdin',
			type: 'bool',
			since: '19.03',
			text: 'Take the Password or Personal Access Token (PAT) from stdin',
			was: { '20.10': { text: 'Take the password from stdin' } }
		},
		{ name: 'username', short: 'u', type: 'string', text: 'Username' }
	],
	args: { min: 0, max: 1 },
	*run(context) {
		const { flags, config } = context;
		const { explainsLogin, warnsOfPasswords } = context.era.capabilities;
		const server = registryAddress(context.args[0] ?? '');
		if (mayBeReal(server))
			yield* printNote(
				context,
				"Swarmlab only simulates registries, so don't enter a real password or token. Everything you type is saved with your work, including in links and recordings that you share."
			);
		const given = yield* credentialsFromFlags(context);
		let response: LoginResponse | undefined;
		let auth: AuthConfig = given;
		const stored = config.authOf(server);
		if (warnsOfPasswords && !flags.changed('username') && given.password === '' && stored.username && stored.password) {
			if (explainsLogin) {
				yield* context.warn(
					`Authenticating with existing credentials... [Username: ${stored.username}]\n\n${formatInfo(context, [[HINT]])}\n`
				);
			} else yield* context.printLine('Authenticating with existing credentials...');
			auth = stored;
			response = yield* loginWithStoredCredentials(context, server, stored);
		}
		if (!response) {
			auth = yield* promptForCredentials(context, given, server);
			response = yield* authenticate(context, server, auth);
		}
		const token = response.IdentityToken;
		const entry: AuthConfig = token
			? { username: auth.username ?? '', identitytoken: token }
			: { username: auth.username ?? '', password: auth.password ?? '' };
		const isNew = config.storeAuth(server, entry);
		reportLogin(context, server, true);
		if (entry.password && warnsOfPasswords && (isNew || !explainsLogin))
			yield* context.warn(unencryptedWarning(explainsLogin, config.path));
		yield* context.printLine(response.Status);
		return 0;
	}
};

/** Tells the diagrams that the client has saved or removed a login. */
export function reportLogin({ sys: { machine }, config }: CommandContext, server: string, isLoggedIn: boolean): void {
	const registry = server === HUB ? 'docker.io' : server;
	machine.sim.trace.emit({ type: 'image.login', where: machine.hostname, file: config.path, registry, isLoggedIn });
}

/** Returns true if the registry may exist in the real world, where the learner could have an account. */
function mayBeReal(server: string): boolean {
	const host = server.replace(/:\d+$/, '');
	return server === HUB || (/\.[a-z]{2,}$/i.test(host) && !/(^|\.)(example(\.\w+)?|test|localhost)$/.test(host));
}

/**
 * Prints a Swarmlab notice immediately. This bypasses sim/notes.ts, because the notice must appear before every login
 * prompt.
 */
function* printNote(context: CommandContext, text: string): Process<void> {
	yield* context.warn(context.sys.terminal(2) ? inNoteColour(text) : text);
}

function unencryptedWarning(isNewWording: boolean, path: string): string {
	const [found, link] = isNewWording
		? [`\nWARNING! Your credentials are stored unencrypted in '${path}'.`, 'go/credential-store/']
		: [
				`WARNING! Your password will be stored unencrypted in ${path}.`,
				'engine/reference/commandline/login/#credentials-store'
			];
	return `${found}\nConfigure a credential helper to remove this warning. See\nhttps://docs.docker.com/${link}\n`;
}

interface LoginResponse {
	Status: string;
	IdentityToken?: string;
}

const HINT = "To login with a different account, run 'docker logout' followed by 'docker login'";

function* credentialsFromFlags(context: CommandContext): Process<{ username: string; password: string }> {
	const { flags } = context;
	const username = flags.string('username');
	let password = flags.string('password');
	if (flags.changed('username') && username === '') throw new CliError('username is empty');
	if (flags.changed('password') && password === '') throw new CliError('password is empty');
	const { warnsOfPasswords, explainsLogin } = context.era.capabilities;
	const isWarned = password !== '' && warnsOfPasswords;
	const insecure = 'WARNING! Using --password via the CLI is insecure. Use --password-stdin.';
	if (isWarned && !explainsLogin) yield* context.warn(insecure);
	if (flags.changed('password') && flags.bool('password-stdin')) {
		throw new CliError('conflicting options: cannot specify both --password and --password-stdin');
	}
	if (isWarned && explainsLogin) yield* context.warn(insecure);
	if (flags.bool('password-stdin')) {
		if (username === '') throw new CliError('the --password-stdin option requires --username to be set');
		password = (yield* readFileOrStdin(context, '-')).replace(/(?<![\r\n])[\r\n]+$/, '');
	}
	return { username, password };
}

/** Tries to log in with the stored credentials. Returns undefined if they're rejected. */
function* loginWithStoredCredentials(
	context: CommandContext,
	server: string,
	stored: AuthConfig
): Process<LoginResponse | undefined> {
	try {
		return yield* authenticate(context, server, stored);
	} catch (error) {
		if (!(error instanceof EngineError)) throw error;
		yield* context.warn('Stored credentials invalid or expired');
		return undefined;
	}
}

function* promptForCredentials(
	context: CommandContext,
	given: { username: string; password: string },
	server: string
): Process<AuthConfig> {
	let { username, password } = given;
	if (username !== '' && password !== '') return given;
	if (!context.sys.terminal(0)) throw new CliError('Error: Cannot perform an interactive login from a non TTY device');
	if (server === HUB && username === '') {
		throw new CliError("swarmlab does not simulate Docker Hub's web-based login: use docker login -u USERNAME");
	}
	if (username === '') {
		const known = context.config.authOf(server).username ?? '';
		username = (yield* prompt(context, known === '' ? 'Username: ' : `Username (${known}): `, true)).trim() || known;
	}
	if (username === '') throw new CliError('Error: Non-null Username Required');
	if (password === '') {
		if (server === HUB) yield* context.print(`\n${formatInfo(context, PAT_HINT)}`);
		password = (yield* prompt(context, 'Password: ', false)).trim();
	}
	if (password === '') throw new CliError('Error: Password Required');
	return { username, password };
}

const PAT_HINT: InfoMessage = [
	['A Personal Access Token (PAT) can be used instead.'],
	['To create a PAT, visit ', 'https://app.docker.com/settings'],
	[''],
	['']
];

function* authenticate(context: CommandContext, server: string, auth: AuthConfig): Process<LoginResponse> {
	const { username, password } = auth;
	return yield* context.engine.post<LoginResponse>('/auth', {}, { username, password, serveraddress: server });
}

/**
 * Returns the key under which a registry's credentials are stored: `HUB` for all of Docker Hub's names, and otherwise
 * the host.
 */
export function registryAddress(given: string): string {
	const host = hostOf(given);
	return ['', 'docker.io', 'index.docker.io', 'registry-1.docker.io'].includes(host) ? HUB : host;
}
