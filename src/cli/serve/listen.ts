import { lstatSync, rmSync } from 'node:fs';
import { connect, type Server } from 'node:net';
import { InputError } from '../../site/input-error.ts';

/** Maximum length of a socket path, in bytes. Some Node versions silently truncate longer paths. */
const MAX_PATH_BYTES = process.platform === 'linux' ? 107 : 103;

/**
 * Listens on a Unix socket, or on a port of 127.0.0.1. Replaces a stale socket file, but never one that's in use.
 * @throws InputError
 */
export async function listen(server: Server, where: string | number): Promise<void> {
	if (typeof where === 'string' && Buffer.byteLength(where) > MAX_PATH_BYTES)
		throw new InputError(
			`the path of a socket can't be longer than ${MAX_PATH_BYTES} bytes, but ${where} has ${Buffer.byteLength(where)}. Choose a shorter folder with --dir.`
		);
	try {
		await attempt(server, where);
	} catch (error) {
		if (codeOf(error) !== 'EADDRINUSE' || typeof where === 'number' || !(await isStaleSocket(where)))
			throw new InputError(reason(codeOf(error), where, error));
		rmSync(where, { force: true });
		await attempt(server, where).catch((again: unknown) => {
			throw new InputError(reason(codeOf(again), where, again));
		});
	}
}

function attempt(server: Server, where: string | number): Promise<void> {
	return new Promise((resolve, reject) => {
		server.once('error', reject);
		const done = (): void => {
			server.off('error', reject);
			resolve();
		};
		if (typeof where === 'string') server.listen(where, done);
		else server.listen(where, '127.0.0.1', done);
	});
}

/** True if `path` is a socket with no server listening on it. */
async function isStaleSocket(path: string): Promise<boolean> {
	if (!lstatSync(path, { throwIfNoEntry: false })?.isSocket()) return false;
	return new Promise((resolve) => {
		const client = connect(path);
		client.on('connect', () => {
			client.destroy();
			resolve(false);
		});
		client.on('error', (error) => resolve(codeOf(error) === 'ECONNREFUSED'));
	});
}

const codeOf = (error: unknown): string | undefined => (error as NodeJS.ErrnoException).code;

function reason(code: string | undefined, where: string | number, error: unknown): string {
	if (typeof where === 'string') {
		if (code !== 'EADDRINUSE') return `can't create the socket ${where}: ${(error as Error).message}`;
		return lstatSync(where, { throwIfNoEntry: false })?.isSocket()
			? `another server is already using ${where}. Stop it, or choose another folder with --dir.`
			: `can't create the socket ${where}, because there's already a file with this name. Choose another folder with --dir.`;
	}
	if (code === 'EADDRINUSE') return `port ${where} on 127.0.0.1 is already in use. Choose another one.`;
	if (code === 'EACCES') return `you aren't allowed to use port ${where} on 127.0.0.1. Choose one above 1023.`;
	return `can't use port ${where} on 127.0.0.1: ${(error as Error).message}`;
}
