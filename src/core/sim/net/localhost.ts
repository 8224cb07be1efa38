import type { MachineApi } from '../sys.ts';

/**
 * Returns the listener key of the socket with which dockerd reserves a port of the routing mesh. NAT rules divert IPv4
 * to the mesh, so only IPv6 connections reach this socket.
 */
export const reservationKey = (port: number): string => `lo/dockerd:${port}`;

/**
 * Shows a note if a connection to localhost could hang on a real machine. That depends on the client: curl 8.14 tries
 * ::1 first, and curl 7.88 doesn't. Source: moby issues 23812 (1.12), 31818 and 53091; confirmed with 28.5.
 * Call it once the connection is open, because the note would seem to explain a failure.
 */
export function noteLocalhost({ net, hostname }: Pick<MachineApi, 'net' | 'hostname'>, port: number): void {
	if (net.find(hostname)?.isListening(reservationKey(port)))
		net.sim.notes.show(
			'Swarmlab answers on localhost, but on real Docker, this can hang: many clients try the IPv6 address ::1 first, and the routing mesh only serves IPv4. Use 127.0.0.1 instead.'
		);
}
