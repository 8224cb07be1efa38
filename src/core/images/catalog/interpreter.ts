import { joinPath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import type { ContainerProgram, ContainerSys } from '../../engine/runtime/program.ts';
import { serveStandIn } from '../../engine/runtime/serve-stand-in.ts';
import type { RuntimeFacts } from './facts.ts';
import type { MainProgram } from './server.ts';

/** Each interpreter's error message and exit code for a missing script file. */
const NO_SCRIPT: Readonly<Record<string, readonly [text: (path: string) => string, code: number]>> = {
	java: [(path) => `Error: Unable to access jarfile ${path}`, 1],
	node: [(path) => `Error: Cannot find module '${path}'`, 1],
	perl: [(path) => `Can't open perl script "${path}": No such file or directory`, 2],
	php: [(path) => `Could not open input file: ${path}`, 1],
	python: [(path) => `python3: can't open file '${path}': [Errno 2] No such file or directory`, 2],
	ruby: [(path) => `ruby: No such file or directory -- ${path} (LoadError)`, 1]
};

/** Maps a REPL command to the command that runs scripts in the same language. */
const RUNNERS: Readonly<Record<string, string>> = { irb: 'ruby', jshell: 'java' };

/** Returns all command names of an interpreter. For example, 'python3' gives python3 and python. */
export function interpreterNames(command: string): string[] {
	return [...new Set([command, RUNNERS[command] ?? command.replace(/(?<![\d.])[\d.]+$/, '')])];
}

/**
 * Returns true if the image's program is a script interpreter, which exits immediately without a script or a terminal.
 */
export function isInterpreter(name: string, { endsByItself, speaks }: RuntimeFacts): boolean {
	return endsByItself === true && speaks === 'none' && name !== 'hello';
}

export function interpreter({ name, version, running }: MainProgram): ContainerProgram {
	const known = NO_SCRIPT[name.replace(/(?<![\d.])[\d.]+$/, '')];
	return {
		name,
		handles: [],
		*main(sys) {
			const words = sys.argv.slice(1);
			if (/^(--?version|-[vV])$/.test(words[0] ?? '')) {
				yield* sys.stdout.write(`${name === 'node' ? 'v' : `${name.replace(/^python3?$/, 'Python')} `}${version}\n`);
				return 0;
			}
			const inline = words.find((word) => /^-(c|e|p|r|E|-eval|-print)$/.test(word));
			if (inline !== undefined) {
				yield* sys.stderr.write(`swarmlab does not simulate ${name} ${inline}\n`);
				return 1;
			}
			const isWeb = words[0] === '-m' && words[1] === 'http.server';
			if (isWeb) return yield* serveStandIn(sys, name, [Number(words[2] ?? 8000) || 8000], 0);
			const script = words.find((word) => !word.startsWith('-'));
			if (script === undefined || !known) return yield* prompt(sys, name, running.endsWith ?? 0);
			const path = joinPath(sys.cwd, script);
			if (sys.machine.files.exists(path)) {
				sys.machine.sim.notes.show(
					`Swarmlab can't run \`${name} ${script}\`. A stand-in answers on the published ports instead.`
				);
				return yield* serveStandIn(sys, `${name} ${script}`, sys.published);
			}
			yield* sys.stderr.write(`${known[0](path)}\n`);
			return known[1];
		}
	};
}

function* prompt(sys: ContainerSys, name: string, code: number): Process<number> {
	if (sys.terminal(0)) yield* sys.stderr.write(`swarmlab does not simulate ${name}\n`);
	return code;
}
