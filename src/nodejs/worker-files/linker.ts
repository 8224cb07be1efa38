import { globalName, LOADER, type Catalog } from '../../app/worker/files/catalog.ts';
import type { Definition, Piece } from './program.ts';

/** Gives each definition its number, and writes the scripts that have them. */
export class Linker {
	/** In the order of their numbers. One that stays within another one has none. */
	readonly numbered: Definition[];
	/** For each file, how many functions and values it has. */
	readonly counts: Catalog['counts'];
	private readonly files: Definition[][];
	private readonly fileOf: ReadonlyMap<Definition, number>;
	private readonly numbers: ReadonlyMap<Definition, number>;

	/**
	 * @param groups the definitions of each file
	 * @param finish what's done to a script before the globals get their names, which might be those of local variables
	 */
	constructor(
		groups: readonly (readonly Definition[])[],
		private readonly finish: (script: string) => string = (script) => script
	) {
		this.fileOf = new Map(groups.flatMap((group, file) => group.map((definition) => [definition, file])));
		const lists = groups.map((group) => {
			const all = (kind: Definition['kind']): Definition[] =>
				group.filter((definition) => definition.kind === kind && !this.stays(definition));
			return [all('function'), all('value')] as const;
		});
		this.files = lists.map((list) => list.flat());
		this.counts = lists.map(([functions, values]) => [functions.length, values.length]);
		this.numbered = this.files.flat();
		this.numbers = new Map(this.numbered.map((definition, number) => [definition, number]));
	}

	/** @param start runs at its end */
	file(index: number, start: readonly Piece[] = []): string {
		const definitions = this.files[index]!;
		const codes = definitions.map(({ kind, code }) =>
			kind === 'value' ? `()=>(${this.write(code)})` : this.write(code)
		);
		const script = this.finish(`${LOADER}.add(${index},[${codes.join(',\n')}]);${this.write(start)}`);
		return `"use strict";${script.replace(/__global(\d+)__/g, (_, number: string) => globalName(Number(number)))}`;
	}

	private stays(definition: Definition): boolean {
		return definition.owner !== undefined && this.fileOf.get(definition.owner) === this.fileOf.get(definition);
	}

	private write(pieces: readonly Piece[]): string {
		return pieces.map((piece) => this.writePiece(piece)).join('');
	}

	private writePiece(piece: Piece): string {
		const name = (definition: Definition): string => `__global${this.numbers.get(definition)!}__`;
		if (typeof piece === 'string') return piece;
		if ('refersTo' in piece) return name(piece.refersTo);
		if ('inner' in piece) return this.write(this.stays(piece.inner) ? piece.written : piece.moved);
		if ('method' in piece) return this.stays(piece.method) ? this.write(piece.written) : '';
		const moved = piece.class.flatMap((member) =>
			typeof member === 'object' && 'method' in member && !this.stays(member.method)
				? `${member.key}:${this.numbers.get(member.method)!}`
				: []
		);
		const type = this.write(piece.class);
		return moved.length === 0 ? type : `${LOADER}.complete(${type},{${moved.join()}})`;
	}
}
