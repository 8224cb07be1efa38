export type NamedKind = 'service' | 'network' | 'secret' | 'config';

/** A name or a command that's undefined if it's unknown, or if the learner has to find it. */
type Told = string | undefined;

/** A failed attempt, or a mistake that people make in any lesson. `removes` is set if its repair removes something. */
export type Slip = { removes?: boolean } &
	/** `program` is missing if the shell itself has failed, and `error` if nothing was printed. */
	(
		| { kind: 'failed'; program?: string; code: number; error?: string }
		| { kind: 'notManager'; program: string; machine: string; isWorker: boolean; manager: string }
		| { kind: 'wrongMachine'; program: string; machine: string; wanted: string }
		| { kind: 'containerElsewhere'; program: string; machine: string; host: Told }
		| { kind: 'notContainerName'; name: string; of: 'task' | 'service'; host: Told }
		| { kind: 'swarmElsewhere'; machine: string; wanted: string }
		| { kind: 'secondSwarm'; machine: string; shouldJoin: boolean }
		| { kind: 'joinOnMember'; machine: string; wanted: Told }
		| { kind: 'joinPending'; machine: string }
		| { kind: 'wrongToken'; machine: string; role: 'manager' | 'worker'; repair: Told }
		| { kind: 'wrongName'; of: NamedKind; name: string; wanted: Told }
		| { kind: 'wrongStack'; name: string; wanted: Told }
		| { kind: 'wrongTag'; action: 'build' | 'tag' | 'push'; name: string; isTagMissing: boolean; wanted: Told }
		| { kind: 'splitConstraint'; joined: string }
		| { kind: 'serviceOptionAfterImage'; option: string; service: string; isWaiting: boolean }
		| { kind: 'runOptionAfterImage'; option: string; container: Told }
		| { kind: 'swappedPorts'; given: string; wanted: string; repair: PortRepair }
		| { kind: 'notDeployed'; file: string; command: Told }
		| { kind: 'unreadEnv'; variable: string; hasFailed: boolean; command: Told }
		| { kind: 'quotedEnv'; variable: string; file: string }
	);

/** With 'recreating', `command` removes the service or the container. */
export type PortRepair = { by: 'command' | 'recreating'; command: string } | { by: 'file' | 'swapping' };
