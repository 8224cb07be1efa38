// Checks the Ingress diagram against a separate log of network connections, independent of the events that it's drawn from.
import type { Connection } from '../../../src/core/sim/net/connection.ts';
import type { Process } from '../../../src/core/sim/process.ts';
import { ingressView, isOpen } from '../../../src/core/view/ingress/ingress.ts';
import type { World } from '../../../src/core/world/world.ts';
import type { Claims } from './claims.ts';
import { firewallClaims } from './firewalls.ts';

interface Wire {
	from: string;
	to: string;
	port: number;
	at: number;
	step: number;
	/** The task that owns the connection's destination address. */
	task: { id: string; name: string; serviceId: string } | undefined;
	isOfMesh: boolean;
	state: 'waiting' | 'refused' | 'answered';
	status: number;
	/** The number of HTTP responses, of which a kept connection has several. */
	responses: number;
	answeredAt: number;
}

/** How long a response may still be in transit. */
const QUIET_MS = 300;

function tap({ net, sim, view }: World): Wire[] {
	const wires: Wire[] = [];
	const connect = net.connect.bind(net);
	net.connect = function* (from, to, key, timeoutMs, passage): Process<Connection> {
		const store = view.bestStore();
		const isMeant = ({ address }: { address: string }): boolean => key.startsWith(`vxlan/${address}:`);
		const task = [...(store?.tasks.values() ?? [])].findLast(({ networks }) => networks?.some(isMeant));
		const isOfMesh = key.startsWith('vxlan/') && !passage?.departure;
		const port = Number(/\d+$/.exec(key));
		const wire: Wire = {
			from,
			// Resolve the destination to a machine's name, because it may be a public IP address.
			to: net.find(to)?.machine ?? to,
			port,
			at: sim.now,
			step: view.step.seq,
			task,
			isOfMesh,
			state: 'waiting',
			status: 0,
			responses: 0,
			answeredAt: Infinity
		};
		wires.push(wire);
		try {
			const connection = yield* connect(from, to, key, timeoutMs, passage);
			// For raw TCP clients such as nc, a connection counts as answered as soon as it's accepted.
			const isPlain = view.commands.some(
				({ line, code }) => code === undefined && /(^|; )(nc|telnet|redis-cli) /.test(line)
			);
			if (isPlain && view.visitors.size === 0) Object.assign(wire, { state: 'answered', answeredAt: sim.now });
			const hear = (text: string | undefined): string | undefined => {
				if (text && !text.startsWith('\x16')) {
					wire.state = 'answered';
					wire.answeredAt = Math.min(wire.answeredAt, sim.now);
				}
				if (text?.startsWith('HTTP/')) wire.responses++;
				wire.status ||= Number(/^HTTP\S+ (\d+)/.exec(text ?? '')?.[1] ?? 0);
				return text;
			};
			return {
				...connection,
				poll: () => hear(connection.poll()),
				*read() {
					return hear(yield* connection.read());
				}
			};
		} catch (error) {
			if (error instanceof Error && error.message === 'refused') wire.state = 'refused';
			throw error;
		}
	};
	return wires;
}

export const claims: Claims = (world, compare) => {
	const wires = tap(world);
	const { view, sim } = world;
	const checkFirewalls = firewallClaims(world, compare);
	return () => {
		checkFirewalls();
		const { ports, stages, flight } = ingressView(view, () => 'worker');
		const services = [...(view.bestStore()?.services.values() ?? [])];
		const published = services.flatMap((one) =>
			one.ports.filter((port) => port.protocol === 'tcp' && port.published > 0)
		);
		compare(
			'lists of ports',
			'published ports',
			ports.map(({ port }) => port).sort(),
			published.map((one) => one.published).sort()
		);
		for (const { port, nodes } of ports) {
			for (const { machine, state } of nodes) {
				const { isOn, host } = world.machine(machine);
				// Skip the comparison if a process other than the routing mesh is listening on the port.
				const isTaken = view.machine(machine).ports.some((one) => one.port === port) && !isOpen(state) && isOn;
				if (!isTaken) compare('ports', `${machine}:${port}`, isOpen(state), isOn && host.listeners.has(`tcp/${port}`));
			}
		}
		const isQuiet =
			view.visitors.size === 0 && !wires.some(({ answeredAt }) => Math.abs(sim.now - answeredAt) < QUIET_MS);
		for (const [i, { name, stops }] of stages.entries()) {
			if (!isQuiet || stages[i - 1]?.rule !== 'ingress') continue;
			const id = services.find((one) => one.name === name)?.id;
			const answered = wires.filter(
				(wire) =>
					wire.isOfMesh && wire.state === 'answered' && wire.step === view.step.seq && wire.task?.serviceId === id
			);
			// A replica's count includes its answers at a port in host mode.
			const hostPorts = services.find((one) => one.name === name)?.ports.filter(({ mode }) => mode === 'host') ?? [];
			const direct = wires.filter(
				(wire) =>
					wire.state === 'answered' &&
					wire.step === view.step.seq &&
					hostPorts.some(({ published }) => published === wire.port)
			);
			for (const { task, machine, count } of stops) {
				if (!task?.slot) continue;
				const isServing = ({ to, at }: Wire): boolean =>
					to === machine && task.listed === 'running' && at >= task.since;
				compare(
					'counts',
					`answers of ${task.name}`,
					count,
					[...answered.filter((wire) => wire.task?.id === task.id), ...direct.filter(isServing)].reduce(
						(sum, { responses }) => sum + Math.max(1, responses),
						0
					)
				);
			}
		}
		if (!flight || flight.isWaiting) return;
		// A request reaches the published port slightly after it was sent.
		const during = wires.filter(({ at }) => at >= flight.t - flight.ms - QUIET_MS && at <= flight.t);
		for (const [i, { from, to, port, status, failure }] of flight.path.entries()) {
			if (!to) continue;
			const same = during.filter(
				(wire) =>
					wire.from === (from.machine || from.name) &&
					wire.to === to.machine &&
					(port === 0 || wire.port === port) &&
					(!wire.task || !to.taskId || wire.task.id === to.taskId)
			);
			const what = `${from.name} → ${to.name}:${port}`;
			compare(
				'hops',
				what,
				true,
				same.some((wire) => status === 0 || wire.status === status)
			);
			compare(
				'stops',
				what,
				stages[i + 1]!.stops.filter(({ isChosen }) => isChosen).map(({ machine }) => machine),
				[to.machine]
			);
			if (failure === 'no answer' || failure === 'unreachable')
				compare(
					'failures',
					`${what} ${failure}`,
					true,
					same.some(({ answeredAt }) => answeredAt >= flight.t)
				);
			if (failure === 'closed' || failure === 'not listening')
				compare(
					'failures',
					`${what} ${failure}`,
					true,
					same.some(({ state }) => state === 'refused')
				);
		}
		if (flight.status >= 400) compare('failures', `status ${flight.status}`, flight.failure !== undefined, true);
	};
};
