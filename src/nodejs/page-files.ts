import { resolve } from 'node:path';

interface Context {
	getModuleInfo(id: string): { importedIds: readonly string[] } | null;
}

interface Group {
	name: (id: string, context: Context) => string | null;
	debugName: string;
	includeDependenciesRecursively: false;
}

/** What each of these files begins with. */
const FILES = {
	bench: 'app/bench/bench.ts',
	extras: 'app/lesson/extras.ts'
};

/**
 * For rolldown's `codeSplitting`: each of these files has all that it imports, except for what the page or a file before it has.
 * Other parts share some of that, so each would otherwise be several files, which compress worse.
 */
export function laterFiles(root: string): Group {
	let files: Map<string, string | null> | undefined;
	function filesOfModules(context: Context): Map<string, string | null> {
		const found = new Map<string, string | null>();
		for (const [file, path] of [[null, 'app/main.ts'] as const, ...Object.entries(FILES)]) {
			const modules = new Set([resolve(root, path)]);
			for (const module of modules) {
				if (!found.has(module)) found.set(module, file);
				for (const next of context.getModuleInfo(module)?.importedIds ?? []) modules.add(next);
			}
		}
		return found;
	}
	const name: Group['name'] = (id, context) => (files ??= filesOfModules(context)).get(id) ?? null;
	return { name, debugName: 'later files', includeDependenciesRecursively: false };
}
