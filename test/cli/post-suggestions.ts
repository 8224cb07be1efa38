import { reportText } from '../../src/cli/post/report-text.ts';
import { reportOn, type PostReport } from '../../src/cli/post/report.ts';

const MAX_ROUNDS = 4;

/** Pastes the hints from the lines of a printed report that match `pattern`, as the report's last lines say. */
export function pasteFrom(printed: string, pattern: RegExp, post: string): { post: string; hints: string[] } {
	const lines = post.split('\n');
	const pastes = printed
		.split('\n')
		.filter((line) => pattern.test(line))
		.flatMap((line) => {
			const [, numbers, paste, hint] = /lines? ([\d, ]+): (<div data-swarmlab="(.*)"><\/div>)$/.exec(line)!;
			return numbers!.split(', ').map((number) => ({ at: Number(number) - 1, paste: paste!, hint: hint! }));
		})
		.sort((a, b) => b.at - a.at);
	for (const { at, paste } of pastes) lines.splice(at, 0, '', /^ */.exec(lines[at]!)![0] + paste, '');
	return { post: lines.join('\n'), hints: pastes.map(({ hint }) => hint) };
}

/** Pastes what the check says to paste, and checks again, until it has no more cures. Never marks a block with `fails`. */
export function followSuggestions(file: string, post: string): { report: PostReport; hints: string[] } {
	const hints: string[] = [];
	for (let round = 0; ; round++) {
		const report = reportOn(file, post);
		const pasted = pasteFrom(reportText(report), /^ +Paste /, post);
		if (pasted.hints.length === 0 || round === MAX_ROUNDS) return { report, hints };
		hints.push(...pasted.hints);
		post = pasted.post;
	}
}
