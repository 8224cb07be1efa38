import { expect, it } from 'vitest';
import type { SeenEvent } from '../../../../src/core/view/cluster.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import { parseFault } from '../../../../src/core/world/fault.ts';
import { machineActions } from '../../../../src/app/cluster/faults/machine-actions.ts';

const MACHINES = ['mgr1', 'wrk1'];

function cluster(facts: { power?: 'on' | 'off'; paused?: boolean; daemon?: 'up' | 'down' }, cut = false): ClusterView {
	const view = new ClusterView();
	let seq = 0;
	const tell = (event: object): void => view.apply({ ...event, seq: ++seq, t: 0, cause: 0 } as SeenEvent);
	for (const where of MACHINES)
		tell({
			type: 'machine',
			where,
			address: '',
			power: 'on',
			paused: false,
			daemon: 'up',
			era: '28.2',
			...(where === 'mgr1' && facts)
		});
	if (cut) tell({ type: 'net.partition', sides: [['mgr1'], ['wrk1']] });
	return view;
}

it("offers a machine's possible faults, and a repair for each active one", () => {
	const words = (view: ClusterView) => machineActions(view, 'mgr1').map(({ key, textKey: word }) => `${key} ${word}`);
	expect(words(cluster({}))).toEqual(['S stop', 'P powerOff', 'Z pause', 'C partition', 'I offline']);
	expect(words(cluster({ daemon: 'down' }))).toEqual(['S start', 'P powerOff', 'Z pause', 'C partition', 'I offline']);
	expect(words(cluster({ power: 'off' }))).toEqual(['P powerOn', 'C partition', 'I offline']);
	expect(words(cluster({ paused: true }, true))).toEqual(['S stop', 'P powerOff', 'Z unpause', 'C heal', 'I offline']);
});

it.each([
	[{ daemon: 'down' }, 'start mgr1'],
	[{ power: 'off' }, 'power on mgr1'],
	[{ paused: true }, 'resume mgr1']
] as const)('repairs a machine with %j by typing "fault %s"', (facts, fault) => {
	expect(machineActions(cluster(facts), 'mgr1').filter(({ isRepair }) => isRepair)).toMatchObject([{ fault }]);
});

it('offers to repair a network that has a blocked port', () => {
	const view = cluster({});
	view.apply({ type: 'fault', text: 'block mgr1 2377', seq: 9, t: 0, cause: 0 });
	expect(machineActions(view, 'mgr1').map(({ key, textKey: word }) => `${key} ${word}`)).toContain('R heal');
	view.apply({ type: 'net.heal', seq: 10, t: 0, cause: 0 });
	expect(machineActions(view, 'mgr1').map(({ textKey: word }) => word)).not.toContain('heal');
});

it('the fault command accepts the fault of every menu row', () => {
	let counted = 0;
	for (const daemon of ['up', 'down'] as const) {
		for (const power of ['on', 'off'] as const) {
			for (const paused of [true, false]) {
				for (const cut of [true, false]) {
					for (const { fault } of machineActions(cluster({ daemon, power, paused }, cut), 'mgr1')) {
						expect(() => parseFault(fault, MACHINES, ''), fault).not.toThrow();
						counted++;
					}
				}
			}
		}
	}
	expect(counted).toBeGreaterThan(40);
});
