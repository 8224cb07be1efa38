import { awk, mawk } from './awk/awk.ts';
import { bash, sh } from './bash.ts';
import { ps as busyboxPs } from './busybox/ps.ts';
import { wget as busyboxWget } from './busybox/wget.ts';
import { cat } from './cat.ts';
import { chmod } from './chmod.ts';
import { chgrp, chown } from './chown.ts';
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
import { mount } from './mount.ts';
import { nano } from './nano/nano.ts';
import { busyboxNc, nc } from './nc.ts';
import { nslookup as busyboxNslookup } from './nslookup.ts';
import { apk } from './packages/apk.ts';
import { apt, aptGet } from './packages/apt.ts';
import { dnf, microdnf, yum } from './packages/dnf.ts';
import { busyboxPing, inetutilsPing, ping } from './ping.ts';
import { printf } from './printf.ts';
import { kill } from './kill.ts';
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
import { stat } from './stat.ts';
import type { ProgramTable } from './table.ts';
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
	busybox: {
		nc: busyboxNc,
		nslookup: busyboxNslookup,
		ping: busyboxPing,
		ps: busyboxPs,
		wget: busyboxWget
	},
	inetutils: { ping: inetutilsPing },
	packageManagers: { apk, apt, 'apt-get': aptGet, dnf, microdnf, yum }
};
