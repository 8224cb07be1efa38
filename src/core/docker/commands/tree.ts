import type { CommandTree } from '../help.ts';
import { FIRST_TREE } from './first-tree.ts';
import { SERVICE_COMMANDS } from './service-commands.ts';
import { SWARM_COMMANDS } from './swarm-commands.ts';
import { CONTAINER_COMMANDS } from './container-commands.ts';
import { IMAGE_COMMANDS } from './image-commands.ts';
import { ENGINE_COMMANDS } from './engine-commands.ts';
import { LEFT_OUT } from './left-out.ts';
import { create as contextCreate } from './context/create.ts';
import { inspect as contextInspect } from './context/inspect.ts';
import { ls as contextLs } from './context/ls.ts';
import { rm as contextRm } from './context/rm.ts';
import { show as contextShow } from './context/show.ts';
import { update as contextUpdate } from './context/update.ts';
import { use as contextUse } from './context/use.ts';
import { attach as containerAttach } from './container/attach.ts';
import { cp as containerCp } from './container/cp.ts';
import { commit as containerCommit } from './container/commit.ts';
import { diff as containerDiff } from './container/diff.ts';
import { exportContainer } from './container/export.ts';
import { pause as containerPause } from './container/pause.ts';
import { port as containerPort } from './container/port.ts';
import { prune as containerPrune } from './container/prune.ts';
import { rename as containerRename } from './container/rename.ts';
import { stats as containerStats } from './container/stats.ts';
import { top as containerTop } from './container/top.ts';
import { unpause as containerUnpause } from './container/unpause.ts';
import { update as containerUpdate } from './container/update.ts';
import { wait as containerWait } from './container/wait.ts';
import { history as imageHistory } from './image/history.ts';
import { inspect as imageInspect } from './image/inspect.ts';
import { prune as imagePrune } from './image/prune.ts';
import { importImage } from './image/import.ts';
import { load as imageLoad } from './image/load.ts';
import { save as imageSave } from './image/save.ts';
import { create as volumeCreate } from './volume/create.ts';
import { inspect as volumeInspect } from './volume/inspect.ts';
import { ls as volumeLs } from './volume/ls.ts';
import { prune as volumePrune } from './volume/prune.ts';
import { rm as volumeRm } from './volume/rm.ts';
import { update as volumeUpdate } from './volume/update.ts';
import { df as systemDf } from './system/df.ts';
import { events as systemEvents } from './system/events.ts';
import { prune as systemPrune } from './system/prune.ts';

/** Everything the client of the cobra command line (1.13 and later) knows. */
export const COMMAND_TREE: CommandTree = {
	...FIRST_TREE,
	commands: [
		...FIRST_TREE.commands,
		...SERVICE_COMMANDS,
		...SWARM_COMMANDS,
		...CONTAINER_COMMANDS,
		...IMAGE_COMMANDS,
		...ENGINE_COMMANDS,
		containerAttach,
		containerCp,
		containerCommit,
		containerDiff,
		exportContainer,
		containerPause,
		containerPort,
		containerPrune,
		containerRename,
		containerStats,
		containerTop,
		containerUnpause,
		containerUpdate,
		containerWait,
		imageHistory,
		imageInspect,
		imagePrune,
		importImage,
		imageLoad,
		imageSave,
		volumeCreate,
		volumeInspect,
		volumeLs,
		volumePrune,
		volumeRm,
		volumeUpdate,
		systemDf,
		systemEvents,
		systemPrune,
		contextCreate,
		contextInspect,
		contextLs,
		contextRm,
		contextShow,
		contextUpdate,
		contextUse,
		...LEFT_OUT
	]
};
