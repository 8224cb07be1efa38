import { readFileSync } from 'node:fs';
import ts from 'typescript';

/** Interfaces that the package's public API refers to, by source file. */
const REFERENCED_TYPES: Readonly<Record<string, readonly string[]>> = {
	'src/core/world/run-queue.ts': ['RunResult'],
	'src/core/lesson/snapshot/snapshot.ts': ['Snapshot', 'ServiceFacts', 'FileFacts'],
	'src/core/trace-events.ts': ['ServiceSettings', 'ResourceAmount'],
	'src/core/lesson/snapshot/visitor-facts.ts': ['VisitorFacts'],
	'src/core/lesson/snapshot/programs.ts': ['ProgramFacts']
};

/** Returns the package's type declarations as one .d.ts file, including comments for editor tooltips. */
export function declarations(): string {
	const own = ts.transpileDeclaration(readFileSync('src/cli/create-world.ts', 'utf8'), {
		compilerOptions: { target: ts.ScriptTarget.ES2024 }
	});
	const mentioned = Object.entries(REFERENCED_TYPES).flatMap(([file, names]) => {
		const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.ES2024);
		return names.map((name) => {
			const found = source.statements.find((one) => ts.isInterfaceDeclaration(one) && one.name.text === name);
			if (!found) throw new Error(`${file} has no interface ${name}`);
			return found.getFullText(source).trim();
		});
	});
	return [own.outputText.replace(/^import .*\n/gm, '').trim(), ...mentioned, ''].join('\n\n');
}
