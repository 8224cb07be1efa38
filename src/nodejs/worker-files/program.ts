/** The worker's code, taken apart. */
export interface Program {
	definitions: Definition[];
	/** The statements of the entry, which start everything. */
	start: Piece[];
}

/** A function or a value. It can be in any of the worker's files. */
export interface Definition {
	/** As in the bundle. What is within another definition is called like that one. */
	name: string;
	/** The path of its source file, or of its package. */
	module: string;
	kind: 'function' | 'value';
	/** An expression. */
	code: Piece[];
	/** What it's written in. If they're in the same file, it stays there. */
	owner?: Definition;
}

export type Piece =
	| string
	| { refersTo: Definition }
	/** A definition within another one: as it's written there, and what takes its place if it's in another file. */
	| { inner: Definition; written: Piece[]; moved: Piece[] }
	/** The same for a method, which is a piece of a class. */
	| { method: Definition; written: Piece[]; key: string }
	| { class: Piece[] };
