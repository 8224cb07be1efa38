import type { RecordedTexts } from '../../core/lesson/draft/record.ts';

const recorded: RecordedTexts = {
	title: 'A recorded lesson',
	summary: 'One sentence for the list of lessons.',
	step: (n) => `Step ${n}`,
	prose: 'Tell the learner in a few sentences what this step is about.',
	semicolon: '; ',
	goals: {
		runs: (s, n) => `Run ${n} ${n === 1 ? 'task' : 'tasks'} of \`${s}\``,
		image: (s, n) => `Update \`${s}\` to the image \`${n}\``,
		gone: (s) => `Remove \`${s}\``,
		exists: (s) => `Create \`${s}\``,
		nodes: (_, n) => `Bring the swarm to ${n} ${n === 1 ? 'node' : 'nodes'}`,
		managers: (_, n) => `Give the swarm ${n} ${n === 1 ? 'manager' : 'managers'}`,
		availability: (s, n) => `Set the availability of \`${s}\` to ${n}`,
		state: (s, n) => `Wait until the swarm lists \`${s}\` as ${n}`,
		off: (s) => `Take \`${s}\` offline`,
		on: (s) => `Bring \`${s}\` online`,
		leader: () => 'Wait until the swarm has a new leader',
		lock: () => 'Turn on autolock',
		answered: (s) => `Get a response from \`${s}\``,
		port: (s, n) => `Publish port ${n} for \`${s}\``,
		label: (s, n) => `Give \`${s}\` the label \`${n}\``,
		edited: (s) => `Change \`${s}\``,
		ran: (s) => `Run \`${s}\``,
		tried: (s) => `Try \`${s}\``
	}
};

/** Texts for the tools that generate and convert lessons. */
export const authoring = {
	recorded,
	/** Placeholder texts for `swarmlab lesson new`. */
	first: {
		title: 'A new lesson',
		step: 'The first step',
		goal: 'Run two replicas of `web`',
		starting: '`web` is still starting.'
	},
	/** Texts that `swarmlab lesson from` adds when it converts a blog post. */
	post: {
		part: (title: string, n: number) => `${title} (part ${n})`,
		below: (outer: string, inner: string) => `${outer}: ${inner}`,
		ready: "You don't need to run this here. The machines are ready, and Docker is already installed.",
		failed: "Your last command failed. If the swarm wasn't ready for it, run it again."
	},
	/** Matches sentences that are only true in a simulation, such as "They're simulated, so you can't break anything." */
	simulated: /(?<![^.<>])[^.<>]*\bsimulated\b[^.<>]*\./g
};

export type Authoring = typeof authoring;
