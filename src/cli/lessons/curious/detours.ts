// The ways in which the curious learner leaves a step's path.
import { formatAction, solutionOf, type Action, type Lesson } from '../../../core/lesson/lesson-types.ts';
import { onlyLooks, programsIn } from '../../../core/lesson/script/command-effects.ts';
import type { Rng } from '../../../core/sim/rng.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { FileLocation } from '../../../core/world/file-inputs.ts';
import { chooseBreakage } from './breakages.ts';
import { chooseControl } from './controls.ts';
import { respelled } from './respell.ts';

export interface Detour {
	/** What the learner does, for reports. */
	name: string;
	/** What the learner does before they first read the goals. */
	actions: readonly Action[];
	/** Further wrong attempts. The learner reads the page before each. */
	again?: readonly (readonly Action[])[];
	/** The part of the solution that they still have to do afterwards, unless the page says something else. */
	rest: readonly Action[];
	/** Actions of the next step that they run before clicking Next. */
	ahead?: readonly Action[];
	/** True if the detour must not make any difference, so the page has no reason to step in. */
	isHarmless?: true;
	/** The actions with which the learner repairs their own damage. The page must never blame these. */
	repair?: readonly Action[];
}

interface Situation {
	lesson: Lesson;
	index: number;
	view: ClusterView;
	files: readonly FileLocation[];
	rng: Rng;
}

/** Returns undefined if the detour isn't possible in this step. */
type DetourFactory = (solution: readonly Action[], situation: Situation) => Detour | undefined;

/** Patterns for the parts of `docker service create`, each with its mistyped replacement. */
const TYPOS: readonly (readonly [RegExp, string])[] = [
	[/--name[ =][\w-]+/, '$&x'],
	[/ (?:nginx|httpd|redis|busybox|[\w.-]+\/[\w-]+)(?=(?::\S+)?(?: sleep.*| echo.*| sh .*)?$)/, '$&x'],
	[/(?<=--replicas[ =])\d+/, '7'],
	[/(?<=(?:-p|--publish) )\d+/, '81'],
	[/(?<=(?:-p|--publish) \d{1,5}:)\d+/, '81'],
	[/--network \S+ /, ''],
	[/--constraint \S+/, '$&x']
];

const pick = <Item>(items: readonly Item[], rng: Rng): Item | undefined => items[rng.int(Math.max(1, items.length))];

/** Returns the indexes of the actions that the learner performs, as opposed to waits. */
const cardsIn = (solution: readonly Action[]): number[] =>
	solution.flatMap(({ type }, i) => (type === 'wait' ? [] : i));

const quoted = (action: Action): string => `\`${formatAction(action).split('\n')[0]}\``;

/** Breaks one or more things, before one of the solution's cards or right after the last one. */
const breaks =
	(count: number, when: 'before a card' | 'at the end'): DetourFactory =>
	(solution, { view, files, rng }) => {
		const actions = Array.from({ length: count }, () => chooseBreakage(view, files, rng)?.actions ?? []).flat();
		if (actions.length === 0) return undefined;
		const at = when === 'at the end' ? (cardsIn(solution).at(-1) ?? -1) + 1 : (pick(cardsIn(solution), rng) ?? 0);
		const name = `runs ${actions.map(quoted).join(' and ')} ${when}`;
		return { name, actions: [...solution.slice(0, at), ...actions], rest: solution.slice(at) };
	};

/** How long the learner looks at a result before they go on. */
const LOOK: Action = { type: 'wait', ms: 15_000 };

/** Returns the commands with which the earlier steps have created what's running now, each with a way to remove that. */
function creationsIn({ lesson, index, view }: Situation): { create: Action; remove: Action }[] {
	const services = [...(view.bestStore()?.services.values() ?? [])];
	return lesson.steps
		.slice(0, index)
		.flatMap(solutionOf)
		.flatMap((create) => {
			if (create.type !== 'command') return [];
			const { name, args = [] } = programsIn(create.text).at(-1) ?? {};
			const stack = name === 'docker stack deploy' && services.find((one) => args.includes(one.stack ?? ''))?.stack;
			const service = name === 'docker service create' && services.find((one) => args.includes(one.name))?.name;
			const text = stack ? `docker stack rm ${stack}` : service ? `docker service rm ${service}` : '';
			return text ? { create, remove: { ...create, text } } : [];
		});
}

/** Changes one of a command's numbers, or else mistypes its last word. */
function varied(action: Action, rng: Rng): Action {
	if (action.type !== 'command' || action.text.includes('\n')) return action;
	const number = pick([...action.text.matchAll(/(?<=[ =])\d+(?= |$)/g)], rng);
	// After a mistyped `done`, bash would take the next attempts for the rest of the loop.
	if (!number) return { ...action, text: action.text.replace(/(; done)?$/, 'x$1') };
	const [before, after] = [action.text.slice(0, number.index), action.text.slice(number.index + number[0].length)];
	return { ...action, text: `${before}${Number(number[0]) + 1 + rng.int(3)}${after}` };
}

/** Follows the solution up to one of its commands, and gets that wrong. */
const garble: DetourFactory = (solution, { rng }) => {
	const at = pick(cardsIn(solution), rng) ?? -1;
	if (solution[at]?.type !== 'command') return undefined;
	const typed = varied(solution[at], rng);
	return { name: `types ${quoted(typed)}`, actions: [...solution.slice(0, at), typed], rest: solution.slice(at) };
};

const DETOURS = {
	ahead(solution, { lesson, index }) {
		const ahead = lesson.steps[index + 1]?.solutions[0]?.actions;
		return ahead && { name: "runs the next step's commands", actions: [], rest: solution, ahead };
	},
	swap(solution, { rng }) {
		const cards = cardsIn(solution);
		const at = rng.int(Math.max(1, cards.length - 1));
		const [first, second] = [cards[at], cards[at + 1]];
		if (first === undefined || second === undefined) return undefined;
		const actions = solution.with(first, solution[second]!).with(second, solution[first]!);
		return { name: `runs ${quoted(solution[second]!)} too early`, actions, rest: [] };
	},
	repeat(solution, { rng }) {
		const at = pick(cardsIn(solution), rng);
		if (at === undefined) return undefined;
		const actions = [...solution.slice(0, at + 1), solution[at]!];
		return { name: `repeats ${quoted(solution[at]!)}`, actions, rest: solution.slice(at + 1) };
	},
	omit(solution, { rng }) {
		const at = pick(cardsIn(solution), rng);
		if (at === undefined) return undefined;
		return { name: `leaves out ${quoted(solution[at]!)}`, actions: solution.toSpliced(at, 1), rest: [] };
	},
	respell(solution, { lesson }) {
		const actions = solution.map((one) =>
			one.type === 'command' ? { ...one, text: respelled(one.text, lesson.era) } : one
		);
		const changed = actions.find((one, i) => formatAction(one) !== formatAction(solution[i]!));
		return changed && { name: `uses other spellings, such as ${quoted(changed)}`, actions, rest: [], isHarmless: true };
	},
	break: breaks(1, 'before a card'),
	breakLate: breaks(1, 'at the end'),
	breakTwo: breaks(2, 'before a card'),
	repair(solution, { view, files, rng }) {
		const { actions, repair = [] } = chooseBreakage(view, files, rng, true) ?? {};
		if (!actions) return undefined;
		const name = `runs ${actions.map(quoted).join(' and ')}, and repairs that`;
		return { name, actions: [...actions, LOOK, ...repair, LOOK], rest: solution, repair };
	},
	startOver(solution, situation) {
		const { create, remove } = pick(creationsIn(situation), situation.rng) ?? {};
		if (!create || !remove) return undefined;
		const name = `runs ${quoted(remove)}, creates that again, and doesn't read the page before the step's last command`;
		return { name, actions: [remove, LOOK, create, LOOK, ...solution], rest: [], repair: [create] };
	},
	typo(solution, { rng }) {
		const typos = solution.flatMap((action, at) => {
			if (action.type !== 'command' || !action.text.startsWith('docker service create')) return [];
			const line = action.text.replaceAll('\\\n', ' ').replace(/ +/g, ' ');
			return TYPOS.flatMap(([pattern, typo]) =>
				pattern.test(line) ? { at, typed: { ...action, text: line.replace(pattern, typo) } } : []
			);
		});
		const typo = pick(typos, rng);
		return typo && { name: `types ${quoted(typo.typed)}`, actions: solution.with(typo.at, typo.typed), rest: [] };
	},
	wrong(solution, { lesson, index, rng }) {
		const attempt = pick(lesson.steps[index]!.wrongs, rng)?.attempt;
		return (
			attempt && { name: `makes the wrong attempt in line ${attempt.line}`, actions: attempt.actions, rest: solution }
		);
	},
	experiment(solution, { view }) {
		const node = view.leader()?.machine;
		if (node === undefined) return undefined;
		const texts = ['docker network create -d overlay curious', 'docker network rm curious'];
		const actions = [...texts.map((text): Action => ({ type: 'command', node, text })), ...solution];
		return { name: 'creates and removes a network', actions, rest: [], isHarmless: true };
	}
} satisfies Record<string, DetourFactory>;

/** These get a play of their own, in which the learner takes them in every step. */
const DISORDERS = {
	shuffle(solution, { rng }) {
		const left = cardsIn(solution);
		if (left.length < 2) return undefined;
		const order = cardsIn(solution).map(() => left.splice(rng.int(left.length), 1)[0]!);
		// A card keeps the wait that follows it.
		const withWait = (at: number): Action[] => solution.slice(at, solution[at + 1]?.type === 'wait' ? at + 2 : at + 1);
		const name = `presses the cards in the order ${order.map((at) => cardsIn(solution).indexOf(at) + 1).join(', ')}`;
		return { name, actions: order.flatMap(withWait), rest: [] };
	},
	controls(solution, { lesson, index, view, rng }) {
		const presses = [0, 1].flatMap(() => chooseControl(lesson, lesson.steps[index]!, view, rng) ?? []);
		if (presses.length === 0) return undefined;
		const actions = [...solution];
		for (const press of presses) actions.splice(rng.int(actions.length + 1), 0, press);
		return {
			name: `presses the controls for ${presses.map(quoted).join(' and ')} between the cards`,
			actions,
			rest: []
		};
	},
	insist(solution, situation) {
		const { rng } = situation;
		const kinds: DetourFactory[] = [DETOURS.wrong, DETOURS.wrong, DETOURS.typo, DETOURS.omit, garble];
		const attempt = (): Detour | undefined =>
			pick(
				kinds.flatMap((kind) => kind(solution, situation) ?? []),
				rng
			);
		const [first, ...others] = [attempt(), attempt(), attempt()];
		const lastOf = (detour: Detour | undefined): Action[] =>
			detour?.actions
				.filter((one) => one.type === 'fault' || (one.type === 'command' && !onlyLooks(one.text)))
				.slice(-1) ?? [];
		const [last] = lastOf(first);
		if (!first || !last) return undefined;
		// Each further attempt repeats the first, takes another one's last command, or varies a word.
		const again = others.map((other) => pick([[last], [last], lastOf(other), [varied(last, rng)]], rng)!);
		if (again.some((actions) => actions.length === 0)) return undefined;
		const name = `${first.name}, and then tries ${again.flat().map(quoted).join(' and ')}`;
		return { name, actions: first.actions, again, rest: solution };
	}
} satisfies Record<string, DetourFactory>;

type DetourKind = keyof typeof DETOURS | keyof typeof DISORDERS;
const ROTATING = Object.keys(DETOURS) as DetourKind[];
const FIXED = Object.keys(DISORDERS) as DetourKind[];
/** This many plays in a row take every kind of detour in every step. */
export const CURIOUS_PLAYS = ROTATING.length + FIXED.length;

/** Returns the kind of detour for a step. Plays after `CURIOUS_PLAYS` begin another round. */
export function kindOfDetour(play: number, rng: Rng): DetourKind {
	const inRound = ((play - 1) % CURIOUS_PLAYS) + 1;
	const offset = rng.int(ROTATING.length);
	return FIXED[inRound - ROTATING.length - 1] ?? ROTATING[(offset + inRound) % ROTATING.length]!;
}

/** Returns the detour of this kind, or the plain solution if the step doesn't allow it. */
export function detourOf(kind: DetourKind, situation: Situation): Detour {
	const solution = solutionOf(situation.lesson.steps[situation.index]!);
	return { ...DETOURS, ...DISORDERS }[kind](solution, situation) ?? { name: '', actions: solution, rest: [] };
}
