import { runArithmetic } from './arithmetic.ts';
import { Environment } from './environment.ts';
import { MembershipScript } from './membership.ts';
import { NotModelled } from './not-modelled.ts';
import { ScriptSyntaxError, parseScript } from './parse.ts';
import type { Directive } from './parse.ts';

export interface ScriptFailure {
	/** The line number of the failing command in the script. */
	readonly line: number;
	readonly command: string;
	readonly expected: string;
	readonly actual: string;
}

export interface ScriptResult {
	/**
	 * If a script needs features that our Raft lacks, the status is 'passed in part' when only some commands had to be
	 * skipped, and 'not modelled' when the script couldn't run.
	 */
	readonly status: 'passed' | 'passed in part' | 'failed' | 'not modelled';
	/** The number of script commands whose output was compared. */
	readonly compared: number;
	/** The number of script commands that were skipped or never reached. */
	readonly skipped: number;
	/** Why directives were skipped. */
	readonly reasons: readonly string[];
	readonly failures: readonly ScriptFailure[];
}

/**
 * Runs one script from etcd/raft's testdata, quorum/testdata or confchange/testdata; the commands show which kind it is.
 * The output must match exactly, except for log lines, which are ignored.
 */
export function runScript(text: string): ScriptResult {
	const directives = parseScript(text);
	if (directives.length === 0) throw new ScriptSyntaxError('it has no commands');
	const { run, isSequence } = interpreter(directives);
	const failures: ScriptFailure[] = [];
	const reasons = new Set<string>();
	let compared = 0;
	for (const directive of directives) {
		const { line, command } = directive;
		const expected = withoutLogLines(directive.expected);
		let actual: string;
		try {
			actual = withoutLogLines(run(directive));
		} catch (error) {
			if (error instanceof NotModelled) {
				reasons.add(error.message);
				// Stop if later commands depend on the unsupported one, as they do in cluster scripts. Otherwise, skip just this command.
				if (isSequence) break;
				continue;
			}
			actual = String(error);
		}
		compared++;
		if (actual === expected) continue;
		failures.push({ line, command, expected, actual });
		if (isSequence) break;
	}
	return {
		status: statusOf(failures.length, reasons.size, isSequence ? 0 : compared),
		compared,
		skipped: directives.length - compared,
		reasons: [...reasons],
		failures
	};
}

function statusOf(failures: number, reasons: number, independent: number): ScriptResult['status'] {
	if (failures > 0) return 'failed';
	if (reasons === 0) return 'passed';
	return independent > 0 ? 'passed in part' : 'not modelled';
}

function interpreter(directives: readonly Directive[]): { run: (directive: Directive) => string; isSequence: boolean } {
	switch (directives[0]?.command) {
		case 'committed':
		case 'vote':
			return { run: runArithmetic, isSequence: false };
		case 'simple':
		case 'enter-joint':
		case 'leave-joint': {
			const script = new MembershipScript();
			return { run: (directive) => script.run(directive), isSequence: false };
		}
		default: {
			const environment = new Environment();
			return { run: (directive) => environment.run(directive), isSequence: true };
		}
	}
}

function withoutLogLines(output: string): string {
	const lines = output.split('\n').filter((line) => !/^\s*(DEBUG|INFO|WARN|ERROR|FATAL) /.test(line));
	// If nothing is left after removing log lines, use 'ok', which is how etcd's scripts show empty output.
	return lines.join('\n').trimEnd() || 'ok';
}

/**
 * Returns the script with its expected output replaced by our Raft's output.
 * @throws NotModelled
 */
export function rewriteScript(text: string): string {
	const directives = parseScript(text);
	const { run } = interpreter(directives);
	const lines = text.split('\n');
	let rewritten = '';
	let at = 0;
	for (const directive of directives) {
		const separator = lines.indexOf('----', directive.line - 1);
		const isDoubled = lines[separator + 1] === '----';
		rewritten += lines.slice(at, separator).join('\n') + (separator > at ? '\n' : '');
		const output = withoutLogLines(run(directive));
		rewritten += output.includes('\n\n') ? `----\n----\n${output}\n----\n----\n` : `----\n${output}\n`;
		const length = directive.expected === '' ? 0 : directive.expected.split('\n').length;
		at = separator + 1 + length + (isDoubled ? 3 : 0);
	}
	return rewritten + lines.slice(at).join('\n');
}
