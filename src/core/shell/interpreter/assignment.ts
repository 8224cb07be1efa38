import type { Assignment, Word } from 'unbash';
import type { Process } from '../../sim/process.ts';
import { quoteIfNeeded } from './command.ts';
import { evaluateArithmetic, expandText, expandWords } from '../expansion/expand.ts';
import type { Interpreter } from './interpreter.ts';
import { parseLoosely } from './parse.ts';
import { ShellError } from './shell-error.ts';

export function* valueOf(shell: Interpreter, assignment: Assignment): Process<string> {
	if (assignment.value.type !== 'Word') throw new ShellError(`${assignment.name}: cannot assign list to array member`);
	const value = yield* expandText(shell, assignment.value, { isAssignment: true });
	return assignment.append ? (shell.variables.get(assignment.name) ?? '') + value : value;
}

export function* assign(shell: Interpreter, assignment: Assignment): Process<void> {
	const { name, value, index, append } = assignment;
	if (value.type === 'ArrayValue') {
		return yield* assignElements(shell, name, value.elements, append === true);
	}
	if (index) {
		const at = Number(yield* evaluateArithmetic(shell, index.text));
		const text = yield* expandText(shell, value, { isAssignment: true });
		const before = append ? (shell.variables.find(name)?.elements?.get(at) ?? '') : '';
		return shell.variables.setElement(name, at, before + text);
	}
	shell.variables.set(name, yield* valueOf(shell, assignment));
}

/**
 * Assigns an array literal such as `(a b [5]=c d)`. After an explicit index, numbering continues from the highest
 * index.
 */
export function* assignElements(
	shell: Interpreter,
	name: string,
	elements: readonly Word[],
	appends: boolean
): Process<void> {
	if (!appends) shell.variables.setArray(name, []);
	for (const element of elements) {
		const subscript = /^\[([^\]]+)\]=(.*)$/s.exec(element.text);
		if (!subscript) {
			shell.variables.setArray(name, yield* expandWords(shell, [element]), { append: true });
			continue;
		}
		const command = parseLoosely(`v=${subscript[2]}`).commands[0]?.command;
		const value =
			command?.type === 'Command' && command.prefix[0]?.type === 'Assignment' ? command.prefix[0].value : undefined;
		const index = Number(yield* evaluateArithmetic(shell, subscript[1]!));
		shell.variables.setElement(
			name,
			index,
			value?.type === 'Word' ? yield* expandText(shell, value, { isAssignment: true }) : ''
		);
	}
}

export function* traceAssignments(shell: Interpreter, assignments: readonly Assignment[]): Process<void> {
	for (const assignment of assignments) {
		if (assignment.value.type !== 'Word') continue;
		const value = yield* expandText(shell, assignment.value, { isAssignment: true });
		yield* shell.write(2, `${shell.variables.get('PS4') ?? '+ '}${assignment.name}=${quoteIfNeeded(value)}\n`);
	}
}
