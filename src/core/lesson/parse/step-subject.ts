// Works out what each step is about, from its goals and its cards. Solutions that have no card aren't read, so that
// the picture gives none away.
import { joinSubjects, type Subject } from '../../view/subject.ts';
import { checksOf, commandsOf, solutionOf, type Check, type Lesson, type Step } from '../lesson-types.ts';
import { programsIn } from '../script/command-effects.ts';

/** The ways in which an expression names a service. */
const SERVICE_IN_GOAL = [
	/(?<!data\.)\bservices\.(?!(?:all|exists|exists_one|filter|map|size)\()(\w+)/g,
	/\bservices\[['"]([\w.-]+)['"]\]/g,
	/['"]([\w.-]+)['"] in (?:before\.)?services(?![\w.[])/g,
	/\b(?:converged|replaced|updated|rolledBack|sameService|mostDown|tasksOf|running|runningFor|serves|connected)\(['"]([\w.-]+)['"]/g,
	/\.service == ['"]([\w.-]+)['"]/g
];
/** The ways in which an expression names a published port. */
const PORT_IN_GOAL = [
	/\banswers\((\d+)/g,
	/\bserves\([^,()]+, (\d+)/g,
	/\b(\d+) in [\w.[\]'"-]+\.(?:ports|hostPorts)\b/g,
	/\.port == (\d+)/g,
	/\bvisitors\.at\[['"](\d+)['"]/g,
	/\bservedFor\([^,()]+, ['"](\d+)['"]/g
];

const captured = (text: string, patterns: readonly RegExp[]): string[] =>
	patterns
		.flatMap((pattern) => [...text.matchAll(pattern)])
		.sort((a, b) => a.index - b.index)
		.map((match) => match[1]!);

const wordsIn = (text: string): string[] => text.split(/[^\w-]+/);
const expressionOf = (check: Check): string => `${check.that} ${check.while ?? ''}`;

/** Returns the values of an option, written as `--name value` or `--name=value`. */
const valuesOf = (args: readonly string[], option: RegExp): string[] =>
	args.flatMap((word, i) => {
		const [name = '', value] = word.split(/=(.*)/s);
		return option.test(name) ? (value ?? args[i + 1] ?? []) : [];
	});

function servicesInCommand(line: string): string[] {
	return programsIn(line).flatMap(({ name, args }) => {
		if (name === 'docker service create') return valuesOf(args, /^--name$/);
		if (name === 'docker service scale') return args.flatMap((word) => /^([\w.-]+)=\d/.exec(word)?.[1] ?? []);
		return /^docker service (?:update|rollback|ps|logs|rm)$/.test(name) ? args.slice(-1) : [];
	});
}

function portsInCommand(line: string): string[] {
	return programsIn(line).flatMap(({ name, args }) => {
		if (name === 'curl' || name === 'wget') return captured(args.join(' '), [/[\w}\]]:(\d+)(?=[/\s?]|$)/g]);
		if (name === 'visitors') return args.slice(0, 1).filter((site) => /^\d+$/.test(site));
		const published = name.startsWith('docker service') ? valuesOf(args, /^(?:-p|--publish(?:-add)?)$/) : [];
		return captured(published.join(' '), [/(?:^| )(\d+):/g, /published=(\d+)/g]);
	});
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
		...lesson.steps.flatMap(checksOf).flatMap((check) => captured(expressionOf(check), SERVICE_IN_GOAL)),
		...commands.flatMap(servicesInCommand)
	]);
	const machinesIn = (text: string): string[] =>
		wordsIn(text).filter((word) => lesson.cluster.machines.some(({ name }) => name === word));
	const ofGoal = (check: Check): Subject => ({
		services: wordsIn(expressionOf(check)).filter((word) => known.has(word)),
		ports: captured(expressionOf(check), PORT_IN_GOAL).map(Number),
		// The machines that a goal names are often the answer to the step's question.
		machines: []
	});
	const ofCards = (step: Step): Subject => {
		const lines = commandsOf(step).map(({ text }) => text);
		const faults = step.blocks.flatMap((block) => (block.type === 'fault' ? block.text : []));
		const nodeWords = lines
			.flatMap(programsIn)
			.flatMap(({ name, args }) => (/^(?:docker node|fault)/.test(name) ? args : []));
		const sites = (step.visitors ?? []).flatMap((order) => (order.type === 'on' ? order.site : []));
		return {
			services: [...lines, ...faults].flatMap(wordsIn).filter((word) => known.has(word)),
			ports: [...lines.flatMap(portsInCommand), ...sites.filter((site) => /^\d+$/.test(site))].map(Number),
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
