import type { Connection } from '../../sim/net/connection.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { Pipe } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import type { Destination } from './resolve.ts';

/** Creates a connected UDP socket. Each write sends one packet, and closing it doesn't notify the peer. */
export function udpSocket(incoming: Pipe, remote: string, send: (text: string) => void): Connection {
	return {
		local: '',
		remote,
		read: () => incoming.reader.read(),
		poll: () => incoming.reader.poll(),
		*write(text): Process<void> {
			send(text);
			// Advance virtual time, so that an endless sender can't stall the simulation.
			yield* sleep(1);
		},
		close() {}
	};
}

/** Opens a UDP socket to a destination. Reads return end-of-file after a "port unreachable" reply. */
export function openUdp(
	{ machine: { net, hostname } }: Pick<Sys, 'machine'>,
	to: Destination,
	port: number
): Connection {
	const incoming = new Pipe();
	const onReply = (text?: string): void => (text === undefined ? incoming.writer.close() : void incoming.push(text));
	const isBridged = net.find(hostname)?.isListening(`bridge/${to.address}:icmp`);
	return udpSocket(incoming, to.address, (text) => {
		if (isBridged) net.datagram(hostname, hostname, `bridge/${to.address}:udp/${port}`, text, onReply);
		else if (to.machine !== undefined) net.datagram(hostname, to.machine, `udp/${port}`, text, onReply);
	});
}
