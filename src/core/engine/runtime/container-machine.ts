import type { ProgramEnded } from '../../sim/observer.ts';
import type { Files } from '../../sim/fs/files.ts';
import { normalPath } from '../../sim/fs/paths.ts';
import type { Net } from '../../sim/net/net.ts';
import type { Datagram } from '../../sim/net/udp.ts';
import type { Proc, SignalName } from '../../sim/process.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Sim } from '../../sim/sim.ts';
import type { Kernel, ListedProcess, MachineApi, NetworkInterface, Program, Socket } from '../../sim/sys.ts';
import { programOf } from '../images/source.ts';
import { directoriesOf, nameAt } from './locations.ts';
import { ListenError } from './program.ts';
import type { ContainerInstance } from './container-instance.ts';

/** Presents a container as a machine, so that ordinary programs can run inside it. */
export class ContainerMachine implements MachineApi {
	readonly hostname: string;
	readonly sim: Sim;
	readonly files: Files;
	readonly rng: Rng;

	constructor(
		readonly instance: ContainerInstance,
		readonly net: Net
	) {
		// Programs send from `hostname`, and on the host's network they send as the machine, whatever they're called.
		this.hostname = instance.spec.hostNetwork ? instance.runtime.host.name : instance.spec.hostname;
		this.sim = instance.runtime.sim;
		this.files = instance.spec.files;
		this.rng = instance.runtime.rng;
	}

	get currentHostname(): string | undefined {
		const { hostNetwork, hostname } = this.instance.spec;
		if (!hostNetwork) return undefined;
		return hostname === this.hostname ? this.net.find(hostname)?.hostname : hostname;
	}

	get hasBusybox(): boolean {
		return this.instance.spec.image.userland === 'busybox';
	}

	get address(): string {
		return this.instance.addressList()[0] ?? '127.0.0.1';
	}

	program(name: string): Program | undefined {
		const own = programOf(this.instance.spec.image, name);
		if (own) return { name, run: (sys) => this.instance.run(own, sys) };
		return this.instance.commonProgram(name);
	}

	directoriesOf(name: string): readonly string[] {
		return directoriesOf(this.instance.spec.image, name);
	}

	programAt(path: string): Program | undefined {
		const name = nameAt(this.instance.spec.image, normalPath(path));
		return name ? this.program(name) : undefined;
	}

	started(argv: readonly string[], cwd: string): ProgramEnded | undefined {
		const { runtime, spec } = this.instance;
		return this.sim.observer?.started({ machine: runtime.host.name, container: spec.id, argv, cwd });
	}

	processes(): ListedProcess[] {
		return this.instance.processList();
	}

	interfaces(): NetworkInterface[] {
		return this.instance.interfaces();
	}

	get kernel(): Kernel | undefined {
		const { instance, user } = this as ContainerMachine & Pick<MachineApi, 'user'>;
		const outer = instance.runtime.commands.kernel;
		const loopback = `lo/${instance.network.spec.id}:udp/`;
		return (
			outer && {
				cpus: outer.cpus,
				hasIpv6Loopback: instance.spec.hasIpv6Loopback ?? false,
				*interfaces() {
					return instance.spec.hostNetwork ? yield* outer.interfaces() : instance.interfaces();
				},
				*sockets() {
					// Hide the owners of the host's sockets, because a container can't see the host's processes.
					if (instance.spec.hostNetwork) return (yield* outer.sockets()).map(({ owner: _owner, ...socket }) => socket);
					const sharing = [...instance.runtime.instances.values()].filter(
						(one) => one.network === instance.network && !one.isOver
					);
					const udp = [...instance.runtime.host.messageHandlers.keys()].flatMap((key): Socket[] =>
						key.startsWith(loopback) ? [{ protocol: 'udp', family: 4, port: Number(key.slice(loopback.length)) }] : []
					);
					const tcp = sharing.flatMap((one) =>
						[...one.portOwners].map(([port, name], i): Socket => ({
							protocol: 'tcp',
							family: 4,
							port,
							...(one === instance && { owner: { name, pid: 1, fd: 3 + i } })
						}))
					);
					return [...tcp, ...udp];
				},
				*processes() {
					return instance.kernelProcesses(true);
				},
				upMs: () => outer.upMs(),
				memory: () => outer.memory(),
				disk: () => outer.disk(),
				listenUdp(port, program, onDatagram) {
					if (instance.spec.hostNetwork) return outer.listenUdp(port, program, onDatagram);
					const { host } = instance.runtime;
					const addresses = instance.interfaces().flatMap(({ address }) => [`bridge/${address}`, `vxlan/${address}`]);
					if (host.messageHandlers.has(loopback + port)) return 'Address already in use';
					const closers = [loopback, ...addresses.map((one) => `${one}:udp/`)].map((start) =>
						host.onMessage(start + port, instance.scope, (packet, from) => onDatagram(packet as Datagram, from))
					);
					return () => closers.forEach((close) => close());
				},
				listen(port, program, serve) {
					try {
						return instance.listen(port, serve, user, program);
					} catch (error) {
						if (error instanceof ListenError) return error.message;
						throw error;
					}
				}
			}
		);
	}

	signalFirst(signal: SignalName): void {
		// The kernel ignores SIGKILL for PID 1 if it's sent from inside the container.
		if (signal !== 'SIGKILL' || this.instance.spec.init) this.instance.kill(signal);
	}

	isFirst(proc: Proc): boolean {
		return proc === this.instance.main;
	}

	replaced(proc: Proc, argv: readonly string[]): void {
		this.instance.replaced(proc, argv);
	}

	handles(proc: Proc, signal: SignalName, isHandled: boolean): void {
		this.instance.setSignalHandled(proc, signal, isHandled);
	}

	programNames(): string[] {
		const { image } = this.instance.spec;
		const common = this.instance.runtime.commands.names().filter((name) => this.instance.commonProgram(name));
		return [...new Set([...Object.keys(image.programs), ...common])].sort();
	}
}
