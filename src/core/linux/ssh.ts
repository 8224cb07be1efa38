import { dialThrough } from '../api/tcp/client.ts';
import type { ApiHandler } from '../api/wire/http.ts';
import { toolsModule } from '../programs/tools/lazy.ts';
import type { Host } from '../sim/net/host.ts';
import type { Scope } from '../sim/scope.ts';
import type { MachineApi } from '../sim/sys.ts';

/** Starts a machine's SSH server. The implementation is loaded on the first connection. */
export function listenForSsh(machine: MachineApi, host: Host, scope: Scope): void {
	host.listenBehind('tcp/22', scope, function* (connection) {
		return yield* (yield* toolsModule.load()).serveSsh(machine, connection);
	});
}

/** Connects to a Docker engine through an `ssh://` URL. */
export function dialSsh(machine: MachineApi, url: string): ApiHandler {
	return dialThrough(function* ({ method, path }) {
		const request = `${method[0]! + method.slice(1).toLowerCase()} "http://docker.example.com${path}"`;
		return yield* (yield* toolsModule.load()).dialDocker({ machine }, url, request);
	});
}
