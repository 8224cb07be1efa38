import { fromBase64 } from './base64.ts';
import { parseJson } from './lenient.ts';

/** Login credentials for a registry. */
export interface Credentials {
	username: string;
	password: string;
	serveraddress?: string;
}

/** Decodes an X-Registry-Auth header (base64url JSON). Returns undefined if it has no user name. */
export function credentialsOf(header: string): Credentials | undefined {
	return named(decoded(header));
}

/** Returns the credentials for one registry from an X-Registry-Config header. */
export function loginFor(header: string, domain: string): Credentials | undefined {
	const isIt = (server: string): boolean => server.replace(/^https?:\/\//, '').split('/', 1)[0] === domain;
	return named(Object.entries(decoded(header) ?? {}).find(([server]) => isIt(server))?.[1]);
}

function decoded(header: string): unknown {
	// Like Docker, treat a malformed header as anonymous. Source: moby v20.10.24 and v28.2.2
	// api/server/router/image/image_routes.go.
	return parseJson(fromBase64(header.replaceAll('-', '+').replaceAll('_', '/')));
}

function named(found: unknown): Credentials | undefined {
	const { username, password = '' } = (found ?? {}) as Partial<Credentials>;
	return username ? { username, password } : undefined;
}
