import type { Language } from '../../core/locale/languages.ts';
import type { Wait } from '../../core/view/reducers/task-history.ts';
import {
	nextWait,
	type TaskBar,
	type Rollout,
	type RolloutViewModel,
	type VisitorsRow
} from '../../core/view/rollout/rollout.ts';
import type { TextAlternative, TextTable } from './text-alternative.ts';
import { clock } from '../../core/view/text/common.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

const MAX_COUNTDOWNS = 3;

const during = ({ from, to }: { from: number; to: number }): string => `${clock(from)}–${clock(to)}`;

/** Builds the text alternative of the Rollout diagram. */
export function rolloutText({ rollout, isHidden }: RolloutViewModel, language: Language): TextAlternative {
	const { rollout: texts, stop, space, comma } = CLUSTER_TEXTS[language];
	if (!rollout) {
		const { title, text } = isHidden ? texts.hidden : texts.empty;
		return { sentence: `${title}${stop}${space}${text}`, tables: [] };
	}
	const tasks = rollout.rows
		.flatMap(({ bars }) => bars)
		.map((bar) => ({
			key: bar.id,
			seq: bar.seq,
			cells: [
				bar.name,
				texts.bar(bar),
				describeTaskHistory(bar, rollout, language),
				bar.routed.map(during).join(comma),
				bar.checks.map(({ t, result }) => `${clock(t)} ${texts.legend[result]}`).join(comma)
			]
		}));
	const steps = [
		...rollout.flags.map(({ t, state }) => ({ t, text: texts.flags[state] })),
		...rollout.waits.map((wait) => ({ t: wait.from, text: texts.wait(wait)[0]! }))
	]
		.sort((a, b) => a.t - b.t)
		.map(({ t, text }, i) => ({ key: String(i), seq: undefined, cells: [clock(t), text] }));
	const visitors = rollout.visitors.map((row) => {
		const [first, last] = [row.failures[0], row.failures.at(-1)];
		const when = first && last ? during({ from: first.t, to: last.t }) : '';
		return { key: row.site, seq: last?.seq, cells: [row.site, texts.failed(row), when, whyFailed(row, language)] };
	});
	const tables: TextTable[] = [
		{ ...texts.tables.tasks, rows: tasks },
		{ ...texts.tables.update, rows: steps },
		{ ...texts.tables.visitors, rows: visitors }
	];
	return { sentence: rolloutSentence(rollout, language), tables: tables.filter(({ rows }) => rows.length > 0) };
}

export function rolloutSentence(rollout: Rollout, language: Language): string {
	const { rollout: texts, stop, space } = CLUSTER_TEXTS[language];
	const { service, update, culprit, leftOut } = rollout;
	return [
		texts.about(service.name, texts.status(rollout)),
		update && texts.update(update),
		culprit && texts.cause(culprit),
		...countdowns(rollout, language),
		leftOut > 0 && texts.leftOut(leftOut)
	]
		.flatMap((part) => (part ? [`${part}${stop}`] : []))
		.join(space);
}

/** Describes the time left on the next timer to expire. Returns '' if no timer is running. */
export function countdown(waits: readonly Wait[], rollout: Rollout, language: Language, machine = ''): string {
	const wait = nextWait(waits, rollout);
	return wait
		? CLUSTER_TEXTS[language].rollout.countdown(wait.kind, Math.ceil((wait.to - rollout.to) / 1000), machine)
		: '';
}

/** Describes the first few running timers of the update and its tasks. */
export function countdowns(rollout: Rollout, language: Language): string[] {
	const ofTasks = rollout.rows
		.flatMap(({ bars }) => bars)
		.map(({ waits, machine, name }) => {
			const text = countdown(waits, rollout, language, machine);
			return text && nextWait(waits, rollout)?.kind !== 'unnoticed'
				? CLUSTER_TEXTS[language].rollout.about(name, text)
				: text;
		});
	return [...new Set([countdown(rollout.waits, rollout, language), ...ofTasks])]
		.filter(Boolean)
		.slice(0, MAX_COUNTDOWNS);
}

/** Describes a task's phases, timers and end in chronological order. */
export function describeTaskHistory(bar: TaskBar, rollout: Rollout, language: Language): string {
	const { rollout: texts, comma } = CLUSTER_TEXTS[language];
	const phases = bar.phases.filter(({ from, to }) => to - from >= 100 || to === rollout.to);
	const steps = [
		...phases.map(({ from, phase }) => ({ t: from, text: texts.legend[phase] })),
		...(bar.end ? [{ t: bar.end.t, text: texts.ending(bar)[0]! }] : []),
		...bar.waits.filter(({ kind }) => kind !== 'check').map((wait) => ({ t: wait.from, text: texts.wait(wait)[0]! }))
	].sort((a, b) => a.t - b.t);
	return [...steps.map(({ t, text }) => `${clock(t)} ${text}`), bar.error].filter(Boolean).join(comma);
}

/** Describes the most frequent reason for failed requests. Returns '' if none failed. */
export function whyFailed({ failures, cutBy }: VisitorsRow, language: Language): string {
	if (cutBy) return CLUSTER_TEXTS[language].rollout.cutBy(cutBy);
	const counts = new Map<string, number>();
	for (const { failure } of failures) {
		const reason = CLUSTER_TEXTS[language].visitors.reason(failure);
		counts.set(reason, (counts.get(reason) ?? 0) + 1);
	}
	return [...counts].sort((a, b) => b[1] - a[1])[0]?.[0] ?? '';
}
