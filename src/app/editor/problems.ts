import type { StackFinding } from '../../core/docker/compose/check.ts';
import type { EditorTexts } from '../../languages/en/editor.ts';
import type { Lookalike } from '../../core/formats/lookalikes.ts';

/** An error or note that the editor shows for a line. */
export interface Problem {
	/** The 1-based line number. */
	line: number;
	level: 'error' | 'note';
	/** Docker's error message, or '' if there is none. */
	docker: string;
	/** Our own explanation of the problem. */
	text: string;
	/** The characters that the Replace button fixes. */
	odd?: readonly Lookalike[];
}

export const sentenceOf = ({ docker, text }: Problem): string => [docker, text].filter(Boolean).join(' ');

/**
 * Lists a file's problems, the most harmful first. Lookalike characters lead, because they cause the errors that Docker
 * reports.
 */
export function problemsOf(
	text: string,
	odd: readonly Lookalike[],
	findings: readonly StackFinding[],
	machine: string,
	t: EditorTexts
): Problem[] {
	const causes = [...new Set(odd.map(({ cause }) => cause))].map((cause): Problem => {
		const all = odd.filter((one) => one.cause === cause);
		const line = text.slice(0, all[0]!.from).split('\n').length;
		const isInOthers = text.slice(all[0]!.from, all.at(-1)!.from).includes('\n');
		return { line, level: 'error', docker: '', text: t.odd(t.causes[cause], isInOthers), odd: all };
	});
	const found = findings.toSorted((a, b) => harmOf(b) - harmOf(a));
	return [...causes, ...found.map((finding) => problemOf(finding, machine, t))];
}

/** Ignored keys that a stack rarely misses, because Swarm does much the same by itself. */
const HARMLESS_KEYS = ['restart', 'container_name', 'expose', 'links', 'depends_on'];

/** Ranks a finding: the deploy fails, a service can't run, a value is lost, a setting is lost, or little changes. */
function harmOf(finding: StackFinding): number {
	if (finding.kind === 'error') return 4;
	if (finding.kind === 'misread') return finding.cause === 'spread' ? 1 : 3;
	if (finding.kind === 'unset') return 2;
	return HARMLESS_KEYS.includes(finding.key) ? 0 : 1;
}

function problemOf(finding: StackFinding, machine: string, t: EditorTexts): Problem {
	const { line } = finding;
	if (finding.kind === 'unset') return { line, level: 'note', docker: '', text: t.unset(finding.variable, machine) };
	if (finding.kind === 'misread') {
		const { cause, word } = finding;
		return { line, level: cause === 'spread' ? 'note' : 'error', docker: '', text: t.misread[cause](word) };
	}
	if (finding.kind === 'ignored') {
		const text = finding.isUsed ? t.restartUsed : t.ignored(finding.key, t.instead[finding.key] ?? '');
		return { line, level: 'note', docker: '', text };
	}
	const named = Number(/^yaml: line (\d+)/.exec(finding.message)?.[1] ?? line);
	return {
		line,
		level: 'error',
		docker: finding.message.replace(/(?<!\s)[^\S\n]*\n\s*/g, ' '),
		text: named < line ? t.earlierLine : ''
	};
}
