import { FileError, type Files } from './files.ts';
import type { Connection } from '../net/connection.ts';
import { self, type Process } from '../process.ts';
import type { Scope } from '../scope.ts';
import { Pipe } from '../stream.ts';

interface Listener {
	scope: Scope;
	serve: (connection: Connection) => Process<number>;
}

/** Listeners are keyed by the socket's inode, so that a socket also works through bind mounts. */
const listeners = new WeakMap<object, Listener>();

/**
 * Accepts connections on a Unix socket until the scope ends. Any other file at the path is replaced. @throws FileError
 */
export function listenOnSocket(files: Files, path: string, scope: Scope, serve: Listener['serve']): void {
	if (files.exists(path) && files.stat(path).kind !== 'socket') files.removeTree(path);
	if (!files.exists(path)) files.makeSpecial(path, 'socket', 0o660);
	listeners.set(files.socketAt(path), { scope, serve });
}

/** Returns the listener of a Unix socket. @throws FileError ENOENT, EACCES or ECONNREFUSED */
export function socketListener(files: Files, path: string): Listener {
	const listener = listeners.get(files.socketAt(path));
	if (!listener || listener.scope.isEnded) throw new FileError('ECONNREFUSED', path);
	return listener;
}

/** Connects to a Unix socket. The connection closes automatically when the calling process exits. @throws FileError */
export function* connectToSocket(files: Files, path: string): Process<Connection> {
	const { scope, serve } = socketListener(files, path);
	const [there, back] = [new Pipe(), new Pipe()];
	const far = endOf(there, back);
	const near = endOf(back, there);
	const server = scope.spawn(serve(far), { name: `connection ${path}`, onExit: () => far.close() });
	const forget = (yield* self()).onExit(() => {
		near.close();
		back.reader.close();
	});
	server.onExit(forget);
	return near;
}

function endOf(incoming: Pipe, outgoing: Pipe): Connection {
	return {
		local: '@',
		remote: '@',
		read: () => incoming.reader.read(),
		poll: () => incoming.reader.poll(),
		write: (text) => outgoing.writer.write(text),
		close: () => outgoing.writer.close()
	};
}
