// Stack files that are missing, invalid or not deployed, and deploys that have failed.
import { absolutePath } from '../../../sim/fs/paths.ts';
import { HOME, isSameLocation } from '../../../world/file-inputs.ts';
import { applyChange } from '../../files/apply-change.ts';
import { shortPath } from '../../files/file-names.ts';
import { solutionOf } from '../../lesson-types.ts';
import { onlyLooks } from '../../script/command-effects.ts';
import { hasPrinted } from '../../snapshot/program-output.ts';
import type { ProgramFacts } from '../../snapshot/programs.ts';
import { spellingsOf } from '../../snapshot/spellings.ts';
import { goalFact } from '../goal-facts.ts';
import type { Slip } from '../slip.ts';
import { solutionPrograms, valuesOf, type Card } from './cards.ts';
import { cardsNamed, flagOf, isOnPage, isUnderWay, operandsOf, optional, successesOf, type Work } from './work.ts';

export const DEPLOY = 'docker stack deploy';

export interface StackFile {
	run: ProgramFacts;
	/** The file's name, as it was typed. */
	name: string;
	path: string;
	/** What the file says now, which may have changed since the deploy. */
	text: string | undefined;
}

function filesOf({ readFile }: Work, run: ProgramFacts): StackFile[] {
	const names = flagOf(run, '--compose-file').flatMap((list) => list.split(','));
	return names
		.filter((name) => name !== '-' && !name.startsWith('/dev/'))
		.map((name) => {
			const path = absolutePath(spellingsOf(run)!.cwd, name);
			return { run, name, path, text: readFile(run.machine, path) };
		});
}

/** Returns the first file of the step's latest deploy. */
export function latestStack(work: Work): StackFile | undefined {
	const run = work.runs.findLast(({ name }) => name === DEPLOY);
	return run && !isUnderWay(work, DEPLOY) ? filesOf(work, run)[0] : undefined;
}

/** Returns the name that goals have for a file, if they read it. */
const watchedAs = ({ lesson }: Work, machine: string, path: string): string | undefined =>
	lesson.goalFiles?.find(([, place]) => place.machine === machine && place.path === path)?.[0];

const pathsIn = (card: Card): string[] =>
	valuesOf(card, '-c', '--compose-file').map((name) => absolutePath(HOME, name.replace(/^~\//, '')));

export function missingFile(work: Work): Slip | undefined {
	const { failure, now, before, check, readFile, secrecy } = work;
	if (failure?.name === DEPLOY && hasPrinted(failure, 'no such file')) {
		const { machine } = failure;
		const file = filesOf(work, failure).find(({ text, name }) => text === undefined && hasPrinted(failure, name));
		if (!file) return undefined;
		const slip = { kind: 'missingFile', file: file.name, machine } as const;
		if (secrecy === 'incident') return slip;
		const inHome = absolutePath(HOME, file.name);
		if (readFile(machine, inHome) !== undefined) return { ...slip, foundAt: `~/${shortPath(inHome)}` };
		const other = cardsNamed(work, DEPLOY).find((card) => readFile(card.machine, file.path) !== undefined);
		return { ...slip, ...optional('foundOn', other?.machine) };
	}
	const lost = work.lesson.goalFiles?.find(
		([name]) => name in before.files && !(name in now.files) && check.that.includes(`['${name}']`)
	);
	return lost && { kind: 'missingFile', file: shortPath(lost[1].path), machine: lost[1].machine };
}

export function invalidFile(work: Work): Slip | undefined {
	const { now, before, check, lesson } = work;
	for (const [name, { machine, path }] of lesson.goalFiles ?? []) {
		const file = now.files[name];
		if (!file || file.valid || !/\.ya?ml$/.test(path) || file.text === before.files[name]?.text) continue;
		const isDeployed = cardsNamed(work, DEPLOY).some(
			(card) => card.machine === machine && pathsIn(card).includes(path)
		);
		if (isDeployed || check.that.includes(name)) return { kind: 'invalidFile', file: shortPath(path) };
	}
	return undefined;
}

export function deployFailed(work: Work): Slip | undefined {
	const { failure, now } = work;
	if (failure?.name !== DEPLOY || !failure.docker || !now.swarm.quorum) return undefined;
	const files = filesOf(work, failure);
	const isEdited = ({ path }: StackFile): boolean =>
		(now.files[watchedAs(work, failure.machine, path) ?? '']?.since ?? 0) > failure.ended;
	if (files.some(isEdited)) return undefined;
	if (files.length === 1 && hasPrinted(failure, 'yaml: ') && files[0]!.text !== undefined)
		return { kind: 'deployedInvalidFile', file: files[0]!.name };
	if (files.length > 0 && operandsOf(failure).length === 0) return { kind: 'deployFailed', because: 'noStack' };
	const hasNoFile = operandsOf(failure).length > 0 && flagOf(failure, '--compose-file').length === 0;
	return { kind: 'deployFailed', ...(hasNoFile && { because: 'noFile' }) };
}

/** Finds an edit that still has to be deployed. If the goal finds something wrong in the file, that comes first. */
export function notDeployed(work: Work): Slip | undefined {
	if (isUnderWay(work, DEPLOY) || !isTimeToDeploy(work)) return undefined;
	for (const card of cardsNamed(work, DEPLOY)) {
		const path = pathsIn(card).find((one) => isEditedSinceDeploy(work, card.machine, one));
		if (path === undefined || ['key', 'text'].includes(goalFact(work)?.kind ?? '')) continue;
		const command = isOnPage(work, card) && !/\n|\{\{|`/.test(card.line) ? card.line : undefined;
		return { kind: 'notDeployed', file: shortPath(path), ...optional('command', command) };
	}
	return undefined;
}

/** Returns false while the solution has something else to do first, such as pushing the image that the file names. */
function isTimeToDeploy(work: Work): boolean {
	const programs = solutionPrograms(work.step);
	const first = programs.slice(
		0,
		Math.max(
			0,
			programs.findIndex(({ name }) => name === DEPLOY)
		)
	);
	return first.every(
		({ name, line }) => !name.startsWith('docker ') || onlyLooks(line) || successesOf(work, name).length > 0
	);
}

function isEditedSinceDeploy(work: Work, machine: string, path: string): boolean {
	const { now, before, commands, step, readFile } = work;
	const deployedAt = work.runs.findLast(({ name }) => name === DEPLOY)?.started;
	const name = watchedAs(work, machine, path);
	if (name !== undefined) {
		const file = now.files[name];
		return !!file && !file.deployed && file.text !== before.files[name]?.text && file.since > (deployedAt ?? -1);
	}
	const since = commands.filter(({ code, at }) => code === 0 && at / 1000 > (deployedAt ?? -1)).map(({ id }) => id);
	const isWritten = work
		.fileChanges()
		.some(
			(change) => isSameLocation(change, { machine, path }) && change.commands.some(({ id }) => since.includes(id))
		);
	if (isWritten || deployedAt !== undefined) return isWritten;
	// Edits of a file that no goal reads aren't tracked, but the step's own change shows in its text.
	return solutionOf(step).some(
		(action) =>
			action.type === 'change' &&
			action.machine === machine &&
			action.path === path &&
			applyChange(action, readFile(machine, path)).is === 'there'
	);
}
