import type { SheetKey, SheetStep } from '../../app/catalog/cheat-sheet.ts';
import { isIgnored } from '../../core/docker/compose/ignored.ts';
import { ITEM, NAME, type UsedKey } from './stack-keys.ts';

interface Branch {
	path: readonly string[];
	children: Map<string, Branch>;
	taught?: { key: UsedKey; at: SheetStep };
}

/** Merges the keys of many stack files into a single YAML outline. */
export class KeyTree {
	private readonly root: Branch = { path: [], children: new Map() };

	/** Returns the tree node for a key, creating it and its parents if needed. */
	place({ path }: UsedKey): Branch {
		return path.reduce((parent, name) => {
			const branch = parent.children.get(name) ?? { path: [...parent.path, name], children: new Map() };
			parent.children.set(name, branch);
			return branch;
		}, this.root);
	}

	/** Records the step that teaches a key, unless an earlier step already does. */
	teach(key: UsedKey, at: SheetStep): void {
		this.place(key).taught ??= { key, at };
	}

	lines(): SheetKey[] {
		return linesBelow(this.root, '');
	}
}

function linesBelow({ children }: Branch, indent: string): SheetKey[] {
	return [...children.values()].sort((a, b) => rankOf(a) - rankOf(b)).flatMap((child) => linesOf(child, indent));
}

/**
 * Returns a key's sort rank. `services` comes first at the top level. Below that, simple values come first so that they
 * stay near their parent.
 */
function rankOf({ path, children }: Branch): number {
	if (path.length === 1) return Number(path[0] !== 'services');
	if (isIgnored(path)) return 3;
	return path.at(-1) === 'deploy' ? 2 : Number(children.size > 0);
}

function linesOf(branch: Branch, indent: string): SheetKey[] {
	const { path, children, taught } = branch;
	const name = path.at(-1)!;
	const below = linesBelow(branch, `${indent}  `);
	if (name === ITEM)
		return below.map((one, i) => (i === 0 ? { ...one, line: `${indent}- ${one.line.trimStart()}` } : one));
	const { value, isList, lines = [] } = taught?.key ?? {};
	const example = value === undefined || children.size > 0 ? '' : isList ? ` [${value}]` : ` ${value}`;
	const own: SheetKey = {
		path: path.filter((part) => part !== ITEM).join('.'),
		line: `${indent}${name}:${example}`,
		...(isIgnored(path) && { isIgnored: true }),
		...(taught && name !== NAME && { at: taught.at })
	};
	// A list can mix items in the short syntax and the long syntax.
	const values = isList && children.has(ITEM) ? [`- ${value}`] : lines;
	return [own, ...values.map((line, i) => ({ path: `${own.path}.${i}`, line: `${indent}  ${line}` })), ...below];
}
