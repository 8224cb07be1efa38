import { classicSoftware } from '../core/classic/lazy.ts';
import { buildPlugin } from '../core/docker/build-plugin/lazy.ts';
import { composePlugin } from '../core/docker/compose-plugin/lazy.ts';
import { allCommands, dockerClient, firstLists, oldClient } from '../core/docker/lazy.ts';
import { builder } from '../core/engine/build/lazy.ts';
import { containerModule, daemonApi } from '../core/engine/daemon/lazy.ts';
import { publicImages, registrySession } from '../core/engine/registry/lazy.ts';
import { APPLICATIONS } from '../core/images/table.ts';
import { shellParser } from '../core/shell/interpreter/parse.ts';
import { socketPathsModule } from '../core/shell/interpreter/socket-paths.ts';
import { jqModule } from '../core/programs/jq/lazy.ts';
import { allPrograms } from '../core/programs/table.ts';
import { toolsModule } from '../core/programs/tools/lazy.ts';
import { viewersModule } from '../core/programs/viewers/lazy.ts';
import type { LazyModule } from '../core/sim/lazy.ts';
import { serviceControl } from '../core/swarm/manager/controlapi/lazy.ts';
import { swarmMode } from '../core/swarm/membership/lazy-swarm.ts';
import { diagnosticsModule } from '../core/linux/diagnostics/lazy.ts';
import { firewallModule } from '../core/linux/firewall/lazy.ts';
import { hostingModule } from '../core/world/hosting/lazy.ts';
import { nfsModule } from '../core/linux/nfs/lazy.ts';
import { outsideModule } from '../core/world/outside/lazy.ts';
import { packageModule } from '../core/linux/packages/lazy.ts';
import { drillModule } from '../core/world/swarmlab-program.ts';
import { systemdModule } from '../core/linux/systemd/machine-systemd.ts';

/** Pairs a lazy module with its import, so that the compiler checks that their types match. */
const entry = <Exports extends object>(
	module: LazyModule<Exports>,
	load: () => Promise<Exports>
): [LazyModule, () => Promise<object>] => [module, load];

/**
 * All lazy modules of the simulation, each with the function that imports it. The worker loads them on demand.
 * After changing this list, run `npm run fix` to regenerate eager-world.ts, which imports them statically.
 */
export const LAZY_MODULES: ReadonlyMap<LazyModule, () => Promise<object>> = new Map([
	entry(shellParser, () => import('unbash').then(({ parse, forEachChild }) => ({ parse, forEachChild }))),
	entry(dockerClient, () => import('../core/docker/main.ts')),
	entry(swarmMode, () => import('../core/swarm/membership/membership.ts')),
	entry(daemonApi, () => import('../core/engine/daemon/api.ts')),
	entry(firstLists, () => import('../core/docker/commands/first-lists.ts')),
	entry(serviceControl, () => import('../core/swarm/manager/controlapi/control-services.ts')),
	entry(containerModule, () => import('../core/engine/container-code.ts')),
	entry(allCommands, () => import('../core/docker/commands/tree.ts')),
	entry(allPrograms, () => import('../core/programs/all-programs.ts')),
	entry(publicImages, () => import('../core/images/catalog/catalog.ts')),
	entry(oldClient, () => import('../core/docker/v1.12/main.ts')),
	entry(classicSoftware, () => import('../core/classic/software.ts')),
	entry(registrySession, () => import('../core/engine/registry/session.ts')),
	entry(builder, () => import('../core/engine/build/builder.ts')),
	entry(composePlugin, () => import('../core/docker/compose-plugin/compose.ts')),
	entry(toolsModule, () => import('../core/programs/tools/more-tools.ts')),
	entry(socketPathsModule, () => import('../core/programs/tools/more-tools.ts')),
	entry(jqModule, () => import('../core/programs/jq/jq.ts')),
	entry(diagnosticsModule, () => import('../core/linux/diagnostics/diagnostics.ts')),
	entry(packageModule, () => import('../core/linux/packages/package-programs.ts')),
	entry(systemdModule, () => import('../core/linux/systemd/systemctl.ts')),
	entry(viewersModule, () => import('../core/programs/viewers/viewers.ts')),
	entry(nfsModule, () => import('../core/linux/nfs/nfs-programs.ts')),
	entry(firewallModule, () => import('../core/linux/firewall/firewall-programs.ts')),
	entry(buildPlugin, () => import('../core/docker/build-plugin/build-command.ts')),
	entry(hostingModule, () => import('../core/world/hosting/hosted-net.ts')),
	entry(outsideModule, () => import('../core/world/outside/outside.ts')),
	entry(drillModule, () => import('../core/drill/command.ts')),
	entry(APPLICATIONS.haproxy.code, () => import('../core/images/haproxy/haproxy-programs.ts')),
	entry(APPLICATIONS.httpd.code, () => import('../core/images/httpd/httpd-programs.ts')),
	entry(APPLICATIONS.mongo.code, () => import('../core/images/mongo/mongo-programs.ts')),
	entry(APPLICATIONS.mysql.code, () => import('../core/images/mysql/mysql-programs.ts')),
	entry(APPLICATIONS.nginx.code, () => import('../core/images/nginx/nginx-programs.ts')),
	entry(APPLICATIONS.postgres.code, () => import('../core/images/postgres/postgres-programs.ts')),
	entry(APPLICATIONS.rabbitmq.code, () => import('../core/images/rabbitmq/rabbitmq-programs.ts')),
	entry(APPLICATIONS.redis.code, () => import('../core/images/redis/redis-programs.ts')),
	entry(APPLICATIONS.registry.code, () => import('../core/images/registry/registry-programs.ts')),
	entry(APPLICATIONS.scripted.code, () => import('../core/images/scripted/scripted-programs.ts')),
	entry(APPLICATIONS.traefik.code, () => import('../core/images/traefik/traefik-programs.ts')),
	entry(APPLICATIONS['tu-demo'].code, () => import('../core/images/tu-demo/tu-demo-programs.ts')),
	entry(APPLICATIONS.visualizer.code, () => import('../core/images/visualizer/visualizer-programs.ts')),
	entry(APPLICATIONS.voting.code, () => import('../core/images/voting/voting-programs.ts')),
	entry(APPLICATIONS.whoami.code, () => import('../core/images/whoami/whoami-programs.ts')),
	entry(APPLICATIONS.wordpress.code, () => import('../core/images/wordpress/wordpress-programs.ts'))
]);
