import type { GoalShape } from '../../../core/lesson/lesson-types.ts';
import type { TurnReason } from '../../../core/lesson/questions/pointed-result.ts';
import type { Move } from '../../../core/view/move.ts';
import { count, listSome } from './phrases.ts';

const amount = ({ wanted, orMore }: GoalShape, noun: string): string =>
	`${orMore ? 'at least ' : ''}${count(wanted, noun)}`;

/** Texts for the controls in the picture, predictions by pointing and drawn goals. Lists have wordings, longest first. */
export const play = {
	move(move: Move): string {
		switch (move.kind) {
			case 'request':
				return `Send a request to ${move.machine}:${move.port}`;
			case 'scale':
				return `${move.to > move.from ? 'Add a replica to' : 'Remove a replica from'} ${move.service}`;
			case 'power':
				return move.turnsOn ? `Turn ${move.machine} back on` : `Cut the power to ${move.machine}`;
			case 'split':
				return `Cut ${listSome(move.machines)} off from the others`;
			case 'heal':
				return 'Join the network again';
			case 'visitors':
				return move.perSecond === 0 ? 'Stop the visitors' : `Send ${count(move.perSecond, 'visitor')} a second`;
		}
	},
	tapAgain: (move: string): string => `${move}? Tap again.`,
	ran: 'You ran',
	ranOwn: "You ran one of Swarmlab's own commands",
	noMachine: 'No machine can run this command right now.',
	/** Labels the task whose turn it is at a port. */
	next: 'next',
	dial: {
		name: (port: number): string => `Visitors to port ${port}`,
		label: (rate: number): string => (rate === 0 ? 'Visitors: none' : `Visitors: ${rate} a second`),
		brief: (rate: number): string => (rate === 0 ? 'Visitors' : `${rate} a sec.`)
	},
	keys: {
		brief: [
			['↑ ↓', 'machines'],
			['← →', 'in a row'],
			['Enter', 'menu or button'],
			['Alt+J', 'terminal']
		] as [keys: string, does: string][],
		spoken:
			'Up and Down go through the machines, and Left and Right through one row. Enter opens a menu or presses a button. Alt+J goes on to the terminal.'
	},
	pick: 'Pick one',
	here: 'Here',
	side: (index: number): string => `Side ${String.fromCharCode(65 + index)}`,
	choose: (name: string): string => `Predict ${name}`,
	/** Names a side's choice on one of its rows. */
	sideOf: (machine: string, others: readonly string[]): string => `the side of ${machine}, with ${listSome(others)}`,
	guess: ['your guess'],
	/** @param age how long ago the result came, if it isn't fresh */
	why: (age?: string): string => (age ? `Why, ${age}` : 'Why'),
	/** The heading above what the scheduler found for one task. */
	placing: (task: string): string[] => [`Before ${task} was placed`, `Before ${task}`, 'Why'],
	happened: ['this one'],
	about: (name: string, words: string): string => `${name}: ${words}`,
	/** Puts one of the scheduler's verdicts into the past, because the rows have changed since it counted. */
	past: (verdict: string): string => verdict.replace(/(^| )has (?!failed)/g, '$1had '),
	tied: (wordings: readonly string[]): string[] => [
		...wordings.slice(0, 2).map((one) => `${one}: also in the tie`),
		'tied'
	],
	turn: {
		turn: ['it was next in turn at this port', 'its turn'],
		kept: ['the connection to it was still open', 'same connection'],
		unknown: ["possible, as you hadn't seen this port's order", 'also possible'],
		other: ["it wasn't its turn", 'not its turn'],
		absent: ["this port didn't have it in its list", 'not listed']
	} satisfies Record<TurnReason, string[]>,
	managers(own: number, all: number): string[] {
		const verdict = own > all / 2 ? 'a majority' : 'no majority';
		return [`${own} of ${all} managers: ${verdict}`, `${own} of ${all}: ${verdict}`, `${own} of ${all}`];
	},
	reason: (
		machine: string,
		{ wordings, isRight, isGuess }: { wordings: string[]; isRight: boolean | undefined; isGuess: boolean }
	): string =>
		`${machine}${isGuess && isRight !== undefined ? ' (your guess)' : ''}: ${wordings[0]}${isRight ? '. This counts as right' : ''}`,
	goalHeading: 'Goal',
	/** The words beside a shape's cells. */
	shape(shape: GoalShape): string[] {
		if (shape.kind === 'empty') return ['no tasks here', 'no tasks', 'empty'];
		const name = shape.kind === 'managers' ? 'managers' : shape.service;
		if (shape.wanted === 0) return [`no ${name}`];
		if (shape.kind === 'managers') return [amount(shape, 'manager'), name];
		return [`${shape.orMore ? 'at least ' : ''}${shape.wanted} of ${name}`, name];
	},
	goal(shape: GoalShape & { present: number }): string {
		const { kind, service, node, present } = shape;
		const wanted = {
			tasks: `${amount(shape, 'task')} of ${service} on ${node}`,
			empty: `no tasks on ${node}`,
			managers: amount(shape, 'manager')
		};
		return `Goal: ${wanted[kind]}. There ${present === 1 ? 'is' : 'are'} ${present} now.`;
	}
};
