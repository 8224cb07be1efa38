// The things that the engine can say about a goal's false parts. They contain no clocks or counters of events, so that a
// message only changes when its meaning does.
import type { ListSetting, ScalarSetting } from './facts/settings.ts';

/** The value that a goal asks for. It's left out wherever the learner has to find it. */
export interface Need<Value = number> {
	bound: 'exactly' | 'atLeast' | 'atMost';
	value: Value;
}

export type ObjectKind = 'service' | 'network' | 'secret' | 'config' | 'node' | 'file';

/** How to change a service: with a command, with an option that still needs its value, in its stack's file, or from scratch. */
export type Repair = { by: 'command' | 'option'; text: string } | { by: 'file' | 'recreating' };

export type MachineState =
	| 'off'
	| 'on'
	| 'poweredWithoutDocker'
	| 'noDocker'
	| 'notInstalled'
	| 'outside'
	| 'inside'
	| 'inOtherSwarm'
	| 'joining'
	| 'locked'
	| 'worker'
	| 'manager'
	| 'down'
	| 'firewallOn'
	| 'firewallOff';

export type Availability = 'active' | 'pause' | 'drain';

export type GoalFact =
	/** `inStack` is a new object that has this name with a stack's prefix. */
	| { kind: 'absent'; object: ObjectKind; name: string; inStack?: string }
	| { kind: 'present'; object: ObjectKind; name: string }
	| { kind: 'container'; name: string; machine: string; isRunning: boolean }
	| { kind: 'replicas'; service: string; has: number; needs?: Need; repair?: Repair }
	| { kind: 'placement'; service: string; node: string; has: number; needs?: Need }
	| { kind: 'occupied'; node: string }
	| { kind: 'tasks'; service: string; are: 'unplaced' | 'rejected' | 'stopping' | 'notRestarted' }
	| { kind: 'noImage'; service: string; image: string; repair?: Repair }
	| { kind: 'update'; service: string; is: 'paused' | 'rolledBack' | 'notRolledBack' | 'missing' | 'recreated' }
	| {
			kind: 'setting';
			service: string;
			setting: ScalarSetting;
			has: string | number;
			needs?: Need<string | number>;
			repair?: Repair;
	  }
	| { kind: 'settings'; service: string; setting: ListSetting; has: string[]; repair?: Repair }
	| { kind: 'item'; service: string; setting: ListSetting; item: string; isThere: boolean; repair?: Repair }
	| { kind: 'variable'; service: string; name: string; has: string; needs?: string; repair?: Repair }
	| { kind: 'target'; service: string; port: number; has: number; needs?: number; repair?: Repair }
	| { kind: 'publishMode'; service: string; isHost: boolean }
	| { kind: 'sharedNetwork'; services: [string, string]; isShared: boolean }
	| { kind: 'unpublished'; port: number }
	| { kind: 'silentPort'; service: string; port: number; target: number; machine?: string; isStarting: boolean }
	| { kind: 'machine'; name: string; is: MachineState }
	| { kind: 'availability'; node: string; has: Availability; needs?: Availability }
	| { kind: 'label'; node: string; key: string; has?: string; needs?: string }
	| { kind: 'labels'; node: string; has: string[] }
	| { kind: 'firewall'; machine: string; ports: string[]; are: 'closed' | 'exposed' }
	| { kind: 'members'; of: 'managers' | 'nodes'; has: number; needs?: Need }
	| { kind: 'leader'; has: string; needs?: string }
	| { kind: 'swarm'; is: 'missing' | 'leaderless' | 'split' | 'whole' | 'autolocked' | 'unlocked' }
	| { kind: 'file'; file: string; is: 'invalid' | 'undeployed' | 'unchanged' }
	| { kind: 'text'; file: string; text: string; isThere: boolean }
	/** `key` is a dotted path, below `service` if that's set. `has` is undefined for a missing key, and '' for one that has to go. */
	| { kind: 'key'; file: string; service?: string; key: string; has?: string; needs?: string }
	| { kind: 'noTraffic'; command?: string }
	| { kind: 'visitorsFailing' }
	| { kind: 'program'; command: string; is: 'unrun' | 'different' | 'early' | 'inconclusive' }
	| { kind: 'noRequest' }
	/** `status` is 0 if there was no answer. */
	| { kind: 'request'; via: string; port: number; status: number; task: string }
	| {
			kind: 'waiting';
			on:
				| 'starting'
				| 'replacing'
				| 'removing'
				| 'leaving'
				| 'booting'
				| 'noticing'
				| 'role'
				| 'election'
				| 'managers'
				| 'requests';
			name: string;
	  };
