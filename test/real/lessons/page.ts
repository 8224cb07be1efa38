import type { Comparison, Difference } from '../../../src/cli/real/compare.ts';
import { REASONS, UNEXPLAINED } from './reasons.ts';

const MARKER = '<!-- `swarmlab real-lessons` generates the rest of this page. -->';

/** Regenerates the results section of this folder's README.md, and returns the whole page. */
export function realLessonsPage(page: string, results: readonly Comparison[]): string {
	const rows = results.map(({ lesson, engine = '', goals, reached, differences, problem }) =>
		row(
			lesson,
			engine,
			reached === goals ? 'all' : `all but ${goals - reached}`,
			problem ? `${differences.length}, stopped` : differences.length
		)
	);
	const all = results.flatMap(({ lesson, differences }) => differences.map((one) => ({ lesson, ...one })));
	const groups = [...REASONS, UNEXPLAINED].map((reason) => ({
		...reason,
		own: all.filter((one) => [...REASONS, UNEXPLAINED].find(({ fits }) => fits(one, one.lesson)) === reason)
	}));
	return (
		`${page.split(MARKER)[0]!}${MARKER}\n\n` +
		'| Lesson | Engine | Goals reached on real Docker | Differences |\n| --- | --- | --- | ---: |\n' +
		rows.join('') +
		'\n## What differs, and why\n' +
		groups
			.filter(({ own }) => own.length > 0)
			.map(({ title, why, own }) => `\n### ${title}\n\n${why}\n\n${TABLE}${own.map(item).join('')}`)
			.join('') +
		beyond(results)
	);
}

const TABLE = '| Step | Command or goal | Real Docker | Simulation |\n| --- | --- | --- | --- |\n';
const LONGEST = 110;

function item({ lesson, step, what, real, simulated }: Difference & { lesson: string }): string {
	// `what` is either a command or a goal. Commands start with a prompt, and are formatted as code.
	const line = what.replace(/\s*\\?\n\s*/g, ' ');
	const shown = /^[\w-]+\$ |^# /.test(line) ? `\`${cut(line).replaceAll('|', '\\|')}\`` : escaped(line);
	return row(`${lesson}, ${step}`, shown, outcome(real), outcome(simulated));
}

/** Shortens a result for a table cell. For a failure, it keeps the first line that looks like an error, or else the last line. */
function outcome(text: string): string {
	const [, code, output = ''] = /^exit code (-?\d+)(?:: (.*))?$/s.exec(text) ?? [];
	if (code === undefined) return escaped(text.replace(/^not reached\..*/s, 'not reached'));
	const lines = output.split(' ↵ ').filter((line) => line !== '…');
	const line = code === '0' ? lines[0]! : (lines.find((one) => /error|failed|denied|loss/i.test(one)) ?? lines.at(-1)!);
	return escaped(
		code === '0'
			? `works${line && !line.includes('% Total') ? `: ${cut(line)}` : ''}`
			: `exit code ${code}${line && `: ${cut(line)}`}`
	);
}

function cut(text: string): string {
	return text.length > LONGEST ? `${text.slice(0, LONGEST - 1)}…` : text;
}

function escaped(text: string): string {
	return text.replace(/[<>*_`\\|]/g, '\\$&').replace(/ {2,}/g, ' ');
}

function beyond(results: readonly Comparison[]): string {
	const counts = new Map<string, number>();
	for (const one of results)
		for (const [fact, count] of Object.entries(one.beyond)) counts.set(fact, (counts.get(fact) ?? 0) + count);
	const rows = [...counts].sort((a, b) => b[1] - a[1]).map(([fact]) => `- ${fact}\n`);
	return `
## Goals that need more than Docker's API

Most goals are about facts that any engine tells. These need something else:

${rows.join('')}
Programs and requests are known from the shells in which the commands run, and \`curl\` sends the visitors. Everything else is in
[src/cli/real](../../../src/cli/real/README.md).
`;
}

function row(...cells: (string | number)[]): string {
	return `| ${cells.join(' | ')} |\n`;
}
