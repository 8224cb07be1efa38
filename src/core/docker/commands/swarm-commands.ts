import '../rare-flag-types.ts';
import type { Command } from '../command.ts';
import { create as configCreate } from './config/create.ts';
import { inspect as configInspect } from './config/inspect.ts';
import { ls as configLs } from './config/ls.ts';
import { rm as configRm } from './config/rm.ts';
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
import { create as secretCreate } from './secret/create.ts';
import { inspect as secretInspect } from './secret/inspect.ts';
import { ls as secretLs } from './secret/ls.ts';
import { rm as secretRm } from './secret/rm.ts';
import { inspect as serviceInspect } from './service/inspect.ts';
import { logs as serviceLogs } from './service/logs.ts';
import { rollback as serviceRollback } from './service/rollback.ts';
import { update as serviceUpdate } from './service/update.ts';
import { config as stackConfig } from './stack/config.ts';
import { deploy as stackDeploy } from './stack/deploy.ts';
import { ls as stackLs } from './stack/ls.ts';
import { ps as stackPs } from './stack/ps.ts';
import { rm as stackRm } from './stack/rm.ts';
import { services as stackServices } from './stack/services.ts';
import { ca as swarmCa } from './swarm/ca.ts';
import { unlockKey as swarmUnlockKey } from './swarm/unlock-key.ts';
import { unlock as swarmUnlock } from './swarm/unlock.ts';
import { update as swarmUpdate } from './swarm/update.ts';

/** The other commands for swarms and what's in them. */
export const SWARM_COMMANDS: readonly Command[] = [
	swarmCa,
	swarmUnlock,
	swarmUnlockKey,
	swarmUpdate,
	nodeDemote,
	nodeInspect,
	nodePromote,
	nodePs,
	nodeRm,
	nodeUpdate,
	serviceInspect,
	serviceLogs,
	serviceRollback,
	serviceUpdate,
	networkConnect,
	networkCreate,
	networkDisconnect,
	networkInspect,
	networkLs,
	networkPrune,
	networkRm,
	stackConfig,
	stackDeploy,
	stackLs,
	stackPs,
	stackRm,
	stackServices,
	secretCreate,
	secretInspect,
	secretLs,
	secretRm,
	configCreate,
	configInspect,
	configLs,
	configRm
];
