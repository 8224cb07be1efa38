import type { Flag } from '../../command.ts';

/** A list of addresses or subnets. Before 29, the client took any text for them. */
export function parsedSince29(name: string, type: 'ipSlice' | 'ipNetSlice', text: string): Flag[] {
	return [
		{ name, type: 'strings', until: '28.2', text },
		{ name, type, def: '[]', since: '29', text }
	];
}
