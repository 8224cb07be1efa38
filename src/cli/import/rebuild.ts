import type { Config } from '../../core/api/wire/config.ts';
import type { Network } from '../../core/api/wire/network.ts';
import type { Service } from '../../core/api/wire/service.ts';
import { isWanted } from '../../core/view/task-states.ts';
import { outcomeOf } from '../../core/world/outcome.ts';
import { RECORDING_VERSION, type Recording } from '../../core/world/recording.ts';
import { World } from '../../common/eager-world.ts';
import { runToEnd } from '../run-to-end.ts';
import { shellQuote } from '../../core/formats/shell-quote.ts';
import { applyWorkaround, nextWorkaround, workaroundNotes, type Workaround, type Symptoms } from './workarounds.ts';
import { pullable } from './images.ts';
import type { Machines } from './machines.ts';
import type { SwarmState } from './read-swarm.ts';
import { serviceCommand, type SandboxNames } from './service-command.ts';

/** How long to wait for the managers to notice that a machine is powered off. */
const NODE_DOWN_MS = 40_000;
/** Maximum time to wait for services to start. */
const START_MS = 120_000;
/** How long to watch started services, to catch programs that exit soon afterwards. */
const STEADY_MS = 10_000;
const POLL_MS = 1000;
const DEFAULT_TASK_HISTORY = 5;

/** A recording of the commands that recreate a real swarm's state in the sandbox. */
export interface Rebuilt {
	recording: Recording;
	/** Messages that explain how the sandbox differs from the real swarm. */
	notes: string[];
}

/**
 * Recreates the swarm in a simulation, retrying with workarounds for services that don't start.
 * @param changedCommands names of the services whose command was redacted
 */
export function rebuild(
	state: SwarmState,
	machines: Machines,
	seed: number,
	changedCommands: ReadonlySet<string>
): Rebuilt {
	const images = pullable(state.services.map(imageOf));
	const workarounds = new Map<Service, Workaround>();
	for (;;) {
		const services = state.services.map((service) => applyWorkaround(service, workarounds.get(service)));
		const built = new Builder({ ...state, services }, machines, images.names, seed).build();
		const more = state.services.flatMap((service) => {
			const { Name } = service.Spec;
			const workaround = nextWorkaround(
				service,
				workarounds.get(service),
				built.symptoms.get(Name)!,
				changedCommands.has(Name)
			);
			return workaround ? [[service, workaround] as const] : [];
		});
		for (const [service, workaround] of more) workarounds.set(service, workaround);
		if (more.length > 0) continue;
		const helped = [...workarounds].flatMap(([service, workaround]) => workaroundNotes(service, workaround));
		const waiting = [...built.waiting].map(
			([name, { replicas, why }]) => `${name} has ${replicas} replicas running in the sandbox${why && `: ${why}`}.`
		);
		return {
			recording: built.recording,
			notes: [...state.notes, ...machines.notes, ...images.notes, ...built.notes, ...helped, ...waiting]
		};
	}
}

const imageOf = ({ Spec }: Service): string => Spec.TaskTemplate.ContainerSpec?.Image ?? '';

class Builder {
	private readonly world: World;
	private readonly manager: string;
	private readonly notes: string[] = [];

	constructor(
		private readonly state: SwarmState,
		private readonly machines: Machines,
		private readonly images: ReadonlyMap<string, string>,
		seed: number
	) {
		const { era, shape } = machines;
		this.world = new World({
			version: RECORDING_VERSION,
			seed,
			era,
			cluster: shape,
			missingImages: [],
			lesson: '',
			inputs: [],
			end: 0
		});
		const isUp = (name: string): boolean => machines.nodes.get(name)!.Status.State !== 'down';
		this.manager = shape.machines.find(({ role, name }) => role === 'manager' && isUp(name))!.name;
	}

	build(): Rebuilt & {
		waiting: ReadonlyMap<string, { replicas: string; why: string }>;
		symptoms: ReadonlyMap<string, Symptoms>;
	} {
		const { spec, networks, networkNames, secrets, configs, services } = this.state;
		this.prepareNodes();
		const history = spec.Orchestration?.TaskHistoryRetentionLimit ?? DEFAULT_TASK_HISTORY;
		if (history !== DEFAULT_TASK_HISTORY) this.run(`docker swarm update --task-history-limit ${history}`);
		for (const network of networks) this.run(networkCommand(network));
		for (const { Spec } of secrets)
			this.run(
				`echo 'not the real secret' | docker secret create ${labelFlags(Spec.Labels)}${shellQuote(Spec.Name)} -`
			);
		for (const config of configs) this.run(configCommand(config));
		this.createFolders();
		const names: SandboxNames = {
			machines: new Map(
				[...this.machines.nodes].flatMap(([name, { ID, Description }]) => [
					[ID, name],
					[Description.Hostname ?? ID, name]
				])
			),
			networks: networkNames,
			images: this.images
		};
		for (const service of services) this.run(serviceCommand(service, names));
		const waiting = this.settle();
		const recording = this.world.recording();
		return { recording, notes: this.notes, waiting, symptoms: this.observeSymptoms(waiting) };
	}

	/**
	 * Reports how each service behaves. Runs the simulation a little longer first, because a crash-looping service can
	 * briefly look healthy.
	 */
	private observeSymptoms(waiting: ReadonlyMap<string, unknown>): Map<string, Symptoms> {
		const { sim, view } = this.world;
		sim.runUntil(sim.now + STEADY_MS);
		const store = view.bestStore();
		const tasks = [...(store?.tasks.values() ?? [])];
		return new Map(
			this.state.services.map(({ Spec: { Name } }) => {
				const own = tasks.filter(({ serviceId }) => store?.services.get(serviceId)?.name === Name);
				const symptoms: Symptoms = {
					isWaiting: waiting.has(Name),
					hasFailed: own.some(({ state, err }) => state === 'failed' && /non-zero exit \(\d+\)$|\bexec: /.test(err)),
					hasEnded: own.some(({ state }) => state === 'complete')
				};
				return [Name, symptoms];
			})
		);
	}

	private prepareNodes(): void {
		const { sim } = this.world;
		let isOff = false;
		for (const [name, { Spec, Status }] of this.machines.nodes) {
			const labels = Object.entries(Spec.Labels ?? {}).map(
				([key, value]) => `--label-add ${shellQuote(`${key}=${value}`)}`
			);
			const { Availability = 'active' } = Spec;
			const flags = [...(Availability === 'active' ? [] : [`--availability ${Availability}`]), ...labels];
			if (flags.length > 0) this.run(`docker node update ${flags.join(' ')} ${name}`);
			if (Status.State !== 'down') continue;
			this.world.fault(`power off ${name}`);
			isOff = true;
		}
		if (isOff) sim.runUntil(sim.now + NODE_DOWN_MS);
	}

	/** Creates the source folders of bind mounts on each running machine. Tasks can't start without them. */
	private createFolders(): void {
		const paths = new Set(
			this.state.services.flatMap(({ Spec }) =>
				(Spec.TaskTemplate.ContainerSpec?.Mounts ?? []).flatMap(({ Type, Source = '' }) =>
					Type === 'bind' ? Source : []
				)
			)
		);
		if (paths.size === 0) return;
		const each = [...paths].map(shellQuote).join(' ');
		for (const [name, { Status }] of this.machines.nodes)
			if (Status.State !== 'down') this.run(`for path in ${each}; do [ -e "$path" ] || mkdir -p "$path"; done`, name);
	}

	/** Waits for all services to start, and returns the services that timed out. */
	private settle(): Map<string, { replicas: string; why: string }> {
		const { sim, view } = this.world;
		const end = sim.now + START_MS;
		const waiting = (): [string, string][] =>
			Object.entries(outcomeOf(view).services).filter(([, replicas]) => {
				const [running, wanted] = replicas.split('/');
				return running !== wanted;
			});
		do sim.runUntil(sim.now + POLL_MS);
		while (waiting().length > 0 && sim.now < end);
		const tasks = [...(view.bestStore()?.tasks.values() ?? [])];
		return new Map(
			waiting().map(([name, replicas]) => {
				const own = tasks.filter((task) => task.name.startsWith(`${name}.`) && task.err !== '');
				const last = own.findLast(isWanted) ?? own.at(-1);
				return [name, { replicas, why: last?.err ?? '' }];
			})
		);
	}

	private run(command: string, machine = this.manager): void {
		const result = runToEnd(this.world, machine, command);
		if (result?.code === 0) return;
		const why = result?.stderr.trim().split('\n')[0] ?? "it doesn't end";
		const shown = command.length > 100 ? `${command.slice(0, 100)}…` : command;
		this.notes.push(`The sandbox can't do this: ${shown} (${why})`);
	}
}

function labelFlags(labels: Readonly<Record<string, string>> | null): string {
	return Object.entries(labels ?? {})
		.map(([key, value]) => `--label ${shellQuote(`${key}=${value}`)} `)
		.join('');
}

function networkCommand({ Name, IPAM, Internal, Attachable, EnableIPv6, Options, Labels }: Network): string {
	const ranges = (IPAM.Config ?? []).flatMap(({ Subnet, Gateway, IPRange }) => [
		...(Subnet ? [`--subnet ${Subnet}`] : []),
		...(Gateway ? [`--gateway ${Gateway.replace(/\/.*/, '')}`] : []),
		...(IPRange ? [`--ip-range ${IPRange}`] : [])
	]);
	// Copy only `encrypted`, because Docker generates the other options.
	const options = 'encrypted' in (Options ?? {}) ? ['--opt encrypted'] : [];
	const switches = [
		...(Internal ? ['--internal'] : []),
		...(Attachable ? ['--attachable'] : []),
		...(EnableIPv6 ? ['--ipv6'] : [])
	];
	const flags = [...ranges, ...options, ...switches].map((flag) => `${flag} `).join('');
	return `docker network create --driver overlay ${flags}${labelFlags(Labels)}${shellQuote(Name)}`;
}

function configCommand({ Spec }: Config): string {
	const text = Buffer.from(Spec.Data ?? '', 'base64').toString();
	const template = Spec.Templating?.Name ? `--template-driver ${shellQuote(Spec.Templating.Name)} ` : '';
	return `printf %s ${shellQuote(text)} | docker config create ${template}${labelFlags(Spec.Labels)}${shellQuote(Spec.Name)} -`;
}
