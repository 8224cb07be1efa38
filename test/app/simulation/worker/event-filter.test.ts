import { describe, expect, it } from 'vitest';
import { EventFilter } from '../../../../src/app/simulation/worker/event-filter.ts';
import type { SeenEvent } from '../../../../src/core/view/cluster.ts';

let seq = 0;
const stamped = (event: object): SeenEvent => ({ t: 0, seq: ++seq, cause: 0, ...event }) as SeenEvent;
const sent = (id: number, isNoise = false): SeenEvent =>
	stamped({
		type: 'net.send',
		id,
		from: 'mgr1',
		to: 'mgr2',
		kind: 'A',
		what: 'append',
		latencyMs: 1,
		...(isNoise && { noise: true })
	});
const arrived = (id: number): SeenEvent => stamped({ type: 'net.recv', id, from: 'mgr1', to: 'mgr2' });
const timer = (where: string): SeenEvent => stamped({ type: 'raft.timer', where, left: 1, of: 10 });

describe('at high speed, the event filter', () => {
	it("keeps each manager's last timer", () => {
		const [early, other, late] = [timer('mgr1'), timer('mgr2'), timer('mgr1')];
		expect(new EventFilter().thin([early, other, late])).toEqual([other, late]);
	});

	it('drops heartbeats, but keeps all events of messages that have a payload', () => {
		const [heartbeat, append] = [sent(1, true), sent(2)];
		const [ofHeartbeat, ofAppend] = [arrived(1), arrived(2)];
		expect(new EventFilter().thin([heartbeat, append, ofHeartbeat, ofAppend])).toEqual([append, ofAppend]);
	});

	it('keeps the arrival of a heartbeat that was sent at low speed', () => {
		const collapse = new EventFilter();
		const heartbeat = sent(1, true);
		expect(collapse.passAll([heartbeat])).toEqual([heartbeat]);
		const end = arrived(1);
		expect(collapse.thin([end])).toEqual([end]);
		expect(collapse.thin([arrived(1)])).toEqual([]);
	});

	it('drops the arrival of a message from a previous world', () => {
		const collapse = new EventFilter();
		collapse.passAll([sent(1)]);
		collapse.clear();
		expect(collapse.thin([arrived(1)])).toEqual([]);
	});
});
