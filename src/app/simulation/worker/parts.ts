import { classicSoftware } from '../../../core/classic/late.ts';
import { allCommands, dockerClient, firstLists, oldClient } from '../../../core/docker/late.ts';
import { containerCode, daemonApi } from '../../../core/engine/daemon/late.ts';
import { publicImages, registrySession } from '../../../core/engine/registry/late.ts';
import { builder } from '../../../core/engine/build/late.ts';
import { composePlugin } from '../../../core/docker/compose-plugin/late.ts';
import { moreTools } from '../../../core/shell/programs/tools/late.ts';
import { jqCode } from '../../../core/shell/programs/jq/late.ts';
import { diagnosticsCode } from '../../../core/world/diagnostics/late.ts';
import { packageCode } from '../../../core/world/packages/late.ts';
import { startsWithUnits, systemdCode } from '../../../core/world/systemd/machine-systemd.ts';
import { viewersCode } from '../../../core/shell/programs/viewers/late.ts';
import { nfsCode } from '../../../core/world/nfs/late.ts';
import { buildPlugin } from '../../../core/docker/build-plugin/late.ts';
import { isHosted } from '../../../core/world/cluster-shape.ts';
import { hostingCode } from '../../../core/world/hosting/late.ts';
import { outsideCode } from '../../../core/world/outside/late.ts';
import { drillCode } from '../../../core/world/swarmlab-program.ts';
import { eraOf } from '../../../core/era/eras.ts';
import { shellParser } from '../../../core/shell/parse.ts';
import { allPrograms } from '../../../core/shell/programs/table.ts';
import type { Late } from '../../../core/sim/late.ts';
import { serviceControl } from '../../../core/swarm/manager/late.ts';
import { swarmMode } from '../../../core/swarm/membership/outsider.ts';
import type { Recording } from '../../../core/world/recording.ts';
import { retried } from '../../ui/loading/retried.ts';
import type { Application } from '../../../core/images/application.ts';
import { APPLICATIONS } from '../../../core/images/table.ts';
import { firewallCode } from '../../../core/world/firewall/late.ts';

type Loader = [Late, () => Promise<unknown>];

const loader = <Part extends object>(part: Late<Part>, load: () => Promise<Part>): Loader => [
	part,
	async () => part.provide(await load())
];

export const FIRST_COMMAND: readonly Late[] = [shellParser, dockerClient, daemonApi, swarmMode];

/** One file is compiled while the next one arrives. They're provided together: once a line has been parsed, all of them are there. */
async function loadFirstCommand(): Promise<void> {
	const [parser, client, swarm, api] = await Promise.all([
		import('unbash').then(({ parse, forEachChild }) => ({ parse, forEachChild })),
		import('../../../core/docker/main.ts'),
		import('../../../core/swarm/membership/membership.ts'),
		import('../../../core/engine/daemon/api.ts')
	]);
	shellParser.provide(parser);
	dockerClient.provide(client);
	swarmMode.provide(swarm);
	daemonApi.provide(api);
}

/** The late parts of the simulation (core/sim/late.ts). Each `import()` is a file of the built page. */
const LOADERS: ReadonlyMap<Late, () => Promise<unknown>> = new Map([
	...FIRST_COMMAND.map((part): Loader => [part, loadFirstCommand]),
	loader(firstLists, () => import('../../../core/docker/commands/first-lists.ts')),
	loader(serviceControl, () => import('../../../core/swarm/manager/control-services.ts')),
	loader(containerCode, () => import('../../../core/engine/container-code.ts')),
	loader(allCommands, () => import('../../../core/docker/commands/tree.ts')),
	loader(allPrograms, () => import('../../../core/shell/programs/all-programs.ts')),
	loader(publicImages, () => import('../../../core/images/catalog/catalog.ts')),
	loader(oldClient, () => import('../../../core/docker/v1.12/main.ts')),
	loader(classicSoftware, () => import('../../../core/classic/software.ts')),
	...Object.entries<Application>(APPLICATIONS).map(([folder, { code }]) =>
		loader(code, () => import(`../../../core/images/${folder}/${folder}-programs.ts`) as Promise<object>)
	),
	loader(registrySession, () => import('../../../core/engine/registry/session.ts')),
	loader(builder, () => import('../../../core/engine/build/builder.ts')),
	loader(composePlugin, () => import('../../../core/docker/compose-plugin/compose.ts')),
	loader(moreTools, () => import('../../../core/shell/programs/tools/more-tools.ts')),
	loader(jqCode, () => import('../../../core/shell/programs/jq/jq.ts')),
	loader(diagnosticsCode, () => import('../../../core/world/diagnostics/diagnostics.ts')),
	loader(packageCode, () => import('../../../core/world/packages/package-programs.ts')),
	loader(systemdCode, () => import('../../../core/world/systemd/systemctl.ts')),
	loader(viewersCode, () => import('../../../core/shell/programs/viewers/viewers.ts')),
	loader(nfsCode, () => import('../../../core/world/nfs/nfs-programs.ts')),
	loader(firewallCode, () => import('../../../core/world/firewall/firewall-programs.ts')),
	loader(buildPlugin, () => import('../../../core/docker/build-plugin/build-command.ts')),
	loader(hostingCode, () => import('../../../core/world/hosting/hosted-net.ts')),
	loader(outsideCode, () => import('../../../core/world/outside/outside.ts')),
	// Its worlds can't wait for a part.
	loader(drillCode, async () => {
		await loadAllButDrill();
		return import('../../../core/drill/command.ts');
	})
]);

/** When the world of this recording needs which parts: before it's made, for its first command, for the usual next ones, and perhaps later. */
export function partsOf({
	era,
	client = era,
	cluster
}: Recording): Record<'start' | 'first' | 'next' | 'rest', readonly Late[]> {
	const hasClassic = cluster.classic !== undefined || cluster.machines.some(({ services = [] }) => services.length > 0);
	// Machines read these when they boot, and a world that's being made can't wait.
	const hasFile = (pattern: RegExp): boolean => cluster.files?.some(({ path }) => pattern.test(path)) ?? false;
	return {
		start: [
			...(hasClassic ? [classicSoftware] : []),
			...(isHosted(cluster) ? [hostingCode] : []),
			...(startsWithUnits(cluster) ? [systemdCode] : []),
			...(hasFile(/^\/etc\/(exports|fstab)/) ? [nfsCode] : []),
			...(hasFile(/^\/etc\/(ufw|iptables)\b/) ? [firewallCode] : []),
			...(cluster.formed ? FIRST_COMMAND : [])
		],
		first: [...FIRST_COMMAND, ...(eraOf(client).commandLine === 'mflag' ? [oldClient] : [])],
		next: [firstLists],
		rest: [allCommands, containerCode, serviceControl, allPrograms, publicImages]
	};
}

export async function loadPart(part: Late): Promise<void> {
	if (!part.isThere) await retried(LOADERS.get(part)!);
}

export async function loadParts(parts: readonly Late[]): Promise<void> {
	await Promise.all(parts.map(loadPart));
}

export const loadAllButDrill = (): Promise<void> => loadParts([...LOADERS.keys()].filter((part) => part !== drillCode));
