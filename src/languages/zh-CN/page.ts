import type { PageTexts } from '../en/page.ts';
import { contents } from './page/contents.ts';
import { diagrams } from './page/diagrams.ts';
import { editor } from './page/editor.ts';
import { frame } from './page/frame.ts';
import { givenFiles } from './page/file-import.ts';
import { learnerTexts } from './page/learner.ts';
import { lesson } from './page/lesson.ts';
import { narrow } from './page/narrow.ts';
import { predictions } from './page/predictions.ts';
import { sandbox } from './page/sandbox.ts';
import { stepLinkTexts } from './page/step-link.ts';
import { terminal } from './page/terminal.ts';
import { timeMachine } from './page/time-machine.ts';

/** The Chinese texts that the page needs at startup. Docker's own terms (Ready, Leader, Running) aren't translated. */
export const page: PageTexts = {
	...frame,
	...lesson,
	...predictions,
	...diagrams,
	...terminal,
	...sandbox,
	...contents,
	editor,
	givenFiles,
	learner: learnerTexts,
	narrow,
	stepLink: stepLinkTexts,
	timeMachine
};
