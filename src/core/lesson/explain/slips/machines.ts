// Commands that were run on the wrong machine, or that can't find their container.
import { programsIn } from '../../script/command-effects.ts';
import { isSameCommand } from '../../script/same-command.ts';
import { hasPrinted } from '../../snapshot/program-output.ts';
import type { Slip } from '../slip.ts';
import { isLiteral, mentions, type Card } from './cards.ts';
import { ifShown, ifTold, isCard, isFailure, isOnPage, operandsOf, optional, successesOf, type Work } from './work.ts';

const NEEDS_MANAGER =
	/^docker (?:config|node|secret|service|stack|network create|swarm (?:join-token|update|unlock-key|ca))\b/;
/** Programs that do the same on any machine that can run them. */
const ANYWHERE =
	/^(?:docker (?:network|help)\b.*|fault|visitors|ssh|sleep|echo|printf|cd|grep|head|tail|awk|sort|wc|)$/;
/** Programs whose result stays on their machine, where the step's next commands need it. */
const LEAVES_RESULT = /^docker (?:build|buildx|compose|tag|load|login|volume create)$/;
const TAKES_CONTAINER = /^docker (?:stop|kill|rm|exec|logs|restart|pause|top|inspect)$/;
const CHOOSES_ENGINE = /\s(?:-H|--host|--context)\b|\bDOCKER_(?:HOST|CONTEXT)=/;

export function notManager(work: Work): Slip | undefined {
	const { failure, now, cards, secrecy } = work;
	if (!failure || !NEEDS_MANAGER.test(failure.name) || !hasPrinted(failure, 'not a swarm manager')) return undefined;
	const { machine, name: program } = failure;
	const own = cards.filter(({ name, isMeantToFail }) => NEEDS_MANAGER.test(name) && !isMeantToFail);
	// If the step runs such commands here, this machine is meant to become a manager, or to talk to one.
	if (now.machines[machine]?.manager || own.length === 0 || own.some((card) => card.machine === machine))
		return undefined;
	const manager = [...own.map((card) => card.machine), ...Object.keys(now.machines)].find(
		(name) => now.machines[name]?.manager && now.machines[name].up
	);
	if (manager === undefined) return undefined;
	const isWorker = now.machines[machine]?.swarm === 'active';
	return { kind: 'notManager', program, machine, isWorker, ...(secrecy !== 'incident' && { manager }) };
}

/** Finds a container command that got a task's name, or the name of a container on another machine. */
export function unreachedContainer(work: Work): Slip | undefined {
	const { failure, now, view, cards } = work;
	if (!failure || !TAKES_CONTAINER.test(failure.name) || !hasPrinted(failure, 'No such|no such')) return undefined;
	if (!cards.some(({ name }) => TAKES_CONTAINER.test(name))) return undefined;
	const { machine, name: program } = failure;
	const [name = ''] = operandsOf(failure);
	const hosts = [...view.machines.values()].filter(({ containers }) =>
		[...containers.values()].some((one) => one.name === name || (name.length >= 4 && one.id.startsWith(name)))
	);
	if (hosts.some((host) => host.name === machine)) return undefined;
	if (hosts[0])
		return { kind: 'containerElsewhere', program, machine, ...optional('host', ifShown(work, hosts[0].name)) };
	const tasks = now.tasks.filter((task) => task.running && (task.name === name || task.service === name));
	const task = tasks.find(({ node }) => node === machine) ?? tasks[0];
	if (!task) return undefined;
	const of = task.service === name ? 'service' : 'task';
	return { kind: 'notContainerName', name, of, ...optional('host', ifShown(work, task.node)) };
}

/** Finds a card's program that was run on another machine than its prompt names. */
export function wrongMachine(work: Work): Slip | undefined {
	const { last, cards, check, secrecy } = work;
	if (last?.code === undefined || secrecy === 'incident' || isCard(work, last)) return undefined;
	const hasFailed = isFailure(last.code);
	if (!hasFailed && CHOOSES_ENGINE.test(last.line)) return undefined;
	for (const { name, args } of programsIn(last.line)) {
		if (NEEDS_MANAGER.test(name) || ANYWHERE.test(name)) continue;
		const isLike = (card: Card): boolean => {
			if (isSameCommand(last.line, card.line) || (hasFailed && name.startsWith('docker '))) return true;
			const words = card.args.filter((word) => isLiteral(word) && !word.startsWith('-'));
			return (words.length > 0 || name.includes('/')) && words.every((word) => args.includes(word));
		};
		const alike = cards.filter((card) => card.name === name && isLike(card));
		if (alike.some(({ machine }) => machine === last.machine)) continue;
		const card = alike.find((one) => {
			const isNeededThere = isOnPage(work, one) && (hasFailed || LEAVES_RESULT.test(name));
			const isInGoal = mentions(check.that, one.machine) && ifTold(work, one.machine) !== undefined;
			const hasRunThere = successesOf(work, name.replace(/^.*\//, '')).some(({ machine }) => machine === one.machine);
			return (isNeededThere || isInGoal) && !hasRunThere;
		});
		if (card) return { kind: 'wrongMachine', program: name, machine: last.machine, wanted: card.machine };
	}
	return undefined;
}
