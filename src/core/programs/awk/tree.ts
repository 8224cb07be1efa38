/** An expression in the syntax tree of an awk program. */

export type Expression =
	| { readonly kind: 'number'; readonly value: number }
	| { readonly kind: 'string'; readonly text: string }
	/** A regex literal. When used as a value, it is matched against $0. */
	| { readonly kind: 'regex'; readonly source: string }
	| LValue
	| { readonly kind: 'assign'; readonly operator: string; readonly to: LValue; readonly value: Expression }
	| { readonly kind: 'step'; readonly by: 1 | -1; readonly isPrefix: boolean; readonly to: LValue }
	| { readonly kind: 'unary'; readonly operator: string; readonly of: Expression }
	| { readonly kind: 'binary'; readonly operator: string; readonly left: Expression; readonly right: Expression }
	| { readonly kind: 'choice'; readonly test: Expression; readonly yes: Expression; readonly no: Expression }
	| { readonly kind: 'in'; readonly index: readonly Expression[]; readonly array: Name }
	| { readonly kind: 'call'; readonly name: string; readonly args: readonly Expression[]; readonly isBuiltin: boolean }
	| {
			readonly kind: 'getline';
			readonly to: LValue | undefined;
			readonly from: 'main' | 'file' | 'command';
			readonly source: Expression | undefined;
	  }
	/** A parenthesised list such as `(a, b)`. Only valid with `in` and `print`. */
	| { readonly kind: 'list'; readonly items: readonly Expression[] };

export interface Name {
	readonly kind: 'name';
	readonly name: string;
	/** Index into the enclosing function's parameters, or undefined for a global variable. */
	readonly local: number | undefined;
}

/** An expression that can be assigned to. */
export type LValue =
	| Name
	| { readonly kind: 'field'; readonly index: Expression }
	| { readonly kind: 'element'; readonly array: Name; readonly index: readonly Expression[] };

export type Statement =
	| { readonly kind: 'block'; readonly body: readonly Statement[] }
	| { readonly kind: 'expression'; readonly expression: Expression }
	| {
			readonly kind: 'print' | 'printf';
			readonly args: readonly Expression[];
			readonly mode: '>' | '>>' | '|' | undefined;
			readonly target: Expression | undefined;
	  }
	| { readonly kind: 'if'; readonly test: Expression; readonly yes: Statement; readonly no: Statement | undefined }
	| {
			readonly kind: 'loop';
			readonly test: Expression | undefined;
			readonly body: Statement;
			readonly after: Statement | undefined;
			readonly isTestLast: boolean;
	  }
	| { readonly kind: 'each'; readonly name: Name; readonly array: Name; readonly body: Statement }
	| { readonly kind: 'delete'; readonly array: Name; readonly index: readonly Expression[] | undefined }
	| { readonly kind: 'exit' | 'return'; readonly value: Expression | undefined }
	| { readonly kind: 'next' | 'nextfile' | 'break' | 'continue' };

export interface Rule {
	readonly pattern: 'BEGIN' | 'END' | Expression | undefined;
	/** The end pattern, if the rule has a range such as `/a/,/b/`. */
	readonly until: Expression | undefined;
	/** The rule's action. If undefined, the rule prints the record. */
	readonly body: Statement | undefined;
}

export interface AwkFunction {
	readonly parameters: readonly string[];
	body: Statement;
}

export interface AwkProgram {
	readonly rules: readonly Rule[];
	readonly functions: ReadonlyMap<string, AwkFunction>;
}
