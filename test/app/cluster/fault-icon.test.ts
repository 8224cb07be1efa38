import { expect, it } from 'vitest';
import { faultIcon } from '../../../src/app/cluster/faults/fault-icon.ts';
import { machineActions } from '../../../src/app/cluster/faults/machine-actions.ts';
import { World } from '../../../src/common/eager-world.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../src/core/world/recording.ts';

it.each(['true', 'fault stop wrk1', 'fault power off wrk1'])('after %s, only power has the power icon', (line) => {
	const cluster = { machines: numberedMachines(1, 1), formed: false, network: DEFAULT_NETWORK };
	const world = new World({ version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
	world.terminal('mgr1').input(`${line}\r`);
	world.sim.runUntil(20_000);
	const actions = machineActions(world.view, 'wrk1');
	const power = actions.filter(({ fault }) => fault.startsWith('power '));
	expect(power).toHaveLength(1);
	expect(actions.filter(({ icon }) => icon === 'power')).toEqual(power);
	expect(actions.filter(({ fault }) => faultIcon(fault) === 'power')).toEqual(power);
});
