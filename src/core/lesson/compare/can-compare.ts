import { fullPath, isSameLocation } from '../../world/file-inputs.ts';
import { checksOf, solutionOf, type Action, type Lesson, type Step } from '../lesson-types.ts';

/**
 * Returns true if a step offers "Compare with a solution". Once learners have written a whole file, its design is their
 * own, in the later steps too. A list of differences would only tell them to copy ours.
 */
export function canCompare(lesson: Lesson, step: Step): boolean {
	if (lesson.incident || lesson.project || checksOf(step).length === 0 || solutionOf(step).length === 0) return false;
	return !lesson.steps
		.slice(0, lesson.steps.indexOf(step) + 1)
		.some((one) => solutionOf(one).some((action) => writesWholeFile(lesson, action) && !hasCard(one, action)));
}

function writesWholeFile({ cluster }: Lesson, action: Action): boolean {
	if (action.type === 'command') return action.text.includes('<<') && action.text.includes('\n');
	if (action.type !== 'change' || !action.lines.every((line) => line.startsWith('+'))) return false;
	const place = { machine: action.machine, path: fullPath(action.path) };
	return action.isNew ?? cluster.files?.find((file) => isSameLocation(file, place))?.text.trim() === '';
}

const hasCard = ({ blocks }: Step, action: Action): boolean =>
	blocks.some((block) =>
		action.type === 'change'
			? block.type === 'change' && isSameLocation(block.change, action)
			: action.type === 'command' && block.type === 'command' && block.command.text === action.text
	);
