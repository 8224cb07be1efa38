import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { homedir } from 'node:os';
import { join } from 'node:path';
import { InputError } from '../../site/input-error.ts';
import { UsageError } from '../arguments.ts';

/** Where a Docker engine takes requests. */
export interface Endpoint {
	/** What people call the machine; '' to call it what its engine does. */
	name: string;
	/** As `docker -H` takes it: unix:///var/run/docker.sock, ssh://user@host, tcp://host:2376. */
	host: string;
	tls?: Tls;
	/** The variables with which the docker client reaches the same engine. */
	env: Readonly<Record<string, string>>;
}

/** Certificates and key in PEM. Without `ca`, the system's authorities count. */
export interface Tls {
	ca?: string;
	cert?: string;
	key?: string;
	/** false: whoever answers is trusted. */
	verify: boolean;
}

type Environment = Readonly<Record<string, string | undefined>>;

/**
 * `--host`: [NAME=]HOST. A tcp:// address uses TLS if DOCKER_TLS_VERIFY or DOCKER_TLS is set, as with
 * the docker client.
 * @throws UsageError, InputError
 */
export function hostEndpoint(text: string, environment: Environment = process.env): Endpoint {
	const { name, rest } = named(text);
	const host = rest.startsWith('/') ? `unix://${rest}` : rest;
	if (!/^(?:unix:\/\/\/.|(?:tcp|ssh):\/\/[^/\s-])/.test(host))
		throw new UsageError(
			`\`${text}\` isn't the address of an engine. Use unix:///var/run/docker.sock, ssh://user@host or tcp://host:2376`
		);
	const isVerified = Boolean(environment['DOCKER_TLS_VERIFY']);
	if (!host.startsWith('tcp://') || !(isVerified || environment['DOCKER_TLS']))
		return { name, host, env: { DOCKER_HOST: host } };
	const folder = environment['DOCKER_CERT_PATH'] || configFolder(environment);
	const client = { DOCKER_HOST: host, DOCKER_CERT_PATH: folder, DOCKER_TLS: '1' };
	return {
		name,
		host,
		tls: readTls(folder, isVerified),
		env: { ...client, ...(isVerified && { DOCKER_TLS_VERIFY: '1' }) }
	};
}

/**
 * `--context`: [NAME=]CONTEXT. Without another name, the machine is called as the context is; `default` leaves it to the engine.
 * @throws InputError if there's no such context, or it isn't for an engine
 */
export function contextEndpoint(text: string, environment: Environment = process.env): Endpoint {
	const { name, rest: context } = named(text);
	if (context === 'default')
		return { ...hostEndpoint(environment['DOCKER_HOST'] || '/var/run/docker.sock', environment), name };
	const id = createHash('sha256').update(context).digest('hex');
	const contexts = join(configFolder(environment), 'contexts');
	const file = join(contexts, 'meta', id, 'meta.json');
	if (!existsSync(file))
		throw new InputError(`there's no Docker context called \`${context}\`. \`docker context ls\` lists them`);
	const meta = JSON.parse(readFileSync(file, 'utf8')) as {
		Endpoints?: { docker?: { Host?: string; SkipTLSVerify?: boolean } };
	};
	const { Host: host, SkipTLSVerify: isTrusting = false } = meta.Endpoints?.docker ?? {};
	if (!host) throw new InputError(`the Docker context \`${context}\` has no address of an engine`);
	const folder = join(contexts, 'tls', id, 'docker');
	return {
		...hostEndpoint(host, {}),
		name: name || context,
		...((existsSync(folder) || isTrusting) && host.startsWith('tcp://') && { tls: readTls(folder, !isTrusting) }),
		env: { DOCKER_CONTEXT: context, DOCKER_CONFIG: configFolder(environment) }
	};
}

/** The context that the docker client uses here. */
export function currentContext(environment: Environment = process.env): string {
	const file = join(configFolder(environment), 'config.json');
	if (environment['DOCKER_HOST']) return 'default';
	if (environment['DOCKER_CONTEXT']) return environment['DOCKER_CONTEXT'];
	if (!existsSync(file)) return 'default';
	const { currentContext: context } = JSON.parse(readFileSync(file, 'utf8')) as { currentContext?: string };
	return context || 'default';
}

function named(text: string): { name: string; rest: string } {
	const match = /^([a-zA-Z0-9][\w.-]*)=(.*)$/s.exec(text);
	return match ? { name: match[1]!, rest: match[2]! } : { name: '', rest: text };
}

function configFolder(environment: Environment): string {
	return environment['DOCKER_CONFIG'] || join(homedir(), '.docker');
}

function readTls(folder: string, verify: boolean): Tls {
	const read = (name: string): string | undefined => {
		const file = join(folder, name);
		return existsSync(file) ? readFileSync(file, 'utf8') : undefined;
	};
	const [ca, cert, key] = ['ca.pem', 'cert.pem', 'key.pem'].map(read);
	if ((cert === undefined) !== (key === undefined))
		throw new InputError(`${folder} needs both cert.pem and key.pem, or neither of them`);
	return { verify, ...(ca && { ca }), ...(cert && { cert }), ...(key && { key }) };
}
