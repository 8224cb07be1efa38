import type { Language } from '../../core/locale/languages.ts';
import type { Wait } from '../../core/view/fold/task-life.ts';
import {
	nextWait,
	type LifeBar,
	type Rollout,
	type RolloutViewModel,
	type VisitorsRow
} from '../../core/view/rollout.ts';
import type { TextTwin, TwinTable } from './text-alternative.ts';
import { clock } from '../../core/view/words/common.ts';
import { WORDS } from './cluster-texts.ts';

const MOST_COUNTDOWNS = 3;

const during = ({ from, to }: { from: number; to: number }): string => `${clock(from)}–${clock(to)}`;

/** Builds the text alternative of the Rollout diagram. */
export function rolloutTwin({ rollout, isHidden }: RolloutViewModel, language: Language): TextTwin {
	const { rollout: words, stop, space, comma } = WORDS[language];
	if (!rollout) {
		const { title, text } = isHidden ? words.hidden : words.empty;
		return { sentence: `${title}${stop}${space}${text}`, tables: [] };
	}
	const tasks = rollout.rows
		.flatMap(({ bars }) => bars)
		.map((bar) => ({
			key: bar.id,
			seq: bar.seq,
			cells: [
				bar.name,
				words.bar(bar),
				lifeStory(bar, rollout, language),
				bar.routed.map(during).join(comma),
				bar.checks.map(({ t, result }) => `${clock(t)} ${words.legend[result]}`).join(comma)
			]
		}));
	const steps = [
		...rollout.flags.map(({ t, state }) => ({ t, text: words.flags[state] })),
		...rollout.waits.map((wait) => ({ t: wait.from, text: words.wait(wait)[0]! }))
	]
		.sort((a, b) => a.t - b.t)
		.map(({ t, text }, i) => ({ key: String(i), seq: undefined, cells: [clock(t), text] }));
	const visitors = rollout.visitors.map((row) => {
		const [first, last] = [row.failures[0], row.failures.at(-1)];
		const when = first && last ? during({ from: first.t, to: last.t }) : '';
		return { key: row.site, seq: last?.seq, cells: [row.site, words.failed(row), when, whyFailed(row, language)] };
	});
	const tables: TwinTable[] = [
		{ ...words.tables.tasks, rows: tasks },
		{ ...words.tables.update, rows: steps },
		{ ...words.tables.visitors, rows: visitors }
	];
	return { sentence: rolloutSentence(rollout, language), tables: tables.filter(({ rows }) => rows.length > 0) };
}

export function rolloutSentence(rollout: Rollout, language: Language): string {
	const { rollout: words, stop, space } = WORDS[language];
	const { service, update, culprit, leftOut } = rollout;
	return [
		words.about(service.name, words.status(rollout)),
		update && words.update(update),
		culprit && words.cause(culprit),
		...countdowns(rollout, language),
		leftOut > 0 && words.leftOut(leftOut)
	]
		.flatMap((part) => (part ? [`${part}${stop}`] : []))
		.join(space);
}

/** Describes the time left on the next timer to expire. Returns '' if no timer is running. */
export function countdown(waits: readonly Wait[], rollout: Rollout, language: Language, machine = ''): string {
	const wait = nextWait(waits, rollout);
	return wait ? WORDS[language].rollout.countdown(wait.kind, Math.ceil((wait.to - rollout.to) / 1000), machine) : '';
}

/** Describes the first few running timers of the update and its tasks. */
export function countdowns(rollout: Rollout, language: Language): string[] {
	const ofTasks = rollout.rows
		.flatMap(({ bars }) => bars)
		.map(({ waits, machine, name }) => {
			const text = countdown(waits, rollout, language, machine);
			return text && nextWait(waits, rollout)?.kind !== 'unnoticed' ? WORDS[language].rollout.about(name, text) : text;
		});
	return [...new Set([countdown(rollout.waits, rollout, language), ...ofTasks])]
		.filter(Boolean)
		.slice(0, MOST_COUNTDOWNS);
}

/** Describes a task's phases, timers and end in chronological order. */
export function lifeStory(bar: LifeBar, rollout: Rollout, language: Language): string {
	const { rollout: words, comma } = WORDS[language];
	const phases = bar.phases.filter(({ from, to }) => to - from >= 100 || to === rollout.to);
	const steps = [
		...phases.map(({ from, phase }) => ({ t: from, text: words.legend[phase] })),
		...(bar.end ? [{ t: bar.end.t, text: words.ending(bar)[0]! }] : []),
		...bar.waits.filter(({ kind }) => kind !== 'check').map((wait) => ({ t: wait.from, text: words.wait(wait)[0]! }))
	].sort((a, b) => a.t - b.t);
	return [...steps.map(({ t, text }) => `${clock(t)} ${text}`), bar.error].filter(Boolean).join(comma);
}

/** Describes the most frequent reason for failed requests. Returns '' if none failed. */
export function whyFailed({ failures, cutBy }: VisitorsRow, language: Language): string {
	if (cutBy) return WORDS[language].rollout.cutBy(cutBy);
	const counts = new Map<string, number>();
	for (const { failure } of failures) {
		const reason = WORDS[language].visitors.reason(failure);
		counts.set(reason, (counts.get(reason) ?? 0) + 1);
	}
	return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '';
}
