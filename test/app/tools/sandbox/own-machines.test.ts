import { expect, it } from 'vitest';
import { nextName, parseMemory, readMachine, readMachines } from '../../../../src/app/tools/sandbox/own-machines.ts';
import { numberedMachines, type MachineShape } from '../../../../src/core/world/cluster-shape.ts';

const GIB = 1024 ** 3;
const named = (name: string): MachineShape => ({ name, role: 'worker', host: 1 });

it('reads memory as people have it', () => {
	for (const text of ['4g', '4 GB', '4096M', '4,096 MB', ' 4Gi ', '４ＧＢ', '4194304 kB', '4294967296'])
		expect(parseMemory(text), text).toBe(4 * GIB);
	for (const text of ['7.6GiB', '7,6 GiB']) expect(parseMemory(text), text).toBe(Math.round(7.6 * GIB));
	for (const text of ['', '4', '4096', '0g', '-1g', '4 gallons', '999t'])
		expect(parseMemory(text), text).toBeUndefined();
});

it.each([
	['srv1 srv2 srv3', 'srv4'],
	['mgr1 wrk1 wrk2', 'wrk3'],
	['mgr1 mgr2 mgr3', 'wrk1'],
	['srv2 srv1', 'srv3'],
	['DB-09.dc1.example.com', 'DB-10.dc1.example.com'],
	['alpha beta', 'node3']
])('suggests a name after %s', (names, next) => {
	expect(nextName(names.split(' ').map(named))).toBe(next);
});

it.each([
	['Srv2.Example.com', undefined],
	['my_host', undefined],
	['SRV-1', 'taken'],
	['srv.1', 'similar'],
	['leader', 'reserved'],
	['browser', 'reserved'],
	['constructor', 'reserved'],
	['my server', 'characters'],
	['10.0.0.9', 'characters'],
	['srv.', 'characters'],
	['x'.repeat(65), 'length']
])('checks the name %s', (name, problem) => {
	expect(readMachine({ name, memory: '' }, named('other'), ['srv-1']).nameProblem).toBe(problem);
});

it('lets empty fields follow the row above, and changes nothing if all are empty', () => {
	const defaults = numberedMachines(1, 3);
	expect(readMachines(defaults, {}).map(({ shape }) => shape)).toStrictEqual(defaults);
	const own = readMachines(defaults, { mgr1: { name: 'srv1', memory: '4g' }, wrk2: { name: 'srv2', memory: '8g' } });
	expect(own.map(({ shape }) => `${shape.name} ${shape.memoryBytes! / GIB}`)).toEqual([
		'srv1 4',
		'srv3 4',
		'srv2 8',
		'srv4 8'
	]);
});
