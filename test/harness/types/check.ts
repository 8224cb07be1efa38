// Type-checks the project for `.ci/run`. It's faster than the two tsc runs in `npm run check`, because it doesn't check
// source files a second time when tests import them. The UI is left to svelte-check (see page.json).
import { resolve } from 'node:path';
import ts from 'typescript';

function readProject(path: string): ts.ParsedCommandLine {
	return ts.getParsedCommandLineOfConfigFile(resolve(path), undefined, {
		...ts.sys,
		onUnRecoverableConfigFileDiagnostic({ messageText }) {
			throw new Error(ts.flattenDiagnosticMessageText(messageText, '\n'));
		}
	})!;
}

function check(path: string, checkedElsewhere: readonly string[]): void {
	const { fileNames, options, errors } = readProject(path);
	const program = ts.createProgram(fileNames, options);
	const others = new Set(checkedElsewhere.flatMap((other) => readProject(other).fileNames));
	const files = program.getSourceFiles().filter(({ fileName }) => !others.has(fileName));
	const problems = [
		...errors,
		...program.getOptionsDiagnostics(),
		...program.getSyntacticDiagnostics(),
		...files.flatMap((file) => program.getSemanticDiagnostics(file)),
		...program.getGlobalDiagnostics()
	];
	process.stdout.write(ts.formatDiagnostics(problems, ts.createCompilerHost(options)));
	console.log(`${path}: ${problems.length} type errors in ${files.length} files`);
	if (problems.length > 0) process.exitCode = 1;
}

check('src/core/tsconfig.json', []);
check('tsconfig.json', ['src/core/tsconfig.json', 'src/tsconfig.json']);
