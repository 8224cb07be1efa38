import { pathToFileURL } from 'node:url';
import type { Kind } from '../../core/drill/report.ts';
import type { FinalState } from '../../core/drill/output/final-state.ts';
import { entryOf } from './json.ts';
import { pathInside, type SavedSource } from './stack-files.ts';

const RULES: Readonly<Record<Kind, readonly [title: string, description: string]>> = {
	'invalid-file': ['Docker refuses the stack file', '`docker stack deploy` stops before it creates anything.'],
	'invalid-hint': [
		'A hint is mistyped',
		"The drill couldn't use something under `x-swarmlab`, and went on without it."
	],
	'changed-value': ['A value is misread', "Docker gets another value than the one that's written in the file."],
	'unread-env-file': [
		"Docker doesn't read .env",
		'The stack uses variables from `.env`, but `docker stack deploy` only takes them from the shell.'
	],
	'never-starts': ["A service doesn't start", 'The swarm refused it, no node took its tasks, or they kept failing.'],
	'no-answer': ['Visitors get no page', 'The service was running, but requests to it failed.'],
	'data-left-behind': ['Data is left behind', "A new task didn't find the data of the task that it replaced."],
	'data-split': [
		"Tasks don't share their data safely",
		'Tasks behind one name have different data, or write to the same database files.'
	],
	'missing-path': [
		'A mounted path may be missing',
		"Swarm doesn't create or copy the path of a bind mount on a task's node."
	],
	'needs-manager': ['A service needs a manager', "It uses the swarm's API, but its tasks can land on workers."],
	'update-stuck': ['An update gets stuck', "The update to a good release didn't finish."],
	'update-drops-requests': ['An update drops requests', 'Visitors got errors during the update to a good release.'],
	'bad-release-stays': ['A broken release stays', "Swarm didn't roll a broken release back."],
	'single-point-of-failure': [
		'One node is a single point of failure',
		'A service or the swarm was down after it had lost one node.'
	],
	'missing-on-swarm': [
		'The swarm lacks something',
		"The stack needs a network, a secret, a config or a label that isn't there."
	],
	'ignored-key': [
		'Swarm ignores a key',
		"The key works with Docker Compose, but a stack doesn't use it in the same way."
	],
	'open-database': [
		'A database port is open',
		'The port is published, so whoever can reach the node can connect to it.'
	],
	'stays-stopped': ['A server may stay stopped', "Its restart policy doesn't replace every task that ends."]
};

/** Escapes text for a SARIF message, where `{0}` is a placeholder and `[text](url)` is a link. */
const literal = (text: string): { text: string } => ({ text: text.replace(/[{}]/g, '$&$&').replaceAll('](', '] (') });

/**
 * Formats the findings as SARIF 2.1.0. Accepted findings are omitted, because GitHub ignores `suppressions`.
 * Fingerprints are added by GitHub's upload action.
 */
export function asSarif(files: readonly SavedSource[], { findings, sources, patches }: FinalState): object {
	const rules = Object.entries(RULES).map(([id, [title, text]]) => ({
		id,
		shortDescription: { text: title },
		fullDescription: { text },
		help: literal(
			id === 'invalid-file' ? text : `${text} To accept this, add \`x-swarmlab: {accept: [${id}]}\` to the service.`
		)
	}));
	const results = findings.map((found) => {
		const { kind, level, file, line, message, restsOn = [], proof } = entryOf(found, sources, patches);
		const sentences = [message, ...restsOn.map((one) => `Assumed: ${one}`)];
		if (proof) sentences.push(`\`swarmlab drill --fix\` has a patch. ${proof}`);
		const uri = uriOf(files.find(({ name }) => name === file)!);
		return {
			ruleId: kind,
			ruleIndex: rules.findIndex(({ id }) => id === kind),
			level,
			message: literal(sentences.join('\n')),
			locations: [{ physicalLocation: { artifactLocation: { uri }, region: { startLine: line } } }]
		};
	});
	return {
		$schema: 'https://json.schemastore.org/sarif-2.1.0.json',
		version: '2.1.0',
		runs: [{ tool: { driver: { name: 'Swarmlab', rules } }, results }]
	};
}

/**
 * Returns a file's URI for SARIF. GitHub expects a path relative to the repository root, regardless of the working
 * directory.
 */
function uriOf({ path }: SavedSource): string {
	if (path === undefined) return 'stdin';
	const inside = pathInside(process.env['GITHUB_WORKSPACE'] ?? '.', path) ?? pathInside('.', path);
	return inside?.split('/').map(encodeURIComponent).join('/') ?? pathToFileURL(path).href;
}
