// Reads the current values of an incident's clues from the cluster. The lesson itself only names the settings.
import type { ServiceSummary } from '../../trace-events.ts';
import type { StoreView } from '../../view/reducers/stores.ts';
import { blockingSettings, SETTINGS, type Setting, type SettingKey } from '../../view/diagnosis/settings.ts';
import type { Machines, Play } from '../run/player.ts';
import type { Clue } from './incident.ts';
import { playAutomatic } from './automatic-actions.ts';

/** The value of a clue (a setting, a file or a command's output), with the object that it belongs to. */
export interface ClueValue extends Setting, Pick<Clue, 'kind' | 'name'> {}

/**
 * Reads the values of an incident's clues, plus any settings that task errors point to. Clues can run commands, so pass
 * a copy of the world from the start of the incident.
 * @param onEmpty called for each clue whose object, file or output is missing
 */
export function* readClueValues(
	clues: readonly Clue[],
	machines: Machines,
	onEmpty: (clue: Clue) => void = () => {}
): Play<ClueValue[]> {
	const store = machines.cluster.bestStore();
	const tasks = [...(store?.tasks.values() ?? [])];
	// If all clues are about nodes, don't add service settings, because the services' errors are only symptoms.
	const isAboutMachines = clues.length > 0 && clues.every(({ kind }) => kind === 'node');
	const inferred = (store && !isAboutMachines ? [...store.services.values()] : []).flatMap((service) =>
		blockingSettings(
			service,
			tasks.filter(({ serviceId }) => serviceId === service.id),
			machines.cluster
		).map((setting): ClueValue => ({ kind: 'service', name: service.name, ...setting }))
	);
	const readings: ClueValue[] = [];
	for (const clue of clues) {
		const settings =
			clue.settings.length > 0
				? clue.settings.flatMap((key) => (store ? settingsOf(clue, key, store) : []))
				: yield* outputOf(clue, machines);
		if (settings.length === 0) onEmpty(clue);
		readings.push(...settings.map((setting) => ({ kind: clue.kind, name: clue.name, ...setting })));
	}
	return [...new Map([...readings, ...inferred].map((one) => [`${one.name} ${one.key}`, one])).values()];
}

function* outputOf({ kind, name, file, run, on, match, as }: Clue, machines: Machines): Play<Setting[]> {
	const node = on ?? (kind === 'node' ? name : 'leader');
	if (node !== 'leader' && !machines.cluster.machines.has(node)) return [];
	const [played] = yield* playAutomatic([{ type: 'command', node, text: run ?? `cat ${file}` }], machines);
	const { stdout, stderr } = played!.result;
	const lines = (run ? stdout + stderr : stdout)
		.split('\n')
		.filter((line) => line.trim() !== '' && (match.length === 0 || match.some((text) => line.includes(text))))
		.map((line) => line.trim().replace(/[ \t]+/g, ' '));
	return lines.length > 0 ? [{ key: as ?? file ?? `$ ${run}`, value: lines.join('\n') }] : [];
}

function settingsOf({ kind, name }: Clue, key: string, store: StoreView): Setting[] {
	if (kind === 'network') {
		const network = [...store.networks.values()].find((one) => one.name === name);
		return network ? [{ key, value: key === 'mtu' ? String(network.mtu?.value ?? 1500) : network.subnet }] : [];
	}
	if (kind === 'node') {
		const node = [...store.nodes.values()].find(({ hostname }) => hostname === name);
		if (!node) return [];
		if (key === 'role' || key === 'availability') return [{ key, value: node[key] }];
		return entriesOf(key, node.labels?.value ?? {}).map((label) => ({ ...label, key: `node.labels.${label.key}` }));
	}
	const service = [...store.services.values()].find((one) => one.name === name);
	return service ? serviceSettings(service, key, store) : [];
}

function serviceSettings({ settings, image, networks = [] }: ServiceSummary, key: string, store: StoreView): Setting[] {
	if (key === 'image') return [{ key, value: image.replace(/(@sha256:\w{12})\w+/, '$1') }];
	if (key === 'aliases')
		return networks
			.filter(({ aliases }) => aliases.length > 0)
			.map(({ id, aliases }) => ({
				key: `networks.${store.networks.get(id)?.name}.aliases`,
				value: aliases.join(', ')
			}));
	if (!settings) return [];
	if (key.includes('.')) return entriesOf(key, settings.value[key.startsWith('labels.') ? 'labels' : 'env']);
	return [{ key, value: SETTINGS[key as SettingKey](settings.value) }];
}

/** Returns the labels or variables under a path. For example, `labels.a.b` matches the labels `a.b` and `a.b.c`. */
function entriesOf(path: string, all: Readonly<Record<string, string>>): Setting[] {
	const name = path.slice(path.indexOf('.') + 1);
	const keys = Object.keys(all).filter((key) => key === name || key.startsWith(`${name}.`));
	return keys.length > 0 ? keys.map((key) => ({ key, value: all[key] || '""' })) : [{ key: name, value: '' }];
}
