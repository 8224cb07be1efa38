import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

export const LEVELS = ['debug', 'info', 'notice', 'warn', 'error', 'crit', 'alert', 'emerg'] as const;
export type Level = (typeof LEVELS)[number];

export const ACCESS_LOG = '/var/log/nginx/access.log';
export const ERROR_LOG = '/var/log/nginx/error.log';
/** The process ID of the worker. */
export const WORKER_PID = 29;

const ERRNO: Readonly<Record<string, number>> = {
	EPERM: 1,
	ENOENT: 2,
	EACCES: 13,
	EEXIST: 17,
	ENOTDIR: 20,
	EISDIR: 21,
	ENOSPC: 28,
	EROFS: 30,
	ENAMETOOLONG: 36,
	ELOOP: 40
};

/** Formats a file error like nginx: '2: No such file or directory'. */
export function systemError(error: FileError): string {
	return `${ERRNO[error.code] ?? 22}: ${error.text}`;
}

/** Formats an error log line, such as '2025/06/16 09:00:00 [notice] 1#1: text'. */
export function errorLine(sys: ContainerSys, level: Level, pid: number, text: string): string {
	const date = new Date(sys.machine.sim.wallMs).toISOString().slice(0, 19).replace('T', ' ').replaceAll('-', '/');
	return `${date} [${level}] ${pid}#${pid}: ${text}\n`;
}

/**
 * Appends a line to a log. In the real image, access.log and error.log are symlinks to stdout and stderr. Empty files
 * represent those symlinks here, so a mount can still hide them.
 */
export function* writeLog(sys: ContainerSys, path: string, line: string): Process<void> {
	const { files } = sys.machine;
	const isLink = (path === ACCESS_LOG || path === ERROR_LOG) && files.exists(path) && files.read(path) === '';
	if (isLink ? path === ACCESS_LOG : /^\/(dev\/stdout|proc\/\w+\/fd\/1)$/.test(path))
		return yield* sys.stdout.write(line);
	if (isLink || /^(stderr|\/dev\/stderr|\/proc\/\w+\/fd\/2)$/.test(path)) return yield* sys.stderr.write(line);
	try {
		files.requireSpace(path, line);
		if (path !== '/dev/null') files.append(path, line);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
	}
}
