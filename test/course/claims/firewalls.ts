// Compares the firewalls in the Ingress diagram with how the network treats connections between the machines.
import type { Host } from '../../../src/core/sim/net/host.ts';
import { hostInterfaces } from '../../../src/core/sim/net/packet.ts';
import { blockedFromOutside } from '../../../src/core/view/ingress/firewall.ts';
import { ingressView, isOpen } from '../../../src/core/view/ingress/ingress.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import type { Claims } from './claims.ts';

export const firewallClaims: Claims = (world, compare) => () => {
	const { net, view } = world;
	if (!net.all().some(({ firewall, publicAddress }) => firewall.isUsed || publicAddress)) return;
	const { rows, access, ports } = ingressView(view, () => 'worker');
	const stranger = net.all().find(({ isOutside, distant }) => isOutside && !distant);
	// Skip nodes that haven't reported a hostname yet. Their rows have a node ID instead of a machine's name.
	for (const { machine } of rows.filter((row) => view.machines.has(row.machine))) {
		const { host, isOn } = world.machine(machine);
		if (!isOn || host.isOutside) continue;
		// Pass the sender as an address, so that its own firewall isn't applied.
		const stops = (from: Host, key: string, address: string): boolean =>
			net.blockingRule(from.address, machine, key, { address }) !== undefined;
		const cards = access[machine]?.cards ?? [];
		if (host.publicAddress)
			compare(
				'interfaces',
				machine,
				cards.map(({ name, address }) => [name, address]),
				hostInterfaces(host)
			);
		const nodes = net.all().filter((peer) => peer !== host && peer.isBound('tcp/7946'));
		const published = ports.filter((one) => one.nodes.some((node) => node.machine === machine && isOpen(node.state)));
		for (const [name, address] of hostInterfaces(host)) {
			const senders = address === host.publicAddress ? (stranger ? [stranger] : []) : nodes;
			if (senders.length === 0) continue;
			const closed = cards.find((card) => card.name === name)?.closed ?? [];
			for (const key of [
				`udp/${net.tunnelPort}`,
				...[22, 2377, 7946, ...published.map(({ port }) => port)].map((port) => `tcp/${port}`)
			]) {
				const [protocol, port] = key.split('/');
				const isShown = closed.includes(port!) || closed.includes(`${port}/${protocol}`);
				compare(
					'firewall verdicts',
					`${machine} ${name} ${key}`,
					isShown,
					senders.some((from) => stops(from, key, address))
				);
			}
		}
		if (!stranger) continue;
		for (const { port, nodes: all } of published) {
			const { action = 'pass' } = all.find((node) => node.machine === machine)!.gate ?? {};
			const isListed = blockedFromOutside(view, port).some((block) => block.machine === machine);
			const isStopped = stops(stranger, `tcp/${port}`, host.publicAddress ?? host.address);
			compare('gates', `${machine}:${port}`, [action !== 'pass', isListed], [isStopped, isStopped]);
		}
	}
	const hidden = JSON.stringify(ingressView(incidentView(view), () => 'worker'));
	compare('veiled pictures', 'rules in an open incident', /"(gate|firewall)":|"closed":\["/.test(hidden), false);
};
