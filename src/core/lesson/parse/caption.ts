// Parses what a step says about its part in the lesson's film: the `caption` fence and the `story` attribute.
import { unknownWord } from '../lesson-error.ts';
import { describeLimit, LESSON_LIMITS } from '../lesson-limits.ts';
import type { Step } from '../lesson-types.ts';
import type { Fence } from './fence.ts';
import type { Mistakes } from './mistakes.ts';

type StoryChoice = NonNullable<Step['story']>;

/** The values of `story`. The record makes the compiler ask for each new kind of story. */
export const STORY_CHOICES = Object.keys({
	election: true,
	'quorum lost': true,
	'quorum regained': true,
	join: true,
	promotion: true,
	task: true,
	decision: true,
	'scale down': true,
	'lost node': true,
	update: true,
	request: true,
	none: true
} satisfies Record<StoryChoice, true>) as readonly StoryChoice[];

/** Matches a Markdown link, bold text or an HTML tag. */
const MARKUP = /\]\(|\*\*|<\/?[a-z][^<>]*>/i;
/** Matches a line break next to a Chinese character or punctuation mark, where a space would show as a gap. */
const CHINESE_BREAK = /(?<=[\p{sc=Han}\u3000-\u303f\uff00-\uffef])\n(?=[\p{sc=Han}\u3000-\u303f\uff00-\uffef])/gu;

export function readCaption({ step, content, words, line, fail }: Fence): void {
	if (step.caption !== undefined) fail(line, 'this step already has a `caption`. A step can only have one.');
	if (words.length > 0) fail(line, "write the caption's text on the line below `caption`.");
	const lines = content.map((one) => one.trim()).filter(Boolean);
	const caption = lines.join('\n').replace(CHINESE_BREAK, '').replaceAll('\n', ' ');
	if (!caption) fail(line, "this `caption` is empty. Write the step's point in a sentence or two, or remove it.");
	const { length } = [...caption];
	if (length > LESSON_LIMITS.caption)
		fail(line + 1, `this caption has ${length} characters. ${describeLimit('caption', 'characters')}`);
	const outsideCode = caption.replace(/`[^`]+`/g, ' ');
	if (outsideCode.includes('`')) fail(line + 1, 'a backtick in this caption is never closed.');
	if (MARKUP.test(outsideCode))
		fail(line + 1, "a caption can't have links, bold text or HTML. Allowed: plain text, and code in backticks.");
	step.caption = caption;
}

/** Returns the story that a heading's attributes choose, if any. */
export function storyIn(attributes: string, line: number, { report }: Mistakes): Step['story'] {
	const written = /story="([^"]*)"/.exec(attributes)?.[1];
	const story = STORY_CHOICES.find((choice) => choice === written);
	if (written !== undefined && !story)
		report(line, unknownWord(`there's no story \`${written}\``, written, STORY_CHOICES));
	return story;
}
