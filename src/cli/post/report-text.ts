// Prints the report of `swarmlab post check`.
import type { Question } from '../../post/post-types.ts';
import { actionText, brief, REASONS } from './action-text.ts';
import type { CheckedAction } from './check.ts';
import type { Unused } from './guesses.ts';
import { missingErrorsIn } from './missing-errors.ts';
import type { ReportedBlock } from './outline.ts';
import { linesText, pasteLines } from './paste-lines.ts';
import type { PostReport } from './report.ts';

const REMARKS: Record<NonNullable<CheckedAction['remark']>, { status: string; text: string }> = {
	already: { status: 'ok', text: 'Already done' },
	unneeded: { status: 'ok', text: 'Not needed here' },
	unsimulated: { status: 'not run', text: 'Not simulated' },
	shown: { status: 'ok', text: 'Failed, as in the post' },
	unanswered: { status: 'not run', text: 'nothing was chosen' },
	missing: { status: 'not run', text: 'nothing in the cluster fits its placeholder' }
};

const UNUSED: Record<Unused['kind'], (text: string) => string> = {
	inline: (text) => `${text} (it's in a sentence, so move it to a block)`,
	block: (text) => `${text} (it has no button; the hint "run" adds one)`,
	file: (text) => `${text} (this stack file is never deployed)`,
	skipped: (text) => `${text} (skipped)`,
	shortened: (text) => `a part of the command (only this ran: ${text})`
};

const PASTING: Record<PostReport['format'], string> = {
	markdown: `Paste from the bottom up. Indent a hint like its block, and leave an empty line on each side.
Where you can't use HTML, add a line to the block: # swarmlab: HINT`,
	html: 'If a generator writes this page, put the hints above the same blocks in its source.'
};

function blockLines(block: ReportedBlock): string[] {
	const { actions, line, firstLine, mayFail, broken } = block;
	const row = (at: number | undefined, status: string, text: string): string =>
		`${String(at ?? '').padStart(6)}  ${status.padEnd(9)}  ${text}`;
	if (actions.length === 0) return [row(line, 'no button', brief(firstLine))];
	const failure = mayFail ? 'marked' : 'FAILS';
	const shouldFail = new Set(missingErrorsIn(block).map(({ action }) => action));
	return [
		...actions.flatMap((action) => {
			const remark = action.remark && REMARKS[action.remark];
			const status =
				remark?.status ??
				{
					done: shouldFail.has(action) ? 'no error' : 'ok',
					stopped: 'stopped',
					failed: action.isSetup ? 'FAILS' : failure
				}[action.status];
			const why = remark?.text ?? (action.status === 'stopped' && action.reason && REASONS[action.reason]);
			const notes = [...replacementLines(action), ...(status === 'FAILS' ? [] : action.notes)];
			return [
				row(action.line, status, actionText(action) + (why ? ` (${why})` : '')),
				...notes.map((note) => row(undefined, '', note))
			];
		}),
		...broken.map(({ name, error }) => row(line, failure, `service ${name}: ${error}`))
	];
}

function replacementLines({ replaced = [], questions }: CheckedAction): string[] {
	return replaced.map(({ written, real, label }) => {
		const question = questions.find((one) => one.type === 'choose' && one.written === written);
		const choice =
			question?.type === 'choose'
				? `. Readers can choose, and the check took the first of ${counted(question.choices.length, question.kind)}`
				: '';
		return `${written ? `Replaced ${written} with` : 'Entered'} ${real}${label && label !== real ? `: ${label}` : ''}${choice}`;
	});
}

function offerText(question: Question): string[] {
	if (question.type === 'choose') return [];
	return [
		question.type === 'init'
			? `start a swarm on ${question.machine}`
			: `join ${question.machines.join(', ')} to the swarm`
	];
}

const placeOf = (file: string, line: number | undefined): string => (line ? `${file}:${line}` : file);

/** Describes each first cause, and only gives the lines of the failures that it explains. */
function problemLines({ file, problems }: PostReport): string[] {
	const followers = (first: string, index: number): string[] => {
		const own = problems.filter(({ cause }) => cause?.file === first && cause.index === index);
		const where = linesText([...new Set(own.map(({ line }) => line))]);
		return own.length > 0 ? [`${counted(own.length, 'more failure')} with this cause: ${where}`] : [];
	};
	const texts = problems.flatMap(({ line, message, advice, cause }, i) => {
		if (cause?.file === file) return [];
		const lines = cause
			? [`${placeOf(cause.file, cause.line)}: this problem also affects ${file}`, ...followers(cause.file, cause.index)]
			: [`${placeOf(file, line)}: ${message}`, ...followers(file, i), advice];
		return lines.filter(Boolean).join('\n').replaceAll('\n', '\n    ');
	});
	return [...new Set(texts)];
}

const counted = (count: number, noun: string): string => `${count} ${noun}${count === 1 ? '' : 's'}`;

function totalsLine(report: PostReport, buttons: number, causes: number): string {
	const { blocks, problems, warnings, unused, lacksServices } = report;
	const more = problems.length - causes;
	const missing = warnings.filter(({ isGuess }) => !isGuess).length;
	const guessed = warnings.length - missing;
	const marked = blocks.filter(
		({ mayFail, actions, broken }) =>
			mayFail && (broken.length > 0 || actions.some(({ status, isSetup }) => status === 'failed' && !isSetup))
	).length;
	return [
		`${counted(blocks.length, 'block')}, ${buttons} with a button, ${counted(causes, 'problem')} found`,
		more > 0 ? `, causing ${counted(more, 'more failure')}` : '',
		marked > 0 ? `. ${counted(marked, 'block')} ${marked === 1 ? 'fails' : 'fail'} on purpose` : '',
		missing > 0
			? `. Warning: ${counted(missing, 'error')} in your post ${missing === 1 ? "doesn't" : "don't"} happen`
			: '',
		guessed > 0 ? `. Warning: the machine is a guess for ${counted(guessed, 'command')}` : '',
		lacksServices ? ". Warning: none of the post's services ran" : '',
		unused.length > 0 ? `. Not used: ${unused.length} (see above)` : ''
	].join('');
}

export function reportText(report: PostReport): string {
	const { file, lacksTag, isFormed, continues, format, machines, blocks, nodes, services, problems, warnings } = report;
	const list = (title: string, items: string[]): string[] =>
		items.length > 0 ? [`${title}:`, ...items.map((item) => `  ${item}`)] : [`${title}: none`];
	const buttons = blocks.filter(({ actions }) => actions.length > 0).length;
	const start = list(
		continues ? `Machines, continuing from ${continues}` : `Machines, ${isFormed ? 'already' : 'not yet'} in a swarm`,
		machines.map(
			({ name, address, wanted }) => `${name} ${address}${wanted ? ` (it can't have the post's ${wanted})` : ''}`
		)
	);
	const removed = report.ranServices.filter((name) => !services.some((one) => one.name === name));
	const end = [
		...list(
			'Nodes at the end',
			nodes.map(({ name, role, state, availability }) => `${name}: ${role}, ${state}, ${availability}`)
		),
		...list(
			'Services at the end',
			services.map(({ name, running, desired, image }) => `${name} ${running}/${desired} ${image}`)
		),
		...(removed.length > 0 ? list('Services that ran earlier', removed) : [])
	];
	const offers = blocks
		.flatMap(({ actions }) => actions)
		.flatMap(({ line, questions }) => questions.flatMap(offerText).map((text) => `line ${line ?? '?'}: ${text}`));
	const guesses = pasteLines(report.guesses, format);
	const unused = report.unused.map(({ kind, line, text }) => `line ${line ?? '?'}: ${UNUSED[kind](brief(text))}`);
	const causes = problemLines(report);
	const sections = [
		[file, ...(buttons > 0 ? start : [])],
		blocks.flatMap(blockLines),
		offers.length > 0 ? list('Offers that the check accepted', offers) : [],
		buttons > 0 ? end : [],
		guesses.length > 0 ? list('Guesses. If one is wrong, edit its hint and paste it', guesses) : [],
		unused.length > 0 ? list('Not used', unused) : [],
		causes,
		warnings.map(({ line, message, advice }) =>
			`${placeOf(file, line)}: warning: ${message}\n${advice}`.replaceAll('\n', '\n    ')
		),
		problems.some(({ fix, isMadeUp }) => fix && !isMadeUp) || warnings.some(({ fix }) => fix) ? [PASTING[format]] : [],
		lacksTag ? ["This page doesn't have <swarm-lab post></swarm-lab>, so readers won't see any buttons yet."] : [],
		[totalsLine(report, buttons, causes.length)]
	];
	const text = sections.filter((lines) => lines.length > 0).map((lines) => `${lines.join('\n')}\n`);
	const withAddresses = machines.reduce(
		(all, { name, address }) => all.replaceAll(`{{node-address ${name}}}`, address),
		text.join('\n')
	);
	// Strip control characters, so that a post can't manipulate the author's terminal.
	return withAddresses.replace(/[^\P{Cc}\n]/gu, ' ');
}
