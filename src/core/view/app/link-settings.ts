import type { ServiceSummary } from '../../trace-events.ts';
import type { AppBox, AppLink } from './app.ts';
import type { ClusterView } from '../cluster.ts';
import type { Setting } from '../diagnosis/settings.ts';
import { addressesIn } from './wiring.ts';

/** Adds the settings that a failing link depends on to the boxes at its ends. */
export function addLinkSettings(link: AppLink, boxes: ReadonlyMap<string, AppBox>, view: ClusterView): void {
	const { failure, isFailing, basis } = link;
	if (!failure || !isFailing) return;
	const [sender, receiver] = [boxes.get(link.from), boxes.get(link.to)];
	const add = (box: AppBox | undefined, find: (service: ServiceSummary) => Setting[]): void => {
		const service = box && view.bestStore()?.services.get(box.id);
		if (!box || !service?.settings) return;
		box.settings.push(...find(service).filter(({ key }) => !box.settings.some((known) => known.key === key)));
	};
	const { why, name, network, worker } = failure;
	if (worker) add(sender, () => [{ key: 'node.role', value: `worker (${worker})` }]);
	if (basis === 'label' && network) add(receiver, (service) => labels(service, /^traefik\.(swarm|docker)\.network$/));
	if (basis === 'label' && why === 'not listening') add(receiver, (service) => labels(service, /\.server\.port$/));
	if (why === 'unknown name' || why === 'not listening' || why === 'no route')
		add(sender, ({ settings }) =>
			// Only the address is shown, because a URL may contain a password.
			addressesIn(settings!.value).flatMap(({ key, host, port }) => (host === name ? { key, value: host + port } : []))
		);
	// Only show the overlapping subnets after the learner has run `network inspect`, because a real swarm would only show
	// the symptom.
	if (why === 'overlap' && view.commands.some(({ at, line }) => at >= view.step.at && /network +inspect/.test(line)))
		add(sender, ({ networks = [] }) =>
			networks
				.flatMap(({ id }) => view.bestStore()!.networks.get(id) ?? [])
				.filter(({ subnet }) => isInSubnet(name, subnet))
				.map((one) => ({ key: `${one.name} subnet`, value: one.subnet }))
		);
	if (why === 'refused login')
		for (const one of [sender, receiver].flatMap((box) => box?.belongings ?? []))
			if (one.kind === 'secret') one.isSuspect = true;
}

function isInSubnet(address: string, subnet: string): boolean {
	const [base = '', bits] = subnet.split('/');
	const prefix = (ip: string): number =>
		ip.split('.').reduce((sum, part) => sum * 256 + Number(part), 0) >>> (32 - Number(bits));
	return prefix(address) === prefix(base);
}

const labels = ({ settings }: ServiceSummary, pattern: RegExp): Setting[] =>
	Object.entries(settings!.value.labels).flatMap(([key, value]) => (pattern.test(key) ? { key, value } : []));
