import type { CommandTree } from '../help.ts';
import { create as configCreate } from './config/create.ts';
import { inspect as configInspect } from './config/inspect.ts';
import { ls as configLs } from './config/ls.ts';
import { rm as configRm } from './config/rm.ts';
import { attach as containerAttach } from './container/attach.ts';
import { commit as containerCommit } from './container/commit.ts';
import { cp as containerCp } from './container/cp.ts';
import { create as containerCreate } from './container/create.ts';
import { diff as containerDiff } from './container/diff.ts';
import { exec as containerExec } from './container/exec.ts';
import { exportContainer } from './container/export.ts';
import { inspect as containerInspect } from './container/inspect.ts';
import { kill as containerKill } from './container/kill.ts';
import { logs as containerLogs } from './container/logs.ts';
import { ls as containerLs } from './container/ls.ts';
import { pause as containerPause } from './container/pause.ts';
import { port as containerPort } from './container/port.ts';
import { prune as containerPrune } from './container/prune.ts';
import { rename as containerRename } from './container/rename.ts';
import { restart as containerRestart } from './container/restart.ts';
import { rm as containerRm } from './container/rm.ts';
import { run as containerRun } from './container/run.ts';
import { start as containerStart } from './container/start.ts';
import { stats as containerStats } from './container/stats.ts';
import { stop as containerStop } from './container/stop.ts';
import { top as containerTop } from './container/top.ts';
import { unpause as containerUnpause } from './container/unpause.ts';
import { update as containerUpdate } from './container/update.ts';
import { wait as containerWait } from './container/wait.ts';
import { create as contextCreate } from './context/create.ts';
import { inspect as contextInspect } from './context/inspect.ts';
import { ls as contextLs } from './context/ls.ts';
import { rm as contextRm } from './context/rm.ts';
import { show as contextShow } from './context/show.ts';
import { update as contextUpdate } from './context/update.ts';
import { use as contextUse } from './context/use.ts';
import { FIRST_LISTS } from './first-lists.ts';
import { FIRST_COMMANDS } from './first-commands.ts';
import { BUILD_COMMANDS } from './image/build.ts';
import { history as imageHistory } from './image/history.ts';
import { importImage } from './image/import.ts';
import { inspect as imageInspect } from './image/inspect.ts';
import { load as imageLoad } from './image/load.ts';
import { ls as imageLs } from './image/ls.ts';
import { prune as imagePrune } from './image/prune.ts';
import { pull as imagePull } from './image/pull.ts';
import { push as imagePush } from './image/push.ts';
import { rm as imageRm } from './image/rm.ts';
import { save as imageSave } from './image/save.ts';
import { tag as imageTag } from './image/tag.ts';
import { LEFT_OUT } from './left-out.ts';
import { login } from './login.ts';
import { logout } from './logout.ts';
import { connect as networkConnect } from './network/connect.ts';
import { create as networkCreate } from './network/create.ts';
import { disconnect as networkDisconnect } from './network/disconnect.ts';
import { inspect as networkInspect } from './network/inspect.ts';
import { ls as networkLs } from './network/ls.ts';
import { prune as networkPrune } from './network/prune.ts';
import { rm as networkRm } from './network/rm.ts';
import { demote as nodeDemote } from './node/demote.ts';
import { inspect as nodeInspect } from './node/inspect.ts';
import { promote as nodePromote } from './node/promote.ts';
import { ps as nodePs } from './node/ps.ts';
import { rm as nodeRm } from './node/rm.ts';
import { update as nodeUpdate } from './node/update.ts';
import { BASE_TREE } from './base-tree.ts';
import { create as secretCreate } from './secret/create.ts';
import { inspect as secretInspect } from './secret/inspect.ts';
import { ls as secretLs } from './secret/ls.ts';
import { rm as secretRm } from './secret/rm.ts';
import { create as serviceCreate } from './service/create.ts';
import { inspect as serviceInspect } from './service/inspect.ts';
import { logs as serviceLogs } from './service/logs.ts';
import { ps as servicePs } from './service/ps.ts';
import { rm as serviceRm } from './service/rm.ts';
import { rollback as serviceRollback } from './service/rollback.ts';
import { scale as serviceScale } from './service/scale.ts';
import { update as serviceUpdate } from './service/update.ts';
import { config as stackConfig } from './stack/config.ts';
import { deploy as stackDeploy } from './stack/deploy.ts';
import { ls as stackLs } from './stack/ls.ts';
import { ps as stackPs } from './stack/ps.ts';
import { rm as stackRm } from './stack/rm.ts';
import { services as stackServices } from './stack/services.ts';
import { ca as swarmCa } from './swarm/ca.ts';
import { leave as swarmLeave } from './swarm/leave.ts';
import { unlockKey as swarmUnlockKey } from './swarm/unlock-key.ts';
import { unlock as swarmUnlock } from './swarm/unlock.ts';
import { update as swarmUpdate } from './swarm/update.ts';
import { df as systemDf } from './system/df.ts';
import { events as systemEvents } from './system/events.ts';
import { info as systemInfo } from './system/info.ts';
import { inspect as systemInspect } from './system/inspect.ts';
import { prune as systemPrune } from './system/prune.ts';
import { version as systemVersion } from './system/version.ts';
import { create as volumeCreate } from './volume/create.ts';
import { inspect as volumeInspect } from './volume/inspect.ts';
import { ls as volumeLs } from './volume/ls.ts';
import { prune as volumePrune } from './volume/prune.ts';
import { rm as volumeRm } from './volume/rm.ts';
import { update as volumeUpdate } from './volume/update.ts';

/** All commands of the cobra-based clients (Docker 1.13 and later). */
export const COMMAND_TREE: CommandTree = {
	...BASE_TREE,
	commands: [
		...FIRST_COMMANDS,
		...FIRST_LISTS,
		configCreate,
		configInspect,
		configLs,
		configRm,
		containerAttach,
		containerCommit,
		containerCp,
		containerCreate,
		containerDiff,
		containerExec,
		containerInspect,
		containerKill,
		containerLogs,
		containerLs,
		containerPause,
		containerPort,
		containerPrune,
		containerRename,
		containerRestart,
		containerRm,
		containerRun,
		containerStart,
		containerStats,
		containerStop,
		containerTop,
		containerUnpause,
		containerUpdate,
		containerWait,
		exportContainer,
		contextCreate,
		contextInspect,
		contextLs,
		contextRm,
		contextShow,
		contextUpdate,
		contextUse,
		imageHistory,
		imageInspect,
		imageLoad,
		imageLs,
		imagePrune,
		imagePull,
		imagePush,
		imageRm,
		imageSave,
		imageTag,
		importImage,
		login,
		logout,
		networkConnect,
		networkCreate,
		networkDisconnect,
		networkInspect,
		networkLs,
		networkPrune,
		networkRm,
		nodeDemote,
		nodeInspect,
		nodePromote,
		nodePs,
		nodeRm,
		nodeUpdate,
		secretCreate,
		secretInspect,
		secretLs,
		secretRm,
		serviceCreate,
		serviceInspect,
		serviceLogs,
		servicePs,
		serviceRm,
		serviceRollback,
		serviceScale,
		serviceUpdate,
		stackConfig,
		stackDeploy,
		stackLs,
		stackPs,
		stackRm,
		stackServices,
		swarmCa,
		swarmLeave,
		swarmUnlock,
		swarmUnlockKey,
		swarmUpdate,
		systemDf,
		systemEvents,
		systemInfo,
		systemInspect,
		systemPrune,
		systemVersion,
		volumeCreate,
		volumeInspect,
		volumeLs,
		volumePrune,
		volumeRm,
		volumeUpdate,
		...BUILD_COMMANDS,
		...LEFT_OUT
	]
};
