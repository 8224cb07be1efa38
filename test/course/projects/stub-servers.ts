// Runs an exported setup.sh in a real bash. Local folders stand in for the servers, and stub programs log their calls.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished } from 'vitest';
import type { FolderFile } from '../../../src/core/lesson/export/folder/setup.ts';

const REAL =
	'awk base64 bash cat chmod cut dirname fold grep head mkdir rm sed sh sort tail tee touch tr wc xargs yes cp env seq';
const STUBS = 'ssh scp docker ufw apt-get apt-mark systemctl exportfs openssl htpasswd hostname id sleep';
/** A stub program. It fails if its command line equals `FAIL`, or starts with a line of `FAILING`. */
const STUB = String.raw`#!/bin/sh
name=${'$'}{0##*/}
if [ $name = ssh ]; then
	while :; do case $1 in -o) shift 2 ;; -*) shift ;; *) break ;; esac; done
	MACHINE=${'$'}{1#*@}
	shift
fi
case $name in hostname) echo $MACHINE; exit ;; id) echo 0; exit ;; sleep) exit ;; esac
call=$(printf %s "$MACHINE $name $*" | tr '\n' ' ')
printf '\ncall %s\n' "$call" >>$TOP/log
[ "$call" != "$FAIL" ] && [ "any ${'$'}{call#* }" != "$FAIL" ] || { [ $name = ssh ] && exit 255; exit 1; }
IFS='
'
for start in $FAILING; do case $call in "$start"*) exit 1 ;; esac; done
unset IFS
case "$name $*" in
ssh*) cd $TOP/$MACHINE && exec bash -c "${'$'}{*:-bash}" ;;
*'{{.Replicas}}'*) echo 1/1 ;;
*.UpdateStatus* | *.LocalNodeState*) echo "$STATE" ;;
scp*:) for to; do :; done; to=${'$'}{to#*@}; for file; do [ ! -f $file ] || cp $file $TOP/${'$'}{to%:}; done ;;
*ContainerSpec.Image*) echo site:v3@sha256 ;;
'docker node ls -q') echo one; echo two ;;
*'-out '*) ;;
*join-token* | openssl* | htpasswd*) echo word-4711 ;;
esac
case "$name $*" in *-keyout*) touch registry/registry.crt ;; esac
`;
/** Replaces `sleep`, so that the script's polling loops time out without really waiting. */
const START_UP = 'sleep() { SECONDS=$((SECONDS + 100 * $1)); }';
const SUCCESS = /All (services are running|steps are done)/;
/** Matches the script's own read-only queries, which any manager may answer. */
const QUESTION = /docker (swarm join-token -q \w+$|service (ls|inspect --format))/;

export class StubServers {
	private readonly top = mkdtempSync(join(tmpdir(), 'swarmlab-servers-'));

	/** @param failing prefixes of commands that must always fail, such as `srv1 docker rm` */
	constructor(
		folder: readonly FolderFile[],
		private readonly failing: readonly string[] = []
	) {
		const { top } = this;
		onTestFinished(() => rmSync(top, { recursive: true }));
		for (const name of ['bin', 'etc/ufw', 'etc/docker', 'srv1', 'srv2', 'srv3', 'mgr1', 'mgr2', 'mgr3'])
			mkdirSync(join(top, name), { recursive: true });
		for (const path of execFileSync('bash', ['-c', `type -P ${REAL}`], { encoding: 'utf8' })
			.trim()
			.split('\n'))
			symlinkSync(path, join(top, 'bin', path.split('/').at(-1)!));
		for (const name of STUBS.split(' ')) writeFileSync(join(top, 'bin', name), STUB, { mode: 0o755 });
		writeFileSync(join(top, 'start-up'), START_UP);
		for (const { path, text, mode } of folder) {
			mkdirSync(dirname(join(top, 'folder', path)), { recursive: true });
			writeFileSync(join(top, 'folder', path), this.adapted(path, text), { mode });
		}
	}

	/** Fills in the settings, and keeps every path inside the temporary folder. */
	private adapted(path: string, text: string): string {
		if (path === 'settings.sh')
			return text.replace(/^(\w+)=$/gm, (line, name: string) => line + name.split('_').at(-1)!.toLowerCase());
		// Stub these two scripts, because they need real output from their programs. They have their own tests.
		if (/\/(firewall|install-docker)\.sh$/.test(path)) return `set -e\nufw ${path}\n`;
		return text.replace(/(?<![\w/.}!])(?=\/(etc|srv|var|opt|mnt|home|root|tmp)\b)/g, this.top);
	}

	/** @param state what Docker answers when it's asked for the state of an update or of the node */
	run(from = '', fail = '', state = ''): { code: number | null; log: string } {
		const { top } = this;
		writeFileSync(join(top, 'log'), '');
		const env = { PATH: `${top}/bin`, HOME: top, TOP: top, BASH_ENV: `${top}/start-up`, MACHINE: 'laptop' };
		const { status } = spawnSync(`${top}/bin/sh`, ['-c', `umask 022; bash folder/setup.sh ${from} >>log 2>&1`], {
			cwd: top,
			env: { ...env, STATE: state, FAIL: fail, FAILING: this.failing.join('\n') },
			stdio: 'ignore'
		});
		return { code: status, log: readFileSync(join(top, 'log'), 'utf8') };
	}

	/**
	 * Makes each call fail in turn, and returns those after which the script went on.
	 * @param copies how many of the calls that copy files to try, since they're all alike
	 */
	unnoticedFailures(copies = 4): string[] {
		const { code, log } = this.run();
		expect(log.slice(-1000)).toMatch(SUCCESS);
		expect(code).toBe(0);
		const steps = new Map<string, string>();
		let step = '';
		for (const line of log.split('\n')) {
			step = /^\[(\d+)\]/.exec(line)?.[1] ?? step;
			const call = /^call (.*)/.exec(line)?.[1]?.replace(/^\w+/, (machine) => (QUESTION.test(line) ? 'any' : machine));
			if (call === undefined || step === '' || steps.has(call)) continue;
			if (!/ ssh (mkdir -p -- |printf %s )/.test(call) || copies-- > 0) steps.set(call, step);
		}
		console.log(`${steps.size} calls failed in turn`);
		return [...steps]
			.filter(([call, from]) => {
				const { code, log } = this.run(from, call);
				const goesOn = !call.startsWith('any') && log.includes(`\n[${Number(from) + 1}] `);
				return code === 0 || SUCCESS.test(log) || goesOn;
			})
			.map(([call]) => call);
	}

	/** Reads a file's mode and text from a stub server. `path` starts with the server's name, as in `srv1/password.txt`. */
	file(path: string): { mode: string; text: string } {
		const whole = join(this.top, path.replace(/^laptop/, 'folder/work'));
		return { mode: (statSync(whole).mode & 0o777).toString(8), text: readFileSync(whole, 'utf8') };
	}
}
