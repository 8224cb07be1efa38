import { existsSync, readFileSync, rmSync } from 'node:fs';
import { basename, dirname, join, relative, resolve } from 'node:path';
import { transformSync } from 'rolldown/utils';
import type { Plugin } from 'vitest/config';
import { CACHE } from '../../../src/clone/cache.mjs';
import { fingerprint, PROJECT, TOOLS } from '../../../src/clone/fingerprint.mjs';
import { filesIn } from '../../../src/site/file-list.ts';
import { replaceFile } from '../replace-file.ts';

/** The folders that Node can load without Vite, because they only import each other and npm packages. */
const FOLDERS = ['src/core', 'src/common', 'src/languages'];
const COMPILED = join(CACHE, 'modules');
const STAMPS = join(COMPILED, 'stamps.json');

const compiledPath = (source: string): string => join(COMPILED, source.replace(/\.ts$/, '.mjs'));

/**
 * Lets Node load the simulation as native modules. Vitest's runner turns each use of an import into a getter call, which makes
 * the simulation a third slower. Disabled in watch mode and for `--changed` and `related`, because Vitest only knows the imports of the modules that it
 * loads.
 */
export function nativeModules(): Plugin | false {
	if (!process.argv.some((word) => word === 'run' || word === '--run')) return false;
	if (process.argv.some((word) => word === 'related' || word.startsWith('--changed'))) return false;
	const sources = new Set(
		FOLDERS.flatMap((folder) => filesIn(join(PROJECT, folder)).map((name) => join(folder, name))).filter((name) =>
			/\.(ts|json)$/.test(name)
		)
	);
	compileChanged(sources);
	return {
		name: 'swarmlab-native-modules',
		enforce: 'pre',
		resolveId(id, importer) {
			if (!importer || !id.endsWith('.ts')) return undefined;
			const source = id.startsWith('/src/') ? join('.', id) : relative(PROJECT, resolve(dirname(importer), id));
			return sources.has(source) ? compiledPath(source) : undefined;
		}
	};
}

function compileChanged(sources: ReadonlySet<string>): void {
	const tools = fingerprint([...TOOLS, 'test/support/run/native-modules.ts']);
	const old = (existsSync(STAMPS) ? JSON.parse(readFileSync(STAMPS, 'utf8')) : {}) as Record<string, string>;
	const stamps = Object.fromEntries([...sources].map((source) => [source, tools + fingerprint([source])]));
	for (const source of Object.keys(old)) if (!sources.has(source)) rmSync(compiledPath(source), { force: true });
	for (const source of sources) if (old[source] !== stamps[source]) compileFile(source);
	replaceFile(STAMPS, JSON.stringify(stamps));
}

function compileFile(source: string): void {
	const [from, to] = [join(PROJECT, source), compiledPath(source)];
	const text = readFileSync(from, 'utf8');
	if (source.endsWith('.json')) return replaceFile(to, text);
	const { code, map, errors } = transformSync(from, text, { target: 'node26', sourcemap: true });
	if (errors.length > 0) throw new Error(errors.map(({ message }) => message).join('\n'));
	const renamed = code.replace(/((?:from |import |import\()(["`])\.(?:(?!\2).)*)\.ts(?=\2)/g, '$1.mjs');
	replaceFile(`${to}.map`, JSON.stringify({ ...map, sources: [relative(dirname(to), from)] }));
	replaceFile(to, `${renamed}//# sourceMappingURL=${basename(to)}.map\n`);
}
