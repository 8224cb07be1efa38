import type { ExpectStatic } from 'vitest';
import type { Snapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { pageLanguageOf, type Language, type LanguageTag } from '../../../src/core/locale/languages.ts';
import type { DiagramKey, Learner, TextAlternative } from './learner.ts';

/** Patterns by diagram. Each must match the diagram's summary, or a table row with its cells joined by vertical bars. */
type Claimed = Partial<Record<DiagramKey, string[]>>;
/** The content of claims.yaml: patterns by lesson and step, and translations for their placeholders. */
export interface Claims {
	words: Record<string, Record<Language, string>>;
	lessons: Record<string, Record<string, Claimed>>;
}

export function inLanguage(claimed: Claimed, words: Claims['words'], language: LanguageTag): Claimed {
	const said = (pattern: string): string =>
		pattern.replace(/⟨[^⟩]+⟩/g, (word) => {
			const row = words[word];
			if (!row) throw new Error(`claims.yaml has no word ${word}`);
			return row[pageLanguageOf(language)];
		});
	return Object.fromEntries(Object.entries(claimed).map(([diagram, patterns]) => [diagram, patterns.map(said)]));
}

const linesOf = ({ sentence, rows }: TextAlternative): string[] => [sentence, ...rows.map((row) => row.join(' | '))];

/**
 * Checks that the diagrams match Docker's state (tasks, nodes, the leader and open ports), and the claims in the step's text.
 * @returns the number of patterns checked
 */
export async function expectDiagramClaims(
	learner: Learner,
	claims: Claimed,
	where: string,
	expect: ExpectStatic
): Promise<number> {
	const snapshot = (await learner.page.evaluate(() => window.swarmlab.snapshot())) as Snapshot;
	const wanted: Record<DiagramKey, RegExp[]> = {
		app: [],
		rollout: [],
		replicas: replicasSay(snapshot),
		raft: raftSays(snapshot),
		ingress: ingressSays(snapshot),
		// The Networks diagram needs no patterns here, because networks.test.ts checks it.
		networks: [],
		// Classic Swarm's diagrams are only checked against the patterns in claims.yaml.
		classic: [],
		schedule: [],
		discovery: []
	};
	const names = (Object.keys(wanted) as DiagramKey[]).filter(
		(name) => wanted[name].length > 0 || claims[name] !== undefined
	);
	const alternatives = await learner.textAlternatives(names);
	let count = 0;
	for (const name of names) {
		const lines = linesOf(alternatives[name]);
		const demands = [...wanted[name], ...(claims[name] ?? []).map((pattern) => new RegExp(pattern, 'u'))];
		const missing = demands.filter((demand) => !lines.some((line) => demand.test(line)));
		expect(missing.map(String), `${where}, ${name}:\n${lines.join('\n')}`).toEqual([]);
		count += demands.length;
	}
	return count;
}

/** Returns patterns for each running task on its node, and for each node's status in `docker node ls`. */
function replicasSay({ tasks, nodes }: Snapshot): RegExp[] {
	const run = tasks
		.filter(({ state, desired }) => state === 'running' && desired === 'running')
		.map(({ name, service, slot, node }) => {
			// The diagram writes a global service's task without the node's ID.
			const shown = slot > 0 ? name : service;
			return new RegExp(`^${literal(shown)}( [^|#]+)?( #\\d+)? \\| ${literal(node)} \\| Running`);
		});
	const stand = Object.entries(nodes).map(([name, { state, leader, availability, address }]) => {
		const words = [leader && 'Leader', availability === 'drain' && 'Drain'].filter(Boolean).join('.*');
		const ready = state === 'ready' ? 'Ready' : '';
		return new RegExp(`^${literal(name)} \\| .*${ready}.*${words}.* \\| ${literal(address)}$`);
	});
	return [...run, ...stand];
}

/** Returns a pattern for the leader's row. */
function raftSays({ swarm }: Snapshot): RegExp[] {
	return swarm.leader ? [new RegExp(`^${literal(swarm.leader)} \\| (Leader|领导者) \\| ${swarm.term} `)] : [];
}

/** Returns a pattern for each published port on each ready node. A row may show a firewall's verdict for the port. */
function ingressSays({ services, nodes }: Snapshot): RegExp[] {
	const ports = Object.values(services).flatMap(({ publish, ports }) => (publish.includes('ingress') ? ports : []));
	const up = Object.entries(nodes).filter(([, { state }]) => state === 'ready');
	const cell = (port: number): string => `(${port} |[^|]*\\b${port}\\b[^|]*(from outside|外部请求))`;
	return ports.flatMap((port) => up.map(([name]) => new RegExp(`^${literal(name)} \\| ${cell(port)}`)));
}

const literal = (text: string): string => text.replace(/[\\^$.|?*+()[\]{}]/g, '\\$&');
