import type { Action } from '../lesson-types.ts';

/**
 * A history or a solution as somebody would type it: placeholders become the commands that find their values.
 * @param manager the machine to ask, unless the command names one
 */
export function typable(actions: readonly Action[], manager: string): Action[] {
	return actions.map((action) => {
		if (action.type !== 'command' && action.type !== 'fault') return action;
		const node = action.type === 'fault' || action.node === 'leader' ? manager : action.node;
		const asked = /([\w.-]+):2377\b/.exec(action.text)?.[1] ?? manager;
		const docker = asked === node ? 'docker' : `ssh ${asked} docker`;
		const text = action.text
			.replace(/\s*(\|\||;)\s*true$/, '')
			.replace(/\{\{ *(worker|manager)-token *\}\}/g, `$(${docker} swarm join-token -q $1)`)
			.replace(/\{\{ *unlock-key *\}\}/g, `$(${docker} swarm unlock-key -q)`)
			.replace(/\{\{ *(?:container|task) +([\w.-]+) *\}\}/g, '$(docker ps -q -f name=$1 | head -n 1)')
			.replace(
				/\{\{node ([\w.-]+)\}\}/g,
				`$(${docker} service ps -f desired-state=running --format '{{.Node}}' $1 | tail -n 1)`
			);
		return action.type === 'fault' ? { ...action, text } : { ...action, node, text };
	});
}
