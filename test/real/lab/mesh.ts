// Emulates the routing mesh on a kernel without IPVS. Asks each engine for the tasks behind its virtual IPs and published
// ports, and installs equivalent iptables rules.
import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import type { Network } from '../../../src/core/api/wire/network.ts';
import { hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { EngineClient } from '../../../src/cli/real/engine-client.ts';

/** The ingress sandbox gets the first container address on docker_gwbridge. */
const SANDBOX = '172.18.0.2';

/** Commands that remove Docker's IPsec rules. The lab's kernel lacks ESP, so encrypted networks would otherwise drop all traffic. */
const UNENCRYPTED = [
	`iptables -t mangle -S OUTPUT | sed -n '/--dport 4789/s/^-A/-D/p' | xargs -rL1 iptables -t mangle`,
	`iptables -S INPUT | sed -n '/--pol none/s/^-A/-D/p' | xargs -rL1 iptables`
];

/** Returns iptables rules that balance connections over `targets`, round-robin. */
function inTurn(match: string, targets: readonly string[]): string[] {
	return targets
		.toSorted()
		.map(
			(target, i) => `${match} -m statistic --mode nth --every ${targets.length - i} --packet 0 -j DNAT --to ${target}`
		);
}

/** Returns shell commands that atomically replace the MESH chain in a network namespace. */
function install(enter: string, rules: readonly string[], masquerade: string): string[] {
	const table = ['*nat', ':MESH - [0:0]', ...rules.map((rule) => `-A MESH ${rule}`), 'COMMIT'].join('\n');
	const hooks = ['PREROUTING -j MESH', 'OUTPUT -j MESH', `POSTROUTING ${masquerade} -j MASQUERADE`];
	return [
		`echo '${table}' | ${enter} iptables-restore --noflush`,
		`${enter} sysctl -qw net.ipv4.ip_forward=1`,
		...hooks.map((hook) => `${enter} iptables -t nat -C ${hook} 2>/dev/null || ${enter} iptables -t nat -I ${hook}`)
	];
}

/**
 * Returns shell commands that install a network's load balancing rules.
 * @param leaving IDs of stopping tasks, which get no new connections
 */
function linesFor({ Id, Ingress, Services = {} }: Network, leaving: ReadonlySet<string>): string[] {
	const enter = `nsenter --net=/run/docker/netns/${Ingress ? 'ingress_sbox' : `lb_${Id.slice(0, 9)}`}`;
	const services = Object.entries(Services).flatMap(([name, service]) => {
		const staying = service.Tasks.filter(({ Name }) => !leaving.has(Name.replace(/.*\./, '')));
		// If all tasks are stopping, keep routing to them, because this engine may not know their replacements yet.
		return name === '' ? [] : [{ ...service, Tasks: staying.length > 0 ? staying : service.Tasks }];
	});
	const translated = '-m conntrack --ctstate DNAT';
	if (!Ingress) {
		const own = services.filter(({ VIP }) => /^\d/.test(VIP));
		const rules = own.flatMap(({ VIP, Tasks }) =>
			inTurn(
				`-d ${VIP}`,
				Tasks.map(({ EndpointIP }) => EndpointIP)
			)
		);
		return [
			...own.map(({ VIP }) => `${enter} ip addr replace ${VIP}/32 dev eth0`),
			...install(enter, rules, translated)
		];
	}
	const ports = services.flatMap(({ Ports, Tasks }) =>
		Ports.map((text) => {
			const [target, published] = text.match(/\d+/g)!;
			return {
				match: `-p tcp --dport ${published!}`,
				targets: Tasks.map(({ EndpointIP }) => `${EndpointIP}:${target}`)
			};
		})
	);
	return [
		...install(
			enter,
			ports.flatMap(({ match, targets }) => inTurn(match, targets)),
			translated
		),
		...install(
			'',
			ports.map(({ match }) => `${match} -m addrtype --dst-type LOCAL -j DNAT --to ${SANDBOX}`),
			`-d ${SANDBOX}`
		),
		'sysctl -qw net.ipv4.conf.docker_gwbridge.route_localnet=1',
		`iptables -C DOCKER-USER -d ${SANDBOX} -j ACCEPT 2>/dev/null || iptables -I DOCKER-USER -d ${SANDBOX} -j ACCEPT`
	];
}

const clientOf = (folder: string): EngineClient =>
	new EngineClient(hostEndpoint(`unix://${join(folder, 'run/docker.sock')}`));

/** Asks a manager which tasks are stopping. IPVS sends them no new connections, but engines list them until they exit. */
async function leavingTasks(manager: EngineClient): Promise<Set<string>> {
	const filters = encodeURIComponent(JSON.stringify({ 'desired-state': ['shutdown', 'remove'] }));
	const tasks = await manager.text('GET', `/tasks?filters=${filters}`, undefined, 2000).catch(() => '[]');
	return new Set((JSON.parse(tasks) as { ID: string }[]).map(({ ID }) => ID));
}

/**
 * Polls a machine's engine and updates its iptables rules in a loop.
 * @param folder the machine's folder in the lab
 * @param managerFolder the folder of a manager, which is asked for stopping tasks
 */
function followEngine(folder: string, managerFolder: string): void {
	const [client, manager] = [clientOf(folder), clientOf(managerFolder)];
	const get = async <T>(path: string): Promise<T> => JSON.parse(await client.text('GET', path, undefined, 5000)) as T;
	let installed = new Set<string>();
	const update = async (): Promise<void> => {
		const overlays = (await get<Network[]>('/networks')).filter(({ Driver }) => Driver === 'overlay');
		const networks = await Promise.all(overlays.map(({ Id }) => get<Network>(`/networks/${Id}?verbose=true`)));
		const leaving = overlays.length > 0 ? await leavingTasks(manager) : new Set<string>();
		const init = readFileSync(join(folder, 'init.pid'), 'utf8').trim();
		const lines = networks
			.filter(({ Containers }) => Containers)
			.flatMap((network) => linesFor(network, leaving).map((line) => `${line} # ${init} ${network.Id}`));
		// Docker stops a task two seconds after removing it from the mesh, so there's only time to install the changed rules.
		const changed = lines.filter((line) => !installed.has(line));
		// Remove Docker's IPsec rules on every round, because Docker adds them again whenever a node joins the network.
		const isEncrypted = networks.some(({ Options }) => Options?.['encrypted'] !== undefined);
		const script = [...changed, ...(isEncrypted ? UNENCRYPTED : [])].join('\n');
		if (script !== '') await promisify(execFile)('nsenter', ['-t', init, '-m', '-n', '-p', 'sh', '-ec', script]);
		installed = new Set(lines);
	};
	// Ignore errors: machines power off and networks disappear between two requests. The next round corrects the rules.
	const again = (): void => void setTimeout(() => void update().then(again, again), 250).unref();
	again();
}

/** Makes a lab's published ports and virtual IPs carry traffic, for as long as this process runs. */
export function emulateMesh(labFolder: string): void {
	for (const node of ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3'])
		followEngine(join(labFolder, node), join(labFolder, 'mgr1'));
}
