import { stableHex } from '../../engine/images/reference.ts';
import { isVxlan } from '../../sim/net/packet.ts';
import { SERVICES } from './capture-filter.ts';
import type { Endpoint, Frame } from './capture.ts';

interface FrameStyle {
	/** Print less protocol information (-q). */
	isBrief: boolean;
	/** Print absolute TCP sequence numbers (-S). */
	isAbsolute: boolean;
	/** Resolves an address to a hostname. Undefined if -n disables name resolution. */
	nameOf: ((address: string) => string) | undefined;
	/** Returns the VXLAN ID of the overlay network that contains the address. */
	vniOf(address: string): string;
}

/**
 * Payload sizes for simulated messages that have no size. The TCP and UDP values are from a real heartbeat and a real
 * gossip probe.
 */
const DEFAULT_PAYLOAD_BYTES = { tcp: 87, udp: 110, icmp: 56, esp: 0 };
const HEADER_BYTES = { tcp: 32, udp: 8, icmp: 8, esp: 0 };
/** Combined size of the VXLAN, Ethernet and IP headers of an encapsulated packet. */
const TUNNEL_BYTES = 42;
const MAX_FLOWS = 10_000;

const numberFor = (text: string): number => parseInt(stableHex(text).slice(0, 8), 16);
const flowOf = (card: string, from: Endpoint, to: Endpoint): string =>
	`${card} ${from.address}.${from.port} ${to.address}.${to.port}`;

function payloadOf({ packet: { bytes, flags }, protocol }: Frame): number {
	return bytes ?? (protocol === 'tcp' && flags !== 'P.' ? 0 : DEFAULT_PAYLOAD_BYTES[protocol]);
}

/** Formats frames like tcpdump, tracking the sequence numbers of each flow. */
export class FrameFormatter {
	private readonly sequence = new Map<string, number>();

	constructor(private readonly style: FrameStyle) {}

	format(frame: Frame, now: number): string {
		const { nameOf } = this.style;
		const [from, to] = [frame.source, frame.destination].map(({ address, port }) => {
			const service = nameOf && Object.keys(SERVICES).find((name) => SERVICES[name] === port);
			return `${nameOf?.(address) ?? address}${/tcp|udp/.test(frame.protocol) ? `.${service ?? port}` : ''}`;
		});
		return `IP ${from!} > ${to!}: ${this.content(frame, now)}`;
	}

	private content(frame: Frame, now: number): string {
		const { protocol, source, destination, inner, packet, card } = frame;
		const length = inner ? TUNNEL_BYTES + HEADER_BYTES[inner.protocol] + payloadOf(inner) : payloadOf(frame);
		const between = `${protocol} ${source.address} ${destination.address}`;
		if (protocol === 'esp')
			return `ESP(spi=0x${stableHex(between).slice(0, 8)},seq=0x${this.advance(between, 1).toString(16)}), length ${length + 34}`;
		if (protocol === 'icmp') {
			const id = packet.flow.client.port % 1000;
			return `ICMP echo ${packet.isReply ? 'reply' : 'request'}, id ${id}, seq ${this.advance(card + between, 1)}, length ${length + 8}`;
		}
		if (protocol === 'tcp') return this.style.isBrief ? `tcp ${length}` : this.segment(frame, length, now);
		if (this.style.isBrief || destination.port !== 4789) return `UDP, length ${length}`;
		if (!inner) return 'VXLAN (invalid)';
		return `VXLAN, flags [I] (0x08), vni ${this.style.vniOf(inner.destination.address)}\n${this.format(inner, now)}`;
	}

	private segment({ card, source, destination, packet }: Frame, length: number, now: number): string {
		const { flags = '.' } = packet;
		const isOpening = /[SR]/.test(flags);
		const [own, other] = [
			[source, destination],
			[destination, source]
		].map(([from, to], i) => {
			const first = isOpening || this.style.isAbsolute ? numberFor(flowOf('', from!, to!)) : 0;
			return first + this.advance(flowOf(card, from!, to!), i > 0 ? 0 : length + Number(flags === 'F.'));
		}) as [number, number];
		if (flags === 'R.') return `Flags [R.], seq 0, ack ${other}, win 0, length 0`;
		const clock = ({ address }: Endpoint): number => (numberFor(address) + Math.floor(now)) % 2 ** 32;
		const stamps = `TS val ${clock(source)} ecr ${flags === 'S' ? 0 : clock(destination)}`;
		const options = isOpening
			? `mss ${isVxlan(packet.flow.key) ? 1410 : 1460},sackOK,${stamps},nop,wscale 7`
			: `nop,nop,${stamps}`;
		const seq = flags === '.' ? '' : `, seq ${own - Number(isOpening)}${length > 0 ? `:${own + length}` : ''}`;
		const ack = flags === 'S' ? '' : `, ack ${other}`;
		return `Flags [${flags}]${seq}${ack}, win ${isOpening ? 64240 : 502}, options [${options}], length ${length}`;
	}

	/** Advances a flow's sequence number and returns its previous value. Sequence numbers start at 1. */
	private advance(flow: string, by: number): number {
		if (this.sequence.size > MAX_FLOWS) this.sequence.clear();
		const before = this.sequence.get(flow) ?? 1;
		this.sequence.set(flow, before + by);
		return before;
	}
}
