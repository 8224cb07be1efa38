/** Normalises a capability name, for example 'net_admin' to 'CAP_NET_ADMIN'. */
export function normalizeCapability(name: string): string {
	const upper = name.trim().toUpperCase();
	return upper === 'ALL' || upper === 'RESET' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
}

/**
 * Normalises the lists of added and dropped capabilities. 'ALL' replaces the rest of its list, and adding wins over
 * dropping. Source: docker/cli opts.
 */
export function effectiveCapabilities(
	add: readonly string[],
	drop: readonly string[]
): { add: string[]; drop: string[] } {
	const added = setOf(add);
	const dropped = setOf(drop);
	return {
		add: [...added].filter((name) => name !== 'RESET').sort(),
		drop: [...dropped].filter((name) => name !== 'RESET' && !added.has(name)).sort()
	};
}

function setOf(names: readonly string[]): Set<string> {
	const set = new Set(names.map(normalizeCapability));
	return set.has('ALL') ? new Set(['ALL']) : set;
}
