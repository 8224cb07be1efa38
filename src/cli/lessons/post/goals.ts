// Goals for a post's steps. A command or a deployment that fails must never reach one.
import { holds } from '../../../core/lesson/expressions/evaluate.ts';
import {
	suggestFiles,
	suggestGoals,
	suggestRuns,
	type GoalTexts,
	type Suggestion
} from '../../../core/lesson/draft/suggest.ts';
import type { Act } from './rehearsal.ts';

/** What has changed in the swarm. */
export function changesOf(acts: readonly Act[], texts: GoalTexts): Suggestion[] {
	if (acts.length === 0) return [];
	const [{ before }, { after, broken }] = [acts[0]!, acts.at(-1)!];
	const isNewSwarm = after.swarm.active && after.swarm.id !== before.swarm.id;
	// A stack's networks, secrets and configs are there even if none of its services starts.
	const leftovers = acts.flatMap((act) =>
		suggestGoals(act.before, act.after, texts)
			.map(({ that }) => that)
			.filter(
				(that) =>
					act.hasFailed || (that.startsWith("'") && act.programs.some(({ name }) => name === 'docker stack deploy'))
			)
	);
	return suggestGoals(before, after, texts)
		.filter(
			({ that }) =>
				!leftovers.includes(that) && !(isNewSwarm && that.startsWith('!(')) && !/^'.*' in services$/.test(that)
		)
		.flatMap(({ goal, that }) => {
			const service = /\bservices(?:\.(\w+)|\['(.*?)'\])/.exec(that)?.slice(1).find(Boolean);
			if (service) return broken.includes(service) ? [] : { goal, that: `${that} && converged('${service}')` };
			return { goal, that: that.replace('r.ok', 'r.ok && r.status < 400') };
		})
		.filter(({ that }) =>
			that.startsWith('requests')
				? after.requests.some(({ ok, status }) => ok && status < 400)
				: holds(that, after, before)
		);
}

/** What was run or saved, for steps in which nothing has changed. */
export function deedsOf(acts: readonly Act[], texts: GoalTexts): Suggestion[] {
	if (acts.some((act) => act.hasBroken)) return [];
	const good = acts.filter(({ hasFailed }) => !hasFailed);
	const runs = suggestRuns(
		good.map(({ programs }) => programs),
		texts
	)
		.filter(({ that }) => that.includes('p.code == 0'))
		// With `-f`, it also succeeds if there's no such container.
		.filter(({ that }) => !that.includes("'docker rm'"))
		.flatMap(({ goal, that }) => {
			if (!/stack deploy|service (?:create|update|scale|rollback)/.test(that)) return { goal, that };
			// These also succeed if the tasks don't start.
			const { after } = acts.at(-1)!;
			const all = 'services.all(s, converged(s))';
			return holds(all, after, after) ? { goal, that: `${that} && ${all}` } : [];
		});
	return [
		...runs,
		...suggestFiles(
			good.flatMap(({ parts }) => parts.filter((part) => part.type === 'change')),
			texts
		)
	];
}
