// Facts about goals that ask the learner to run a command, to send a request, or to keep visitors happy.
import { quoteArguments } from '../../../formats/shell-quote.ts';
import { visitorsArguments } from '../../../world/outside/visitors-args.ts';
import { matchesProgram } from '../../expressions/program-pattern.ts';
import { snapshotFor } from '../../expressions/evaluate.ts';
import { dockerCommand } from '../../snapshot/programs.ts';
import type { GoalAttempt } from '../attempt.ts';
import { cardsOf } from '../cards.ts';
import type { GoalFact } from '../goal-fact.ts';
import { changedAt } from './wants.ts';

export const PROGRAM_FUNCTIONS = ['ran', 'printed', 'runs', 'successes'];

/** Returns a pattern's program, such as `docker service ps`, and a command that matches it as far as that can be written. */
function readPattern(pattern: string): { program: string; command: string } {
	const words = pattern
		.trim()
		.split(/\s+/)
		.filter((word, i) => i > 0 || !word.endsWith('$'));
	const plain = words.map((word) => word.split('|')[0]!);
	const length = plain[0] === 'docker' ? dockerCommand(plain.slice(1)).name.split(' ').length : 1;
	return { program: words.slice(0, length).join(' '), command: plain.filter((word) => !/^!|\*/.test(word)).join(' ') };
}

/** Explains a false call of one of the `PROGRAM_FUNCTIONS`. */
export function programFact(attempt: GoalAttempt, name: string, args: unknown[]): GoalFact | undefined {
	const { now, before, check, step } = attempt;
	const patterns = [args[0]].flat().filter((one) => typeof one === 'string');
	const { programs } = now;
	const last = programs.findLast((one) => patterns.some((pattern) => matchesProgram(one, pattern)));
	if (last) {
		const since = Number(args[name === 'printed' ? 2 : 1] ?? 0);
		const isCounted = last.started >= since && snapshotFor(check, now, before).programs.includes(last);
		// A run that has failed was quoted while it was the latest attempt.
		if (last.code !== 0 && (name === 'ran' || name === 'successes')) return undefined;
		return { kind: 'program', command: last.name, is: isCounted ? 'inconclusive' : 'early' };
	}
	const read = patterns.map(readPattern);
	const from = Math.max(attempt.since, changedAt(attempt));
	const similar = programs.findLast(
		(one) => one.started >= from && read.some(({ program }) => matchesProgram(one, program))
	);
	const cards = cardsOf(step).flatMap(({ isOnPage, line }) => (isOnPage ? line : []));
	// Another card may use the same program.
	const isOfCard = attempt.view.commands.some(({ at, line }) => at / 1000 === similar?.started && cards.includes(line));
	if (similar && !isOfCard) return { kind: 'program', command: similar.name, is: 'different' };
	const shown = read.find(({ command }) =>
		cards.some((card) => command.split(' ').every((word) => card.includes(word)))
	);
	const isAmbiguous = programs.some((one) => shown && matchesProgram(one, shown.command));
	return shown?.command && !isAmbiguous ? { kind: 'program', command: shown.command, is: 'unrun' } : undefined;
}

/** Describes the learner's last request, unless they've changed the cluster since, or sent one that reached no machine. */
export function requestFact(attempt: GoalAttempt): GoalFact | undefined {
	const last = attempt.now.requests.at(-1);
	if (!last) return { kind: 'noRequest' };
	const { via, port, ok, status, task, time } = last;
	const { t = 0, ms = 0 } =
		attempt.view.journeys.recent.findLast(({ by }) => by === 'browser' || by === 'command') ?? {};
	return time < Math.max(attempt.since, changedAt(attempt), (t - ms) / 1000)
		? undefined
		: { kind: 'request', via, port, status: ok ? status || 200 : 0, task };
}

/** Explains a goal that wants visitors to be served, at one site or at all of them. */
export function visitorsFact({ now, lesson, step }: GoalAttempt, site: string | undefined): GoalFact {
	const visitors = site === undefined ? now.visitors : now.visitors.at[site];
	if (visitors?.on)
		return visitors.failing ? { kind: 'visitorsFailing' } : { kind: 'waiting', on: 'requests', name: '' };
	const orders = lesson.steps.slice(0, lesson.steps.indexOf(step) + 1).flatMap((one) => one.visitors ?? []);
	const order = orders.findLast((one) => one.type === 'on' && one.site === (site ?? one.site));
	const words = order?.type === 'on' ? visitorsArguments(order) : [site ?? step.subject?.ports[0] ?? []].flat();
	return { kind: 'noTraffic', ...(words.length > 0 && { command: `visitors ${quoteArguments(words.map(String))}` }) };
}
