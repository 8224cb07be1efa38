import { entryOf } from '../../sim/table.ts';
import type { Command } from '../command.ts';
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
import { ls as nodeLs } from './node/ls.ts';
import { promote as nodePromote } from './node/promote.ts';
import { ps as nodePs } from './node/ps.ts';
import { rm as nodeRm } from './node/rm.ts';
import { update as nodeUpdate } from './node/update.ts';
import { OUTLINE } from './outline.ts';
import { create as secretCreate } from './secret/create.ts';
import { inspect as secretInspect } from './secret/inspect.ts';
import { ls as secretLs } from './secret/ls.ts';
import { rm as secretRm } from './secret/rm.ts';
import { create as serviceCreate } from './service/create.ts';
import { inspect as serviceInspect } from './service/inspect.ts';
import { logs as serviceLogs } from './service/logs.ts';
import { ls as serviceLs } from './service/ls.ts';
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
import { init as swarmInit } from './swarm/init.ts';
import { joinToken as swarmJoinToken } from './swarm/join-token.ts';
import { join as swarmJoin } from './swarm/join.ts';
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

/** The simulated commands by path. A command line only reads the one that it names. */
const COMMANDS: Readonly<Record<string, () => Command>> = {
	'swarm init': () => swarmInit,
	'swarm join': () => swarmJoin,
	'swarm join-token': () => swarmJoinToken,
	'swarm leave': () => swarmLeave,
	'node ls': () => nodeLs,
	'service create': () => serviceCreate,
	'service ls': () => serviceLs,
	'service ps': () => servicePs,
	'service rm': () => serviceRm,
	'service scale': () => serviceScale,
	'swarm ca': () => swarmCa,
	'swarm unlock': () => swarmUnlock,
	'swarm unlock-key': () => swarmUnlockKey,
	'swarm update': () => swarmUpdate,
	'node demote': () => nodeDemote,
	'node inspect': () => nodeInspect,
	'node promote': () => nodePromote,
	'node ps': () => nodePs,
	'node rm': () => nodeRm,
	'node update': () => nodeUpdate,
	'service inspect': () => serviceInspect,
	'service logs': () => serviceLogs,
	'service rollback': () => serviceRollback,
	'service update': () => serviceUpdate,
	'network connect': () => networkConnect,
	'network create': () => networkCreate,
	'network disconnect': () => networkDisconnect,
	'network inspect': () => networkInspect,
	'network ls': () => networkLs,
	'network prune': () => networkPrune,
	'network rm': () => networkRm,
	'stack config': () => stackConfig,
	'stack deploy': () => stackDeploy,
	'stack ls': () => stackLs,
	'stack ps': () => stackPs,
	'stack rm': () => stackRm,
	'stack services': () => stackServices,
	'secret create': () => secretCreate,
	'secret inspect': () => secretInspect,
	'secret ls': () => secretLs,
	'secret rm': () => secretRm,
	'config create': () => configCreate,
	'config inspect': () => configInspect,
	'config ls': () => configLs,
	'config rm': () => configRm,
	'container create': () => containerCreate,
	'container exec': () => containerExec,
	'container inspect': () => containerInspect,
	'container kill': () => containerKill,
	'container logs': () => containerLogs,
	'container ls': () => containerLs,
	'container restart': () => containerRestart,
	'container rm': () => containerRm,
	'container run': () => containerRun,
	'container start': () => containerStart,
	'container stop': () => containerStop,
	inspect: () => systemInspect,
	'image ls': () => imageLs,
	'image pull': () => imagePull,
	'image push': () => imagePush,
	'image rm': () => imageRm,
	'image tag': () => imageTag,
	login: () => login,
	logout: () => logout,
	'system info': () => systemInfo,
	version: () => systemVersion,
	'container attach': () => containerAttach,
	'container cp': () => containerCp,
	'container commit': () => containerCommit,
	'container diff': () => containerDiff,
	'container export': () => exportContainer,
	'container pause': () => containerPause,
	'container port': () => containerPort,
	'container prune': () => containerPrune,
	'container rename': () => containerRename,
	'container stats': () => containerStats,
	'container top': () => containerTop,
	'container unpause': () => containerUnpause,
	'container update': () => containerUpdate,
	'container wait': () => containerWait,
	'image history': () => imageHistory,
	'image inspect': () => imageInspect,
	'image prune': () => imagePrune,
	'image import': () => importImage,
	'image load': () => imageLoad,
	'image save': () => imageSave,
	'volume create': () => volumeCreate,
	'volume inspect': () => volumeInspect,
	'volume ls': () => volumeLs,
	'volume prune': () => volumePrune,
	'volume rm': () => volumeRm,
	'volume update': () => volumeUpdate,
	'system df': () => systemDf,
	'system events': () => systemEvents,
	'system prune': () => systemPrune,
	'context create': () => contextCreate,
	'context inspect': () => contextInspect,
	'context ls': () => contextLs,
	'context rm': () => contextRm,
	'context show': () => contextShow,
	'context update': () => contextUpdate,
	'context use': () => contextUse
};

/** Everything the client of the cobra command line (1.13 and later) knows. */
export const COMMAND_TREE: CommandTree = {
	...OUTLINE,
	commands: [...Object.values(COMMANDS).map((read) => read()), ...LEFT_OUT]
};

/** Commands under `docker` itself that have another name in their group. */
const RENAMED: Readonly<Record<string, string>> = { images: 'image ls', ps: 'container ls', rmi: 'image rm' };

/**
 * The simulated command that the words begin with, by its path or by one in its `also`. For anything else, such as an alias,
 * look in `COMMAND_TREE`.
 */
export function commandNamed([first = '', second = '']: readonly string[]): Command | undefined {
	const inGroups = ['container', 'image', 'system'].map((group) => `${group} ${first}`);
	for (const path of [`${first} ${second}`, entryOf(RENAMED, first) ?? first, ...inGroups]) {
		const command = entryOf(COMMANDS, path)?.();
		if (!command) continue;
		const names = [command.path, ...(command.also ?? [])];
		if (names.includes(first) || names.includes(`${first} ${second}`)) return command;
	}
	return undefined;
}
