import type { Language } from '../../core/locale/languages.ts';
import type { Attached, NetworkMark, NetworksViewModel } from '../../core/view/networks.ts';
import type { TextAlternative, TextTable } from './text-alternative.ts';
import { groupByState } from '../../core/view/text/common.ts';
import { CLUSTER_TEXTS } from './cluster-texts.ts';

/** Builds the text alternative of the Networks diagram. */
export function networksText(view: NetworksViewModel, language: Language): TextAlternative {
	const texts = CLUSTER_TEXTS[language].networks;
	const { machine, replicas } = CLUSTER_TEXTS[language];
	if (!view.inSwarm) return { sentence: `${texts.noSwarm.title}${CLUSTER_TEXTS[language].stop}`, tables: [] };
	const tables: TextTable[] = [
		{
			...texts.networks,
			rows: view.networks.map((network) => ({
				key: network.id,
				cells: [
					network.name,
					network.subnet,
					optionsOf(network, language).join(texts.comma),
					network.services.map(({ name }) => name).join(texts.comma)
				],
				seq: network.services.at(-1)?.seq
			}))
		}
	];
	const services = view.networks.flatMap((network) =>
		network.services.map(({ id, name, vip, names, isRunning, seq }) => ({
			key: `${network.id} ${id}`,
			cells: [
				name,
				network.name,
				vip || texts.noVip,
				network.isIngress ? texts.noDns : `${names.join(texts.comma)}${isRunning ? '' : ` (${texts.unknown})`}`
			],
			seq
		}))
	);
	if (services.length > 0) tables.push({ ...texts.services, rows: services });
	const addresses = view.networks.flatMap((network) =>
		attachedTo(network).map((one) => ({
			key: `${network.id} ${one.id}`,
			cells: [one.name, network.name, one.address, one.node, stateOf(one, language), one.card ?? ''],
			seq: one.seq
		}))
	);
	if (addresses.length > 0) tables.push({ ...texts.addresses, rows: addresses });
	const bridged = view.bridges.flatMap((bridge) =>
		attachedTo(bridge).map(({ id, name, address, node, card = '', seq }) => ({
			key: `${bridge.name} ${id}`,
			cells: [name, bridge.name, address, node, card],
			seq
		}))
	);
	if (bridged.length > 0) tables.push({ ...texts.bridges, rows: bridged });
	const lookup = view.lookup ? texts.lookup(view.lookup) : '';
	const sentences = [
		view.isOld ? replicas.old : '',
		texts.total(view.networks.length, view.seenBy),
		...view.networks.flatMap((network) => {
			const running = attachedTo(network).filter(({ isRunning }) => isRunning);
			const without = view.nodes.filter(({ key }) => network.isListed[key] === false).map(({ mark }) => mark.machine);
			return [
				texts.network(network, running.length, [...new Set(running.map(({ node }) => node))]),
				without.length > 0 ? texts.missingOn(network.name, without) : ''
			];
		}),
		view.lookup?.isShared ? CLUSTER_TEXTS[language].bySomebody(lookup) : lookup,
		view.sides.length > 0 ? texts.split(view.sides) : '',
		...groupByState(view.nodes.map(({ mark }) => mark)).map((marks) => machine.trouble(marks))
	];
	return { sentence: sentences.filter((text) => text !== '').join(CLUSTER_TEXTS[language].space), tables };
}

/** Returns all tasks and containers on a network, in node order. */
export function attachedTo({ attached }: Pick<NetworkMark, 'attached'>): Attached[] {
	return Object.values(attached).flat();
}

/** Returns labels for a network's options, such as encrypted or attachable. */
export function optionsOf(network: NetworkMark, language: Language): string[] {
	const texts = CLUSTER_TEXTS[language].networks;
	return [
		network.isIngress ? texts.forPorts : '',
		network.encrypted ? texts.encrypted : '',
		network.attachable ? texts.attachable : '',
		network.internal ? texts.internal : ''
	].filter((text) => text !== '');
}

export function stateOf({ task, isRunning }: Pick<Attached, 'task' | 'isRunning'>, language: Language): string {
	const { state } = CLUSTER_TEXTS[language].replicas;
	if (task) return task.lost === 'runs' ? state.running : state[task.state];
	return isRunning ? state.running : CLUSTER_TEXTS[language].networks.notRunning;
}
