import type { Program } from '../../sim/sys.ts';
import { awk, mawk } from './awk/awk.ts';
import { bash, sh } from './bash.ts';
import { ip as busyboxIp } from './busybox/ip.ts';
import { ps as busyboxPs } from './busybox/ps.ts';
import { wget as busyboxWget } from './busybox/wget.ts';
import { cat } from './cat.ts';
import { chmod } from './chmod.ts';
import { cp, mv } from './cp.ts';
import { curl } from './curl.ts';
import { cut } from './cut.ts';
import { date } from './date.ts';
import { mkdir, pwd, rmdir } from './directories.ts';
import { bindNslookup, dig, host } from './dns-tools.ts';
import { echo } from './echo.ts';
import { env, printenv, sudo } from './env.ts';
import { getent } from './getent.ts';
import { egrep, fgrep, grep } from './grep.ts';
import { head } from './head.ts';
import { nl, rev, shuf, tac } from './lines.ts';
import { ln, readlink, realpath } from './links.ts';
import { ls } from './ls.ts';
import { nano } from './nano/nano.ts';
import { busyboxNc, nc } from './nc.ts';
import { nslookup as busyboxNslookup } from './nslookup.ts';
import { apk } from './packages/apk.ts';
import { apt, aptGet } from './packages/apt.ts';
import { dnf, microdnf, yum } from './packages/dnf.ts';
import { busyboxPing, inetutilsPing, ping } from './ping.ts';
import { printf } from './printf.ts';
import { kill, pkill, ps } from './ps.ts';
import { rm } from './rm.ts';
import { sed } from './sed/sed.ts';
import { seq } from './seq.ts';
import {
	basename,
	clear,
	dirname,
	falseProgram,
	hostname,
	id,
	nproc,
	trueProgram,
	uname,
	which,
	whoami,
	yes
} from './simple.ts';
import { sleep } from './sleep.ts';
import { sort } from './sort.ts';
import { tail } from './tail.ts';
import { tar } from './tar.ts';
import { tee } from './tee.ts';
import { telnet } from './telnet.ts';
import { stty, tput } from './terminal-size.ts';
import { timeout } from './timeout.ts';
import { touch } from './touch.ts';
import { tr } from './tr.ts';
import { uniq } from './uniq.ts';
import { watch } from './watch.ts';
import { wc } from './wc.ts';
import { wget } from './wget.ts';
import { xargs } from './xargs.ts';

/** Every program of this folder, for a machine's table. */
export const shellPrograms = programs({
	basename: () => basename,
	bash: () => bash,
	cat: () => cat,
	clear: () => clear,
	curl: () => curl,
	dirname: () => dirname,
	echo: () => echo,
	false: () => falseProgram,
	head: () => head,
	hostname: () => hostname,
	id: () => id,
	ls: () => ls,
	nproc: () => nproc,
	sh: () => sh,
	sleep: () => sleep,
	true: () => trueProgram,
	uname: () => uname,
	which: () => which,
	whoami: () => whoami,
	yes: () => yes,
	chmod: () => chmod,
	cp: () => cp,
	cut: () => cut,
	date: () => date,
	egrep: () => egrep,
	env: () => env,
	fgrep: () => fgrep,
	grep: () => grep,
	kill: () => kill,
	ln: () => ln,
	mkdir: () => mkdir,
	mv: () => mv,
	nl: () => nl,
	ping: () => ping,
	pkill: () => pkill,
	printenv: () => printenv,
	printf: () => printf,
	ps: () => ps,
	pwd: () => pwd,
	readlink: () => readlink,
	realpath: () => realpath,
	rev: () => rev,
	rm: () => rm,
	rmdir: () => rmdir,
	seq: () => seq,
	shuf: () => shuf,
	sort: () => sort,
	sudo: () => sudo,
	tac: () => tac,
	tail: () => tail,
	tar: () => tar,
	tee: () => tee,
	timeout: () => timeout,
	touch: () => touch,
	tr: () => tr,
	uniq: () => uniq,
	watch: () => watch,
	wc: () => wc,
	xargs: () => xargs,
	awk: () => awk,
	mawk: () => mawk,
	nano: () => nano,
	sed: () => sed,
	stty: () => stty,
	tput: () => tput,
	dig: () => dig,
	getent: () => getent,
	host: () => host,
	nc: () => nc,
	nslookup: () => bindNslookup,
	telnet: () => telnet,
	wget: () => wget
});

/** Commands of images with busybox (alpine, busybox) that differ from Debian's. */
export const busyboxPrograms = programs({
	ping: () => busyboxPing,
	ps: () => busyboxPs,
	ip: () => busyboxIp,
	nc: () => busyboxNc,
	nslookup: () => busyboxNslookup,
	wget: () => busyboxWget
});

/** Commands of slim Debian images that differ from those of machines. */
export const inetutils = programs({ ping: () => inetutilsPing });

/** Each of them only exists in some systems. */
export const packageManagers = programs({
	apk: () => apk,
	apt: () => apt,
	'apt-get': () => aptGet,
	dnf: () => dnf,
	microdnf: () => microdnf,
	yum: () => yum
});

/** A machine only needs the names. Each program is read when it's run. */
function programs(byName: Readonly<Record<string, () => Program>>): readonly Program[] {
	return Object.entries(byName).map(([name, read]) => ({
		name,
		*run(sys) {
			return yield* read().run(sys);
		}
	}));
}
