// Finds the commands that stop a machine or its Docker, where the post doesn't say which machine.
import { mentions, sentencesOf } from '../../post/plain-text.ts';
import { lineStart, POST_LIMITS } from '../../post/post-limits.ts';
import type { PostAction, PostPart, PostPlan } from '../../post/post-types.ts';
import { summaryOf } from '../../post/swarm-commands.ts';

export type DoubtedAction = PostAction & {
	/** Set for a stop whose machine is a guess. */
	doubt?: {
		/** The other machines that the text names. */
		named: string[];
		/** True if the text is about another machine, so the check doesn't run the command. */
		isElsewhere: boolean;
	};
};

const STOPS =
	/(?:^|[;&] ?)(?:sudo )?(?:(?:systemctl )?(?:poweroff|halt|reboot)|shutdown(?! -c)|init [06]|systemctl (?:stop|kill|disable --now) docker|service docker stop)(?![\w-])/;
const MANAGER = /^(?:manager|leader|master)s?$|管理节点|主节点/;
const WORKER = /^workers?$|工作节点/;
const WORD = /[\w-]+|管理节点|主节点|工作节点/g;

/** Returns the plan with a `doubt` on each stop that only runs on the first manager because that's the default. */
export function withDoubts(plan: PostPlan, parts: readonly PostPart[]): PostPlan {
	const names = plan.cluster.machines.map(({ name }) => name);
	if (names.length < 2) return plan;
	const doubted = (action: PostAction, part: number): DoubtedAction => {
		if (action.type === 'file' || !action.isGuessed || action.mayFail || !STOPS.test(summaryOf(action.text)))
			return action;
		const own = action.machine.toLowerCase();
		const isSubject = (word: string): boolean =>
			MANAGER.test(word) || WORKER.test(word) || names.some((name) => mentions(word, name));
		const wordsOf = (text: string): string[] => text.toLowerCase().match(WORD) ?? [];
		const words =
			descriptionsOf(action.text, parts, part)
				.map(wordsOf)
				.find((all) => all.some(isSubject)) ?? [];
		const isOwn = (word: string): boolean => word === own || MANAGER.test(word);
		const named = names.filter((name) => name !== action.machine && words.includes(name.toLowerCase()));
		const subjects = words.filter(isSubject);
		if (subjects.length > 0 && subjects.every(isOwn)) return action;
		// "On alpha" is a documented way to name the machine, whatever else the sentence mentions.
		const isPlaced = words.some((word, i) => word === own && words[i - 1] === 'on');
		return { ...action, doubt: { named, isElsewhere: !isPlaced && subjects.length > 0 && !isOwn(subjects[0]!) } };
	};
	return {
		...plan,
		blocks: plan.blocks.map((block) => ({ ...block, actions: block.actions.map((one) => doubted(one, block.part)) }))
	};
}

/** Returns what may describe a command, nearest first: its comments, and the last two sentences above its block. */
function descriptionsOf(command: string, parts: readonly PostPart[], part: number): string[] {
	const lines = parts[part]!.text.split('\n');
	const at = lines.findIndex((line) => line.includes(command.split('\n')[0]!));
	const above = parts.slice(0, part).findLast(({ type }) => type !== 'hint');
	return [
		/\s#.*/.exec(lineStart(command))?.[0] ?? '',
		lines[at - 1]?.startsWith('#') ? lineStart(lines[at - 1]!) : '',
		...sentencesOf(above?.type === 'text' ? above.text.trim().slice(-POST_LIMITS.lead) : '')
			.slice(-2)
			.reverse()
	];
}

/** Asks the author to name the machine of a stop. */
export const askForMachine = (example: string): string =>
	`Name the machine with a hint such as "on ${example}". If the block has commands for other machines, use a prompt such as "${example}$".`;
