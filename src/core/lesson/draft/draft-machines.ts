// Describes a recording's machines in a lesson draft.
import { numberedMachines, type ClusterShape } from '../../world/cluster-shape.ts';
import type { Recording } from '../../world/recording.ts';

/** Returns the draft's `cluster` setting, as a single line of YAML. */
export function clusterYaml({ cluster, seed }: Recording): string {
	const { machines, formed } = cluster;
	const managers = machines.filter(({ role }) => role === 'manager').length;
	const workers = machines.length - managers;
	const numbered = numberedMachines(managers, workers);
	if (machines.every(({ name, added, memoryBytes }, i) => name === numbered[i]!.name && !added && !memoryBytes))
		return `{ managers: ${managers}, workers: ${workers}${formed ? '' : ', formed: false'}, seed: ${seed} }`;
	const named = machines.map(({ name, host, role, memoryBytes, added }, i) => {
		const settings = [
			...(i > 0 && role === 'manager' ? ['role: manager'] : []),
			...(memoryBytes ? [`memory: ${memoryBytes}`] : []),
			...(added ? ['added: true'] : [])
		];
		return `${name}: ${settings.length > 0 ? `{ host: ${host}, ${settings.join(', ')} }` : host}`;
	});
	return `{ machines: { ${named.join(', ')} }, network: "${cluster.network}"${formed ? ', formed: true' : ''}, seed: ${seed} }`;
}

/** Renames the machines throughout a draft, because a lesson only allows lowercase letters, digits and hyphens. */
export function withLessonNames(draft: string, { machines }: ClusterShape): string {
	for (const { name } of machines) {
		const plain = name.toLowerCase().replace(/[._]/g, '-');
		if (plain === name) continue;
		const pattern = `${name.replaceAll('.', '\\.')}(?![\\w-])`;
		draft = draft
			.replace(new RegExp(`\\b(nodes|machines)\\.${pattern}`, 'g'), `$1['${plain}']`)
			.replace(new RegExp(`(?<![\\w.-])${pattern}`, 'g'), plain);
	}
	return draft;
}
