// Finds the command that made a part about `test.code` or `test.output` false, and what that command ran into.
import type { ClusterView } from '../../view/cluster.ts';
import { holds } from '../expressions/evaluate.ts';
import { readsOf } from '../expressions/reads.ts';
import type { Check, LessonCommand } from '../lesson-types.ts';
import { TIMED_OUT } from '../run/player.ts';
import type { TestFacts, TimedResult } from '../run/test-goal.ts';
import { programsIn, redirectsToFile } from '../script/command-effects.ts';
import type { ProgramFacts } from '../snapshot/programs.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';
import { scriptIn } from './deeds.ts';
import type { Sighting } from './test-report.ts';

/** The end of a test. */
export interface Scene {
	played: readonly TimedResult[];
	now: Snapshot & { test: TestFacts };
	before: Snapshot;
	view: ClusterView;
	/** True in an incident, where errors, ports and most programs' names could point at the cause. */
	isSecret: boolean;
}

export interface TimedSighting {
	sighting: Sighting;
	at: number;
}

/** A goal's condition, or one side of an `&&` in it. */
export type Part = Pick<Check, 'that' | 'reads'>;
type Command = TimedResult & { action: LessonCommand };

/** The exit code of `timeout` when the time is up. */
const CUT_SHORT = 124;
/** curl's exit codes after an answer: none, an error status with `-f`, and a closed pipe. */
export const ANSWERED = [0, 22, 23];
const PLAIN_PROGRAMS = ['docker stack deploy', 'docker node ls', 'docker service update'];
const MAX_ERROR_LENGTH = 200;

const commandsIn = ({ played }: Scene): Command[] =>
	played.filter((one): one is Command => one.action.type === 'command');
const outputOf = ({ result }: Command): string => result.stdout + result.stderr;

export function codeSighting(scene: Scene): TimedSighting {
	const commands = commandsIn(scene);
	const failed = commands.find(({ result }) => result.code !== 0);
	if (!failed) return { sighting: { kind: 'succeeded' }, at: commands.at(-1)?.to ?? scene.view.now };
	return { sighting: failedRequests(failed) ?? triedPorts(failed, scene) ?? failure(failed, scene), at: failed.to };
}

/** @param part a false part of the goal that reads `test.output` */
export function outputSighting(part: Part, scene: Scene): TimedSighting | undefined {
	const commands = commandsIn(scene);
	const culprit = culpritOf(part, commands, scene);
	const suspects = culprit ? [culprit] : commands;
	const machines = [...new Set(suspects.map(({ action }) => action.node))];
	const last = suspects.at(-1);
	if (!last) return undefined;
	const isRequest = (one: Command): boolean => one.programs.some(({ name }) => name === 'curl');
	const printing = suspects.filter((one) => culprit ?? outputOf(one) !== '');
	const isAboutAnswers = machines.length === 1 && printing.length > 0 && printing.every(isRequest);
	const plain: Sighting = isAboutAnswers ? { kind: 'answers', machine: machines[0]! } : { kind: 'output', machines };
	return { sighting: (culprit && (triedPorts(culprit, scene) ?? troubleIn(culprit, scene))) ?? plain, at: last.to };
}

function culpritOf(part: Part, commands: readonly Command[], scene: Scene): Command | undefined {
	const { now, before } = scene;
	const holdsAfter = (count: number): boolean => {
		const test = { ...now.test, output: commands.slice(0, count).map(outputOf).join('') };
		return holds(part.that, { ...now, test } as Snapshot, before);
	};
	// If the part is true without any output, some command has printed what it forbids.
	if (holdsAfter(0)) return commands.find((_, i) => !holdsAfter(i + 1));
	// Otherwise a text is missing. The command that should have printed it often contains its words.
	const owes = (one: Command, text: string): boolean => {
		const words = text.replace(/(?<![\d\s:])[\d\s:]+$/, '');
		return words.length > 3 && one.action.text.includes(words) && !outputOf(one).includes(text);
	};
	const echoing = commands.filter(
		({ action: { text } }) => programsIn(text).some(({ name }) => name === 'echo') && !redirectsToFile(text)
	);
	return (
		echoing.find((one) => readsOf(part).literals.some((text) => owes(one, text))) ??
		commands.find((one) => troubleIn(one, scene)) ??
		(commands.length === 1 ? commands[0] : undefined)
	);
}

function troubleIn(command: Command, scene: Scene): Sighting | undefined {
	// Tests use `docker exec` to ask questions, to which an error is often the right answer.
	const isTrouble = ({ name, code }: ProgramFacts): boolean =>
		code !== 0 && name.startsWith('docker ') && name !== 'docker exec';
	const hasFailed = command.programs.some(isTrouble) && !scriptIn(command.action.text);
	return failedRequests(command) ?? (hasFailed ? failure(command, scene) : undefined);
}

function failedRequests(command: Command): Sighting | undefined {
	if (scriptIn(command.action.text)) return undefined;
	const curls = command.programs.filter(({ name }) => name === 'curl');
	const machine = command.action.node;
	const answers = curls.length > 0 ? command.statuses : [];
	// A command that prints the statuses may well expect an error, so all of them matter.
	const areKnown = answers.length > 0 && answers.every((status) => status > 0);
	if (areKnown && curls.some(({ args }) => args.some((word) => word.includes('%{http_code}'))))
		return { kind: 'statuses', machine, statuses: [...new Set(answers)] };
	const statuses = answers.filter((status) => status >= 400);
	const unanswered = curls.filter(({ code }) => !ANSWERED.includes(code)).length;
	if (unanswered + statuses.length === 0) return undefined;
	const total = Math.max(curls.length, unanswered + (curls.length > 1 ? statuses : answers).length);
	return { kind: 'requests', machine, total, unanswered, errors: statuses.length, statuses: [...new Set(statuses)] };
}

function triedPorts(command: Command, { view, isSecret }: Scene): Sighting | undefined {
	const nameOf = (host: string): string =>
		[...view.machines.values()].find(({ address, publicAddress }) => [address, publicAddress].includes(host))?.name ??
		host;
	const probes = command.programs.flatMap(({ name, args, code }) => {
		const [host = '', ...ports] = args.filter((word, i) => !word.startsWith('-') && args[i - 1] !== '-w');
		return name === 'nc' && args.includes('-z') ? { host: nameOf(host), ports, isOpen: code === 0 } : [];
	});
	if (isSecret || probes.length === 0) return undefined;
	const byPorts = [...Map.groupBy(probes, ({ ports, isOpen }) => `${ports.join()} ${isOpen}`).values()];
	const tries = byPorts.map((same) => ({ ...same[0]!, hosts: [...new Set(same.map(({ host }) => host))] }));
	const byHosts = [...Map.groupBy(tries, ({ hosts, isOpen }) => `${hosts.join()} ${isOpen}`).values()];
	const all = byHosts.map((same) => ({
		ports: same.map((one) => one.ports),
		hosts: same[0]!.hosts,
		isOpen: same[0]!.isOpen
	}));
	// A scan finds many closed ports, which are only news if nothing is open.
	const open = command.result.code === 0 ? all.filter(({ isOpen }) => isOpen) : [];
	return { kind: 'ports', machine: command.action.node, tries: open.length > 0 ? open : all };
}

function failure(command: Command, { isSecret }: Scene): Sighting {
	const { action, result } = command;
	if (result.code === TIMED_OUT || result.code === CUT_SHORT) return { kind: 'timedOut', machine: action.node };
	const failed = command.programs.filter(({ code }) => code !== 0);
	// A `grep` that finds nothing is the test's own check, so its name would tell the learner nothing.
	const first = scriptIn(action.text) ? undefined : failed.find(({ name }) => name !== 'grep');
	const [program, machine] = [scriptIn(action.text) ?? first?.name, first?.machine ?? action.node];
	if (isSecret) return { kind: 'failed', machine, ...(program && PLAIN_PROGRAMS.includes(program) && { program }) };
	if (!program && failed.length > 0) return { kind: 'output', machines: [machine] };
	const line = result.stderr.trim().split('\n').at(-1)!.replaceAll('`', "'");
	const error = line.length > MAX_ERROR_LENGTH ? line.split('. ')[0]! : line;
	const isShort = error !== '' && error.length <= MAX_ERROR_LENGTH;
	return { kind: 'failed', machine, ...(program && { program }), ...(isShort && { error }) };
}
