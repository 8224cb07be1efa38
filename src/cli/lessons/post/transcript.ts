import { readTranscript as readEntries } from '../../../post/transcript.ts';
import { sample, type Piece } from './pieces.ts';

/** Adds -y to `apt install`, because a lesson's scripted commands can't answer prompts. */
const withoutQuestions = (typed: string): string => typed.replace(/\bapt(?:-get)? install(?!.* -y)/, '$& -y');

/**
 * Parses a code block into commands and their output. Comments become plain text.
 * @param shell an earlier command that opened a container shell; it's repeated if the block starts inside that shell
 */
export const readTranscript = (code: Piece<'code'>, shell?: Piece<'command'>): Piece[] =>
	readEntries(code.text, { shell }).map((entry, i): Piece => {
		const line = code.line + entry.line;
		if (entry.type === 'text') return sample(entry.text, line);
		const { type, node, text, output, typed } = entry;
		return {
			...(i === 0 && shell),
			type,
			node,
			text,
			output,
			line,
			...(typed && { typed: typed.map(withoutQuestions) })
		};
	});
