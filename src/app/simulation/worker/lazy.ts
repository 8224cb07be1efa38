import { LAZY_MODULES } from '../../../common/lazy-modules.ts';
import { classicSoftware } from '../../../core/classic/lazy.ts';
import { allCommands, dockerClient, firstLists, oldClient } from '../../../core/docker/lazy.ts';
import { containerModule, daemonApi } from '../../../core/engine/daemon/lazy.ts';
import { publicImages } from '../../../core/engine/registry/lazy.ts';
import { eraOf } from '../../../core/era/eras.ts';
import { shellParser } from '../../../core/shell/interpreter/parse.ts';
import { allPrograms } from '../../../core/programs/table.ts';
import type { LazyModule } from '../../../core/sim/lazy.ts';
import { serviceControl } from '../../../core/swarm/manager/controlapi/lazy.ts';
import { swarmMode } from '../../../core/swarm/membership/lazy-swarm.ts';
import { isHosted } from '../../../core/world/cluster-shape.ts';
import { firewallModule } from '../../../core/linux/firewall/lazy.ts';
import { hostingModule } from '../../../core/world/hosting/lazy.ts';
import { nfsModule } from '../../../core/linux/nfs/lazy.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { drillModule } from '../../../core/world/swarmlab-program.ts';
import { startsWithUnits, systemdModule } from '../../../core/linux/systemd/machine-systemd.ts';
import { withRetry } from '../../ui/loading/retry.ts';

export const FIRST_COMMAND: readonly LazyModule[] = [shellParser, dockerClient, daemonApi, swarmMode];

async function importAndProvide(module: LazyModule): Promise<void> {
	// The drill creates its own worlds, which can't pause for a missing module.
	if (module === drillModule) await loadAllButDrill();
	// The service commands have a file of their own, which would otherwise be requested last, once the tree has arrived.
	if (module === allCommands) import('../../../core/docker/commands/service/create.ts').catch(() => {});
	// The first command's modules download in parallel and are provided together, so a parsed line can use all of them.
	const group = FIRST_COMMAND.includes(module) ? FIRST_COMMAND : [module];
	const imported = await Promise.all(group.map((member) => LAZY_MODULES.get(member)!()));
	group.forEach((member, index) => member.provide(imported[index]!));
}

/**
 * Groups the lazy modules that a recording needs by when they're needed: to create the world (`start`), for the first
 * command (`first`), for typical next commands (`next`), and possibly later (`rest`).
 */
export function modulesOf({
	era,
	client = era,
	cluster
}: Recording): Record<'start' | 'first' | 'next' | 'rest', readonly LazyModule[]> {
	const hasClassic = cluster.classic !== undefined || cluster.machines.some(({ services = [] }) => services.length > 0);
	// Machines read some configuration files at boot, so the modules for those files must be loaded before the world is
	// created.
	const hasFile = (pattern: RegExp): boolean => cluster.files?.some(({ path }) => pattern.test(path)) ?? false;
	return {
		start: [
			...(hasClassic ? [classicSoftware] : []),
			...(isHosted(cluster) ? [hostingModule] : []),
			...(startsWithUnits(cluster) ? [systemdModule] : []),
			...(hasFile(/^\/etc\/(exports|fstab)/) ? [nfsModule] : []),
			...(hasFile(/^\/etc\/(ufw|iptables)\b/) ? [firewallModule] : []),
			...(cluster.formed ? FIRST_COMMAND : [])
		],
		first: [...FIRST_COMMAND, ...(eraOf(client).commandLine === 'mflag' ? [oldClient] : [])],
		next: [firstLists],
		rest: [allCommands, containerModule, serviceControl, allPrograms, publicImages]
	};
}

export async function loadModule(module: LazyModule): Promise<void> {
	if (!module.isLoaded) await withRetry(() => importAndProvide(module));
}

export async function loadModules(modules: readonly LazyModule[]): Promise<void> {
	await Promise.all(modules.map(loadModule));
}

export const loadAllButDrill = (): Promise<void> =>
	loadModules([...LAZY_MODULES.keys()].filter((module) => module !== drillModule));
