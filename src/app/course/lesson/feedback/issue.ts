import type { FeedbackTexts } from '../../../../languages/en/feedback.ts';

/**
 * GitHub documents no limit, but refuses addresses of about 8 kB. Its sign-in page encodes ours a second time, which
 * makes it up to two thirds longer.
 */
export const MAX_URL_LENGTH = 4500;

export interface Report {
	/** The repository's address. */
	repository: string;
	/** The step, as `LESSON/STEP`. */
	id: string;
	/** One line each for the step and the version. */
	facts: readonly string[];
	/** What the page said, without the learner's values. */
	said: string;
}

/**
 * Returns the address of a prefilled issue, and the details that it has. It only sets `title` and `body`: a repository may
 * lack our form, and `labels` gives a 404 to people who can't set them.
 */
export function issueFor(
	{ repository, id, facts, said }: Report,
	t: FeedbackTexts['issue']
): { url: string; details: string } {
	// In a fence, an `@name` or a `#1` notifies nobody.
	const fence = '`'.repeat(Math.max(2, ...(said.match(/`+/g) ?? []).map(({ length }) => length)) + 1);
	const issueWith = (text: string): { url: string; details: string } => {
		const list = facts.map((fact) => `- ${fact}`).join('\n');
		const body = `### ${t.question}\n\n\n\n---\n\n${list}\n${text && `\n${t.said}\n\n${fence}text\n${text}\n${fence}\n`}`;
		return {
			url: `${repository}/issues/new?${new URLSearchParams({ title: t.title(id), body })}`,
			details: [...facts, ...(text ? ['', t.said, text] : [])].join('\n')
		};
	};
	// Shorten the beginning, because the message comes after the goals.
	const characters = [...said];
	let issue = issueWith(said);
	for (let kept = characters.length; issue.url.length > MAX_URL_LENGTH && kept > 0;) {
		kept = Math.floor(kept * 0.9);
		issue = issueWith(kept > 0 ? `…${characters.slice(-kept).join('')}` : '');
	}
	return issue;
}
