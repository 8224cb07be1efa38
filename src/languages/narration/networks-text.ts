import type { Language } from '../../core/locale/languages.ts';
import type { Attached, NetworkMark, NetworksViewModel } from '../../core/view/networks.ts';
import type { TextTwin, TwinTable } from './text-alternative.ts';
import { alike } from '../../core/view/words/common.ts';
import { WORDS } from './cluster-texts.ts';

/** Builds the text alternative of the Networks diagram. */
export function networksTwin(view: NetworksViewModel, language: Language): TextTwin {
	const words = WORDS[language].networks;
	const { machine, replicas } = WORDS[language];
	if (!view.inSwarm) return { sentence: `${words.noSwarm.title}${WORDS[language].stop}`, tables: [] };
	const tables: TwinTable[] = [
		{
			...words.networks,
			rows: view.networks.map((network) => ({
				key: network.id,
				cells: [
					network.name,
					network.subnet,
					optionsOf(network, language).join(words.comma),
					network.services.map(({ name }) => name).join(words.comma)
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
				vip || words.noVip,
				network.isIngress ? words.noDns : `${names.join(words.comma)}${isRunning ? '' : ` (${words.unknown})`}`
			],
			seq
		}))
	);
	if (services.length > 0) tables.push({ ...words.services, rows: services });
	const addresses = view.networks.flatMap((network) =>
		attachedTo(network).map((one) => ({
			key: `${network.id} ${one.id}`,
			cells: [one.name, network.name, one.address, one.node, stateOf(one, language)],
			seq: one.seq
		}))
	);
	if (addresses.length > 0) tables.push({ ...words.addresses, rows: addresses });
	const sentences = [
		view.isOld ? replicas.old : '',
		words.total(view.networks.length, view.seenBy),
		...view.networks.map((network) => {
			const running = attachedTo(network).filter(({ isRunning }) => isRunning);
			return words.network(network, running.length, [...new Set(running.map(({ node }) => node))]);
		}),
		view.sides.length > 0 ? words.split(view.sides) : '',
		...alike(view.nodes.map(({ mark }) => mark)).map((marks) => machine.trouble(marks))
	];
	return { sentence: sentences.filter((text) => text !== '').join(WORDS[language].space), tables };
}

/** Returns all tasks and containers on a network, in node order. */
export function attachedTo({ attached }: NetworkMark): Attached[] {
	return Object.values(attached).flat();
}

/** Returns labels for a network's options, such as encrypted or attachable. */
export function optionsOf(network: NetworkMark, language: Language): string[] {
	const words = WORDS[language].networks;
	return [
		network.isIngress ? words.forPorts : '',
		network.encrypted ? words.encrypted : '',
		network.attachable ? words.attachable : '',
		network.internal ? words.internal : ''
	].filter((text) => text !== '');
}

export function stateOf({ task, isRunning }: Attached, language: Language): string {
	const { state } = WORDS[language].replicas;
	if (task) return task.lost === 'runs' ? state.running : state[task.state];
	return isRunning ? state.running : WORDS[language].networks.notRunning;
}
