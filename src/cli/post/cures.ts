// Lists what might get rid of a failure. trials.ts tries each hint and edit before an author sees it.
import { hasCommands } from '../../post/block-kinds.ts';
import { baseName, fileNameIn } from '../../post/file-names.ts';
import { isMachineName } from '../../post/machine-facts.ts';
import { errorLines, errorWords } from '../../post/play/shown-error.ts';
import { summaryOf } from '../../post/swarm-commands.ts';
import type { Attempt } from './causes.ts';
import type { CheckedAction } from './check.ts';
import { countedMachines, machinesHint, undeployedFile } from './guesses.ts';
import { creates, missingIn, similarName, takenIn, wordsOf, type MissingThing } from './missing-things.ts';
import { inlineCommands, suggest, type Outline, type Section, type Suggestion } from './outline.ts';
import { askForMachine } from './stops.ts';

export interface Cure {
	advice: string;
	fix?: Suggestion;
	/** The change to a block that `advice` asks for. */
	edit?: { section: Section; from: string | RegExp; to: string };
	/** See `Problem.isMadeUp`. */
	isMadeUp?: true;
}

interface Failure extends Attempt {
	/** Missing if a service has failed after its command had succeeded. */
	action: CheckedAction | undefined;
	section: Section;
	outline: Outline;
	/** The commands and files that have succeeded so far, including those on a series' earlier pages. */
	successes: readonly Attempt[];
}

const EXAMPLES: Readonly<Record<string, (name: string) => string>> = {
	service: (name) => `docker service create --name ${name} nginx`,
	network: (name) => `docker network create -d overlay --attachable ${name}`,
	volume: (name) => `docker volume create ${name}`,
	secret: (name) => `echo example | docker secret create ${name} -`,
	config: (name) => `echo example | docker config create ${name} -`
};
const ID = /^[a-f\d]{3,}$|[a-z\d]{25}$/;
const ABOUT_MACHINES = /docker node |no suitable node|not have a leader/;
const BUILDS = /docker (?:image )?(?:build|tag|commit) /;

/** A block's language for the files with this extension, where the two differ. */
const LANGUAGES: Readonly<Record<string, string>> = {
	conf: 'nginx',
	htm: 'html',
	js: 'javascript',
	py: 'python',
	yml: 'yaml'
};

/** Returns the possible cures, most likely first. One with neither a hint nor an edit only says what's wrong. */
export const curesFor = (failure: Failure): Cure[] =>
	[
		forStop,
		forOtherPower,
		forPower,
		forDashes,
		forUnsimulated,
		forMissing,
		forTaken,
		forMachines,
		forSkipped,
		forGuess
	].flatMap((find) => find(failure) ?? []);

/** Returns the blocks up to the one that has failed. */
const sectionsUpTo = ({ outline: { sections }, section }: Failure): Section[] =>
	sections.slice(0, sections.indexOf(section) + 1);

/** Returns what the failed command's block has run before it. A hint comes too early to undo any of that. */
function earlierInBlock({ section: { block }, action }: Failure): CheckedAction[] {
	const end = block.actions.findIndex((one) => one === action);
	return block.actions.slice(0, Math.max(0, end));
}

function forStop({ action, section, outline: { machines } }: Failure): Cure[] {
	if (!action?.doubt?.isElsewhere) return [];
	const { named } = action.doubt;
	const plain = { advice: askForMachine(named[0] ?? machines.at(-1)!.name) };
	if (named.length !== 1) return [plain];
	return [{ advice: `If it's meant for ${named[0]!}, say so.`, fix: suggest(`on ${named[0]!}`, section) }, plain];
}

function forOtherPower(failure: Failure): Cure[] {
	const { text, section } = failure;
	const name = /^(?:vagrant halt|multipass stop) (\S+)$/.exec(text)?.[1];
	if (!name) return [];
	const to = `docker-machine stop ${name}`;
	const advice = `This can't switch a simulated machine off. Run poweroff on ${name}, or write: ${to}`;
	return [{ ...forUnknownMachine(name, failure), advice, edit: { section, from: text, to } }, { advice }];
}

function forPower(failure: Failure): Cure | undefined {
	const { action, text, machine, section } = failure;
	const stopped = /^docker-machine stop (\S+)$/.exec(text)?.[1];
	if (stopped) return forUnknownMachine(stopped, failure);
	if (action?.reason !== 'off') return undefined;
	const start = `docker-machine start ${machine}`;
	if (earlierInBlock(failure).some(({ status }) => status === 'done'))
		return { advice: `To switch ${machine} on again, add this command before it: ${start}` };
	return {
		advice: `Run the block elsewhere with the hint "on MACHINE", or switch ${machine} on again.`,
		fix: suggest(`setup: ${start}`, section)
	};
}

const forDashes = ({ text }: Failure): Cure | undefined =>
	/ [–—] ?[a-z]/.test(summaryOf(text))
		? { advice: 'The command has a typographic dash. Write -- or - instead.' }
		: undefined;

function forUnsimulated({ output, section }: Failure): Cure | undefined {
	if (!/does(?: not|n't) simulate/.test(output) || section.block.actions.some(({ status }) => status !== 'failed'))
		return undefined;
	return { advice: 'Nothing in this block works in Swarmlab, so remove its button.', fix: suggest('skip', section) };
}

function forMissing(failure: Failure): Cure | Cure[] | undefined {
	const { output, machine, section, outline, successes } = failure;
	const thing = missingIn(output);
	if (!thing) return undefined;
	const { kind, name } = thing;
	const onEach = (command: string): Suggestion =>
		suggest(`setup: for m in ${outline.machines.map((one) => one.name).join(' ')}; do ${command}; done`, section);
	if (output.includes('bind source path'))
		return { advice: `Every machine that runs a task needs ${name}.`, fix: onEach(`ssh $m mkdir -p ${name}`) };
	// The command that deploys an image also names it, but doesn't make it.
	const maker = successes.findLast(
		({ text }) => (text === name || creates(text, thing)) && (kind !== 'image' || BUILDS.test(text))
	);
	if (maker && kind === 'image') {
		const advice = `Only ${maker.machine} has this image. Push it to a registry, or copy it before the block that deploys it.`;
		if (section.block.actions.some(({ text }) => text === maker.text)) return { advice };
		return [{ advice, fix: onEach(`ssh ${maker.machine} docker save ${name} | ssh $m docker load`) }, { advice }];
	}
	if (maker && /file|container/.test(kind) && machine !== '' && maker.machine !== machine)
		return { advice: `The post creates ${name} on ${maker.machine}.`, fix: suggest(`on ${maker.machine}`, section) };
	if (maker) return undefined;
	const source = kind === 'file' ? blockWith(name, failure) : undefined;
	if (source)
		return {
			advice: `The block on line ${source.block.line ?? '?'} may be this file.`,
			fix: suggest(`file ${name}`, source)
		};
	const similar = similarName(thing, successes);
	if (similar) return { advice: `Did you mean ${similar}?` };
	const inline = inlineCommands(sectionsUpTo(failure).flatMap(({ prose }) => prose)).findLast(({ text }) =>
		creates(text, thing)
	);
	if (inline)
		return {
			advice: `Line ${inline.line ?? '?'} creates it, but commands in sentences get no button. Move it to a block, or run it unseen.`,
			fix: suggest(`setup: ${inline.text}`, section)
		};
	if (kind === 'file') return forFile(name, failure);
	if (kind === 'image')
		return { advice: "Swarmlab's registry doesn't have this name or tag. Check it, or use another." };
	if (ID.test(name)) return undefined;
	return kind === 'node' ? forUnknownMachine(name, failure) : forUncreated(thing, failure);
}

function forUnknownMachine(name: string, { outline }: Failure): Cure | undefined {
	if (!isMachineName(name) || outline.machines.some((one) => one.name === name)) return undefined;
	return {
		advice: `The cluster has no machine called ${name}.`,
		fix: suggest(machinesHint([...outline.machines, { name }]), outline.sections[0]!)
	};
}

/** Returns the block that may be a missing file: the one below its name, a stack file that's never deployed, or one in its language. */
function blockWith(name: string, failure: Failure): Section | undefined {
	// Without an extension, the name may be a folder's, or any word.
	if (!fileNameIn(name)) return undefined;
	const candidates = sectionsUpTo(failure).filter(
		({ block, code, hints }) =>
			!hints.file &&
			!hints.skip &&
			!hasCommands(code.text) &&
			block.actions.every((one) => one.isSetup || (one.type === 'file' && one.name !== name))
	);
	const extension = name.slice(name.lastIndexOf('.') + 1);
	const languages = [extension, LANGUAGES[extension]];
	return (
		candidates.findLast(({ prose }) => prose.some(({ text }) => text.includes(baseName(name)))) ??
		candidates.findLast((one) => /\.ya?ml$/.test(name) && undeployedFile(one, failure.outline.sections)) ??
		candidates.findLast(
			({ block, code }) => block.actions.length === 0 && languages.includes(code.language.toLowerCase())
		)
	);
}

function forFile(name: string, failure: Failure): Cure | Cure[] {
	const { section, output } = failure;
	if (output.includes('cd: '))
		return { advice: `Nothing above creates ${name}.`, fix: suggest(`setup: mkdir -p ${name}`, section) };
	const cause = forSkipped(failure)?.advice ?? `Nothing above saves ${name}.`;
	const advice = `${cause} Show the file in a block, and name it with the hint "file ${name}".`;
	if (/\.ya?ml$|Dockerfile/.test(name)) return { advice };
	const folder = name.replace(/^\.\//, '').includes('/') ? `mkdir -p ${name.slice(0, -baseName(name).length)} && ` : '';
	return [{ advice, fix: suggest(`setup: ${folder}echo example > ${name}`, section), isMadeUp: true }, { advice }];
}

/** Says how to provide something that a page uses without creating it. */
function forUncreated(thing: MissingThing, { section, outline }: Failure): Cure | Cure[] | undefined {
	const { kind, name } = thing;
	const command = EXAMPLES[kind]?.(name);
	if (!command && kind !== 'stack') return undefined;
	const own = outline.sections
		.slice(outline.sections.indexOf(section))
		.flatMap(({ block }) => block.actions)
		.find(({ type, text }) => type === 'command' && creates(text, thing));
	const series = outline.isInSeries
		? 'If an earlier page of the series does, name that page before this one.'
		: 'If an earlier page does, add series="/FIRST/PAGE/" to <swarm-lab post> on both, and check them together.';
	const lines = [`Nothing above creates the ${kind} ${name}.`, series];
	if (own) lines.push(`This page only creates it further down, with: ${summaryOf(own.text)}`);
	const advice = lines.join('\n');
	if (!command) return { advice };
	const otherwise = `Otherwise, create it in a hint${command.endsWith(' nginx') ? ', with your own image' : ''}.`;
	return [{ advice: `${advice}\n${otherwise}`, fix: suggest(`setup: ${command}`, section) }, { advice }];
}

function forTaken(failure: Failure): Cure | undefined {
	const thing = takenIn(failure.output);
	if (!thing) return undefined;
	const { kind, name } = thing;
	const removal = `docker ${kind} rm ${kind === 'container' ? '-f ' : ''}${name}`;
	if (earlierInBlock(failure).some(({ text }) => creates(text, thing)))
		return { advice: `This block has already created the ${kind} ${name}. Add this command in between: ${removal}` };
	return {
		advice: `The ${kind} ${name} is still there. If this block is only an alternative, use the hint "skip". Otherwise, remove ${name} first.`,
		fix: suggest(`setup: ${removal}`, failure.section)
	};
}

function forMachines({ text, output, section, outline }: Failure): Cure | undefined {
	const manager = outline.machines[0]!.name;
	if (output.includes("Worker nodes can't be used") && !section.hints.on)
		return { advice: `This command needs a manager, such as ${manager}.`, fix: suggest(`on ${manager}`, section) };
	const hint = ABOUT_MACHINES.test(text + output) && countedMachines(outline);
	if (!hint) return undefined;
	return {
		advice: `Your text counts more machines than the ${outline.machines.length} that Swarmlab has guessed.`,
		fix: suggest(hint, outline.sections[0]!)
	};
}

function forGuess({ text, output, outline: { machines, hasMachinesHint } }: Failure): Cure | undefined {
	if (hasMachinesHint || !ABOUT_MACHINES.test(text + output)) return undefined;
	const names = machines.map(({ name }) => name).join(', ');
	return {
		advice: `Swarmlab has guessed the machines: ${names}. If your post has others, edit the "machines" hint under Guesses.`
	};
}

/** Points to a skipped command whose last word is in the error, as with `useradd app` and `chown app`. */
function forSkipped(failure: Failure): Cure | undefined {
	const error = ` ${errorWords(errorLines(failure.output).join('\n')).join(' ')} `;
	const isInError = (word: string): boolean => error.includes(` ${errorWords(word).join(' ')} `);
	const skipped = sectionsUpTo(failure)
		.flatMap(({ block }) => block.actions)
		.find(
			({ remark, text }) =>
				(remark === 'unneeded' || remark === 'unsimulated') && wordsOf(text).filter(Boolean).slice(-1).some(isInError)
		);
	return (
		skipped && { advice: `This may need the command on line ${skipped.line ?? '?'}, which Swarmlab doesn't simulate.` }
	);
}
