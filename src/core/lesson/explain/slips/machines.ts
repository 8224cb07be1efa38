// Commands that were run on the wrong machine, or that can't find their container.
import { needsManager } from '../../../view/needs-manager.ts';
import { parseCommand } from '../../script/parse-command.ts';
import { isSameCommand } from '../../script/same-command.ts';
import { hasPrinted } from '../../snapshot/program-output.ts';
import { isLiteral, type Card } from '../cards.ts';
import type { Slip } from '../slip.ts';
import { ifShown, ifTold, isCard, isFailure, isInGoal, operandsOf, successesOf, type Work } from '../work.ts';

/** Programs that do the same on any machine that can run them. */
const ANYWHERE =
	/^(?:docker (?:network|help)\b.*|fault|visitors|ssh|sleep|echo|printf|cd|grep|head|tail|awk|sort|wc|)$/;
/** Programs whose result stays on their machine, where the step's next commands need it. */
const LEAVES_RESULT = /^docker (?:build|buildx|compose|tag|load|login|volume create)$/;
const TAKES_CONTAINER = /^docker (?:stop|kill|rm|exec|logs|restart|pause|top|inspect)$/;
const CHOOSES_ENGINE = /\s(?:-H|--host|--context)\b|\bDOCKER_(?:HOST|CONTEXT)=/;

export function notManager({ failed, failure, now, cards }: Work): Slip | undefined {
	if (!failed || !failure || !needsManager(failure.name) || CHOOSES_ENGINE.test(failed.line)) return undefined;
	const { machine, name: program } = failure;
	// The client looks up a service's networks first, and a worker doesn't know the swarm's.
	if (!hasPrinted(failure, 'not a swarm manager|network*not found')) return undefined;
	// If the step runs this here, the machine is meant to become a manager, or to talk to one.
	const typed = parseCommand(failed.line).map(({ name }) => name);
	if (cards.some((card) => card.machine === machine && !card.isMeantToFail && typed.includes(card.name)))
		return undefined;
	const names = [
		...cards.filter((card) => needsManager(card.name)).map((card) => card.machine),
		...Object.keys(now.machines)
	];
	const manager = names.find((name) => now.machines[name]?.manager && now.machines[name].up);
	if (manager === undefined || now.machines[machine]?.manager) return undefined;
	return { kind: 'notManager', program, machine, isWorker: now.machines[machine]?.swarm === 'active', manager };
}

/** Finds a container command that got a task's name, or the name of a container on another machine. */
export function unreachedContainer(work: Work): Slip | undefined {
	const { failure, now, view } = work;
	if (!failure || !TAKES_CONTAINER.test(failure.name) || !hasPrinted(failure, 'No such|no such')) return undefined;
	const { machine, name: program } = failure;
	const [name = ''] = operandsOf(failure);
	const hosts = [...view.machines.values()].filter(({ containers }) =>
		[...containers.values()].some((one) => one.name === name || (name.length >= 4 && one.id.startsWith(name)))
	);
	if (hosts.some((host) => host.name === machine)) return undefined;
	if (hosts[0]) return { kind: 'containerElsewhere', program, machine, host: ifShown(work, hosts[0].name) };
	const tasks = now.tasks.filter((task) => task.running && (task.name === name || task.service === name));
	const task = tasks.find(({ node }) => node === machine) ?? tasks[0];
	if (!task) return undefined;
	const of = task.service === name ? 'service' : 'task';
	return { kind: 'notContainerName', name, of, host: ifShown(work, task.node) };
}

/** Finds a card's program that was run on another machine than its prompt names. */
export function wrongMachine(work: Work): Slip | undefined {
	const { last, cards } = work;
	if (last?.code === undefined || isCard(work, last)) return undefined;
	const hasFailed = isFailure(last.code);
	if (!hasFailed && CHOOSES_ENGINE.test(last.line)) return undefined;
	for (const { name, args } of parseCommand(last.line)) {
		if (needsManager(name) || ANYWHERE.test(name)) continue;
		const isLike = (card: Card): boolean => {
			if (isSameCommand(last.line, card.line) || (hasFailed && name.startsWith('docker '))) return true;
			const words = card.operands.filter(isLiteral);
			return (words.length > 0 || name.includes('/')) && words.every((word) => args.includes(word));
		};
		const alike = cards.filter((card) => card.name === name && isLike(card));
		if (alike.some(({ machine }) => machine === last.machine)) continue;
		const card = alike.find((one) => {
			const isNeededThere = one.isOnPage && (hasFailed || LEAVES_RESULT.test(name));
			const isAskedThere = isInGoal(work, one.machine) && ifTold(work, one.machine) !== undefined;
			const hasRunThere = successesOf(work, name.replace(/^.*\//, '')).some(({ machine }) => machine === one.machine);
			return (isNeededThere || isAskedThere) && !hasRunThere;
		});
		if (card) return { kind: 'wrongMachine', program: name, machine: last.machine, wanted: card.machine };
	}
	return undefined;
}
