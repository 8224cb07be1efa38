// Tests a lesson's generated HTTP traffic ("visitors") against a real local server.
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import type { RealSwarm } from '../../../src/cli/real/connect.ts';
import { RealVisitors } from '../../../src/cli/real/visitors.ts';
import type { TraceEvent } from '../../../src/core/trace-events.ts';
import { parseVisitorsArgs } from '../../../src/core/world/outside/visitors-args.ts';

test.each(['PORT/menu', 'http://shop.test:PORT/menu'])(
	'visitors of %s report the responses that they get',
	async (site) => {
		let answer = { status: 200, body: "Today's oolong" };
		const asked = new Set<string>();
		const server = createServer((request, response) => {
			asked.add(`${request.headers.host}${request.url}`);
			response.writeHead(answer.status).end(answer.body);
		}).listen(0, '127.0.0.1');
		await once(server, 'listening');
		const { port } = server.address() as AddressInfo;
		const events: TraceEvent[] = [];
		const visitors = new RealVisitors({
			sim: { now: 0 },
			view: { machines: new Map([['mgr1', { name: 'mgr1', address: '127.0.0.1', daemon: 'up', ports: [{ port }] }]]) },
			shell: (_: string, script: string) => ({ argv: ['bash', '-c', script] }),
			emit: (event: TraceEvent) => events.push(event)
		} as unknown as RealSwarm);
		const stop = (): void => visitors.follow({ type: 'off', site: undefined });
		onTestFinished(() => {
			stop();
			server.close();
		});
		const last = (visit: object): Promise<void> => expect.poll(() => events.at(-1)).toMatchObject(visit);

		visitors.follow(
			parseVisitorsArgs([site.replace('PORT', String(port)), '--every', '100ms', '--expect', "y's oolong"])
		);
		await last({ type: 'visit', via: 'mgr1', status: 200, tally: { failed: 0, isFailing: false } });
		expect([...asked]).toEqual([`${site.includes('shop') ? 'shop.test' : '127.0.0.1'}:${port}/menu`]);
		answer = { status: 200, body: 'Jasmine' };
		await last({ failure: { why: 'content' }, tally: { isFailing: true } });
		answer = { status: 500, body: "Today's oolong" };
		await last({ failure: { why: 'status', status: 500 } });
		answer = { status: 504, body: 'Gateway Timeout' };
		await last({ failure: { why: 'no route' } });
		server.close();
		await last({ failure: { why: 'closed', port } });
		stop();
		await last({ type: 'visitors', everyMs: 0 });
	}
);
