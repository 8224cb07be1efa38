import { awk, mawk } from './awk/awk.ts';
import { bash, sh } from './system/bash.ts';
import { ps as busyboxPs } from './system/busybox-ps.ts';
import { wget as busyboxWget } from './http/busybox-wget.ts';
import { cat } from './text/cat.ts';
import { chmod } from './files/chmod.ts';
import { chgrp, chown } from './files/chown.ts';
import { cp, mv } from './files/cp.ts';
import { curl } from './http/curl.ts';
import { cut } from './text/cut.ts';
import { date } from './system/date.ts';
import { mkdir, pwd, rmdir } from './files/directories.ts';
import { bindNslookup, dig, host } from './network/dns-tools.ts';
import { echo } from './text/echo.ts';
import { env, printenv, sudo } from './system/env.ts';
import { getent } from './network/getent.ts';
import { egrep, fgrep, grep } from './text/grep.ts';
import { head } from './text/head.ts';
import { nl, rev, shuf, tac } from './text/lines.ts';
import { ln, readlink, realpath } from './files/links.ts';
import { ls } from './files/ls.ts';
import { mount } from './files/mount.ts';
import { nano } from './nano/nano.ts';
import { busyboxNc, nc } from './network/nc.ts';
import { nslookup as busyboxNslookup } from './network/nslookup.ts';
import { apk } from './packages/apk.ts';
import { apt, aptGet } from './packages/apt.ts';
import { dnf, microdnf, yum } from './packages/dnf.ts';
import { busyboxPing, inetutilsPing, ping } from './network/ping.ts';
import { printf } from './text/printf.ts';
import { kill } from './system/kill.ts';
import { rm } from './files/rm.ts';
import { sed } from './sed/sed.ts';
import { seq } from './text/seq.ts';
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
} from './system/small-programs.ts';
import { sleep } from './system/sleep.ts';
import { sort } from './text/sort.ts';
import { stat } from './files/stat.ts';
import type { ProgramTable } from './table.ts';
import { tail } from './text/tail.ts';
import { tar } from './files/tar.ts';
import { tee } from './text/tee.ts';
import { telnet } from './network/telnet.ts';
import { stty, tput } from './system/stty-tput.ts';
import { testProgram } from './system/test.ts';
import { timeout } from './system/timeout.ts';
import { touch } from './files/touch.ts';
import { tr } from './text/tr.ts';
import { uniq } from './text/uniq.ts';
import { watch } from './system/watch.ts';
import { wc } from './text/wc.ts';
import { wget } from './http/wget.ts';
import { xargs } from './system/xargs.ts';

/** The implementations of the programs named in table.ts. */
export const PROGRAMS: ProgramTable = {
	usual: {
		awk,
		basename,
		bash,
		cat,
		chgrp,
		chmod,
		chown,
		clear,
		cp,
		curl,
		cut,
		date,
		dig,
		dirname,
		echo,
		egrep,
		env,
		false: falseProgram,
		fgrep,
		getent,
		grep,
		head,
		host,
		hostname,
		id,
		kill,
		ln,
		ls,
		mawk,
		mkdir,
		mount,
		mv,
		nano,
		nc,
		nl,
		nproc,
		nslookup: bindNslookup,
		ping,
		printenv,
		printf,
		pwd,
		readlink,
		realpath,
		rev,
		rm,
		rmdir,
		sed,
		seq,
		sh,
		shuf,
		sleep,
		sort,
		stat,
		stty,
		sudo,
		tac,
		tail,
		tar,
		tee,
		telnet,
		timeout,
		touch,
		tput,
		tr,
		true: trueProgram,
		uname,
		uniq,
		watch,
		wc,
		wget,
		which,
		whoami,
		xargs,
		yes
	},
	conditions: { '[': testProgram('['), test: testProgram('test') },
	busybox: {
		'[[': testProgram('[['),
		nc: busyboxNc,
		nslookup: busyboxNslookup,
		ping: busyboxPing,
		ps: busyboxPs,
		wget: busyboxWget
	},
	inetutils: { ping: inetutilsPing },
	packageManagers: { apk, apt, 'apt-get': aptGet, dnf, microdnf, yum }
};
