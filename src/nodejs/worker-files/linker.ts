import { globalName, LOADER, type Catalog } from '../../app/worker/files/catalog.ts';
import type { Definition, Piece } from './program.ts';

/** Whether a definition is written within its owner. */
type Stays = (inner: Definition) => boolean;

/** Gives each definition its number, and writes the scripts that have them. */
export class Linker {
	/** In the order of their numbers. One that always stays within another one has none. */
	readonly numbered: Definition[];
	/** For each file that isn't an extract, how many functions and values it has. */
	readonly counts: Catalog['counts'];
	private readonly files: Definition[][];
	private readonly numbers: ReadonlyMap<Definition, number>;

	/**
	 * @param groups the definitions of each file; each is in one of them
	 * @param finish what's done to a script before the globals get their names, which might be those of local variables
	 * @param extracts the definitions of further files, which have copies
	 */
	constructor(
		groups: readonly (readonly Definition[])[],
		private readonly finish: (script: string) => string = (script) => script,
		private readonly extracts: readonly ReadonlySet<Definition>[] = []
	) {
		const fileOf = new Map(groups.flatMap((group, file) => group.map((definition) => [definition, file])));
		const isTogether = (inner: Definition, owner: Definition): boolean =>
			fileOf.get(inner) === fileOf.get(owner) && extracts.every((one) => one.has(inner) === one.has(owner));
		const lists = groups.map((group) => {
			const apart = group.filter((definition) => !definition.owner || !isTogether(definition, definition.owner));
			return [apart.filter(({ kind }) => kind === 'function'), apart.filter(({ kind }) => kind === 'value')] as const;
		});
		this.files = lists.map((list) => list.flat());
		this.counts = lists.map(([functions, values]) => [functions.length, values.length]);
		this.numbered = this.files.flat();
		this.numbers = new Map(this.numbered.map((definition, number) => [definition, number]));
	}

	/**
	 * @param index those of the extracts follow those of the groups
	 * @param start runs at its end
	 */
	file(index: number, start: readonly Piece[] = []): string {
		const extract = this.extracts[index - this.files.length];
		const stays: Stays = (inner) => (extract ? extract.has(inner) : !this.numbers.has(inner));
		const definitions = extract
			? this.numbered.filter((one) => extract.has(one) && !(one.owner && extract.has(one.owner)))
			: this.files[index]!;
		const codes = definitions.map(({ kind, code }) =>
			kind === 'value' ? `()=>(${this.write(code, stays)})` : this.write(code, stays)
		);
		const numbers = definitions.map((definition) => this.numbers.get(definition)!);
		const gaps = numbers.map((number, i) => number - (numbers[i - 1] ?? -1) - 1);
		while (gaps.at(-1) === 0) gaps.pop();
		const added = `${LOADER}.add(${index},[${codes.join(',\n')}],[${gaps.join()}]);`;
		const script = this.finish(added + this.write(start, stays));
		return `"use strict";${script.replace(/__global(\d+)__/g, (_, number: string) => globalName(Number(number)))}`;
	}

	private write(pieces: readonly Piece[], stays: Stays): string {
		return pieces.map((piece) => this.writePiece(piece, stays)).join('');
	}

	private writePiece(piece: Piece, stays: Stays): string {
		if (typeof piece === 'string') return piece;
		if ('refersTo' in piece) return `__global${this.numbers.get(piece.refersTo)!}__`;
		if ('inner' in piece) return this.write(stays(piece.inner) ? piece.written : piece.moved, stays);
		if ('method' in piece) return stays(piece.method) ? this.write(piece.written, stays) : '';
		const moved = piece.class.flatMap((member) =>
			typeof member === 'object' && 'method' in member && !stays(member.method)
				? `${member.key}:${this.numbers.get(member.method)!}`
				: []
		);
		const type = this.write(piece.class, stays);
		return moved.length === 0 ? type : `${LOADER}.complete(${type},{${moved.join()}})`;
	}
}
