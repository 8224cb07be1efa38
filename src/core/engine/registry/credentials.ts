import { fromBase64 } from '../../formats/base64.ts';

/** Who asks a registry. */
export interface Credentials {
	username: string;
	password: string;
	serveraddress?: string;
}

/** What stands in X-Registry-Auth: base64 (for URLs) of JSON; undefined when it names nobody. */
export function credentialsOf(header: string): Credentials | undefined {
	return named(decoded(header));
}

/** The login for one registry, of all those in X-Registry-Config. */
export function loginFor(header: string, domain: string): Credentials | undefined {
	const isIt = (server: string): boolean => server.replace(/^https?:\/\//, '').split('/', 1)[0] === domain;
	return named(Object.entries(decoded(header) ?? {}).find(([server]) => isIt(server))?.[1]);
}

function decoded(header: string): unknown {
	try {
		return JSON.parse(fromBase64(header.replaceAll('-', '+').replaceAll('_', '/'))) as unknown;
	} catch {
		// Whoever cannot be read is nobody. Source: moby v20.10.24 and v28.2.2 api/server/router/image/image_routes.go.
		return undefined;
	}
}

function named(found: unknown): Credentials | undefined {
	const { username, password = '' } = (found ?? {}) as Partial<Credentials>;
	return username ? { username, password } : undefined;
}
