import { ApiError } from '../../api/error.ts';
import type { ContainerTopResponse } from '../../api/wire/container.ts';
import { entryOf } from '../../sim/table.ts';
import { twoDigits } from '../../formats/http/server.ts';
import type { ContainerInstance } from '../runtime/container-instance.ts';

type Row = ContainerInstance['processes'][number] & { rss: number; vsz: number; share: number };
type Column = readonly [title: string, value: (row: Row, nowMs: number) => string];

/** The columns that `ps -o` supports, each with a title and a value getter. Source: man 1 ps (procps). */
const COLUMNS: Readonly<Record<string, Column>> = {
	uid: ['UID', ({ user }) => String(user.uid)],
	// ps runs on the host, so it can't resolve the container's user names.
	user: ['USER', ({ user: { uid } }) => ({ 0: 'root', 65534: 'nobody' })[uid] ?? String(uid)],
	pid: ['PID', ({ pid }) => String(pid)],
	ppid: ['PPID', ({ parent }) => String(parent)],
	c: ['C', () => '0'],
	'%cpu': ['%CPU', () => '0.0'],
	'%mem': ['%MEM', ({ share }) => (Math.floor(1000 * share) / 10).toFixed(1)],
	vsz: ['VSZ', ({ vsz }) => String(vsz)],
	rss: ['RSS', ({ rss }) => String(rss)],
	tty: ['TT', ({ tty }) => (tty ? 'pts/0' : '?')],
	stat: ['STAT', ({ tty }) => (tty ? 'Ss+' : 'Ss')],
	stime: ['STIME', ({ startedMs }) => clock(startedMs)],
	time: ['TIME', () => '00:00:00'],
	etimes: ['ELAPSED', ({ startedMs }, nowMs) => String(Math.trunc((nowMs - startedMs) / 1000))],
	comm: ['COMMAND', ({ argv }) => (argv[0] ?? '').replace(/^.*\//, '')],
	args: ['COMMAND', commandLine],
	cmd: ['CMD', commandLine]
};

/** Alternative column names that `ps -o` accepts. */
const ALIASES: Readonly<Record<string, string>> = {
	euid: 'uid',
	euser: 'user',
	uname: 'user',
	pcpu: '%cpu',
	pmem: '%mem',
	vsize: 'vsz',
	rssize: 'rss',
	tt: 'tty',
	tname: 'tty',
	cputime: 'time',
	ucmd: 'comm',
	command: 'args'
};

/** The columns of `ps -f`, as TITLE=column pairs. */
const FULL_FORMAT = 'UID=user PID=pid PPID=ppid C=c STIME=stime TTY=tty TIME=time CMD=cmd'.split(' ');
const USER_FORMAT =
	'USER=user PID=pid %CPU=%cpu %MEM=%mem VSZ=vsz RSS=rss TTY=tty STAT=stat START=stime TIME=time COMMAND=args'.split(
		' '
	);

/**
 * Lists a container's processes for `docker top`. Source: moby daemon/top_unix.go; errors from Docker 20.10
 * (test/support/data/real-engine).
 * @throws ApiError
 */
export function containerTop(instance: ContainerInstance, psArgs: string, nowMs: number): ContainerTopResponse {
	const { size } = instance.runtime.memory.usage();
	const rows = instance
		.kernelProcesses(false)
		.map(({ rss = 0, vsz = 0 }, i): Row => ({ ...instance.processes[i]!, rss, vsz, share: (1024 * rss) / size }));
	const columns = columnsOf(psArgs);
	if (!columns.some(([title]) => title === 'PID')) throw new ApiError('system', "Couldn't find PID field in ps output");
	return {
		Titles: columns.map(([title]) => title),
		Processes: rows.map((row) => columns.map(([, value]) => value(row, nowMs)))
	};
}

function columnsOf(psArgs: string): Column[] {
	const wanted = customColumns(psArgs);
	if (wanted.length === 0) {
		const listing = /^-?a?ux/.test(psArgs) ? USER_FORMAT : FULL_FORMAT;
		return listing.map((text): Column => {
			const [title = '', name = ''] = text.split('=');
			return [title, COLUMNS[name]![1]];
		});
	}
	return wanted.map((text): Column => {
		const [name = '', title] = text.split('=');
		const column = entryOf(COLUMNS, entryOf(ALIASES, name) ?? name);
		if (!column) throw new ApiError('system', `ps: error: unknown user-defined format specifier "${name}"`);
		return [title ?? column[0], column[1]];
	});
}

/** Returns the columns requested with `-o`, which may be combined with other flags ('-eo pid', 'axo pid'). */
function customColumns(psArgs: string): string[] {
	const wanted: string[] = [];
	const words = psArgs.split(' ').filter((word) => word !== '');
	for (let i = 0; i < words.length; i++) {
		const isValue = i > 0 && words[i - 1]!.startsWith('-') && !words[i]!.startsWith('-');
		const [, list] = isValue ? [] : (/^(?!--)-?[a-np-zA-Z]*o(.*)$/.exec(words[i]!) ?? []);
		if (list === undefined) continue;
		wanted.push(...(list === '' ? (words[++i] ?? '') : list).split(',').filter((name) => name !== ''));
	}
	return wanted;
}

function commandLine({ argv, script }: Row): string {
	return script === undefined ? argv.join(' ') : `/bin/sh ${script}`;
}

function clock(ms: number): string {
	const at = new Date(ms);
	return `${twoDigits(at.getUTCHours())}:${twoDigits(at.getUTCMinutes())}`;
}
