import { existsSync, mkdirSync, readFileSync, renameSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import type { ClusterShape } from '../../core/world/cluster-shape.ts';
import type { Fault } from '../../core/world/fault.ts';
import { inProject } from '../../site/project-paths.ts';
import { InputError } from '../../site/input-error.ts';
import { singleQuoted } from '../../core/formats/shell-quote.ts';
import { hostEndpoint, type Endpoint } from './endpoint.ts';
import { runProgram } from './faults.ts';
import type { ShellFor } from './shell.ts';

/** The laboratory's machines. Their addresses are 10.0.0.1 to 10.0.0.6. */
const NODES = ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3'];
const REGISTRY = '10.0.0.254';
/** Timeout for starting the registry, which is slow because it compresses all images first. */
const REGISTRY_START_MS = 300_000;

/** Commands that create the iptables chains in which faults drop packets. */
export const FAULT_CHAINS = ['IN', 'OUT']
	.map((way) => `iptables -N LAB-${way} 2>/dev/null && iptables -I ${way}PUT -j LAB-${way}`)
	.join('; ');

/** A script that emulates `service` and `systemctl` for Docker, because the lab's machines have no systemd. */
const SERVICE = `#!/bin/bash
[ "\${0##*/}" = systemctl ] && set -- "$2" "$1"
[ "$1" = docker ] || { echo "$1: unrecognized service" >&2; exit 1; }
stop() {
	pid=$(cat /run/docker.pid 2>/dev/null) && kill "$pid" 2>/dev/null || return 0
	while [ -d "/proc/$pid" ]; do sleep 0.1; done
}
start() {
	curl -s -m 2 --unix-socket /run/docker.sock http://docker/_ping >/dev/null && return
	rm -f /run/docker.pid
	SSL_CERT_FILE=/etc/docker/hub-ca.pem setsid dockerd --host unix:///run/docker.sock --storage-driver overlay2 $(cat /run/lab/options) </dev/null >>/run/dockerd.log 2>&1 &
	for i in $(seq 300); do
		curl -s -m 2 --unix-socket /run/docker.sock http://docker/_ping >/dev/null && return
		sleep 0.1
	done
	echo "Job for docker.service failed." >&2
	exit 1
}
case $2 in
	stop | start) $2 ;;
	restart) stop; start ;;
	*) echo "Usage: service docker {start|stop|restart}" >&2; exit 1 ;;
esac
`;

/** Controls the lab in test/real/lab: six real Docker engines on this computer, with a network that can be partitioned. */
export class Lab {
	/** The factor by which time limits have to grow in this lab. */
	readonly slowness: number = 1;
	protected readonly registry: string = REGISTRY;
	private readonly script: string;
	private readonly folder: string;
	/** Maps the lesson's machine names to the lab's. */
	protected nodes = new Map<string, string>();
	protected shape: ClusterShape = { machines: [], formed: false, network: '10.0.0.' };

	/** @throws InputError if no lab with this name is running */
	constructor(private readonly name: string) {
		this.script = resolve(process.env['SWARMLAB_LAB'] ?? inProject('test/real/lab/lab.sh'));
		this.folder = join(process.env['LABDIR'] ?? join(process.env['TMPDIR'] ?? tmpdir(), 'swarm-lab'), name);
		if (!existsSync(this.script))
			throw new InputError(`${this.script} is missing. SWARMLAB_LAB can name another lab.sh`);
		if (!existsSync(this.folder))
			throw new InputError(
				`there's no running lab called ${name}. Start it: ${dirname(this.script)}/start ${name} --no-swarm`
			);
	}

	/** True if the lab was started with `--vm`, so that it needs a `VmLab`. */
	get isEmulated(): boolean {
		return existsSync(join(this.folder, 'vm'));
	}

	readonly shell: ShellFor = (machine, script) => ({
		argv: [this.script, this.name, 'sh', this.node(machine), `PATH=/run/lab:$PATH exec bash -c ${singleQuoted(script)}`]
	});

	/** Resets all machines, and gives them the lesson's names and addresses. */
	async prepare(shape: ClusterShape): Promise<Endpoint[]> {
		this.shape = shape;
		this.nodes = new Map(
			shape.machines.map(({ name, host }, i) => [name, NODES[host <= NODES.length ? host - 1 : i] ?? ''])
		);
		if ([...this.nodes.values()].includes('')) throw new InputError(`the lab only has ${NODES.length} machines`);
		await this.openRegistry();
		await Promise.all(NODES.map((node) => this.refresh(node)));
		return this.endpoints();
	}

	readonly fault = async (fault: Fault, text: string): Promise<void> => {
		switch (fault.type) {
			case 'power off':
				return this.powerOff(this.node(fault.machine));
			case 'power on':
				return this.powerOn(this.node(fault.machine));
			case 'start':
				return this.start(this.node(fault.machine));
			case 'stop':
				return this.stop(this.node(fault.machine));
			case 'kill daemon':
				return this.lab('dkill', this.node(fault.machine));
			case 'pause':
				return this.sh(this.node(fault.machine), 'kill -STOP -1');
			case 'resume':
				return this.sh(this.node(fault.machine), 'kill -CONT -1');
			case 'partition':
				return this.partition(fault.sides);
			case 'block': {
				const [chain, to] = fault.port === 443 ? ['LAB-OUT', `-d ${this.registry}`] : ['LAB-IN', ''];
				const rule = (protocol: string): string =>
					`iptables -A ${chain} ${to} -p ${protocol} --dport ${fault.port} -j DROP`;
				return this.sh(this.node(fault.machine), `${rule('tcp')}; ${rule('udp')}`);
			}
			case 'internet':
				return this.everywhere(`iptables ${fault.isUp ? '-D' : '-A'} LAB-OUT -d ${this.registry} -j DROP`);
			case 'drop':
				if (fault.what !== 'raft') break;
				return this.everywhere(
					`iptables -A LAB-IN -p tcp --dport 2377 -m statistic --mode random --probability ${fault.loss} -j DROP`
				);
			case 'heal':
				return this.everywhere('iptables -F LAB-IN; iptables -F LAB-OUT');
			default:
		}
		throw new InputError(`the lab can't do this: ${text}`);
	};

	protected endpoints(): Endpoint[] {
		return [...this.nodes].map(([name, node]) => hostEndpoint(`${name}=unix://${this.folder}/${node}/run/docker.sock`));
	}

	protected powerOff(node: string): Promise<void> {
		return this.lab('poweroff', node);
	}

	protected powerOn(node: string): Promise<void> {
		return this.start(node);
	}

	protected stop(node: string): Promise<void> {
		return this.sh(node, '/run/lab/service docker stop');
	}

	private node(machine: string): string {
		const node = this.nodes.get(machine);
		if (!node) throw new InputError(`the lab has no machine for ${machine}`);
		return node;
	}

	private async partition(sides: readonly (readonly string[])[]): Promise<void> {
		const all = [...this.nodes.keys()];
		const rest = all.filter((machine) => !sides.flat().includes(machine));
		const parts = rest.length > 0 ? [...sides, rest] : sides;
		await this.everywhere('iptables -F LAB-IN; iptables -F LAB-OUT');
		await Promise.all(
			all.map((machine) => {
				const far = parts.filter((part) => !part.includes(machine)).flat();
				const rules = far.flatMap((other) =>
					this.addresses(other).flatMap((address) => [
						`iptables -A LAB-IN -s ${address} -j DROP`,
						`iptables -A LAB-OUT -d ${address} -j DROP`
					])
				);
				return this.sh(this.node(machine), rules.join('; ') || 'true');
			})
		);
	}

	/** Returns a machine's lab address, and its lesson address if that differs. */
	protected addresses(machine: string): string[] {
		const { host } = this.shape.machines.find(({ name }) => name === machine)!;
		return [...new Set([`10.0.0.${NODES.indexOf(this.node(machine)) + 1}`, `${this.shape.network}${host}`])];
	}

	protected isOn(node: string): boolean {
		return existsSync(`/proc/${readFileSync(join(this.folder, node, 'init.pid'), 'utf8').trim()}`);
	}

	/**
	 * Resets a machine. Restarts the daemon, because Docker's network agent may still hold its port after leaving the
	 * swarm.
	 */
	private async refresh(node: string): Promise<void> {
		if (this.isOn(node)) await this.sh(node, 'kill -CONT -1; rm -rf /root/* /etc/docker/daemon.json');
		await this.start(node);
		await this.sh(
			node,
			'iptables -F LAB-IN; iptables -F LAB-OUT; docker swarm leave --force >/dev/null 2>&1; docker ps -aq | xargs -r docker rm -f >/dev/null; docker system prune -f --volumes >/dev/null; /run/lab/service docker restart'
		);
	}

	/** Switches a machine on, if necessary, and starts its Docker daemon. */
	protected async start(node: string): Promise<void> {
		if (!this.isOn(node)) await this.lab('boot', node);
		const programs = join(this.folder, node, 'run/lab');
		mkdirSync(programs, { recursive: true });
		for (const name of ['service', 'systemctl']) writeFileSync(join(programs, name), SERVICE, { mode: 0o755 });
		const machine = [...this.nodes].find(([, own]) => own === node)?.[0];
		const own = machine === undefined ? [] : this.addresses(machine);
		// Set a default advertise address, because a plain `docker swarm init` fails on a machine with two addresses.
		writeFileSync(join(programs, 'options'), own[1] ? `--swarm-default-advertise-addr ${own[1]}` : '');
		const hosts = this.shape.machines.map(({ name, host }) => `${this.shape.network}${host} ${name}`);
		writeFileSync(
			join(this.folder, node, 'hosts'),
			['127.0.0.1 localhost', `${REGISTRY} registry-1.docker.io`, ...hosts, ''].join('\n')
		);
		await this.sh(
			node,
			[
				`hostname ${machine ?? node}`,
				...own.map((address) => `ip addr replace ${address}/24 dev eth0`),
				// Remove the previous lesson's addresses.
				`for old in $(ip -4 -o addr show eth0 | awk '{ print $4 }'); do case ' ${own.map((address) => `${address}/24`).join(' ')} ' in '  ' | *" $old "*) ;; *) ip addr del "$old" dev eth0 ;; esac; done`,
				FAULT_CHAINS,
				'/run/lab/service docker start'
			].join('; ')
		);
	}

	/** Starts a local registry that replaces Docker Hub. It serves the lab's images and two extra httpd tags. */
	private async openRegistry(): Promise<void> {
		const log = join(this.folder, 'registry.log');
		if (existsSync(log) && readFileSync(log, 'utf8').includes('httpd 2.4.16')) return;
		const bundle = join(dirname(this.folder), 'bundle.tar');
		await this.start('mgr1');
		const file = join(this.folder, 'mgr1/run/bundle.tar');
		const lines = [
			'docker tag httpd:2.2.32 httpd:latest',
			// Commit a distinct image, so that machines that have httpd:2.2.32 still need to pull this tag.
			'id=$(docker create httpd:2.2.32)',
			'docker commit --change "ENV HTTPD_VERSION=2.4.16" $id httpd:2.4.16',
			'docker rm $id',
			"docker save -o /run/bundle.tar $(docker images --format '{{.Repository}}:{{.Tag}}')",
			'docker rmi httpd:latest httpd:2.4.16'
		];
		await this.sh('mgr1', lines.join('; '));
		if (existsSync(join(this.folder, 'registry.pid'))) await runProgram(this.script, [this.name, 'regdown']);
		// Back up the original bundle, because other labs need it to start.
		renameSync(bundle, `${bundle}.original`);
		try {
			symlinkSync(file, bundle);
			writeFileSync(log, '');
			await this.lab('regup');
			const end = Date.now() + REGISTRY_START_MS;
			while (!readFileSync(log, 'utf8').includes('registry up')) {
				if (Date.now() > end) throw new InputError(`the lab's registry didn't start. See ${log}`);
				await sleep(200);
			}
		} finally {
			renameSync(`${bundle}.original`, bundle);
		}
		writeFileSync(log, 'httpd 2.4.16\n', { flag: 'a' });
	}

	protected everywhere(line: string): Promise<void> {
		return Promise.all(
			[...this.nodes.values()].filter((node) => this.isOn(node)).map((node) => this.sh(node, line))
		).then(() => {});
	}

	protected async sh(node: string, line: string): Promise<void> {
		const { code, output } = await runProgram(this.script, [this.name, 'sh', node, line]);
		if (code !== 0 && output.trim() !== '') throw new InputError(`${node}$ ${line}: ${output.trim()}`);
	}

	protected async lab(...argv: string[]): Promise<void> {
		const { code, output } = await runProgram(this.script, [this.name, ...argv]);
		if (code !== 0) throw new InputError(`lab.sh ${argv.join(' ')} ended with exit code ${code}: ${output.trim()}`);
	}
}
