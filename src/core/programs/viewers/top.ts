import { formatDate } from '../../shell/format/date-format.ts';
import { kernelOf } from '../common/kernel.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { sleep, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { processTable } from './process-table.ts';

const KEY_POLL_MS = 100;

const count = (n: number, unit: string): string => `${n} ${unit}${n > 1 ? 's' : ''}`;

function upFor(sys: Sys): [days: number, hours: number, minutes: number] {
	const minutes = Math.floor(kernelOf(sys).upMs() / 60_000);
	return [Math.floor(minutes / 1440), Math.floor(minutes / 60) % 24, minutes % 60];
}

function uptimeLine(sys: Sys): string {
	const [days, hours, minutes] = upFor(sys);
	const time = hours > 0 ? `${String(hours).padStart(2)}:${String(minutes).padStart(2, '0')}` : `${minutes} min`;
	const up = `${days > 0 ? `${count(days, 'day')}, ` : ''}${time}`;
	return ` ${formatDate(sys.machine.sim.wallMs, '%T')} up ${up},  ${sys.machine.processes ? 0 : 1} user,  load average: 0.00, 0.00, 0.00`;
}

export const uptime = gnuProgram(
	{
		name: 'uptime',
		short: 'ps',
		long: { pretty: 'p', since: 's' },
		unsimulated: 'V h version',
		help: 'Usage: uptime [options]'
	},
	function* (sys, options) {
		const parts = upFor(sys).flatMap((n, i) => (n > 0 ? [count(n, ['day', 'hour', 'minute'][i]!)] : []));
		const pretty = `up ${parts.join(', ') || '0 minutes'}`;
		const since = formatDate(sys.machine.sim.wallMs - kernelOf(sys).upMs(), '%F %T');
		yield* sys.stdout.write(`${options.has('s') ? since : options.has('p') ? pretty : uptimeLine(sys)}\n`);
		return 0;
	}
);

interface TopView {
	isByMemory: boolean;
	showsCommand: boolean;
	pids: number[];
	users: string[];
	columns: number;
}

/** Imitates `top` of procps. Only the keys q, M, P and c are supported. */
export const top = gnuProgram(
	{ name: 'top', short: 'bcn:d:o:p:u:w:', unsimulated: '1 e E h H i O s S U V', help: 'Usage: top [options]' },
	function* (sys, options) {
		const [rounds, seconds] = [Number(options.value('n') ?? Infinity), Number(options.value('d') ?? 3)];
		if (!(rounds >= 1)) throw new Failure(`bad iterations argument '${options.value('n')!}'`, 1);
		if (!(seconds >= 0)) throw new Failure(`bad delay interval '${options.value('d')!}'`, 1);
		const order = options.value('o') ?? '%CPU';
		if (!/^\+?(%CPU|%MEM|RES)$/.test(order)) throw new Failure(`swarmlab does not simulate -o ${order}`, 1);
		const terminal = options.has('b') ? undefined : sys.terminal(0);
		if (!terminal && !options.has('b')) throw new Failure('failed tty get', 1);
		sys.machine.sim.notes.show("Swarmlab's programs take no processor time, so the load is always 0.");
		const view: TopView = {
			isByMemory: !order.includes('CPU'),
			showsCommand: options.has('c'),
			pids: options.values('p').flatMap((list) => list.split(',').map(Number)),
			users: options.values('u'),
			columns: Number(options.value('w')) || 80
		};
		const restore = terminal?.setRaw();
		try {
			for (let round = 1; ; round++) {
				const lines = yield* screenOf(sys, { ...view, columns: sys.terminal(1)?.columns ?? view.columns });
				if (terminal)
					yield* sys.stdout.write(
						`\x1b[H\x1b[J${lines
							.slice(0, terminal.rows - 1)
							.map((line) => line.slice(0, terminal.columns))
							.join('\r\n')}\r\n`
					);
				else yield* sys.stdout.write(`${round > 1 ? '\n' : ''}${lines.join('\n')}\n`);
				if (round >= rounds) return 0;
				let keys = '';
				for (let ms = 0; keys === '' && ms < Math.max(1, 1000 * seconds); ms += KEY_POLL_MS) {
					yield* sleep(KEY_POLL_MS);
					if (terminal) keys = sys.stdin.poll() ?? '';
				}
				if (keys.includes('q') || keys.includes('\x03')) return 0;
				if (/[MP]/.test(keys)) view.isByMemory = keys.includes('M');
				if (keys.includes('c')) view.showsCommand = !view.showsCommand;
			}
		} finally {
			restore?.();
		}
	}
);

function* screenOf(sys: Sys, view: TopView): Process<string[]> {
	const all = (yield* processTable(sys.machine)).filter(({ pid }) => view.pids.length === 0 || view.pids.includes(pid));
	const rows = all.filter(({ user }) => view.users.length === 0 || view.users.includes(user));
	if (view.isByMemory) rows.sort((a, b) => b.rss - a.rss);
	const { size, used } = kernelOf(sys).memory();
	const mib = (bytes: number): string => (bytes / 2 ** 20).toFixed(1).padStart(8);
	const pad = (value: number | string, width: number): string => String(value).padStart(width);
	const running = all.filter(({ state }) => state.startsWith('R')).length;
	const width = Math.max(79, view.columns - 1);
	return [
		`top -${uptimeLine(sys)}`,
		`Tasks: ${pad(all.length, 3)} total, ${pad(running, 3)} running, ${pad(all.length - running, 3)} sleeping,   0 stopped,   0 zombie`,
		'%Cpu(s):  0.0 us,  0.0 sy,  0.0 ni,100.0 id,  0.0 wa,  0.0 hi,  0.0 si,  0.0 st ',
		`MiB Mem : ${mib(size)} total, ${mib(size - used)} free, ${mib(used)} used, ${mib(0)} buff/cache     `,
		`MiB Swap: ${mib(0)} total, ${mib(0)} free, ${mib(0)} used. ${mib(size - used)} avail Mem `,
		'',
		'    PID USER      PR  NI    VIRT    RES    SHR S  %CPU  %MEM     TIME+ COMMAND',
		...rows.map(({ pid, user, vsz, rss, state, name, command }) => {
			const sizes = `${pad(vsz, 7)} ${pad(rss, 6)} ${pad(0, 6)} ${state[0]!}   0.0 ${pad(((102_400 * rss) / size).toFixed(1), 5)}`;
			const line = `${pad(pid, 7)} ${user.slice(0, 8).padEnd(9)} 20   0 ${sizes}   0:00.00 ${view.showsCommand ? command : name}`;
			return line.length > width ? `${line.slice(0, width - 1)}+` : line;
		})
	];
}
