// Tests that `--format` templates see the same fields, in the same order, as in each version of the real client.
import { expect, test } from 'vitest';
import type { EraId } from '../../../src/core/era/era.ts';
import { v20_10 } from '../../../src/core/era/v20.10.ts';
import { startMachines } from '../world/started-machines.ts';
import { loadRecordings } from './recordings.ts';
import { replay } from './replay.ts';
import { shellWords } from './shell-words.ts';

/** Starts a manager with a service `web`, and a container `one` on the network `own`. Returns a function that runs commands. */
function machine(era: EraId): (command: string) => string {
	const { run } = startMachines(era);
	run('docker network create own');
	run('docker run -d --name one --hostname host1 --network own redis');
	run('docker service create --name web redis');
	return run;
}

const KEYS = /"(\w+)":/g;
const keysOf = (json: string): string[] => [...json.matchAll(KEYS)].map(([, key]) => key!);

const OLD_ENDPOINT =
	'IPAMConfig Links Aliases NetworkID EndpointID Gateway IPAddress IPPrefixLen IPv6Gateway GlobalIPv6Address ' +
	'GlobalIPv6PrefixLen MacAddress';
const ENDPOINTS: Readonly<Partial<Record<EraId, string>>> = {
	'1.12.3': OLD_ENDPOINT,
	'19.03': `${OLD_ENDPOINT} DriverOpts`,
	'20.10': `${OLD_ENDPOINT} DriverOpts`,
	'28.2':
		'IPAMConfig Links Aliases MacAddress DriverOpts GwPriority NetworkID EndpointID Gateway IPAddress IPPrefixLen ' +
		'IPv6Gateway GlobalIPv6Address GlobalIPv6PrefixLen DNSNames'
};

test.each(Object.entries(ENDPOINTS) as [EraId, string][])(
	'client %s shows the networks of a container',
	(era, keys) => {
		const run = machine(era);
		expect(keysOf(run("docker inspect -f '{{json .NetworkSettings.Networks.own}}' one")).join(' ')).toBe(keys);
	}
);

test('a field from a later version is unknown, and the error uses the old type name', () => {
	const run = machine('19.03');
	const format = (template: string): string => run(`docker service inspect -f '{{${template}}}' web`);
	expect(format('.Spec.TaskTemplate.ContainerSpec.CapabilityAdd')).toContain(
		"can't evaluate field CapabilityAdd in type *swarm.ContainerSpec"
	);
	expect(format('.Spec.TaskTemplate.ContainerSpec.Sysctls')).toBe('map[]\n');
	expect(run("docker info -f '{{.CgroupVersion}}'")).toContain(
		"can't evaluate field CgroupVersion in type system.info"
	);
	expect(run("docker info -f '{{.BridgeNfIptables}}'")).toBe('true\n');
});

test.each(['docker info', 'docker version'])('%s of the client 20.10.24 has the recorded JSON', (command) => {
	const record = loadRecordings(['help.jsonl']).find(
		({ client, cmd }) => client === '20.10.24' && cmd === `${command} --format '{{json .}}'`
	)!;
	const { stdout } = replay(record, Date.UTC(2026, 10, 20, 22), shellWords(record.cmd)!, { era: v20_10 });
	expect(stdout).toBe(record.stdout);
});

test("engine 28.2 reports all of a container's names, and which networks have IPv4", () => {
	const run = machine('28.2');
	const [{ NetworkSettings, Id }] = JSON.parse(run('docker inspect one')) as [
		{ Id: string; NetworkSettings: { Networks: Record<string, object> } }
	];
	expect(NetworkSettings.Networks['own']).toMatchObject({
		Aliases: null,
		GwPriority: 0,
		DNSNames: ['one', Id.slice(0, 12), 'host1']
	});
	const networks = JSON.parse(run('docker network inspect bridge own host')) as { EnableIPv4: boolean }[];
	expect(networks.map(({ EnableIPv4 }) => EnableIPv4)).toEqual([true, true, false]);
});
