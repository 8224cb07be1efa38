import { headerOf, type EngineClient } from './engine-client.ts';

/** The swarm state required for a command to appear in help. Hidden commands can still be run. */
type SwarmRequirement = 'manager' | 'active';

/**
 * The requirements by command or group path. Recorded from client 28.2.2 on standalone nodes, workers, managers and
 * locked managers.
 */
const REQUIREMENTS: Readonly<Record<string, SwarmRequirement>> = {
	config: 'manager',
	node: 'manager',
	secret: 'manager',
	service: 'manager',
	stack: 'manager',
	'swarm ca': 'manager',
	'swarm join-token': 'manager',
	'swarm leave': 'active',
	'swarm unlock': 'manager',
	'swarm unlock-key': 'manager',
	'swarm update': 'manager',
	'volume update': 'manager'
};

/**
 * Returns true if help should hide a command because of the node's swarm state. Engines before Docker 23.0 don't report
 * that state, so nothing is hidden.
 */
export function isHiddenBySwarm(path: string, engine: EngineClient): boolean {
	const need = REQUIREMENTS[path];
	const status = headerOf(engine.ping ?? {}, 'Swarm');
	if (need === undefined || !status) return false;
	const [state, role] = status.split('/');
	return need === 'manager' ? role !== 'manager' : state === 'inactive';
}
