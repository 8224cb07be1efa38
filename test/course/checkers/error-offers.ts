import { expect } from 'vitest';
import { ErrorMatcher } from '../../../src/core/lesson/errors/matcher.ts';
import { mayPrintErrors, withUntruncatedErrors } from '../../../src/core/lesson/errors/command-output.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import type { Checker } from './checked-play.ts';

const matcher = new ErrorMatcher(readErrors('lessons', 'en'));
/** Matches text that shows that a command is about an error, even though it exits with 0. */
const TROUBLE = /error|fail|rejected|pending|no suitable node|emerg|bad address/i;

/** Checks that the terminal doesn't link to the error index for the output of a successful command. */
export const errorOffers: Checker = (play) => ({
	afterAction(action, [played]) {
		if (action.type !== 'command' || played?.result.code !== 0) return;
		const { stdout } = played.result;
		if (TROUBLE.test(action.text + stdout) || !mayPrintErrors({ line: action.text, code: 0 })) return;
		expect.soft(matcher.printedIn(withUntruncatedErrors(stdout, play.world.view))?.id, action.text).toBeUndefined();
	}
});
