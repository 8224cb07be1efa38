import type { Block } from '../../../../core/lesson/lesson-types.ts';
import type { PageTexts } from '../../../../languages/en/page.ts';
import { programName } from '../../../simulation/session/program-name.ts';
import type { Todo } from '../../../page/state/guide.svelte.ts';

/** Maximum length of a quoted command. Longer commands are referred to by their program's name. */
const MAX_COMMAND_LENGTH = 48;

/**
 * Describes the learner's remaining task, with commands in backticks.
 * @param card the block that `todo` refers to
 */
export function todoText(todo: Todo, { todo: t }: PageTexts['goals'], card?: Block): string {
	if (todo.kind === 'running') return t.running(programName(todo.command.line), todo.command.machine);
	if (todo.kind !== 'run') return t[todo.kind];
	if (card?.turn) return t.turn;
	const { action } = todo;
	if (action.type === 'fault') return t.fault(action.text);
	if (action.type !== 'command') return '';
	const isShort = action.text.length <= MAX_COMMAND_LENGTH && !/[`\n]|\{\{/.test(action.text);
	return t.command(isShort ? action.text : programName(action.text), action.node);
}
