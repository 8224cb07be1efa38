import { ENGLISH as texts } from '../english/texts.ts';
import { runStatusOf, messageOf, outcomeOf, sentencesOf } from './describe.ts';
import { changedRows, excerptOf, type Row } from './excerpts.ts';
import { placeOfLine } from './lines.ts';
import type { Source } from '../input.ts';
import { patchFor, type Patch } from '../patches/patch.ts';
import { isSuggestion } from '../patches/suggestion.ts';
import {
	acceptedOf,
	findingsOf,
	hasErrors,
	type DrillFinding,
	type Progress,
	type Report,
	type Run
} from '../report.ts';
import { grouped, warningKey, type Group } from './same-warnings.ts';
import { remarksOf, type Remark } from './say-once.ts';
import { byUrgency, canWait } from './urgency.ts';
import { finalStateOf } from './final-state.ts';

export interface ReportOptions {
	/** Terminal width in columns. If undefined, each finding's message stays on one line, for editors and `grep`. */
	width?: number | undefined;
	isColored?: boolean;
	/** If true, shows each finding in full, and lists accepted findings, tests and assumptions. */
	isVerbose?: boolean;
	/** True if the patches have been written to the files. */
	isFixed?: boolean;
}

const STYLES = { plain: '', bold: '1', dim: '2', error: '1;31', warning: '1;33', red: '31', green: '32' } as const;
type Style = keyof typeof STYLES;
/** A piece of text with an optional style. Spans are joined with spaces. */
type Span = string | readonly [style: Style, text: string];
const ROW_STYLES: Readonly<Record<Row['sign'], Style>> = { ' ': 'dim', '>': 'plain', '+': 'green', '-': 'red' };
/** Maximum line width in columns, for readability. */
const MAX_WIDTH = 120;

const plural = (count: number, one: string, many = `${one}s`): string => `${count} ${count === 1 ? one : many}`;
/** Replaces control characters, which text from stack files and logs may contain. */
const plain = (text: string): string => text.replace(/\p{Cc}+/gu, ' ');

function countsOf(findings: readonly DrillFinding[]): string {
	const errors = findings.filter(({ level }) => level === 'error').length;
	return `${plural(errors, 'error')} and ${plural(findings.length - errors, 'warning')}`;
}

/** Returns a key that's equal for findings with the same cause and advice. */
const adviceKey = (found: DrillFinding): string => JSON.stringify([found.cause, sentencesOf(found, texts)[2]]);

const isSaidOnce = (found: DrillFinding): boolean => warningKey(found) !== found;

/** Returns a one-line progress message. */
export function progressText({ report, test, total, trial }: Progress): string {
	if (trial) return `Testing patches, round ${trial.number}: ${trial.ended} of ${trial.total} tests done`;
	if (test.type === 'deploy' && report.runs.length === 0) return 'Deploying the stack';
	return `Testing the stack: ${report.runs.length} of ${total} tests done`;
}

/**
 * Formats the report for a terminal or CI log.
 * @param sources the stack files, with the names to display
 */
export function reportText(report: Report, sources: readonly Source[], options: ReportOptions = {}): string {
	const printer = new Printer(report, sources, report.patches, options);
	const now = finalStateOf(report, sources, options.isFixed);
	const isMinor = ({ cause }: DrillFinding): boolean => cause === 'ignored';
	const explained = grouped(byUrgency(now.findings.filter((found) => !isMinor(found))), (found) =>
		found.level === 'error' || options.isVerbose ? found : isSaidOnce(found) ? warningKey(found) : adviceKey(found)
	);
	const waiting =
		options.isVerbose || !hasErrors(now.findings)
			? []
			: explained.filter((group) => group.every((found) => canWait(found) && !patchFor(now.patches, found))).flat();
	const remarks = remarksOf(explained.flat(), texts, waiting);
	const hasHeading = explained.length > 1 && options.width !== undefined && !options.isVerbose;
	const current = new Printer(report, now.sources, now.patches, options, remarks);
	const minor = grouped(now.findings.filter(isMinor), (found) => (options.isVerbose ? found : found.name));
	const improved = findingsOf(report).filter(
		(found) =>
			options.isFixed &&
			patchFor(report.patches, found) &&
			!now.fixed.some(({ service, kind }) => service === found.service && kind === found.kind)
	);
	const blocks = [
		...now.fixed.map((found) => printer.changed(found, 'fixed')),
		...improved.map((found) => printer.changed(found, 'improved')),
		...explained.map(
			([first, ...others], i) =>
				(i === 0 && hasHeading ? current.startHere(first) : '') +
				(waiting.includes(first) ? current.short(first) : current.finding(first)) +
				(isSaidOnce(first) ? current.likewise(others, first) : others.map((found) => current.short(found)).join(''))
		),
		minor.map((group) => current.briefly(group)).join(''),
		current.notes(),
		...(options.isVerbose && report.runs.length > 0 ? printer.details() : []),
		printer.summary(waiting.length > 0)
	];
	return blocks.filter((block) => block !== '').join('\n');
}

class Printer {
	/** Patches that have already been printed. A patch that fixes several findings is only shown with the first. */
	private readonly shown = new Set<Patch>();
	/** The conditions and assumptions that findings have referred to. A note's number is its index plus one. */
	private readonly cited: Remark[] = [];
	private readonly width: number;

	constructor(
		private readonly report: Report,
		private readonly sources: readonly Source[],
		private readonly patches: readonly Patch[],
		private readonly options: ReportOptions,
		private readonly remarks: ReadonlyMap<DrillFinding, readonly Remark[]> = new Map()
	) {
		this.width = options.width ? Math.min(options.width, MAX_WIDTH) : Infinity;
	}

	startHere({ level }: DrillFinding): string {
		return this.paragraph([['bold', texts.startHere[level]]]);
	}

	finding(found: DrillFinding): string {
		const { isVerbose } = this.options;
		const [headline, happened, advice] = sentencesOf(found, texts);
		const { source, line } = placeOfLine(this.sources, found.line);
		const body = texts.sentences(isVerbose ? [happened, advice] : [happened, this.advice(found), this.cite(found)]);
		return [
			this.options.width ? this.head(found, headline) + this.paragraph([body], '  ') : this.head(found, headline, body),
			this.rows(excerptOf(source, line)),
			isVerbose ? this.assumed(found) : '',
			this.patch(found)
		].join('');
	}

	changed(found: DrillFinding, how: 'fixed' | 'improved'): string {
		const [headline] = sentencesOf(found, texts);
		return (
			this.paragraph([this.place(found), ['green', `${how}:`], headline, ['dim', `[${found.kind}]`]]) +
			this.patch(found)
		);
	}

	/** Formats a warning as one paragraph, without an excerpt. */
	short(found: DrillFinding): string {
		const [headline, happened] = sentencesOf(found, texts);
		return (
			this.head(found, headline, texts.sentences([happened, this.advice(found), this.cite(found)])) + this.patch(found)
		);
	}

	/** Lists the other services that have the same warning as `first`, with their advice and notes if those differ. */
	likewise(others: readonly DrillFinding[], first: DrillFinding): string {
		const keyOf = (found: DrillFinding): string => JSON.stringify(this.remarks.get(found)?.map(({ text }) => text));
		const blocks = grouped(others, keyOf).map((group) => {
			const [next] = group;
			const services = group.map((found) => `\`${found.service}\` (${this.place(found).slice(0, -1)})`).join(', ');
			const advice = this.adviceOf(next) === this.adviceOf(first) ? '' : this.advice(next);
			const notes = keyOf(next) === keyOf(first) ? '' : this.cite(next);
			const patches = group.map((found) => this.patch(found));
			return this.paragraph([['bold', 'Also for'], `${services}.`, advice, notes], '  ') + patches.join('');
		});
		return blocks.join('');
	}

	/** Lists the notes that the findings have referred to. */
	notes(): string {
		return this.cited.map(({ text }, i) => this.paragraph([['bold', `Note ${i + 1}:`], text])).join('');
	}

	/** Formats a group of findings as one message and a list of locations, without an excerpt. */
	briefly(group: Group): string {
		const [first, ...others] = group;
		const [headline, ...rest] = texts.findings[first.cause](first);
		const places = others.map((found) => this.place(found).slice(0, -1)).join(', ');
		const more = others.length > 0 ? this.paragraph([['dim', `And ${others.length} more: ${places}`]], '  ') : '';
		return this.head(first, headline, texts.sentences(rest)) + more + group.map((found) => this.patch(found)).join('');
	}

	details(): string[] {
		const { report } = this;
		const accepted = acceptedOf(report).map((found) => {
			const reason = found.accepted ? `Your reason: ${found.accepted}` : '';
			return this.paragraph([this.place(found), 'accepted:', messageOf(found, texts), `[${found.kind}]`, reason]);
		});
		const assumed = [texts.swarm(report.swarm), ...report.assumptions.map((one) => texts.assumptions[one.guess](one))];
		return [
			accepted.join(''),
			this.paragraph([['bold', 'What the drill tested']]) + report.runs.map((run) => this.test(run)).join(''),
			this.paragraph([['bold', texts.assumed]]) + assumed.map((text) => this.paragraph([text], '- ')).join('')
		];
	}

	summary(omitsAdvice: boolean): string {
		const { report, options } = this;
		const { runs, patches, patched, assumptions } = report;
		const findings = findingsOf(report);
		const accepted = acceptedOf(report).length;
		const style = hasErrors(findings) ? 'error' : findings.length > 0 ? 'warning' : 'green';
		const verdict =
			runs.length === 0
				? `${texts.refused}: ${countsOf(findings)}.`
				: findings.length + accepted === 0
					? `${texts.verdict(runs.length, runs.length)}.`
					: `The drill ran ${plural(runs.length, 'test')} and found ${countsOf(findings)}.`;
		const lines: Span[][] = [
			[[style, verdict], accepted > 0 ? `You've accepted ${plural(accepted, 'other finding')}.` : '']
		];
		if (patched) {
			const count = plural(patches.length, 'tested patch', 'tested patches');
			const left = countsOf(finalStateOf(report, this.sources, true).findings);
			lines.push([`${options.isFixed ? 'Applied' : '--fix applies'} ${count}. That leaves ${left}.`]);
		}
		const now = finalStateOf(report, this.sources, options.isFixed);
		const suggestions = now.findings.filter((found) => isSuggestion(found, now.patches)).length;
		if (suggestions > 0) lines.push([`--fix leaves ${plural(suggestions, 'suggestion')} to you.`]);
		// Add one to the count for the assumption about the swarm itself.
		if (!options.isVerbose && runs.length > 0)
			lines.push([
				[
					'dim',
					`--verbose ${omitsAdvice ? 'has advice for every warning, and ' : ''}lists the tests and ${plural(assumptions.length + 1, 'assumption')}.`
				]
			]);
		return lines.map((spans) => this.paragraph(spans)).join('');
	}

	private place(found: DrillFinding): string {
		const { source, line } = placeOfLine(this.sources, found.line);
		return `${source.name}:${line}:`;
	}

	/** Formats a finding's first line like a compiler diagnostic, so that editors and CI systems can parse it. */
	private head(found: DrillFinding, headline: string, body = ''): string {
		const { level, kind } = found;
		return this.paragraph([this.place(found), [level, `${level}:`], ['bold', headline], body, ['dim', `[${kind}]`]]);
	}

	private adviceOf(found: DrillFinding): Remark | undefined {
		return this.remarks.get(found)?.find(({ type }) => type === 'advice');
	}

	/** Returns a finding's advice, or a reference to the earlier finding that has it. */
	private advice(found: DrillFinding): string {
		const { text = '', first = found } = this.adviceOf(found) ?? {};
		if (first === found) return text;
		return ['', found.service].includes(first.service)
			? `Same advice as at ${this.place(first).slice(0, -1)}.`
			: `Same advice as for \`${first.service}\`.`;
	}

	/** Refers to the notes with a finding's conditions and assumptions, and numbers the new ones. */
	private cite(found: DrillFinding): string {
		const { cited } = this;
		const reference = (lead: string, wanted: Remark['type']): string => {
			const notes = this.remarks.get(found)?.filter(({ type }) => type === wanted) ?? [];
			cited.push(...notes.filter((note) => !cited.includes(note)));
			const numbers = notes.map((note) => cited.indexOf(note) + 1).sort((a, b) => a - b);
			return notes.length === 0 ? '' : `${lead} ${notes.length === 1 ? 'note' : 'notes'} ${numbers.join(', ')}.`;
		};
		return texts.sentences([reference('First read', 'condition'), reference('Assumed: see', 'assumption')]);
	}

	private assumed({ restsOn = [] }: DrillFinding): string {
		return restsOn
			.map((one) => this.paragraph([['bold', 'Assumed:'], texts.assumptions[one.guess](one)], '  '))
			.join('');
	}

	private patch(found: DrillFinding): string {
		const { patch, proof } = patchFor(this.patches, found) ?? {};
		if (!patch || !proof) return '';
		const withProof = (title: string): string => this.paragraph([['green', title], texts.proof(proof)], '  ');
		if (this.shown.has(patch)) return withProof(`The patch for \`${patch.service}\` above also covers this.`);
		this.shown.add(patch);
		const changes = changedRows(this.sources, patch.sources).map(
			({ name, rows }) =>
				(this.sources.length > 1 ? this.paragraph([['dim', `In ${name}:`]], '  ') : '') + this.rows(rows)
		);
		return withProof('Patch:') + changes.join('');
	}

	private test(run: Run): string {
		const mark = runStatusOf(run);
		const kinds = [...new Set(run.findings.map(({ kind }) => kind))].join(', ');
		const label = mark === 'passed' && kinds !== '' ? 'Accepted' : texts.marks[mark];
		const lead = label.padEnd(9);
		const text = `${texts.tests[run.type](run.service)}: ${kinds || outcomeOf(run, texts)}`;
		const lines = this.paragraph([text], lead, ' '.repeat(lead.length));
		return this.paint(mark === 'passed' ? 'green' : mark, label) + lines.slice(label.length);
	}

	private rows(rows: readonly Row[]): string {
		const lines = rows.map(({ sign, number = '', text }) => {
			const line = plain(`  ${sign} ${String(number).padStart(4)} | ${text}`).trimEnd();
			// Never truncate added lines, because users copy them.
			const max = sign === '+' ? Infinity : Math.min(this.width, MAX_WIDTH);
			return `${this.paint(ROW_STYLES[sign], line.length > max ? `${line.slice(0, max - 1)}…` : line)}\n`;
		});
		return lines.join('');
	}

	/** Word-wraps styled text. The first line starts with `lead`, and the others with `indent`. */
	private paragraph(spans: readonly Span[], lead = '', indent = '  '): string {
		let column = lead.length;
		let isFirst = true;
		const pieces = spans.map((span) => {
			const [style, text] = typeof span === 'string' ? (['plain', span] as const) : span;
			const wrapped = (plain(text).match(/[^ ]+/g) ?? []).map((word) => {
				const gap = isFirst ? '' : column + 1 + word.length > this.width ? `\n${indent}` : ' ';
				column = (gap.startsWith('\n') ? indent.length : column + gap.length) + word.length;
				isFirst = false;
				return gap + word;
			});
			return this.paint(style, wrapped.join(''));
		});
		return isFirst ? '' : `${lead}${pieces.join('')}\n`;
	}

	/** Colours each line separately, because pagers and CI logs reset the colour at every line end. */
	private paint(style: Style, text: string): string {
		return this.options.isColored && style !== 'plain'
			? text.replace(/\S.*/g, `\x1b[${STYLES[style]}m$&\x1b[0m`)
			: text;
	}
}
