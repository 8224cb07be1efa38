import { allRoutes } from '../../core/api/late.ts';
import { tcpSoftware } from '../../core/api/tcp/late.ts';
import { classicSoftware } from '../../core/classic/late.ts';
import {
	allCommands,
	engineCommands,
	imageCommands,
	containerCommands,
	serviceCommands,
	swarmCommands
} from '../../core/docker/commands/late.ts';
import { composeSoftware, dockerClient, oldClient, oldCommands, oldSwarmCommands } from '../../core/docker/late.ts';
import { serviceChange, serviceProgress } from '../../core/docker/commands/service/late.ts';
import { templateSoftware } from '../../core/docker/format/late.ts';
import {
	clusterObjects,
	containerRequests,
	containerSoftware,
	daemonApi,
	imageRequests,
	imageWorkshop,
	taskSoftware
} from '../../core/engine/late.ts';
import { redis } from '../../core/engine/programs/redis/late.ts';
import { publicImages } from '../../core/engine/registry/registry.ts';
import { plainShell, shellLanguage } from '../../core/shell/late.ts';
import { everydayPrograms, networkPrograms, textPrograms, utilities } from '../../core/shell/programs/table.ts';
import type { Late } from '../../core/sim/late.ts';
import { internet } from '../../core/sim/uplink.ts';
import { placeholders, serviceSoftware, swarmMode } from '../../core/swarm/late.ts';
import { machineTools } from '../../core/world/late.ts';
import { loadTwice } from './load-twice.ts';

/** The late parts of the simulation, and how to load each of them. */
const LOADERS = new Map<Late<unknown>, () => Promise<void>>();

function comes<T>(part: Late<T>, load: () => Promise<T>): void {
	let loading: Promise<void> | undefined;
	const once = (): Promise<void> =>
		(loading ??= loadTwice(load).then(
			(value) => part.comesFrom({ value }),
			() => {
				loading = undefined;
				throw new Error(`Couldn't load ${part.name}. Check your connection and reload the page.`);
			}
		));
	LOADERS.set(part, once);
	part.comesFrom({
		fetch: (arrived) => {
			once().then(
				() => arrived(() => part.loaded),
				(error: unknown) =>
					arrived(() => {
						throw error;
					})
			);
		}
	});
}

comes(allCommands, async () => (await import('../../core/docker/commands/tree.ts')).COMMAND_TREE.commands);
comes(engineCommands, async () => (await import('../../core/docker/commands/engine-commands.ts')).ENGINE_COMMANDS);
comes(imageCommands, async () => (await import('../../core/docker/commands/image-commands.ts')).IMAGE_COMMANDS);
comes(
	containerCommands,
	async () => (await import('../../core/docker/commands/container-commands.ts')).CONTAINER_COMMANDS
);
comes(serviceCommands, async () => (await import('../../core/docker/commands/service-commands.ts')).SERVICE_COMMANDS);
comes(swarmCommands, async () => (await import('../../core/docker/commands/swarm-commands.ts')).SWARM_COMMANDS);
comes(allRoutes, async () => (await import('../../core/api/all-routes.ts')).ROUTES);
comes(classicSoftware, async () => (await import('../../core/classic/classic-software.ts')).classic);
comes(clusterObjects, async () => (await import('../../core/engine/cluster/objects.ts')).createObjects);
comes(composeSoftware, async () => (await import('../../core/docker/compose/compose-software.ts')).compose);
comes(containerRequests, async () => (await import('../../core/engine/containers/api.ts')).ContainerApi);
comes(containerSoftware, async () => (await import('../../core/engine/containers/container-software.ts')).CONTAINERS);
comes(daemonApi, async () => (await import('../../core/engine/daemon/api.ts')).createDaemonApi);
comes(dockerClient, async () => (await import('../../core/docker/main.ts')).dockerProgram);
comes(everydayPrograms, async () => (await import('../../core/shell/programs/everyday-programs.ts')).EVERYDAY_PROGRAMS);
comes(imageRequests, () => import('../../core/engine/images/requests.ts'));
comes(imageWorkshop, async () => (await import('../../core/engine/images/workshop.ts')).ImageWorkshop);
comes(internet, async () => (await import('../../core/internet/internet.ts')).internet);
comes(machineTools, async () => (await import('../../core/world/machine-tools.ts')).createMachineTools);
comes(networkPrograms, async () => (await import('../../core/shell/programs/network-programs.ts')).NETWORK_PROGRAMS);
comes(oldClient, async () => (await import('../../core/docker/v1.12/main.ts')).oldDockerProgram);
comes(oldCommands, () => import('../../core/docker/v1.12/tree.ts'));
comes(oldSwarmCommands, async () => (await import('../../core/docker/v1.12/swarm-groups.ts')).SWARM_GROUPS);
comes(placeholders, () => import('../../core/swarm/placeholders.ts'));
comes(plainShell, async () => (await import('../../core/shell/plain-shell.ts')).PLAIN_SHELL);
comes(publicImages, async () => (await import('../../core/engine/public-images/catalog.ts')).publicImages);
comes(redis, async () => (await import('../../core/engine/programs/redis/redis-software.ts')).REDIS);
comes(serviceChange, async () => (await import('../../core/docker/commands/service/spec-update.ts')).changeSpec);
comes(serviceProgress, () => import('../../core/docker/commands/service/progress.ts'));
comes(serviceSoftware, async () => (await import('../../core/swarm/service-software.ts')).SERVICES);
comes(shellLanguage, async () => (await import('../../core/shell/language.ts')).LANGUAGE);
comes(swarmMode, async () => (await import('../../core/swarm/membership/membership.ts')).createSwarm);
comes(taskSoftware, async () => (await import('../../core/engine/tasks/describe.ts')).describeMachine);
comes(tcpSoftware, () => import('../../core/api/tcp/software.ts'));
comes(templateSoftware, () => import('../../core/docker/format/templates.ts'));
comes(textPrograms, async () => (await import('../../core/shell/programs/text-programs.ts')).TEXT_PROGRAMS);
comes(utilities, async () => (await import('../../core/shell/programs/utilities.ts')).UTILITIES);

/** @throws Error when one can't be loaded */
export async function loadParts(parts: Iterable<Late<unknown>>): Promise<void> {
	await Promise.all([...parts].map((part) => LOADERS.get(part)!()));
}

/** For worlds that are lived through at once, where nothing can be waited for. */
export function loadAllParts(): Promise<void> {
	return loadParts(LOADERS.keys());
}
