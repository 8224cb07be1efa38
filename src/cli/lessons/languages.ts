import { withoutText } from '../../core/lesson/parse/blocks.ts';
import type { Lesson, Step } from '../../core/lesson/lesson-types.ts';
import { formatProblem } from './lint.ts';

/**
 * Checks that two translations of a lesson differ only in their prose. Returns any other differences as problems in
 * `b`.
 */
export function compareLanguages(a: Lesson, b: Lesson): string[] {
	const machine = (lesson: Lesson): unknown => ({
		...lesson,
		language: '',
		title: '',
		summary: '',
		intro: '',
		sections: undefined,
		misfits: [],
		terms: lesson.terms.map(({ id }) => id).sort(),
		project: lesson.project?.variants,
		incident: lesson.incident && {
			...lesson.incident,
			remarks: lesson.incident.remarks?.map(({ id, test, when }) => ({ id, test, when })),
			diagnoses: lesson.incident.diagnoses?.map(({ id }) => id),
			causes: lesson.incident.causes.map(({ history, turn, lesson }) => ({ history, turn, lesson }))
		},
		steps: stepsOf(lesson).map((step) => ({
			...step,
			title: '',
			caption: step.caption === undefined ? undefined : '…',
			actionCaptions: step.actionCaptions?.map(({ on, view, ask }) => ({ on, view, ask })),
			line: 0,
			always: step.always?.map(({ name, that, site }) => ({ name, that, site })),
			solutions: step.solutions.map((s) => s.actions),
			wrongs: step.wrongs.map((w) => w.attempt.actions),
			expects: step.expects.map((e) => ({ command: e.command, pattern: e.pattern })),
			blocks: step.blocks.map(withoutText)
		}))
	});
	const left = machine(a) as { steps: unknown[] };
	const right = machine(b) as { steps: unknown[] };
	const head = firstDifference({ ...left, steps: 0 }, { ...right, steps: 0 }, a.language);
	const problems = head
		? [
				formatProblem(
					b,
					1,
					`the front matter${a.incident ? ', the history and the symptom' : ''} must match ${a.language}.md: ${head}`
				)
			]
		: [];
	if (left.steps.length !== right.steps.length)
		problems.push(
			formatProblem(
				b,
				1,
				`this file has ${right.steps.length} steps (${ids(b)}), but ${a.language}.md has ${left.steps.length} (${ids(a)}).`
			)
		);
	for (let i = 0; i < Math.min(left.steps.length, right.steps.length); i++) {
		const what = firstDifference(left.steps[i], right.steps[i], a.language);
		if (what)
			problems.push(
				formatProblem(
					b,
					stepsOf(b)[i]!.line,
					`only the text of step \`${stepsOf(b)[i]!.id}\` may differ from ${a.language}.md:${stepsOf(a)[i]!.line}, but ${what}`
				)
			);
	}
	return problems;
}

/** Returns the lesson's steps, followed by the step for each cause if it's an incident. */
const stepsOf = ({ steps, incident }: Lesson): Step[] => [
	...steps,
	...(incident?.causes ?? []).map(({ step }) => step)
];

const ids = (lesson: Lesson): string =>
	stepsOf(lesson)
		.map(({ id }) => id)
		.join(', ');

/** Describes the first difference between two values, or returns undefined if they're equal. */
function firstDifference(a: unknown, b: unknown, language: string, path = ''): string | undefined {
	if (JSON.stringify(a) === JSON.stringify(b)) return undefined;
	const isTree = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;
	if (isTree(a) && isTree(b)) {
		for (const key of new Set([...Object.keys(a), ...Object.keys(b)])) {
			const place = Array.isArray(a) ? `${path}[${Number(key) + 1}]` : path ? `${path}.${key}` : key;
			const found = firstDifference(a[key], b[key], language, place);
			if (found) return found;
		}
	}
	return `\`${path}\` is ${shown(b)} here and ${shown(a)} in ${language}.md.`;
}

function shown(value: unknown): string {
	if (value === undefined) return 'missing';
	const text = typeof value === 'string' ? value : JSON.stringify(value);
	return `\`${text.length > 100 ? `${text.slice(0, 99)}…` : text}\``;
}
