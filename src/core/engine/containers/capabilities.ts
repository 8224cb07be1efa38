import type { HostConfig } from '../../api/wire/container.ts';

/** Normalises a capability name: 'cap_chown' becomes 'CHOWN'. */
export const capabilityName = (text: string): string => text.toUpperCase().replace(/^CAP_/, '');

const DEFAULT_CAPABILITIES =
	'AUDIT_WRITE CHOWN DAC_OVERRIDE FOWNER FSETID KILL MKNOD NET_BIND_SERVICE NET_RAW SETFCAP SETGID SETPCAP SETUID SYS_CHROOT'.split(
		' '
	);

/**
 * True if a container lacks a Linux capability, even when running as root. Source: moby oci/caps, TweakCapabilities.
 */
export function lacksCapability(name: string, host: Pick<HostConfig, 'CapAdd' | 'CapDrop' | 'Privileged'>): boolean {
	if (host.Privileged) return false;
	const added = (host.CapAdd ?? []).map(capabilityName);
	const dropped = (host.CapDrop ?? []).map(capabilityName);
	if (added.includes('ALL')) return dropped.includes(name);
	return (
		!added.includes(name) && (dropped.includes('ALL') || dropped.includes(name) || !DEFAULT_CAPABILITIES.includes(name))
	);
}
