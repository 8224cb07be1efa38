import { Late } from '../../sim/late.ts';
import type { Program } from '../../sim/sys.ts';

/** A machine only needs the names until a program is run. Their code is in all-programs.ts. */
const NAMES = {
	// prettier-ignore
	usual: [
		'awk', 'basename', 'bash', 'cat', 'chmod', 'clear', 'cp', 'curl', 'cut', 'date', 'dig', 'dirname',
		'echo', 'egrep', 'env', 'false', 'fgrep', 'getent', 'grep', 'head', 'host', 'hostname', 'id', 'kill',
		'ln', 'ls', 'mawk', 'mkdir', 'mv', 'nano', 'nc', 'nl', 'nproc', 'nslookup', 'ping', 'pkill',
		'printenv', 'printf', 'ps', 'pwd', 'readlink', 'realpath', 'rev', 'rm', 'rmdir', 'sed', 'seq', 'sh',
		'shuf', 'sleep', 'sort', 'stty', 'sudo', 'tac', 'tail', 'tar', 'tee', 'telnet', 'timeout', 'touch',
		'tput', 'tr', 'true', 'uname', 'uniq', 'watch', 'wc', 'wget', 'which', 'whoami', 'xargs', 'yes'
	],
	busybox: ['ip', 'nc', 'nslookup', 'ping', 'ps', 'wget'],
	inetutils: ['ping'],
	packageManagers: ['apk', 'apt', 'apt-get', 'dnf', 'microdnf', 'yum']
} as const;

type Kind = keyof typeof NAMES;
export type ProgramTable = { readonly [K in Kind]: Readonly<Record<(typeof NAMES)[K][number], Program>> };

export const allPrograms = new Late<{ PROGRAMS: ProgramTable }>('programs');

/** What every machine has. */
export const shellPrograms = programs('usual');
/** Commands of images with busybox (alpine, busybox) that differ from Debian's. */
export const busyboxPrograms = programs('busybox');
/** Commands of slim Debian images that differ from those of machines. */
export const inetutils = programs('inetutils');
/** Each of them only exists in some systems. */
export const packageManagers = programs('packageManagers');

function programs(kind: Kind): readonly Program[] {
	return NAMES[kind].map((name) => ({
		name,
		*run(sys) {
			const byName: Readonly<Record<string, Program>> = (yield* allPrograms.load()).PROGRAMS[kind];
			return yield* byName[name]!.run(sys);
		}
	}));
}
