import type { Program } from '../../sim/sys.ts';
import { evaluateTest, TestError } from '../../shell/builtins/test.ts';
import { ProgramSys } from '../../shell/process/program-sys.ts';
import { createRootShell } from './bash.ts';

/** Creates `test`, `[` or BusyBox's `[[` as a program. In a shell, the builtin takes precedence. */
export function testProgram(name: 'test' | '[' | '[['): Program {
	const end = { test: undefined, '[': ']', '[[': ']]' }[name];
	return {
		name,
		*run(sys) {
			const args = sys.argv.slice(1);
			const shell = sys instanceof ProgramSys ? sys.shell : yield* createRootShell(sys, name);
			try {
				if (end !== undefined && args.pop() !== end) throw new TestError(`missing ${end}`);
				return evaluateTest(shell, args) ? 0 : 1;
			} catch (error) {
				if (!(error instanceof TestError)) throw error;
				yield* sys.stderr.write(`${name}: ${error.message}\n`);
				return 2;
			}
		}
	};
}
