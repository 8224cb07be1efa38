// Classifies the effects of a typed command, based on the programs that it ran.

import { absolutePath } from '../../../sim/fs/paths.ts';
import { onlyReads } from '../../script/reading-programs.ts';
import { INTERRUPTED } from '../strict/failures.ts';
import { isWorkFile, type Program, type TypedCommand } from './history.ts';

const set = (names: string): ReadonlySet<string> => new Set(names.split(/\s+/));

/** Deterministic file and text tools. Files that they write are treated like files saved in the editor. */
const EDITORS = set('awk cat chmod cp cut echo grep head mv printf rm sed sort sudo tail tee touch tr');
/**
 * Programs with no side effects of their own. Their child processes and the files that they write are tracked
 * separately.
 */
const HARMLESS =
	set(`apt-cache awk base64 basename bash clear cmp cut date diff dirname echo env envsubst false file find findmnt getent head host
	hostname id iptables-save jq lsb_release lsblk lscpu lsof man more mountpoint nano nc nproc od pg_isready printenv printf pwd reset seq sh sha256sum showmount sleep sort ssh
	stat sudo tail telnet test timeout tr tree true uname uniq vi vim watch wc which whoami xargs xxd`);
/** Matches commands that test or break a cluster, and so don't belong in a setup script. */
const EXPERIMENTS =
	/^(fault|undo|visitors|swarmlab|reboot|poweroff|shutdown|p?kill|systemctl reboot|docker (kill|rmi|(\w+ )?prune))( |$)|^rm .*acme\.json/;
/** Matches the commands that leave nothing to set up, besides those that `onlyReads` knows. */
const READ_ONLY: readonly RegExp[] = [
	/^(docker exec|curl|wget|tcpdump)\b/,
	/^openssl (?!.*out \/)/,
	/^htpasswd (.* )?-\w*[nv]/,
	/^(redis-cli|psql|mysql|mariadb) (?!.*\b(create|alter|grant|config set)\b).*(\b(ping|get|keys|info|select|show)\b|\\[dl])/i,
	/ --(help|version)$/
];

export const lineOf = ({ name, args }: Program): string => [name, ...args].join(' ');

/**
 * Returns true if the program took effect. Interrupted deploys and service updates count, because Docker continues them
 * after Ctrl-C.
 */
const hasWorked = ({ name, code }: Program): boolean =>
	code === 0 || (code === INTERRUPTED && /^docker (stack deploy|service (create|update|scale))$/.test(name));

function isChange(program: Program): boolean {
	const line = lineOf(program);
	if (/^(curl|wget) .*-\w*[oO] \/(?!dev\/)/.test(line)) return true;
	return !(
		HARMLESS.has(program.name) ||
		program.name.endsWith('.sh') ||
		EXPERIMENTS.test(line) ||
		onlyReads([...program.name.split(' '), ...program.args]) ||
		READ_ONLY.some((pattern) => pattern.test(line))
	);
}

/** Returns the command's programs that successfully changed something. */
export const changesOf = ({ programs }: TypedCommand): Program[] =>
	programs.filter((one) => hasWorked(one) && isChange(one));

export const isExperiment = ({ programs }: TypedCommand): boolean =>
	programs.length > 0 && EXPERIMENTS.test(lineOf(programs[0]!));

/** Returns the system files that the command redirects output into, such as /etc/exports. */
export function systemFilesOf({ text, cwd }: TypedCommand): string[] {
	return [...text.split('\n')[0]!.matchAll(/>\s*["']?([\w./-]+)/g)]
		.map(([, target]) => absolutePath(cwd, target!))
		.filter((path) => /^\/(etc|usr|var|lib|mnt|data|proc)\//.test(path) && !isWorkFile(path));
}

export const writesSystemFile = (typed: TypedCommand): boolean => systemFilesOf(typed).length > 0;

/** Returns true if the command only edits the user's files, and would give the same result on any machine. */
export const isEdit = (typed: TypedCommand): boolean =>
	typed.written.length > 0 &&
	!writesSystemFile(typed) &&
	!/\/dev\/u?random|\$RANDOM/.test(typed.text) &&
	typed.programs.every(({ name, args }) => EDITORS.has(name) && !args.some((word) => /^\/(etc|var|usr)\//.test(word)));

/** Returns true if the program only configures machines or the swarm, and so doesn't depend on a running service. */
export const isPreparation = (program: Program): boolean =>
	program.container === '' &&
	!lineOf(program).includes('/var/lib/docker') &&
	(!program.name.startsWith('docker ') ||
		/^docker run (.* )?(--entrypoint=)?(htpasswd|openssl) /.test(lineOf(program)) ||
		/^docker (swarm|node|(network|secret|config|volume|context) (create|rm))\b/.test(program.name));
