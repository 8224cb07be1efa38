import { LazyModule } from '../sim/lazy.ts';
import type { Program } from '../sim/sys.ts';
import { jqModule } from './jq/lazy.ts';
import { toolsModule } from './tools/lazy.ts';
import { viewersModule } from './viewers/lazy.ts';

/** The names of the common programs. Their code is in all-programs.ts, which loads lazily. */
const NAMES = {
	// prettier-ignore
	usual: [
		'awk', 'basename', 'bash', 'cat', 'chgrp', 'chmod', 'chown', 'clear', 'cp', 'curl', 'cut', 'date', 'dig', 'dirname',
		'echo', 'egrep', 'env', 'false', 'fgrep', 'getent', 'grep', 'head', 'host', 'hostname', 'id', 'kill',
		'ln', 'ls', 'mawk', 'mkdir', 'mount', 'mv', 'nano', 'nc', 'nl', 'nproc', 'nslookup', 'ping',
		'printenv', 'printf', 'pwd', 'readlink', 'realpath', 'rev', 'rm', 'rmdir', 'sed', 'seq', 'sh',
		'shuf', 'sleep', 'sort', 'stat', 'stty', 'sudo', 'tac', 'tail', 'tar', 'tee', 'telnet', 'timeout', 'touch',
		'tput', 'tr', 'true', 'uname', 'uniq', 'watch', 'wc', 'wget', 'which', 'whoami', 'xargs', 'yes'
	],
	conditions: ['[', 'test'],
	busybox: ['[[', 'nc', 'nslookup', 'ping', 'ps', 'wget'],
	inetutils: ['ping'],
	packageManagers: ['apk', 'apt', 'apt-get', 'dnf', 'microdnf', 'yum']
} as const;

/** The names of the rarely used programs. Their code is in tools/more-tools.ts, which loads separately. */
const TOOL_NAMES = {
	// prettier-ignore
	usual: [
		'base64', 'cmp', 'column', 'dd', 'df', 'diff', 'dos2unix', 'du', 'envsubst', 'expr', 'find', 'fold', 'free',
		'hexdump', 'htpasswd', 'ip', 'md5sum', 'mktemp', 'netstat', 'od', 'openssl', 'paste', 'scp', 'sha1sum', 'sha256sum', 'sha512sum',
		'ss', 'ssh', 'update-ca-certificates', 'xxd'
	],
	busybox: ['addgroup', 'adduser', 'httpd', 'ip', 'top'],
	debian: ['addgroup', 'adduser', 'groupadd', 'useradd']
} as const;

type ToolKind = keyof typeof TOOL_NAMES;
export type ToolTable = { readonly [K in ToolKind]: Readonly<Record<(typeof TOOL_NAMES)[K][number], Program>> };

type Kind = keyof typeof NAMES;
export type ProgramTable = { readonly [K in Kind]: Readonly<Record<(typeof NAMES)[K][number], Program>> };

export const allPrograms = new LazyModule<{ PROGRAMS: ProgramTable }>('programs');

const jq: Program = {
	name: 'jq',
	*run(sys) {
		return yield* (yield* jqModule.load()).jq.run(sys);
	}
};

const viewers = (['crontab', 'less', 'pkill', 'ps', 'top', 'uptime', 'vi', 'vim'] as const).map((name): Program => ({
	name,
	*run(sys) {
		return yield* (yield* viewersModule.load())[name].run(sys);
	}
}));

/**
 * killall, pgrep and pidof. Containers don't get them, because health checks would search for worker processes that we
 * don't simulate.
 */
export const processFinders = (['killall', 'pgrep', 'pidof'] as const).map((name): Program => ({
	name,
	*run(sys) {
		return yield* (yield* viewersModule.load())[name].run(sys);
	}
}));

/** The programs that are installed on every machine. */
export const shellPrograms = [...programs('usual'), ...tools('usual'), ...viewers, jq];
/** The programs `test` and `[`, for callers without a shell, such as health checks. */
export const conditionPrograms = programs('conditions');
/** The BusyBox versions of commands, for images such as alpine and busybox. */
export const busyboxPrograms = [...programs('busybox'), ...tools('busybox')];
/** The commands of Debian images that differ from the versions on machines. */
export const inetutils = [...programs('inetutils'), ...tools('debian')];
/** All package managers. Each system only gets those of its distribution. */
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

function tools(kind: ToolKind): readonly Program[] {
	return TOOL_NAMES[kind].map((name) => ({
		name,
		*run(sys) {
			const byName: Readonly<Record<string, Program>> = (yield* toolsModule.load()).TOOLS[kind];
			return yield* byName[name]!.run(sys);
		}
	}));
}
