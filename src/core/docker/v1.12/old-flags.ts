import type { Flag } from '../command.ts';

/**
 * A Docker 1.12 flag. Its help shows a default even for an empty value, such as "[]" or "0 B". Source: the pflag
 * version vendored in docker/docker v1.12.3.
 */
export interface OldFlag extends Flag {
	readonly shownDefault?: string;
}

/** The type name and default that help shows for each kind of flag. */
const KINDS = {
	list: { shownType: 'value', shownDefault: '[]' },
	cpu: { shownType: 'value', shownDefault: '0.000' },
	memory: { shownType: 'value', shownDefault: '0 B' },
	optional: { shownType: 'value', shownDefault: 'none' },
	plain: {}
} as const;

type Kind = keyof typeof KINDS;

/** A compact definition of a Docker 1.12 flag. `more` overrides any other properties. */
export type OldFlagRow = readonly [name: string, kind: Kind, text: string, more?: Partial<OldFlag>];

/** Builds Docker 1.12 flags by combining the modern flags' parsing rules with the old help texts. */
export function oldFlags(modern: readonly Flag[], rows: readonly OldFlagRow[]): OldFlag[] {
	return rows.map(([name, kind, text, more]) => {
		const row: Flag = modern.find((flag) => flag.name === name) ?? { name, type: 'string', text };
		const { def: _def, was: _was, since: _since, api: _api, ...known } = row;
		return { ...known, ...KINDS[kind], text, ...more };
	});
}
