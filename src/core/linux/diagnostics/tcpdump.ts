import { isInSubnet } from '../../sim/net/ip-address.ts';
import type { ContainerMachine } from '../../engine/runtime/container-machine.ts';
import type { Options } from '../../formats/getopt.ts';
import { kernelOf } from '../../programs/common/kernel.ts';
import { Failure, gnuProgram, type Cli } from '../../programs/common/options.ts';
import type { Tap } from '../../sim/net/packet.ts';
import { self, Signal, sleep, type Process } from '../../sim/process.ts';
import type { NetworkInterface, Program, Sys } from '../../sim/sys.ts';
import type { KernelMachine } from '../kernel.ts';
import { captureFilter } from './capture-filter.ts';
import { framesOf, type Frame, type CapturePoint } from './capture.ts';
import { FrameFormatter } from './frame-formatter.ts';
import { PROBE_MS } from './gossip-lines.ts';

const USAGE = 'Usage: tcpdump [-DlnpqSt] [ -c count ] [ -i interface ] [ -Q in|out|inout ] [ expression ]';
const CLI: Cli = {
	name: 'tcpdump',
	short: 'i:c:Q:s:Z:B:nNlpqStUDvAXxe',
	long: { interface: 'i', direction: 'Q', 'list-interfaces': 'D', 'immediate-mode': 'l', 'snapshot-length': 's' },
	unsimulated: 'w r C G W T F E d h K L y # number count print version',
	wholeUsage: USAGE,
	help: USAGE
};
/**
 * Interval at which captured packets are printed. Up to BUFFER packets are queued in between, and the rest are dropped.
 */
const PRINT_MS = 100;
const BUFFER = 2000;

export function tcpdump(machine: KernelMachine): Program {
	return gnuProgram(CLI, function* (sys, options) {
		const { notes } = machine.sim;
		const container = (sys.machine as Partial<ContainerMachine>).instance;
		const cards = yield* kernelOf(sys).interfaces();
		const devices = devicesOf(cards);
		if (options.has('D')) {
			yield* sys.stdout.write(devices.map((device, i) => `${i + 1}.${device.join(' ')}\n`).join(''));
			return 0;
		}
		const count = options.value('c');
		if (count !== undefined && !(parseInt(count, 10) > 0)) throw new Failure(`invalid packet count ${count}`, 1);
		const direction = options.value('Q') ?? 'inout';
		if (!/^(in|out|inout)$/.test(direction)) throw new Failure(`unknown capture direction \`${direction}'`, 1);
		const asked = options.value('i') ?? '1';
		const card = devices.find(([name], i) => asked === name || asked === String(i + 1))?.[0];
		if (card === undefined) throw new Failure(`${asked}: No such device exists\n(No such device exists)`, 1);
		if (sys.machine.user?.uid || container?.spec.lacks('NET_RAW'))
			throw new Failure(
				`${card}: You don't have permission to perform this capture on that device\n(socket: Operation not permitted)`,
				1
			);
		const matches = captureFilter(options.operands.join(' '), (name) =>
			sys.machine.net.resolve(name, sys.machine.hostname)
		);

		notes.show(
			"Swarmlab's tcpdump shows one line per packet, without its contents. It leaves out DNS, ARP, ICMP errors, image downloads, and most of TCP's acknowledgements and retries."
		);
		const link = card === 'any' ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)';
		yield* sys.stderr.write(
			`${card === 'any' ? 'tcpdump: data link type LINUX_SLL2\n' : ''}tcpdump: ` +
				(options.has('v') ? '' : 'verbose output suppressed, use -v[v]... for full protocol decode\n') +
				`listening on ${card}, link-type ${link}, snapshot length ${Number(options.value('s')) || 262144} bytes\n`
		);
		const view: CapturePoint = {
			interfaces: cards,
			namespace: container?.spec.hostNetwork ? undefined : container?.network.spec.id,
			addressOf: (name) => machine.net.find(name)?.address ?? name
		};
		const isWanted = (frame: Frame): boolean =>
			[frame.card, 'any'].includes(card) && direction.includes(frame.direction) && matches(frame);
		const print = printer(machine, options, card === 'any');
		return yield* capture(machine, sys, { view, isWanted, print, count: count ? parseInt(count, 10) : Infinity });
	});
}

function devicesOf(cards: readonly NetworkInterface[]): (readonly [name: string, about: string])[] {
	return [
		...cards.filter(({ isDown }) => !isDown).map(({ name }) => [name, '[Up, Running, Connected]'] as const),
		['any', '(Pseudo-device that captures on all interfaces) [Up, Running]'],
		['lo', '[Up, Running, Loopback]'],
		...cards.filter(({ isDown }) => isDown).map(({ name }) => [name, '[Up, Disconnected]'] as const)
	];
}

type Captured = Frame & { ms: number };

interface Capture {
	view: CapturePoint;
	isWanted: (frame: Frame) => boolean;
	print: (frames: Captured[]) => Process<string>;
	count: number;
}

function* capture(machine: KernelMachine, sys: Sys, { view, isWanted, print, count }: Capture): Process<number> {
	const waiting: Captured[] = [];
	let [captured, received, dropped] = [0, 0, 0];
	const tap: Tap = (packet, direction) => {
		for (const frame of framesOf(packet, direction, view).filter(isWanted)) {
			received++;
			if (waiting.length < BUFFER) waiting.push({ ...frame, ms: machine.sim.wallMs });
			else dropped++;
		}
	};
	function* flush(): Process<void> {
		const frames = waiting.splice(0, count - captured);
		captured += frames.length;
		if (frames.length > 0) yield* sys.stdout.write(yield* print(frames));
	}
	const proc = yield* self();
	for (const signal of ['SIGINT', 'SIGTERM'] as const) sys.machine.handles?.(proc, signal, true);
	machine.host.taps.add(tap);
	proc.onExit(() => machine.host.taps.delete(tap));
	try {
		for (let ms = 0; captured < count; ms += PRINT_MS) {
			if (ms % PROBE_MS === 0 && view.namespace === undefined) probe(machine, ms / PROBE_MS);
			yield* sleep(PRINT_MS);
			yield* flush();
		}
	} catch (error) {
		if (!(error instanceof Signal) || !/INT|TERM/.test(error.signal)) throw error;
		yield* flush();
		yield* sys.stdout.write('\n');
	} finally {
		machine.host.taps.delete(tap);
	}
	const packets = (n: number): string => `${n} packet${n === 1 ? '' : 's'}`;
	yield* sys.stderr.write(
		`${packets(captured)} captured\n${packets(received)} received by filter\n${packets(dropped)} dropped by kernel\n`
	);
	return 0;
}

/**
 * Triggers gossip probes between this machine and one peer. Real engines probe constantly, but for performance we only
 * do so while tcpdump is running.
 */
function probe({ sim, net, hostname }: KernelMachine, round: number): void {
	const last = sim.trace.daemonLog.findLast(
		({ remark }) => remark.what === 'gossip' && remark.where === hostname
	)?.remark;
	const peer = last?.what === 'gossip' ? last.peers[round % last.peers.length] : undefined;
	if (peer === undefined) return;
	for (const [from, to] of [
		[hostname, peer],
		[peer, hostname]
	] as const) {
		const gossip = net.find(from)?.messageHandlers.get('gossip');
		if (gossip && !gossip.scope.isFrozen) gossip.handler({ type: 'watched' }, to);
	}
}

function printer({ engine, net }: KernelMachine, options: Options, isAny: boolean): Capture['print'] {
	const vnis = new Map<string, string>();
	const vniOf = (address: string): string => [...vnis].find(([subnet]) => isInSubnet(address, subnet))?.[1] ?? '0';
	const nameOf = (address: string): string =>
		address === '127.0.0.1'
			? 'localhost'
			: (net.all().find((host) => host.address === address && !host.isOutside)?.name ?? address);
	const text = new FrameFormatter({
		isBrief: options.has('q'),
		isAbsolute: options.has('S'),
		nameOf: options.has('n') ? undefined : nameOf,
		vniOf
	});
	const stamp = (ms: number, from: number): string =>
		`${new Date(ms).toISOString().slice(from, 23).replace('T', ' ')}000 `;
	let [first, previous] = [0, 0];
	return function* (frames) {
		const isNew = frames.some(({ inner }) => inner && vniOf(inner.destination.address) === '0');
		for (const { IPAM, Options } of isNew && engine.backend ? yield* engine.backend.networks.list() : []) {
			const [subnet, vni] = [IPAM.Config?.[0]?.Subnet, Options?.['com.docker.network.driver.overlay.vxlanid_list']];
			if (subnet && vni) vnis.set(subnet, vni);
		}
		const lines = frames.map(({ ms, ...frame }) => {
			first ||= previous = ms;
			// Timestamp formats, indexed by the number of -t flags.
			const times = [stamp(ms, 11), '', `${(ms / 1000).toFixed(6)} `, ` ${stamp(ms - previous, 11)}`, stamp(ms, 0)];
			previous = ms;
			const where = isAny ? `${frame.card.padEnd(5)} ${frame.direction === 'in' ? 'In ' : 'Out'} ` : '';
			return `${times[options.values('t').length] ?? ` ${stamp(ms - first, 11)}`}${where}${text.format(frame, ms)}\n`;
		});
		return lines.join('');
	};
}
