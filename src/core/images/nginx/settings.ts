import type { Directive } from './syntax.ts';

const UNIT_MS: Readonly<Record<string, number>> = {
	ms: 1,
	s: 1000,
	m: 60_000,
	h: 3_600_000,
	d: 86_400_000,
	w: 604_800_000,
	M: 2_592_000_000,
	y: 31_536_000_000
};

/**
 * The directives of one block. A directive is only inherited if the block doesn't use it at all, so one `add_header`
 * hides every `add_header` of the enclosing blocks.
 */
export class Settings {
	private readonly byName = new Map<string, Directive[]>();
	/** Caches the results of `all`, which include inherited directives. */
	private readonly inEffect = new Map<string, readonly Directive[]>();

	constructor(
		directives: readonly Directive[],
		private readonly outer?: Settings
	) {
		for (const directive of directives) {
			// Store `alias` under `root`, because they override each other. Store `deny` under `allow` to preserve their
			// order.
			const name = directive.name === 'alias' ? 'root' : directive.name === 'deny' ? 'allow' : directive.name;
			if (!this.byName.has(name)) this.byName.set(name, []);
			this.byName.get(name)!.push(directive);
		}
	}

	own(name: string): readonly Directive[] {
		return this.byName.get(name) ?? [];
	}

	all(name: string): readonly Directive[] {
		let all = this.inEffect.get(name);
		if (!all) this.inEffect.set(name, (all = this.byName.get(name) ?? this.outer?.all(name) ?? []));
		return all;
	}

	/** Returns the first argument of the named directive, which may be inherited. */
	value(name: string): string | undefined {
		return this.all(name)[0]?.args[0];
	}

	isOn(name: string, byDefault = false): boolean {
		const value = this.value(name);
		return value === undefined ? byDefault : value.toLowerCase() !== 'off';
	}

	ms(name: string, byDefault: number): number {
		return parseMs(this.value(name) ?? '') ?? byDefault;
	}
}

/** Parses an nginx duration, such as '1m30s', into milliseconds. A bare number means seconds. */
export function parseMs(text: string): number | undefined {
	const parts = [...text.matchAll(/(\d+)(ms|[smhdwMy]|$) */gy)];
	if (text === '' || parts.map(([whole]) => whole).join('') !== text) return undefined;
	return parts.reduce((sum, [, count, unit]) => sum + Number(count) * UNIT_MS[unit || 's']!, 0);
}

/** Parses an nginx size, such as '10m', into bytes. */
export function parseBytes(text: string): number | undefined {
	const [, count, unit = ''] = /^(\d+)([kmg]?)$/.exec(text.toLowerCase()) ?? [];
	return count === undefined ? undefined : Number(count) * 1024 ** ['', 'k', 'm', 'g'].indexOf(unit);
}

/** Returns the value of a `name=value` argument. */
export function parameter(args: readonly string[], name: string): string | undefined {
	return args.find((arg) => arg.startsWith(`${name}=`))?.slice(name.length + 1);
}
