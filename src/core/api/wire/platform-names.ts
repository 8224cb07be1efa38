import { entryOf } from '../../sim/table.ts';

const SYSTEMS: readonly string[] =
	'aix android darwin dragonfly freebsd hurd illumos ios js linux nacl netbsd openbsd plan9 solaris windows zos'.split(
		' '
	);
const ARCHITECTURES: readonly string[] = [
	'386 amd64 amd64p32 arm armbe arm64 arm64be loong64 mips mipsle mips64 mips64le mips64p32 mips64p32le ppc',
	'ppc64 ppc64le riscv riscv64 s390 s390x sparc sparc64 wasm'
]
	.join(' ')
	.split(' ');
const ALIASES: Readonly<Record<string, { architecture: string; variant?: string }>> = {
	i386: { architecture: '386' },
	x86_64: { architecture: 'amd64' },
	'x86-64': { architecture: 'amd64' },
	aarch64: { architecture: 'arm64' },
	armhf: { architecture: 'arm', variant: 'v7' },
	armel: { architecture: 'arm', variant: 'v6' }
};

/** Source: containerd/platforms database.go, isKnownOS. */
export const isKnownSystem = (word: string): boolean => SYSTEMS.includes(word);

/**
 * Returns true for Go architecture names, but not for aliases like x86_64. Source: containerd/platforms database.go,
 * isKnownArch.
 */
export const isKnownArchitecture = (word: string): boolean => ARCHITECTURES.includes(word);

/**
 * Normalises an architecture alias like 'aarch64' to Go's name and variant. Source: containerd/platforms database.go,
 * normalizeArch.
 */
export function architectureOf(word: string): { architecture: string; variant?: string } {
	return entryOf(ALIASES, word) ?? { architecture: word };
}

/** Converts the output of `uname -m` to Go's architecture name. */
export function goArchitecture(machine: string): string {
	if (machine === 'x86_64') return 'amd64';
	if (machine === 'aarch64') return 'arm64';
	return machine.startsWith('arm') ? 'arm' : machine;
}
