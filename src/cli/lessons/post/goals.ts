// Generates goals for a post's steps. A failed command or deployment must never satisfy a goal.
import { holds } from '../../../core/lesson/expressions/evaluate.ts';
import {
	suggestFiles,
	suggestGoals,
	suggestRuns,
	type GoalTexts,
	type Suggestion
} from '../../../core/lesson/draft/suggest.ts';
import type { RehearsedAction } from './rehearsal.ts';

/** Suggests goals based on how the commands changed the swarm. */
export function stateGoals(actions: readonly RehearsedAction[], texts: GoalTexts): Suggestion[] {
	if (actions.length === 0) return [];
	const [{ before }, { after, broken }] = [actions[0]!, actions.at(-1)!];
	const isNewSwarm = after.swarm.active && after.swarm.id !== before.swarm.id;
	// Exclude goals from failed commands, and a stack's networks, secrets and configs, which exist even if no service
	// starts.
	const leftovers = actions.flatMap((action) =>
		suggestGoals(action.before, action.after, texts)
			.map(({ that }) => that)
			.filter(
				(that) =>
					action.hasFailed ||
					(that.startsWith("'") && action.programs.some(({ name }) => name === 'docker stack deploy'))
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

/**
 * Suggests goals that check which commands ran and which files were saved. Used for steps that don't change the swarm.
 */
export function actionGoals(actions: readonly RehearsedAction[], texts: GoalTexts): Suggestion[] {
	if (actions.some((action) => action.hasBroken)) return [];
	const good = actions.filter(({ hasFailed }) => !hasFailed);
	const runs = suggestRuns(
		good.map(({ programs }) => programs),
		texts
	)
		.filter(({ that }) => that.includes('p.code == 0'))
		// Skip `docker rm`, because with `-f` it succeeds even if the container doesn't exist.
		.filter(({ that }) => !that.includes("'docker rm'"))
		.flatMap(({ goal, that }) => {
			if (!/stack deploy|service (?:create|update|scale|rollback)/.test(that)) return { goal, that };
			// These commands can succeed without any task starting, so also require the services to converge.
			const { after } = actions.at(-1)!;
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
