// Works out what each step is about, from its goals and its cards. Solutions that have no card aren't read, so that
// the picture gives none away.
import { joinSubjects, type Subject } from '../../view/subject.ts';
import { readsOf, wordsRead } from '../expressions/reads.ts';
import { checksOf, commandsOf, solutionOf, type Check, type Lesson, type Step } from '../lesson-types.ts';
import { parseCommand, type ParsedProgram } from '../script/parse-command.ts';

const wordsIn = (text: string): string[] => text.split(/[^\w-]+/);
const captured = (texts: readonly string[], pattern: RegExp): string[] =>
	texts.flatMap((text) => pattern.exec(text)?.[1] ?? []);

function servicesOf({ name, operands, options }: ParsedProgram): readonly string[] {
	if (name === 'docker service create') return options['--name'] ?? [];
	if (name === 'docker service scale') return captured(operands, /^([\w.-]+)=\d/);
	return /^docker service (?:update|rollback|ps|logs|rm)$/.test(name) ? operands : [];
}

function portsOf({ name, args, options }: ParsedProgram): string[] {
	if (name === 'curl' || name === 'wget') return captured(args, /[\w}\]]:(\d+)(?=[/\s?]|$)/);
	if (name === 'visitors') return captured(args.slice(0, 1), /^(\d+)$/);
	if (!name.startsWith('docker service')) return [];
	const published = [...(options['--publish'] ?? []), ...(options['--publish-add'] ?? [])];
	return captured(published, /(?:^(?=\d+:)|published=)(\d+)/);
}

/** Reads a heading's `subject="…"`. A number is a port, and a word that isn't a machine is a service. */
export function namedSubject(words: readonly string[], { cluster }: Lesson): Subject {
	const machines = words.filter((word) => cluster.machines.some(({ name }) => name === word));
	const ports = words.filter((word) => /^\d+$/.test(word));
	const services = words.filter((word) => !machines.includes(word) && !ports.includes(word));
	return { services, ports: ports.map(Number), machines };
}

const isEmpty = ({ services, ports, machines }: Subject): boolean =>
	services.length + ports.length + machines.length === 0;

/** Gives each step a subject, unless its heading has named one. A goal gets its own if that puts something else first. */
export function addSubjects(lesson: Lesson): void {
	const commands = lesson.steps.flatMap(solutionOf).flatMap((one) => (one.type === 'command' ? one.text : []));
	const known = new Set([
		...lesson.steps.flatMap(checksOf).flatMap((check) => readsOf(check).services),
		...commands.flatMap(parseCommand).flatMap(servicesOf)
	]);
	const machinesIn = (text: string): string[] =>
		wordsIn(text).filter((word) => lesson.cluster.machines.some(({ name }) => name === word));
	const ofGoal = (check: Check): Subject => ({
		services: wordsRead(check).filter((word) => known.has(word)),
		ports: readsOf(check).ports.map(Number),
		// The machines that a goal names are often the answer to the step's question.
		machines: []
	});
	const ofCards = (step: Step): Subject => {
		const lines = commandsOf(step).map(({ text }) => text);
		const faults = step.blocks.flatMap((block) => (block.type === 'fault' ? block.text : []));
		const programs = lines.flatMap(parseCommand);
		const nodeWords = programs.flatMap(({ name, args }) => (/^(?:docker node|fault)/.test(name) ? args : []));
		const sites = (step.visitors ?? []).flatMap((order) => (order.type === 'on' ? order.site : []));
		return {
			services: [...lines, ...faults].flatMap(wordsIn).filter((word) => known.has(word)),
			ports: [...programs.flatMap(portsOf), ...sites.filter((site) => /^\d+$/.test(site))].map(Number),
			machines: [...faults, ...nodeWords].flatMap(machinesIn)
		};
	};
	for (const step of lesson.steps.filter(({ subject }) => !subject)) {
		const subject = joinSubjects(...checksOf(step).map(ofGoal), ofCards(step));
		if (isEmpty(subject)) continue;
		step.subject = subject;
		for (const check of checksOf(step)) {
			const own = joinSubjects(ofGoal(check), subject);
			if (own.services[0] !== subject.services[0] || own.ports[0] !== subject.ports[0]) check.subject = own;
		}
	}
}
