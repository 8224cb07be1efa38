import type { ProgramEnded } from '../../sim/observer.ts';
import type { Files } from '../../sim/fs/files.ts';
import type { Net } from '../../sim/net/net.ts';
import type { Datagram } from '../../sim/net/udp.ts';
import type { Proc, SignalName } from '../../sim/process.ts';
import type { Rng } from '../../sim/rng.ts';
import type { Sim } from '../../sim/sim.ts';
import type { Kernel, ListedProcess, MachineApi, NetworkInterface, Program, Socket } from '../../sim/sys.ts';
import { programOf } from '../images/source.ts';
import { ListenError } from './program.ts';
import type { Life } from './life.ts';

/** Presents a container as a machine, so that ordinary programs can run inside it. */
export class ContainerFace implements MachineApi {
	readonly hostname: string;
	readonly sim: Sim;
	readonly files: Files;
	readonly rng: Rng;

	constructor(
		readonly life: Life,
		readonly net: Net
	) {
		this.hostname = life.spec.hostname;
		this.sim = life.runtime.sim;
		this.files = life.spec.files;
		this.rng = life.runtime.rng;
	}

	get currentHostname(): string | undefined {
		return this.life.spec.hostNetwork ? this.net.find(this.hostname)?.hostname : undefined;
	}

	get hasBusybox(): boolean {
		return this.life.spec.image.userland === 'busybox';
	}

	get address(): string {
		return this.life.addressList()[0] ?? '127.0.0.1';
	}

	program(name: string): Program | undefined {
		const own = programOf(this.life.spec.image, name);
		if (own) return { name, run: (sys) => this.life.run(own, sys) };
		return this.life.commonProgram(name);
	}

	started(argv: readonly string[], cwd: string): ProgramEnded | undefined {
		const { runtime, spec } = this.life;
		return this.sim.observer?.started({ machine: runtime.host.name, container: spec.id, argv, cwd });
	}

	processes(): ListedProcess[] {
		return this.life.processList();
	}

	interfaces(): NetworkInterface[] {
		return this.life.interfaces();
	}

	get kernel(): Kernel | undefined {
		const { life, user } = this as ContainerFace & Pick<MachineApi, 'user'>;
		const outer = life.runtime.commands.kernel;
		const loopback = `lo/${life.network.spec.id}:udp/`;
		return (
			outer && {
				cpus: outer.cpus,
				*interfaces() {
					return life.spec.hostNetwork ? yield* outer.interfaces() : life.interfaces();
				},
				*sockets() {
					// Hide the owners of the host's sockets, because a container can't see the host's processes.
					if (life.spec.hostNetwork) return (yield* outer.sockets()).map(({ owner: _owner, ...socket }) => socket);
					const sharing = [...life.runtime.lives.values()].filter((one) => one.network === life.network && !one.isOver);
					const udp = [...life.runtime.host.messageHandlers.keys()].flatMap((key): Socket[] =>
						key.startsWith(loopback) ? [{ protocol: 'udp', family: 4, port: Number(key.slice(loopback.length)) }] : []
					);
					const tcp = sharing.flatMap((one) =>
						[...one.portOwners].map(([port, name], i): Socket => ({
							protocol: 'tcp',
							family: 4,
							port,
							...(one === life && { owner: { name, pid: 1, fd: 3 + i } })
						}))
					);
					return [...tcp, ...udp];
				},
				*processes() {
					return life.kernelProcesses(true);
				},
				upMs: () => outer.upMs(),
				memory: () => outer.memory(),
				disk: () => outer.disk(),
				listenUdp(port, program, hear) {
					if (life.spec.hostNetwork) return outer.listenUdp(port, program, hear);
					const { host } = life.runtime;
					const addresses = life.interfaces().flatMap(({ address }) => [`bridge/${address}`, `vxlan/${address}`]);
					if (host.messageHandlers.has(loopback + port)) return 'Address already in use';
					const closers = [loopback, ...addresses.map((one) => `${one}:udp/`)].map((start) =>
						host.onMessage(start + port, life.scope, (packet, from) => hear(packet as Datagram, from))
					);
					return () => closers.forEach((close) => close());
				},
				listen(port, program, serve) {
					try {
						return life.listen(port, serve, user, program);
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
		if (signal !== 'SIGKILL' || this.life.spec.init) this.life.kill(signal);
	}

	isFirst(proc: Proc): boolean {
		return proc === this.life.main;
	}

	replaced(proc: Proc, argv: readonly string[]): void {
		this.life.replaced(proc, argv);
	}

	handles(proc: Proc, signal: SignalName, isHandled: boolean): void {
		this.life.handle(proc, signal, isHandled);
	}

	programNames(): string[] {
		const { image } = this.life.spec;
		const common = this.life.runtime.commands.names().filter((name) => this.life.commonProgram(name));
		return [...new Set([...Object.keys(image.programs), ...common])].sort();
	}
}
