// Guesses whether a post expects a command to fail, or only mentions it in passing.
import { mentions, sentencesOf } from '../../../post/plain-text.ts';
import { INIT, JOIN, NEEDS_MANAGER } from '../../../post/swarm-commands.ts';
import { type CommandContext } from './placeholders.ts';
import { type Piece } from './pieces.ts';

type Command = Piece<'command'>;

const ERROR =
	/^(?:docker: )?error\b(?! +PORTS)|no such |not found|refused|timed out|can't resolve|bad address|100% packet loss/im;
const WARNS =
	/\b(?:(?:an|the|this) error|(?:will|should|it|this|that|command) fails?|refuses?|rejects?|can['’]?t|cannot|won['’]t|(?:does|will) not work|doesn['’]t work|not (?:allowed|be able))\b|报错|失败|无法|不能|拒绝/i;

/**
 * True if the post says that the command fails.
 * @param below the block that follows the command
 */
export function isMeantToFail({ output }: Command, lead: string, below: Piece | undefined): boolean {
	if (output.trim()) return ERROR.test(output);
	if (below?.type === 'code' && ERROR.test(below.text)) return true;
	return (
		WARNS.test(sentencesOf(lead).slice(-2).join('')) ||
		(below?.type === 'prose' &&
			/^(?:This|That|It|Docker|You|As)\b|^[这会此]/.test(below.text) &&
			WARNS.test(below.text))
	);
}

/**
 * True if the command would break up a swarm that the post goes on to use. Posts often mention `swarm leave --force` in
 * passing.
 */
export function endsSwarmEarly({ text, node }: Command, { now, later }: CommandContext): boolean {
	if (
		!/swarm leave.* (?:-f|--force)/.test(text) ||
		!now.machines[node]!.manager ||
		now.swarm.reachable - 1 > now.swarm.managers / 2
	)
		return false;
	const next = later.find((one) => INIT.test(one.text) || NEEDS_MANAGER.test(one.text));
	return next !== undefined && !INIT.test(next.text) && !ERROR.test(next.output);
}

/**
 * True if the command removes a worker that the post still needs: either a later command manages it, or it's the only
 * worker and nothing is deployed yet.
 */
export function leavesEarly({ text, node }: Command, { now, earlier, later }: CommandContext): boolean {
	if (!text.includes('swarm leave') || now.nodes[node]?.role !== 'worker') return false;
	const deploys = (one: Command): boolean => /service create|stack deploy/.test(one.text);
	const ends = later.findIndex((one) => JOIN.test(one.text) || INIT.test(one.text) || one.text.includes('node rm'));
	return (ends < 0 ? later : later.slice(0, ends)).some(
		(one) =>
			(/node (?:promote|update)/.test(one.text) && mentions(one.text, node)) ||
			(now.swarm.nodes === 2 && deploys(one) && !earlier.some(deploys))
	);
}
