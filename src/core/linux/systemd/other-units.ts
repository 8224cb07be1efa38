import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import { firewallModule } from '../firewall/lazy.ts';

/** A unit that has no unit file and implements the systemctl commands in `OTHER_VERBS` itself. */
interface OtherUnit {
	names: readonly string[];
	control(machine: LinuxMachine, sys: Sys, verb: string): Process<number>;
}

export const OTHER_VERBS = /^(start|stop|restart|reload|status|is-active|reset-failed|enable|disable|is-enabled)$/;

export const OTHER_UNITS: readonly OtherUnit[] = [
	...(['ufw', 'netfilter-persistent'] as const).map((name): OtherUnit => ({
		names: [`${name}.service`],
		*control(machine, sys, verb) {
			return yield* (yield* firewallModule.load()).control(machine, name, sys, verb);
		}
	})),
	{
		names: ['nfs-server.service', 'nfs-kernel-server.service'],
		control: ({ nfs }, sys, verb) => nfs.control(sys, verb)
	}
];

/** Units that exist on real servers. systemctl reports them as not simulated rather than not found. */
export const UNSIMULATED_UNITS =
	/^(sshd?|cron|dbus|networking|nftables|rpcbind|rsyslog|apparmor|systemd-.*)\.|\.(target|mount|timer)$|[*?]/;
