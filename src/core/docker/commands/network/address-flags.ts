import type { Flag } from '../../command.ts';

/** Defines a flag that takes IP addresses or subnets. Clients before Docker 29 accept any string instead. */
export function parsedSince29(name: string, type: 'ipSlice' | 'ipNetSlice', text: string): Flag[] {
	return [
		{ name, type: 'strings', until: '28.2', text },
		{ name, type, def: '[]', since: '29', text }
	];
}
