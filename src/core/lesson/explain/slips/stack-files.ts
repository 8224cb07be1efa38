// Reads the stack file that the learner has deployed, and finds an edit that they haven't deployed.
import { absolutePath } from '../../../sim/fs/paths.ts';
import { memoized } from '../../../sim/memo.ts';
import { HOME, isSameLocation } from '../../../world/file-inputs.ts';
import { shortPath } from '../../files/file-names.ts';
import { parsed } from '../../files/file-watch.ts';
import { onlyLooks } from '../../script/command-effects.ts';
import type { ProgramFacts } from '../../snapshot/programs.ts';
import { spellingsOf } from '../../snapshot/spellings.ts';
import type { Card } from '../cards.ts';
import { goalFact, ruleOf } from '../goal-facts.ts';
import type { Slip } from '../slip.ts';
import { cardsNamed, flagOf, isUnderWay, successesOf, type Work } from '../work.ts';

const DEPLOY = 'docker stack deploy';

/** Returns the first file of the step's latest deploy: its name as it was typed, its path, and what it says now. */
export function latestStack(work: Work): { run: ProgramFacts; name: string; path: string; text: string } | undefined {
	const run = work.runs.findLast(({ name }) => name === DEPLOY);
	const [name] = run ? (flagOf(run, '--compose-file')[0]?.split(',') ?? []) : [];
	if (!run || !name || isUnderWay(work, DEPLOY)) return undefined;
	const path = absolutePath(spellingsOf(run)!.cwd, name);
	return { run, name, path, text: work.readFile(run.machine, path) ?? '' };
}

/** Returns a file's values, each with the key above it. An item of a list has the list's key, unless it's like `KEY=value`. */
export const valuesIn = memoized((text: string) => valuesUnder('', parsed(text).data));

function valuesUnder(key: string, data: unknown, isItem = false): [key: string, value: string][] {
	if (Array.isArray(data)) return data.flatMap((item) => valuesUnder(key, item, true));
	if (typeof data !== 'string') return Object.entries(data ?? {}).flatMap(([name, value]) => valuesUnder(name, value));
	const [, name = key, value = data] = (isItem && /^([\w.-]+)=(.*)$/s.exec(data)) || [];
	return [[name, value]];
}

const pathsIn = ({ options }: Card): string[] =>
	(options['--compose-file'] ?? []).map((name) => absolutePath(HOME, name.replace(/^~\//, '')));

/** Finds an edit that still has to be deployed. If the goal finds something wrong in the file, that comes first. */
export function notDeployed(work: Work): Slip | undefined {
	const card = cardsNamed(work, DEPLOY).find((one) => pathsIn(one).some((path) => isEdited(work, one.machine, path)));
	if (!card || isUnderWay(work, DEPLOY)) return undefined;
	const fact = goalFact(work);
	if (fact && ruleOf(fact) === 'fileContent' && !('is' in fact && fact.is === 'unchanged')) return undefined;
	// The solution may have something else to do first, such as pushing the image that the file names.
	const earlier = work.cards.slice(0, work.cards.indexOf(cardsNamed(work, DEPLOY)[0]!));
	if (
		earlier.some(({ name, line }) => name.startsWith('docker ') && !onlyLooks(line) && !successesOf(work, name).length)
	)
		return undefined;
	const command = card.isOnPage && !/\n|\{\{|`/.test(card.line) ? card.line : undefined;
	return { kind: 'notDeployed', file: shortPath(pathsIn(card)[0]!), command };
}

/** Returns true if a file has changed in this step, and since its latest deploy. */
function isEdited(work: Work, machine: string, path: string): boolean {
	const { now, before, commands, lesson, view } = work;
	const deployedAt = work.runs.findLast(({ name }) => name === DEPLOY)?.started ?? -1;
	const [name] = lesson.goalFiles?.find(([, place]) => isSameLocation(place, { machine, path })) ?? [];
	if (name !== undefined) {
		const file = now.files[name];
		return !!file && !file.deployed && file.text !== before.files[name]?.text && file.since > deployedAt;
	}
	const change = work.fileChanges().findLast((one) => isSameLocation(one, { machine, path }));
	// A change is only noticed when its command line ends, and that line may have deployed it.
	const at = change?.commands[0] ? commands.find(({ id }) => id === change.commands[0]!.id)?.at : change?.t;
	return at !== undefined && at >= view.step.at && at / 1000 > deployedAt;
}
