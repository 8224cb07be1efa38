/** Data that lesson goals can read, but Docker's API doesn't expose. The first matching row wins. */
const BEYOND: readonly { pattern: RegExp; fact: string; from: string }[] = [
	{ pattern: /\bswarm\.term\b/, fact: "the managers' term", from: 'nowhere' },
	{ pattern: /\br\.(?:node|task|text)\b/, fact: 'which task has answered a request', from: 'nowhere' },
	{ pattern: /\bvisitors\b|\bservedFor\(/, fact: 'visitors', from: '`curl` on one of the machines' },
	{ pattern: /\bmachines(?:\.\w+|\[[^\]]*\])\.volumes\b/, fact: "what's in a volume", from: 'nowhere' },
	{ pattern: /\.(?:firewall|closed|exposed)\b/, fact: "a firewall's rules", from: 'nowhere' },
	{ pattern: /\brequests\b/, fact: 'requests to published ports', from: '`curl` and `wget` in our shells' },
	{
		pattern: /\bprograms\b|\bcommands\b|\b(?:ran|runs|successes|lastFailed)\(/,
		fact: 'programs and their exit codes',
		from: 'our shells'
	},
	{
		pattern: /\.(?:ports|hostPorts)\b|\banswers\(/,
		fact: 'whether a program listens on its port',
		from: "the task's state"
	}
];

/**
 * If a goal needs data that Docker's API doesn't expose, returns a description of it and its source on a real swarm.
 */
export function beyondApi(expression: string): { fact: string; from: string } | undefined {
	// Ignore a service's `ports`, which the API does expose. Only a machine's ports need probing.
	const row = BEYOND.find(({ pattern }) =>
		pattern.test(expression.replace(/\bservices(?:\.\w+|\[[^\]]*\])\.ports\b/g, ''))
	);
	return row && { fact: row.fact, from: row.from };
}
