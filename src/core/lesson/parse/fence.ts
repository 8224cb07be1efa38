import type { Lesson, Step } from '../lesson-types.ts';
import type { lessonMarkdown } from './links.ts';
import type { Mistakes } from './mistakes.ts';
import type { ScriptFences } from '../script/script-fences.ts';
import type { Fail } from '../yaml/yaml-block.ts';
import type { YamlFences } from './yaml-fences.ts';

/** A fenced code block in a lesson, with the context needed to parse it. */
export interface Fence {
	/** The lesson as parsed so far. */
	lesson: Lesson;
	step: Step;
	/** The words after the fence's name. */
	words: readonly string[];
	content: string[];
	text: string;
	/** Line of the opening fence. */
	line: number;
	markdown: ReturnType<typeof lessonMarkdown>;
	shell: ScriptFences;
	yaml: YamlFences;
	fail: Fail;
	mistakes: Mistakes;
}
