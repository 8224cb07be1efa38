// Generates goals for a post's steps. A failed command or deployment must never satisfy a goal.
import { holds } from '../../../core/lesson/expressions/evaluate.ts';
import {
	answeredBy,
	suggestFiles,
	suggestGoals,
	suggestRuns,
	type GoalTexts,
	type Suggestion
} from '../../../core/lesson/draft/suggest.ts';
import type { RehearsedAction } from './rehearsal.ts';

/** The kinds of goal that are about a service's tasks or settings. */
const SERVICE_KINDS: readonly Suggestion['kind'][] = ['runs', 'image', 'port'];

/** Suggests goals based on how the commands changed the swarm. */
export function stateGoals(actions: readonly RehearsedAction[], texts: GoalTexts): Suggestion[] {
	if (actions.length === 0) return [];
	const [{ before }, { after, broken }] = [actions[0]!, actions.at(-1)!];
	const isNewSwarm = after.swarm.active && after.swarm.id !== before.swarm.id;
	// Exclude goals from failed commands, and a stack's networks, secrets and configs, which exist even if no service
	// starts.
	const leftovers = actions.flatMap((action) =>
		suggestGoals(action.before, action.after, texts)
			.filter(
				({ kind }) =>
					action.hasFailed || (kind === 'exists' && action.programs.some(({ name }) => name === 'docker stack deploy'))
			)
			.map(({ that }) => that)
	);
	return suggestGoals(before, after, texts)
		.filter(({ kind, that }) => !leftovers.includes(that) && !(isNewSwarm && kind === 'gone'))
		.filter(({ kind, collection }) => !(kind === 'exists' && collection === 'services'))
		.flatMap((suggestion) => {
			const { kind, name, that } = suggestion;
			if (kind === 'answered') return { ...suggestion, that: answeredBy(name, 'r.ok && r.status < 400') };
			if (!SERVICE_KINDS.includes(kind)) return suggestion;
			return broken.includes(name) ? [] : { ...suggestion, that: `${that} && converged('${name}')` };
		})
		.filter(({ kind, that }) =>
			kind === 'answered' ? after.requests.some(({ ok, status }) => ok && status < 400) : holds(that, after, before)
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
		.filter(({ kind }) => kind === 'ran')
		// Skip `docker rm`, because with `-f` it succeeds even if the container doesn't exist.
		.filter(({ name }) => name !== 'docker rm')
		.flatMap((suggestion) => {
			if (!/stack deploy|service (?:create|update|scale|rollback)/.test(suggestion.name)) return suggestion;
			// These commands can succeed without any task starting, so also require the services to converge.
			const { after } = actions.at(-1)!;
			const all = 'services.all(s, converged(s))';
			return holds(all, after, after) ? { ...suggestion, that: `${suggestion.that} && ${all}` } : [];
		});
	return [
		...runs,
		...suggestFiles(
			good.flatMap(({ parts }) => parts.filter((part) => part.type === 'change')),
			texts
		)
	];
}
