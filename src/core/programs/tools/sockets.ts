import type { Process } from '../../sim/process.ts';
import type { Socket, Sys } from '../../sim/sys.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import { kernelOf } from '../common/kernel.ts';
import type { Options } from '../../formats/getopt.ts';
import { nameOfPort } from '../../formats/port-names.ts';

/** The long options that ss and netstat share. */
const LONG = { tcp: 't', udp: 'u', listening: 'l', all: 'a', numeric: 'n' };

/** Imitates `ss` of iproute2 6.1. */
export const ss = gnuProgram(
	{
		name: 'ss',
		short: 'tulanpH46',
		long: { ...LONG, processes: 'p', 'no-header': 'H', ipv4: '4', ipv6: '6' },
		unsimulated: 'x w s e o m i r K Z f A unix summary extended',
		help: 'Usage: ss [ OPTIONS ] [ sport = :PORT ]'
	},
	function* (sys, options) {
		const filter = options.operands.join(' ').replace(/[()]/g, '').trim();
		const port = /^(?:sport (?:= |== |eq )?|src ):?(\d+)$/.exec(filter)?.[1];
		if (filter !== '' && port === undefined) throw new Failure(`swarmlab does not simulate the filter ${filter}`, 1);
		const sockets = (yield* selectSockets(sys, options)).filter(
			(socket) => port === undefined || socket.port === Number(port)
		);
		const rows = [
			...(options.has('H')
				? []
				: [['Netid', 'State', 'Recv-Q', 'Send-Q', 'Local Address', 'Port', 'Peer Address', 'Port', 'Process']]),
			...sockets
				.sort((a, b) => b.protocol.localeCompare(a.protocol, 'en'))
				.map(({ protocol, family, port, owner, address: bound }) => {
					const address = { 4: '0.0.0.0', 6: '[::]', both: '*' }[family];
					const users = options.has('p') && owner ? ` users:(("${owner.name}",pid=${owner.pid},fd=${owner.fd}))` : '';
					const [state, queue] = protocol === 'tcp' ? ['LISTEN', '4096'] : ['UNCONN', '0'];
					return [protocol, state, '0', queue, bound ?? address, portName(port, options), address, '*', users];
				})
		];
		const width = (column: number): number => Math.max(...rows.map((row) => row[column]!.length));
		for (const row of rows) {
			const cells = row.map((cell, i) => (i === 4 || i === 6 ? cell.padStart(width(i)) : cell.padEnd(width(i))));
			const first = cells.slice(options.has('t') === options.has('u') ? 0 : 1, 4).join(' ');
			yield* sys.stdout.write(`${first} ${cells[4]}:${cells[5]} ${cells[6]}:${cells[7]}${cells[8]}\n`);
		}
		return 0;
	}
);

/** Imitates `netstat` of net-tools 2.10 and of BusyBox. */
export const netstat = gnuProgram(
	{
		name: 'netstat',
		short: 'tulanp46W',
		long: { ...LONG, program: 'p', programs: 'p', wide: 'W' },
		unsimulated: 'r i g s x w e o c v route interfaces statistics',
		help: 'usage: netstat [-tulanp]'
	},
	function* (sys, options) {
		const sockets = yield* selectSockets(sys, options);
		const which = options.has('a') ? 'servers and established' : options.has('l') ? 'only servers' : 'w/o servers';
		const line = (start: string, local: string, far: string, state: string, program: string): string =>
			`${start} ${local.padEnd(23)} ${far.padEnd(23)} ${state.padEnd(12)}${options.has('p') ? program.slice(0, 19).padEnd(20) : ''}\n`;
		yield* sys.stdout.write(`Active Internet connections (${which})\n`);
		yield* sys.stdout.write(
			line('Proto Recv-Q Send-Q', 'Local Address', 'Foreign Address', 'State', 'PID/Program name')
		);
		for (const { protocol, family, port, owner, address: bound } of sockets.sort((a, b) =>
			a.protocol.localeCompare(b.protocol, 'en')
		)) {
			const name = protocol + (family === 4 || sys.machine.hasBusybox ? '' : '6');
			const address = family === 4 ? '0.0.0.0' : options.has('n') ? '::' : '[::]';
			const [state, program] = [protocol === 'tcp' ? 'LISTEN' : '', owner ? `${owner.pid}/${owner.name}` : '-'];
			yield* sys.stdout.write(
				line(
					`${name.padEnd(5)}      0      0`,
					`${bound ?? address}:${portName(port, options)}`,
					`${address}:*`,
					state,
					program
				)
			);
		}
		return 0;
	}
);

/** Returns the listening sockets that match the options, with IPv4 sockets first. */
function* selectSockets(sys: Sys, options: Options): Process<Socket[]> {
	if (!options.has('l'))
		sys.machine.sim.notes.show(
			'Swarmlab only lists the ports that are listening in ss and netstat, not the connections. Add -l to see them.'
		);
	if (!options.has('l') && !options.has('a')) return [];
	const wants = (own: string, other: string): boolean => options.has(own) || !options.has(other);
	return (yield* kernelOf(sys).sockets())
		.filter(({ protocol }) => (protocol === 'tcp' ? wants('t', 'u') : wants('u', 't')))
		.filter(({ family }) => (family === 4 ? wants('4', '6') : wants('6', '4')))
		.sort((a, b) => Number(a.family !== 4) - Number(b.family !== 4));
}

function portName(port: number, options: Options): string {
	return (options.has('n') ? undefined : nameOfPort(port)) ?? String(port);
}
