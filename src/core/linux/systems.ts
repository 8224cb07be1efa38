import type { Hardware } from '../era/era.ts';

/** An alternative operating system for a machine. */
export interface System {
	hardware: Pick<Hardware, 'kernel' | 'operatingSystem'>;
	/** Kernel modules that this system doesn't install. */
	missingModules: readonly string[];
}

/**
 * SLES 12 SP1 doesn't install ip_vs by default, which breaks published ports (moby issues 33972 and 34523). CentOS 7 is
 * from the same period and includes ip_vs.
 */
export const SYSTEMS = {
	suse: {
		hardware: { kernel: '3.12.49-11-default', operatingSystem: 'SUSE Linux Enterprise Server 12 SP1' },
		missingModules: ['ip_vs']
	},
	centos: {
		hardware: { kernel: '3.10.0-327.36.3.el7.x86_64', operatingSystem: 'CentOS Linux 7 (Core)' },
		missingModules: []
	}
} as const satisfies Readonly<Record<string, System>>;

export type SystemName = keyof typeof SYSTEMS;

export const SYSTEM_NAMES = Object.keys(SYSTEMS) as SystemName[];

export function systemNamed(name: unknown): SystemName | undefined {
	return SYSTEM_NAMES.find((known) => known === name);
}
