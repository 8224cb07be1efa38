import { ROUTES } from '../api/all-routes.ts';
import { allRoutes } from '../api/late.ts';
import { tcpSoftware } from '../api/tcp/late.ts';
import * as tcp from '../api/tcp/software.ts';
import { classic } from '../classic/classic-software.ts';
import { classicSoftware } from '../classic/late.ts';
import { serviceChange, serviceProgress } from '../docker/commands/service/late.ts';
import * as progress from '../docker/commands/service/progress.ts';
import { changeSpec } from '../docker/commands/service/spec-update.ts';
import { ENGINE_COMMANDS } from '../docker/commands/engine-commands.ts';
import { IMAGE_COMMANDS } from '../docker/commands/image-commands.ts';
import { CONTAINER_COMMANDS } from '../docker/commands/container-commands.ts';
import { SERVICE_COMMANDS } from '../docker/commands/service-commands.ts';
import { SWARM_COMMANDS } from '../docker/commands/swarm-commands.ts';
import { COMMAND_TREE } from '../docker/commands/tree.ts';
import { compose } from '../docker/compose/compose-software.ts';
import {
	allCommands,
	engineCommands,
	imageCommands,
	containerCommands,
	serviceCommands,
	swarmCommands
} from '../docker/commands/late.ts';
import { composeSoftware, dockerClient, oldClient, oldCommands, oldSwarmCommands } from '../docker/late.ts';
import { dockerProgram } from '../docker/main.ts';
import { templateSoftware } from '../docker/format/late.ts';
import * as templates from '../docker/format/templates.ts';
import { oldDockerProgram } from '../docker/v1.12/main.ts';
import { SWARM_GROUPS } from '../docker/v1.12/swarm-groups.ts';
import * as oldTree from '../docker/v1.12/tree.ts';
import { createObjects } from '../engine/cluster/objects.ts';
import { CONTAINERS } from '../engine/containers/container-software.ts';
import { ContainerApi } from '../engine/containers/api.ts';
import { ImageWorkshop } from '../engine/images/workshop.ts';
import { createDaemonApi } from '../engine/daemon/api.ts';
import * as images from '../engine/images/requests.ts';
import type { ImageSource } from '../engine/images/source.ts';
import {
	clusterObjects,
	containerRequests,
	containerSoftware,
	daemonApi,
	imageRequests,
	imageWorkshop,
	taskSoftware
} from '../engine/late.ts';
import { redis } from '../engine/programs/redis/late.ts';
import { REDIS } from '../engine/programs/redis/redis-software.ts';
import { publicImages as imagesThemselves } from '../engine/public-images/catalog.ts';
import { publicImages } from '../engine/registry/registry.ts';
import { describeMachine } from '../engine/tasks/describe.ts';
import { internet as internetItself } from '../internet/internet.ts';
import { LANGUAGE } from '../shell/language.ts';
import { plainShell, shellLanguage } from '../shell/late.ts';
import { PLAIN_SHELL } from '../shell/plain-shell.ts';
import { EVERYDAY_PROGRAMS } from '../shell/programs/everyday-programs.ts';
import { NETWORK_PROGRAMS } from '../shell/programs/network-programs.ts';
import { everydayPrograms, networkPrograms, textPrograms, utilities } from '../shell/programs/table.ts';
import { TEXT_PROGRAMS } from '../shell/programs/text-programs.ts';
import { UTILITIES } from '../shell/programs/utilities.ts';
import { internet } from '../sim/uplink.ts';
import { placeholders, serviceSoftware, swarmMode } from '../swarm/late.ts';
import { createSwarm } from '../swarm/membership/membership.ts';
import { SERVICES } from '../swarm/service-software.ts';
import { checkPlaceholders, expandContainerSpec, expandPayload, PlaceholderError } from '../swarm/placeholders.ts';
import { machineTools } from './late.ts';
import { createMachineTools } from './machine-tools.ts';
import type { Recording } from './recording.ts';
import { World } from './world.ts';

/** Every late part is there, for those who need not count bytes: programs in Node, and tests. */
allCommands.comesFrom({ value: COMMAND_TREE.commands });
engineCommands.comesFrom({ value: ENGINE_COMMANDS });
imageCommands.comesFrom({ value: IMAGE_COMMANDS });
containerCommands.comesFrom({ value: CONTAINER_COMMANDS });
serviceCommands.comesFrom({ value: SERVICE_COMMANDS });
swarmCommands.comesFrom({ value: SWARM_COMMANDS });
allRoutes.comesFrom({ value: ROUTES });
classicSoftware.comesFrom({ value: classic });
clusterObjects.comesFrom({ value: createObjects });
composeSoftware.comesFrom({ value: compose });
containerRequests.comesFrom({ value: ContainerApi });
containerSoftware.comesFrom({ value: CONTAINERS });
daemonApi.comesFrom({ value: createDaemonApi });
dockerClient.comesFrom({ value: dockerProgram });
everydayPrograms.comesFrom({ value: EVERYDAY_PROGRAMS });
imageRequests.comesFrom({ value: images });
imageWorkshop.comesFrom({ value: ImageWorkshop });
internet.comesFrom({ value: internetItself });
machineTools.comesFrom({ value: createMachineTools });
networkPrograms.comesFrom({ value: NETWORK_PROGRAMS });
oldClient.comesFrom({ value: oldDockerProgram });
oldCommands.comesFrom({ value: oldTree });
oldSwarmCommands.comesFrom({ value: SWARM_GROUPS });
placeholders.comesFrom({ value: { checkPlaceholders, expandContainerSpec, expandPayload, PlaceholderError } });
plainShell.comesFrom({ value: PLAIN_SHELL });
publicImages.comesFrom({ value: imagesThemselves });
redis.comesFrom({ value: REDIS });
serviceChange.comesFrom({ value: changeSpec });
serviceProgress.comesFrom({ value: progress });
serviceSoftware.comesFrom({ value: SERVICES });
shellLanguage.comesFrom({ value: LANGUAGE });
swarmMode.comesFrom({ value: createSwarm });
taskSoftware.comesFrom({ value: describeMachine });
tcpSoftware.comesFrom({ value: tcp });
templateSoftware.comesFrom({ value: templates });
textPrograms.comesFrom({ value: TEXT_PROGRAMS });
utilities.comesFrom({ value: UTILITIES });

/** A world where nothing has to be fetched. */
export function wholeWorld(recording: Recording, sources?: readonly ImageSource[]): World {
	return new World(recording, sources);
}
