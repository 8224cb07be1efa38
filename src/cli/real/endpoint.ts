import { createHash } from 'node:crypto';
import { existsSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { InputError } from '../../site/input-error.ts';
import { UsageError } from '../usage-error.ts';
import { readInput } from '../read-input.ts';
import { parseAddress } from './address.ts';

/** Connection details of a Docker engine. */
export interface Endpoint {
	/** The machine's display name, or '' to use the engine's hostname. */
	name: string;
	/**
	 * The address in the format of `docker -H`, such as unix:///var/run/docker.sock, ssh://user@host or tcp://host:2376.
	 */
	host: string;
	tls?: Tls;
	/** Environment variables that point the docker client at this engine. */
	env: Readonly<Record<string, string>>;
}

/** TLS certificates and key in PEM format. Without `ca`, the default certificate authorities are used. */
export interface Tls {
	ca?: string;
	cert?: string;
	key?: string;
	/** False to skip verifying the server's certificate. */
	verify: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

const DEFAULT_SOCKET = 'unix:///var/run/docker.sock';
const DEFAULT_PIPE = 'npipe:////./pipe/docker_engine';

/**
 * Parses `--host [NAME=]HOST`. Like the docker client, uses TLS for tcp:// if DOCKER_TLS_VERIFY or DOCKER_TLS is set.
 * @throws UsageError, InputError
 */
export function hostEndpoint(
	text: string,
	environment: Environment = process.env,
	platform = process.platform
): Endpoint {
	const { name, rest } = splitName(text);
	// Only assume tcp:// if there's a port. A bare word is probably a machine name whose `=HOST` was forgotten.
	const scheme = rest.startsWith('/') ? 'unix://' : /^[^/@]*:\d+$/.test(rest) ? 'tcp://' : '';
	return { name, ...engineAt(`${scheme}${rest}`, environment, platform) };
}

/**
 * Parses `--context [NAME=]CONTEXT`. NAME defaults to the context's name, or to the engine's hostname for the `default`
 * context.
 * @throws InputError if the context doesn't exist, or has no Docker endpoint
 */
export function contextEndpoint(
	text: string,
	environment: Environment = process.env,
	platform = process.platform
): Endpoint {
	const { name, rest: context } = splitName(text);
	if (context === 'default') return { name, ...engineAt(defaultHost(environment, platform), environment, platform) };
	const id = createHash('sha256').update(context).digest('hex');
	const contexts = join(configFolder(environment), 'contexts');
	const file = join(contexts, 'meta', id, 'meta.json');
	if (!existsSync(file))
		throw new InputError(`there's no Docker context called \`${context}\`. \`docker context ls\` lists them`);
	const meta = readJson<{ Endpoints: { docker?: { Host?: string; SkipTLSVerify?: boolean } } }>(file);
	const { Host: host, SkipTLSVerify: isTrusting = false } = meta.Endpoints?.docker ?? {};
	if (!host) throw new InputError(`the Docker context \`${context}\` has no address of an engine`);
	const folder = join(contexts, 'tls', id, 'docker');
	const hasTls = (existsSync(folder) || isTrusting) && host.startsWith('tcp://');
	return {
		name: name || context,
		host: normalizeHost(host, hasTls, platform),
		...(hasTls && { tls: readTls(folder, !isTrusting) }),
		env: { DOCKER_CONTEXT: context, DOCKER_CONFIG: configFolder(environment) }
	};
}

/**
 * Returns the name of the docker client's current context.
 * @throws InputError
 */
export function currentContext(environment: Environment = process.env): string {
	const file = join(configFolder(environment), 'config.json');
	if (environment['DOCKER_HOST']) return 'default';
	if (environment['DOCKER_CONTEXT']) return environment['DOCKER_CONTEXT'];
	return (existsSync(file) && readJson<{ currentContext: string }>(file).currentContext) || 'default';
}

/** Returns the engine address of the `default` context. Source: docker/cli opts/hosts.go, ParseHost. */
function defaultHost(environment: Environment, platform: NodeJS.Platform): string {
	const given = environment['DOCKER_HOST']?.trim() ?? '';
	if (given === 'tcp://' || (given === '' && wantsTls(environment))) return 'tcp://localhost';
	if (given === '') return platform === 'win32' ? DEFAULT_PIPE : DEFAULT_SOCKET;
	if (given === 'unix://') return DEFAULT_SOCKET;
	if (given === 'npipe://') return DEFAULT_PIPE;
	return given.includes('://') ? given : `${given.startsWith('/') ? 'unix' : 'tcp'}://${given}`;
}

function wantsTls(environment: Environment): boolean {
	return Boolean(environment['DOCKER_TLS_VERIFY'] || environment['DOCKER_TLS']);
}

function engineAt(given: string, environment: Environment, platform: NodeJS.Platform): Omit<Endpoint, 'name'> {
	const hasTls = given.startsWith('tcp://') && wantsTls(environment);
	const host = normalizeHost(given, hasTls, platform);
	if (!hasTls) return { host, env: { DOCKER_HOST: host } };
	const isVerified = Boolean(environment['DOCKER_TLS_VERIFY']);
	const folder = environment['DOCKER_CERT_PATH'] || configFolder(environment);
	const client = { DOCKER_HOST: host, DOCKER_CERT_PATH: folder, DOCKER_TLS: '1' };
	return { host, tls: readTls(folder, isVerified), env: { ...client, ...(isVerified && { DOCKER_TLS_VERIFY: '1' }) } };
}

/** Validates an address. Adds the default port to tcp://, so that we and the docker client always use the same port. */
function normalizeHost(host: string, hasTls: boolean, platform: NodeJS.Platform): string {
	const address = parseAddress(host);
	if (address.scheme === 'npipe' && platform !== 'win32')
		throw new UsageError(`\`${host}\` is a named pipe, and those only exist on Windows`);
	if (address.scheme !== 'tcp') return host;
	const { hostname, port, path } = address;
	const name = hostname.includes(':') ? `[${hostname.replace('%', '%25')}]` : hostname;
	return `tcp://${name}:${port || (hasTls ? 2376 : 2375)}${encodeURI(path)}`;
}

/**
 * Reads a JSON config file of the docker client. Parse errors are replaced, because they could quote passwords from the
 * file.
 */
function readJson<T>(file: string): Partial<T> {
	const text = readInput(file);
	try {
		return (JSON.parse(text.trim() || '{}') as Partial<T> | null) ?? {};
	} catch {
		throw new InputError(`${file} isn't valid JSON`);
	}
}

function splitName(text: string): { name: string; rest: string } {
	const match = /^([a-zA-Z0-9][\w.-]*)=(.*)$/s.exec(text);
	return match ? { name: match[1]!, rest: match[2]! } : { name: '', rest: text };
}

function configFolder(environment: Environment): string {
	return environment['DOCKER_CONFIG'] || join(homedir(), '.docker');
}

function readTls(folder: string, verify: boolean): Tls {
	const read = (name: string): string | undefined => {
		const file = join(folder, name);
		return existsSync(file) ? readInput(file) : undefined;
	};
	const [ca, cert, key] = ['ca.pem', 'cert.pem', 'key.pem'].map(read);
	if ((cert === undefined) !== (key === undefined))
		throw new InputError(`${folder} needs both cert.pem and key.pem, or neither of them`);
	return { verify, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
}
