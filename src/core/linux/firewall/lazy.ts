import type { Engine } from '../../engine/engine.ts';
import type { Era } from '../../era/era.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { MachineApi, Program } from '../../sim/sys.ts';
import type * as Code from './firewall-programs.ts';

export interface FirewallMachine extends MachineApi {
	readonly host: Host;
	readonly engine: Engine;
	readonly era: Era;
	readonly runningScope: Scope;
}

const PROGRAMS = ['iptables', 'iptables-restore', 'iptables-save', 'netfilter-persistent', 'ufw'] as const;
export type FirewallProgram = (typeof PROGRAMS)[number];

export const firewallModule = new LazyModule<typeof Code>('firewall');

export function firewallPrograms(machine: FirewallMachine): Program[] {
	return PROGRAMS.map((name) => ({
		name,
		*run(sys) {
			return yield* (yield* firewallModule.load()).run(machine, name, sys);
		}
	}));
}

/** Resets the firewall at boot and loads the rules saved in /etc. Does nothing if the firewall was never configured. */
export function bootFirewall(machine: FirewallMachine): void {
	const { host, files, runningScope } = machine;
	const boot = function* (): Process {
		(yield* firewallModule.load()).boot(machine);
		return 0;
	};
	if (host.firewall.refresh || files.exists('/etc/ufw') || files.exists('/etc/iptables'))
		runningScope.spawn(boot(), { name: 'firewall' });
}
