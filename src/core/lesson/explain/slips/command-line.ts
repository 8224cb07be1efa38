// Slips in how a command was written.
import { COMMANDS } from '../../../redaction/docker-syntax.ts';
import type { Slip } from '../slip.ts';
import { cardsOf, repositoryOf } from '../cards.ts';
import { cardsNamed, flagOf, isInGoal, isUnderWay, operandsOf, type Work } from '../work.ts';

const CREATE = 'docker service create';
/** The long options of both commands, because learners also use one's options with the other. */
const LONG_OPTIONS = new Set(
	['service create', 'run'].flatMap((path) => COMMANDS.get(path)!.flags.map(({ name }) => `--${name}`))
);
/** Docker's long options that many programs have, too, as in `mysql --user root`. */
const SHARED_OPTION = /^--(?:user|group|host|ip|dns|quiet|interactive|tty|init|link|pid|memory|device|platform|pull)$/;
/** The short options that learners use most. Others, as in `postgres -c`, are more likely meant for the image. */
const SHORT_OPTION = /^-(?:[dpev]|it|p\d.*)$/;

/** Returns true if a word after an image looks meant for Docker. Only the first word can't follow a program's name. */
function isDockerOption(word: string, isFirst: boolean): boolean {
	if (!LONG_OPTIONS.has(word)) return isFirst && SHORT_OPTION.test(word);
	return word !== '--help' && (isFirst || !SHARED_OPTION.test(word));
}

/** Returns the option of Docker's own among the words after an image, unless the lesson puts it there, too. */
function misplacedOption({ lesson }: Work, image: string, words: readonly string[]): string | undefined {
	const intended = lesson.steps
		.flatMap(cardsOf)
		.flatMap(({ operands: [first = '', ...rest] }) => (repositoryOf(first) === repositoryOf(image) ? rest : []))
		.map((word) => word.split('=')[0]);
	return words
		.map((word) => word.split('=')[0]!)
		.find((word, i) => isDockerOption(word, i === 0) && !intended.includes(word));
}

export function optionAfterServiceImage(work: Work): Slip | undefined {
	const { now, before } = work;
	const creates = cardsNamed(work, CREATE);
	const wanted = creates.flatMap((card) => card.options['--name'] ?? []);
	const isOneMissing = wanted.length < creates.length || wanted.some((name) => !(name in now.services));
	for (const [service, { id, stack, image, args = [] }] of Object.entries(now.services)) {
		if (stack !== '' || args.length === 0 || before.services[service]?.id === id) continue;
		if (!isInGoal(work, service) && !wanted.includes(service) && !isOneMissing) continue;
		const option = misplacedOption(work, image, args);
		if (option)
			return { kind: 'serviceOptionAfterImage', option, service, isWaiting: isUnderWay(work, CREATE), removes: true };
	}
	return undefined;
}

export function optionAfterRunImage(work: Work): Slip | undefined {
	const run = work.runs.findLast(({ name }) => name === 'docker run');
	if (!run || run.started < work.since || isUnderWay(work, run.name) || cardsNamed(work, run.name).length === 0)
		return undefined;
	const [image = '', ...words] = operandsOf(run);
	const option = misplacedOption(work, image, words);
	if (!option) return undefined;
	const [container] = flagOf(run, '--name');
	const containers = [...(work.view.machines.get(run.machine)?.containers.values() ?? [])];
	const left = containers.find(({ name }) => name === container);
	return { kind: 'runOptionAfterImage', option, container: left?.name, removes: left !== undefined };
}

/** Finds a constraint that the shell has split at its spaces. */
export function splitConstraint({ failure }: Work): Slip | undefined {
	if (!failure?.name.startsWith('docker service')) return undefined;
	for (const [i, word] of failure.args.entries()) {
		const [option, attached] = word.split(/=(.*)/s);
		if (!/^--constraint(?:-add|-rm)?$/.test(option!)) continue;
		const words = [...(attached ? [attached] : []), ...failure.args.slice(i + 1, i + 4)];
		const [whole, key, operator, value] = /^([\w.-]+) ?(==|!=|=) ?([\w.-]+)/.exec(words.join(' ')) ?? [];
		if (whole !== undefined && whole.length > words[0]!.length)
			return { kind: 'splitConstraint', joined: `${key!}${operator === '!=' ? '!=' : '=='}${value!}` };
	}
	return undefined;
}
