import { readFileSync } from 'node:fs';
import ts from 'typescript';

/** The interfaces from other files that the package's functions mention. */
const MENTIONED: Readonly<Record<string, readonly string[]>> = {
	'src/core/world/run-queue.ts': ['RunResult'],
	'src/core/lesson/snapshot/snapshot.ts': ['Snapshot', 'ServiceFacts', 'FileFacts'],
	'src/core/trace-events.ts': ['ServiceSettings', 'ResourceAmount'],
	'src/core/lesson/snapshot/visitor-facts.ts': ['VisitorFacts'],
	'src/core/lesson/snapshot/programs.ts': ['ProgramFacts']
};

/** The types of `import … from 'swarmlab'` in one file, with their comments, so that editors can show them. */
export function declarations(): string {
	const own = ts.transpileDeclaration(readFileSync('src/cli/create-world.ts', 'utf8'), {
		compilerOptions: { target: ts.ScriptTarget.ES2023 }
	});
	const mentioned = Object.entries(MENTIONED).flatMap(([file, names]) => {
		const source = ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.ES2023);
		return names.map((name) => {
			const found = source.statements.find((one) => ts.isInterfaceDeclaration(one) && one.name.text === name);
			if (!found) throw new Error(`${file} has no interface ${name}`);
			return found.getFullText(source).trim();
		});
	});
	return [own.outputText.replace(/^import .*\n/gm, '').trim(), ...mentioned, ''].join('\n\n');
}
