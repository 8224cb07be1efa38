import type { Host } from '../sim/net/host.ts';
import type { Scope } from '../sim/scope.ts';

/** Makes the swarm's ports appear open to other programs. They accept traffic but never respond. */
export function openPorts(host: Host, scope: Scope, keys: readonly string[]): void {
	for (const key of keys) {
		if (key.startsWith('udp/')) host.onMessage(key, scope, () => {});
		else
			host.listenBehind(key, scope, function* (connection) {
				const text = yield* connection.read();
				if (key === 'tcp/2377' && text?.startsWith('\x16'))
					scope.sim.notes.show(
						"Swarmlab doesn't simulate TLS for other clients on port 2377. A real manager shows this certificate: /var/lib/docker/swarm/certificates/swarm-node.crt"
					);
				return 0;
			});
	}
}
