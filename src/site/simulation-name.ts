import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { filesIn } from './file-list.ts';
import { inPackage, inProject } from './own-files.ts';

let known: string | undefined;

/** A hash of the code that a replay runs. Unlike the version, it changes with every commit that could change a replay. */
export function simulationName(): string {
	const packed = inPackage('simulation.txt');
	return (known ??= existsSync(packed) ? readFileSync(packed, 'utf8') : simulationIn(inProject('.')));
}

export function simulationIn(project: string): string {
	const read = (...path: string[]): string => readFileSync(join(project, ...path), 'utf8').replaceAll('\r\n', '\n');
	const code = filesIn(join(project, 'src/core'))
		.filter((name) => /\.(ts|json|txt)$/.test(name) && !/^(drill|grading)\//.test(name))
		.map((name) => read('src/core', name))
		.join('');
	const imported = new Set(code.match(/(?<= from ')(@[\w-]+\/)?[\w-]+/g));
	const { devDependencies } = JSON.parse(read('package.json')) as { devDependencies: Record<string, string> };
	const libraries = Object.entries(devDependencies).filter(([name]) => imported.has(name));
	return createHash('sha256').update(code).update(libraries.join()).digest('hex').slice(0, 10);
}
