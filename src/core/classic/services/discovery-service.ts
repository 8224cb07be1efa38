import { serveTcp } from '../../api/tcp/server.ts';
import type { ApiHandler } from '../../api/wire/http.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sim } from '../../sim/sim.ts';
import { ConsulApi } from './consul.ts';
import { etcdApi } from './etcd.ts';
import { hubApi } from './hub.ts';
import { KeyTree, type ServiceName } from './key-tree.ts';
import { zookeeperApi } from './zookeeper.ts';

const PORTS: Readonly<Record<ServiceName, readonly number[]>> = {
	// TLS isn't simulated here, so port 443 serves plain HTTP.
	hub: [80, 443],
	consul: [8500],
	etcd: [2379, 4001],
	zookeeper: [2181]
};

/** A discovery server and its stored keys. It serves requests until the scope passed to `listen` ends. */
export class DiscoveryService {
	private readonly handler: ApiHandler;

	constructor(
		readonly name: ServiceName,
		sim: Sim,
		where: string,
		rng: Rng
	) {
		const keys = new KeyTree(sim, where, name);
		this.handler = {
			hub: () => hubApi(keys, rng),
			consul: () => new ConsulApi(sim, keys, rng).handler,
			etcd: () => etcdApi(sim, keys),
			zookeeper: () => zookeeperApi(sim, keys)
		}[name]();
	}

	listen(host: Host, scope: Scope): void {
		for (const port of PORTS[this.name]) serveTcp(host, port, scope, () => this.handler);
	}
}
