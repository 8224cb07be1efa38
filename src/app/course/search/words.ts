/** Words that people type in questions, and that say nothing about what they're looking for. */
const FILLERS = new Set(
	'a an and are can do does for how i if in into is it my of on or the to what when where which why with you your'.split(
		' '
	)
);
const CHINESE_FILLERS =
	/为什么|怎么样|怎么|怎样|如何|什么|能不能|可不可以|可以|请问|哪里|哪些|一下|[的了吗呢吧我你把让]/gu;

/** Verbs of the lessons whose forms don't share their beginning. */
const IRREGULAR: Readonly<Record<string, string>> = {
	began: 'begin',
	begun: 'begin',
	broke: 'break',
	broken: 'break',
	built: 'build',
	chose: 'choose',
	chosen: 'choose',
	found: 'find',
	kept: 'keep',
	left: 'leave',
	lost: 'lose',
	loss: 'lose',
	ran: 'run',
	sent: 'send',
	took: 'take',
	taken: 'take',
	wrote: 'write',
	written: 'write'
};

/** What forms of an English word have in common: `scale`, `scales`, `scaled` and `scaling` all give `scal`. It needn't be a word. */
export function stem(word: string): string {
	let root = IRREGULAR[word] ?? word;
	if (root.length < 4 || !/^[a-z]+$/.test(root)) return root;
	root = root
		.replace(/ies$/, 'y')
		.replace(/(ss|ch|sh|x|z)es$/, '$1')
		.replace(/([^sui])s$/, '$1');
	for (const ending of [/ing$/, /(?<!e)ed$/, /ment$/, /ally$/, /(?<=[st])ion$/, /er$/]) {
		const short = root.replace(ending, '');
		if (short !== root && short.length >= 3 && /[aeiouy]/.test(short)) {
			root = short;
			break;
		}
	}
	return root.replace(/e$/, '').replace(/([^aeiou])\1$/, '$1');
}

export interface Word {
	text: string;
	/** Index in the text. */
	at: number;
	/** Written without spaces between the words, so only a part of it may match. */
	chinese: boolean;
}

/** The words of a text, in lower case. Chinese characters next to each other are one word. */
export function wordsOf(text: string): Word[] {
	return [...text.toLowerCase().matchAll(/(\p{Script=Han}+)|[\p{L}\p{N}]+/gu)].map((match) => ({
		text: match[0],
		at: match.index,
		chinese: match[1] !== undefined
	}));
}

/** The words of what somebody typed, without those that only make a sentence of it. */
export function wantedWords(typed: string): Word[] {
	const words = wordsOf(typed.normalize('NFKC'));
	const telling = words.flatMap((word) => {
		if (!word.chinese) return FILLERS.has(word.text) ? [] : [word];
		return wordsOf(word.text.replace(CHINESE_FILLERS, ' '));
	});
	return telling.length > 0 ? telling : words;
}
