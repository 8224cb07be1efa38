import { LIMITS, requireMemory, WORD_SIZE } from '../../sim/limits/limits.ts';
import { spend } from '../../sim/process.ts';
import { CHARACTERS_PER_STEP } from '../../sim/stream.ts';
import { Elements } from './elements.ts';

/** A shell variable. If `elements` is set, it is an indexed array, and its scalar value is element 0. */
export interface Variable {
	/** The value, or undefined if the variable is declared but unset, as after `local x`. */
	value: string | undefined;
	elements?: Elements;
	isExported: boolean;
	isReadonly: boolean;
}

/** Thrown on an attempt to change a read-only variable. */
export class ReadonlyError extends Error {
	override name = 'ReadonlyError';
	constructor(readonly variable: string) {
		super(`${variable}: readonly variable`);
	}
}

/** A shell's variables. They are dynamically scoped, so a function's locals shadow those of its callers. */
export class Variables {
	private readonly scopes: Map<string, Variable>[];
	/** An upper bound on the variables' memory use. It is only recalculated when it exceeds the limit. */
	private memory = 0;
	/** True if every assigned variable is exported (`set -a`). */
	exportsAll = false;
	/** Variables that are computed on every read, such as RANDOM and SECONDS. */
	readonly computed = new Map<string, () => string>();

	constructor(scopes?: Map<string, Variable>[]) {
		this.scopes = scopes ?? [new Map<string, Variable>()];
	}

	/** Returns a deep copy for a subshell. */
	clone(): Variables {
		const copy = new Variables(
			this.scopes.map(
				(scope) =>
					new Map(
						[...scope].map(([name, v]) => [name, v.elements ? { ...v, elements: new Elements(v.elements) } : { ...v }])
					)
			)
		);
		for (const [name, compute] of this.computed) copy.computed.set(name, compute);
		copy.exportsAll = this.exportsAll;
		copy.memory = this.count();
		spend(copy.memory / CHARACTERS_PER_STEP);
		return copy;
	}

	find(name: string): Variable | undefined {
		for (let i = this.scopes.length - 1; i >= 0; i--) {
			const variable = this.scopes[i]!.get(name);
			if (variable) return variable;
		}
		return undefined;
	}

	get(name: string): string | undefined {
		const compute = this.computed.get(name);
		if (compute) return compute();
		const variable = this.find(name);
		return variable?.elements ? variable.elements.get(0) : variable?.value;
	}

	/** @throws ReadonlyError if the variable is read-only. */
	set(name: string, value: string): void {
		const variable = this.writable(name);
		if (variable.elements) variable.elements.set(0, value);
		else variable.value = value;
		variable.isExported ||= this.exportsAll;
		this.grow(value.length + WORD_SIZE);
	}

	setElement(name: string, index: number, value: string): void {
		const variable = this.writable(name);
		const elements = asArray(variable);
		elements.set(index < 0 ? elements.end + index : index, value);
		this.grow(value.length + WORD_SIZE);
	}

	setArray(name: string, values: readonly string[], options: { append?: boolean } = {}): void {
		const variable = this.writable(name);
		if (!options.append) variable.elements = new Elements();
		const elements = asArray(variable);
		for (const value of values) {
			elements.set(elements.end, value);
			this.grow(value.length + WORD_SIZE);
		}
	}

	/**
	 * Records additional memory use.
	 * @throws LimitError if the variables exceed the memory limit.
	 */
	private grow(characters: number): void {
		this.memory += characters;
		if (this.memory > LIMITS.memory) requireMemory((this.memory = this.count()));
	}

	private count(): number {
		let memory = 0;
		for (const scope of this.scopes)
			for (const { value, elements } of scope.values()) memory += WORD_SIZE + (elements?.memory ?? value?.length ?? 0);
		return memory;
	}

	/** @throws ReadonlyError if the variable is read-only. */
	unset(name: string): void {
		this.computed.delete(name);
		for (let i = this.scopes.length - 1; i >= 0; i--) {
			const variable = this.scopes[i]!.get(name);
			if (!variable) continue;
			if (variable.isReadonly) throw new ReadonlyError(name);
			this.scopes[i]!.delete(name);
			return;
		}
	}

	declare(name: string, change: { isExported?: boolean; isReadonly?: boolean }): void {
		let variable = this.find(name);
		if (!variable) {
			variable = { value: undefined, isExported: false, isReadonly: false };
			this.scopes[0]!.set(name, variable);
		}
		Object.assign(variable, change);
	}

	/** Declares a local variable in the innermost scope. */
	local(name: string, value?: string): void {
		const scope = this.scopes.at(-1)!;
		const existing = scope.get(name);
		if (existing) {
			if (value !== undefined) this.set(name, value);
			return;
		}
		const isExported = (this.exportsAll && value !== undefined) || (this.find(name)?.isExported ?? false);
		scope.set(name, { value, isExported, isReadonly: false });
		this.grow(value?.length ?? 0);
	}

	/** Pushes a new scope, for a function call or `NAME=value command`. */
	push(exported: readonly (readonly [string, string])[] = []): void {
		this.scopes.push(new Map(exported.map(([name, value]) => [name, { value, isExported: true, isReadonly: false }])));
	}

	pop(): void {
		this.scopes.pop();
	}

	/** Returns the names of all declared variables, sorted. */
	names(): string[] {
		const names = new Set(this.scopes.flatMap((scope) => [...scope.keys()]));
		for (const name of this.computed.keys()) names.add(name);
		return [...names].sort();
	}

	/** Returns the exported variables, which form a child process's environment. */
	environment(): Map<string, string> {
		const environment = new Map<string, string>();
		for (const scope of this.scopes) {
			for (const [name, variable] of scope) {
				if (variable.isExported && variable.value !== undefined && !variable.elements)
					environment.set(name, variable.value);
				else environment.delete(name);
			}
		}
		return environment;
	}

	private writable(name: string): Variable {
		const variable = this.find(name);
		if (variable?.isReadonly) throw new ReadonlyError(name);
		if (variable) return variable;
		const made: Variable = { value: undefined, isExported: false, isReadonly: false };
		this.scopes[0]!.set(name, made);
		this.computed.delete(name);
		return made;
	}
}

function asArray(variable: Variable): Elements {
	variable.elements ??= new Elements(variable.value === undefined ? [] : [[0, variable.value]]);
	variable.value = undefined;
	return variable.elements;
}

export function isName(text: string): boolean {
	return /^[A-Za-z_]\w*$/.test(text);
}
