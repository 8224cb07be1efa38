import {
	DEFAULT_NETWORK,
	MACHINE_KEYS,
	MANAGERS_MAX,
	numberedMachines,
	readMachineExtras,
	WORKERS_MAX,
	type ClusterShape,
	type MachineShape
} from '../../world/cluster-shape.ts';
import { SYSTEM_NAMES } from '../../linux/systems.ts';
import { unknownKey } from '../lesson-error.ts';

/** Describes the valid values of each machine setting, for error messages. */
const EXPECTED: Readonly<Record<string, string>> = {
	tcp: 'a port number, such as 2375',
	labels: 'a list of texts, such as [storage=ssd]',
	cpus: 'a whole number',
	memory: 'a number of bytes',
	system: SYSTEM_NAMES.join(' or '),
	services: 'a list that contains consul, etcd or zookeeper',
	role: 'manager or worker, and the first machine is always a manager',
	installed: 'false, or a version of Docker in quotes, such as "28.2"',
	outside: 'true or false',
	added: 'true or false, and the first machine is never added',
	public: "a public address that no other machine has, such as 203.0.113.11, on a machine that isn't `outside`",
	names: 'a list of domain names, such as [shop.example.com], on a machine with a `public` address',
	mtu: 'a number from 576 to 9216'
};

/** Keys of `cluster` in the front matter. */
export const CLUSTER_KEYS = ['managers', 'workers', 'machines', 'seed', 'network', 'formed', 'classic'] as const;

/**
 * Parses a lesson's `cluster` setting. `{managers: 3, workers: 2}` creates machines named mgr1, wrk1 and so on.
 * `{machines: {pi6: 24}}` gives each machine's name and the last octet of its address.
 */
export function clusterShape(yaml: Record<string, unknown>, fail: (problem: string) => never): ClusterShape {
	const network = typeof yaml['network'] === 'string' ? yaml['network'] : DEFAULT_NETWORK;
	if (yaml['machines'] !== undefined) {
		const taken = new Set<string | undefined>();
		const machines = Object.entries(yaml['machines'] as Record<string, unknown>).map(
			([name, host], i): MachineShape => {
				const usual = i === 0 ? 'manager' : 'worker';
				if (!/^[a-z][a-z0-9-]*$/.test(name))
					fail(
						`\`${name}\` can't be a machine name. Use lowercase letters, digits and hyphens, and start with a letter.`
					);
				if (typeof host !== 'object' || host === null) return { name, role: usual, host: Number(host) };
				const fields = host as Record<string, unknown>;
				for (const key of Object.keys(fields)) {
					if (!(MACHINE_KEYS as readonly string[]).includes(key)) fail(unknownKey(key, MACHINE_KEYS));
				}
				const wrong = (field: string): never =>
					fail(`\`${field}\` of the machine \`${name}\` must be ${EXPECTED[field] ?? 'something else'}.`);
				const extras = readMachineExtras(fields, wrong);
				if (extras.public && taken.has(extras.public)) wrong('public');
				taken.add(extras.public);
				const role = (['manager', usual] as const).find((one) => one === (fields['role'] ?? usual)) ?? wrong('role');
				const { added = false } = fields;
				if (added !== false && (added !== true || i === 0)) wrong('added');
				return { name, role, host: Number(fields['host'] ?? i + 1), ...extras, ...(added === true && { added }) };
			}
		);
		const { classic } = yaml;
		if (classic !== undefined && classic !== 'rc1' && classic !== '1.2.5')
			fail('`classic` must be rc1 or "1.2.5", the versions of standalone Swarm.');
		return {
			machines,
			formed: yaml['formed'] === true,
			network,
			...(classic === undefined ? {} : { classic: classic })
		};
	}
	const managers = Number(yaml['managers'] ?? 1);
	const workers = Number(yaml['workers'] ?? 0);
	if (!(managers >= 1 && managers <= MANAGERS_MAX && workers >= 0 && workers <= WORKERS_MAX))
		fail(`a cluster can have 1 to ${MANAGERS_MAX} managers and up to ${WORKERS_MAX} workers.`);
	return { machines: numberedMachines(managers, workers), formed: yaml['formed'] !== false, network };
}
