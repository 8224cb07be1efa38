import { factsOf, type ClusterFacts } from '../../../../core/view/compare.ts';
import type { ClusterView } from '../../../../core/view/cluster.ts';
import type { ShapeOf } from '../../../../core/view/machine-mark.ts';
import type { BranchTexts } from '../../../../languages/en/branches.ts';

export interface ComparedRow {
	label: string;
	/** The row's value in each of the two branches. */
	cells: [string, string];
	isSame: boolean;
	/** A sentence that describes the difference, or '' if there's none worth mentioning. */
	sentence: string;
}

export interface VisitorsOutcome {
	site: string;
	/** What the site's visitors went through in each of the two branches. */
	branches: { text: string; hasFailed: boolean }[];
}

/**
 * Compares what visitors went through. Pass each branch's final state: an outage is often longer than the time that both
 * branches have reached.
 */
export function compareVisitors(ends: readonly ClusterFacts[], texts: BranchTexts): VisitorsOutcome[] {
	const sites = new Set(ends.flatMap(({ visitors }) => visitors.flatMap(({ site, total }) => (total > 0 ? site : []))));
	return [...sites].map((site) => ({
		site,
		branches: ends.map(({ visitors }) => {
			const { failed = 0, total = 0 } = visitors.find((one) => one.site === site) ?? {};
			return { text: total > 0 ? texts.requests(failed, total) : texts.noVisitors, hasFailed: failed > 0 };
		})
	}));
}

/**
 * Compares the cluster state of two branches, and returns one table row per property.
 * @param letters the letters that label the two branches
 */
export function compare(
	views: readonly [ClusterView, ClusterView],
	letters: readonly [string, string],
	shapeOf: ShapeOf,
	texts: BranchTexts
): ComparedRow[] {
	const facts = views.map((view) => factsOf(view, shapeOf)) as [ClusterFacts, ClusterFacts];
	const rows: ComparedRow[] = [];
	const add = (label: string, cell: (facts: ClusterFacts) => string, say?: (facts: ClusterFacts) => string): void => {
		const cells: [string, string] = [cell(facts[0]), cell(facts[1])];
		const isSame = cells[0] === cells[1];
		const [there, here] = facts.map((one) => say?.(one) ?? '') as [string, string];
		rows.push({
			label,
			cells,
			isSame,
			sentence: there === here ? '' : texts.differ(letters[0], there, letters[1], here)
		});
	};
	add(
		texts.canChange,
		(one) => (one.canChange ? texts.yes : texts.no),
		(one) => texts.changes(one.canChange)
	);
	add(
		texts.leader,
		(one) => texts.leaderOf(one.leader, one.term),
		(one) => texts.leads(one.leader)
	);
	add(texts.managers, ({ managers }) => texts.ofAll(managers.reachable, managers.of));
	add(texts.network, ({ sides }) => sides.map((machines) => machines.join(' ')).join(' | ') || texts.whole);
	const nodeOf = ({ name, state, condition }: ClusterFacts['troubled'][number]): string =>
		`${name} (${condition === 'up' ? state : texts.conditions[condition]})`;
	add(texts.nodes, ({ troubled }) => troubled.map(nodeOf).join(', ') || texts.none);
	for (const name of new Set(facts.flatMap(({ services }) => services.map((service) => service.name)))) {
		const of = ({ services }: ClusterFacts) => services.find((service) => service.name === name);
		add(
			name,
			(one) => texts.service(of(one)),
			(one) => texts.runs(name, of(one))
		);
	}
	add(texts.ports, ({ ports }) => ports.join(', ') || texts.none);
	add(texts.committed, ({ committed }) => String(committed));
	add(texts.lastCommand, ({ lastCommand }) => lastCommand || texts.none);
	return rows;
}

/** Summarises the most important differences in one or two sentences. */
export function summarize(rows: readonly ComparedRow[], texts: BranchTexts): string {
	const sentences = rows.flatMap(({ sentence }) => sentence || []).slice(0, 2);
	if (sentences.length > 0) return sentences.join(texts.gap);
	return rows.every(({ isSame }) => isSame) ? texts.same : texts.onlyDetails;
}
