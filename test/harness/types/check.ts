// A faster equivalent of the two tsc runs in `npm run check`, for `.ci/run`. It checks each file once, whereas tsc would
// check the simulation and much of the page again as imports of the tests. svelte-check covers the page, with page.json.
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
