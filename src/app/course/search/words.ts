/** Common words that are removed from queries. */
const STOP_WORDS = new Set(
	'a an and are can do does for how i if in into is it my of on or that the this to what when where which why with you your'.split(
		' '
	)
);
const CHINESE_STOP_WORDS =
	/为什么|怎么样|怎么|怎样|如何|什么|能不能|可不可以|可以|请问|哪里|哪些|一下|[的了吗呢吧我你把让]/gu;

/** What people ask for in other words than the lessons, and the lessons' words for it. */
const REPHRASINGS: readonly (readonly [RegExp, string])[] = [
	[/\b(re-?balanc|redistribut|(un|im)balanc|uneven)/i, 'spread replicas again'],
	[/(再|重新|不)(平衡|均衡)/, '副本 重新分布'],
	[
		/^(?=.*\b(task|replica|container))(?!.*(\bnot?|n't)\b)(why .*\bon (th\w+ )|.*\bwhich )node|^\s*schedul(er|ing)\s*$/i,
		'new node fewest'
	],
	[/^(?=.*(任务|副本|容器))(?!.*[不没])(.*为什么.*[在到][这那]|.*哪)个?节点|^\s*调度器?\s*$/, '新 节点 最少']
];

/** Returns the lessons' words for a query, or undefined if we know none. */
export const rephrase = (typed: string): string | undefined => REPHRASINGS.find(([asked]) => asked.test(typed))?.[1];

/** Irregular word forms used in the lessons, mapped to their base forms. */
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

/** Returns the stem of an English word. For example, `scale`, `scales`, `scaled` and `scaling` all give `scal`. */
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
	/** The word's offset in the text. */
	at: number;
	/** True for a run of Chinese characters. Chinese has no spaces between words, so substrings can match. */
	chinese: boolean;
}

/** Splits text into lowercase words. A run of Chinese characters counts as one word. */
export function splitWords(text: string): Word[] {
	return [...text.toLowerCase().matchAll(/(\p{Script=Han}+)|[\p{L}\p{N}]+/gu)].map((match) => ({
		text: match[0],
		at: match.index,
		chinese: match[1] !== undefined
	}));
}

/** Splits a query into words and removes stop words, unless the query consists only of stop words. */
export function queryWords(typed: string): Word[] {
	const words = splitWords(typed.normalize('NFKC'));
	const significant = words.flatMap((word) => {
		if (!word.chinese) return STOP_WORDS.has(word.text) ? [] : [word];
		return splitWords(word.text.replace(CHINESE_STOP_WORDS, ' '));
	});
	return significant.length > 0 ? significant : words;
}
