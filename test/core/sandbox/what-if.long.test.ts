import { expect, test } from 'vitest';
import { sentenceOf } from '../../../src/app/playground/what-if/answer-text.ts';
import { takeSnapshot } from '../../../src/core/lesson/snapshot/snapshot.ts';
import { MISHAPS, type Consequence } from '../../../src/core/sandbox/answer.ts';
import { createRng } from '../../../src/core/sim/rng.ts';
import { whatIf } from '../../../src/languages/en/what-if.ts';
import { byTier } from '../../support/tiers.ts';
import { ask, hostOf, inContainer, sandbox, startDatabase } from './sandboxes.ts';

const said = (all: readonly Consequence[]): string[] => all.map((one) => sentenceOf(one, whatIf));

test('a database that leaves its rows behind comes first, whatever happens to its machine', () => {
	const box = sandbox(3, 0);
	const host = startDatabase(box);
	box.run('docker service create -q --name web --replicas 3 -p 8080:80 nginx');
	for (const mishap of MISHAPS)
		expect(said(ask(box, mishap, host))[0]).toBe(`\`db\` starts empty, and its 3 rows stay behind on \`${host}\`.`);
	const answer = ask(box, 'powerOff', host);
	expect(answer.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['quorum', 'moved', 'requests']));
	expect(said(answer).at(-1)).toMatch(/^Visitors get \d+ errors, over about \d+\ss/);
});

test('a pinned database waits for its machine, and has its rows after a reboot', () => {
	const box = sandbox(1, 2);
	startDatabase(box, '--constraint node.hostname==wrk1 -p 5432:5432');
	expect(said(ask(box, 'drain', 'wrk1'))).toEqual(['`db` stays down, because no other node fits it.']);
	expect(said(ask(box, 'reboot', 'wrk1'))).toEqual(['`db` starts again on `wrk1`.']);
	expect(said(ask(box, 'reboot', 'wrk2'))).toEqual(['`wrk2` has no tasks to move.']);
});

test('the last manager takes the quorum with it, and a drain needs one', () => {
	const box = sandbox(2, 1);
	box.run('docker service create -q --name agent --mode global alpine sleep 1d');
	box.run('docker run -d --name cron alpine sleep 1d', 'mgr2');
	expect(ask(box, 'powerOff', 'mgr2').map(({ kind }) => kind)).toEqual(['noQuorum', 'containers', 'global']);
	expect(said(ask(box, 'reboot', 'mgr2'))[0]).toMatch(/^The managers lose their quorum for about \d\d\ss/);
	box.fault('power off mgr2');
	box.wait(60);
	expect(said(ask(box, 'drain', 'wrk1'))).toEqual([expect.stringContaining('The swarm does not have a leader')]);
});

test("Redis loses the keys that it hasn't saved, which no volume shows", () => {
	const box = sandbox(3, 0);
	box.run('docker service create -q --name cache --mount src=cache,dst=/data redis');
	inContainer(box, 'cache', 'redis-cli mset a 1 b 2');
	const host = hostOf(box, 'cache');
	expect(said(ask(box, 'powerOff', host))[0]).toBe("`cache` loses the 2 keys that it hasn't saved.");
	expect(said(ask(box, 'drain', host))[0]).toBe(`\`cache\` starts empty, and its 2 keys stay behind on \`${host}\`.`);
});

const SEEDS = Array.from({ length: Number(process.env['SEEDS'] ?? byTier(8, 30)) }, (_, i) => i + 1);

test.each(SEEDS)('the answer is what happens when you then do it, in random sandbox %i', (seed) => {
	const rng = createRng(`what if ${seed}`);
	const pick = <T>(items: readonly T[]): T => items[rng.int(items.length)]!;
	const box = sandbox(pick([1, 2, 3, 3, 5]), pick([0, 1, 2, 3]));
	const names = box.world.machines.map(({ hostname }) => hostname);
	const placement = (): string =>
		pick(['', '', '--constraint node.role==manager', `--constraint node.hostname==${pick(names)}`]);
	const hasDatabase = pick([true, false]);
	if (hasDatabase) startDatabase(box, placement());
	box.run(`docker service create -q --name web ${placement()} --replicas ${pick([1, 2, 4])} -p 8080:80 nginx`);
	box.run(`docker service create -q --name job ${pick(['--mode global', '--replicas 3'])} alpine sleep 1d`);
	box.run('visitors 8080 --timeout 3s');
	box.wait(pick([5, 20]));
	const [machine, mishap] = [pick([hostOf(box, 'web'), hostOf(box, hasDatabase ? 'db' : 'job')]), pick(MISHAPS)];
	const answer = ask(box, mishap, machine);
	const told = <Kind extends Consequence['kind']>(kind: Kind) =>
		answer.filter((one): one is Consequence & { kind: Kind } => one.kind === kind);

	// Reading the answer takes a while.
	box.wait(pick([4, 9, 21]));
	const before = takeSnapshot(box.view);
	if (mishap === 'powerOff') box.fault(`power off ${machine}`);
	else if (mishap === 'reboot') box.world.terminal(machine).input('reboot\r');
	else box.run(`docker node update --availability drain ${machine}`);
	box.wait(240);
	const after = takeSnapshot(box.view);

	expect(told('noQuorum').length > 0).toBe(!after.swarm.quorum);
	for (const [name, { running, mode, on }] of Object.entries(after.services)) {
		if (mode === 'global') continue;
		const old = before.services[name]!;
		expect(told('short').find(({ service }) => service === name)?.has ?? old.running, name).toBe(running);
		const gained = names.filter((node) => (on[node] ?? 0) > (old.on[node] ?? 0));
		const moves = told('moved').find(({ services }) => services.includes(name));
		expect(moves?.nodes.filter((node) => node !== machine) ?? [], name).toEqual(gained);
	}
	if (after.services['db']?.running) {
		const hasRows = inContainer(box, 'db', 'psql -U postgres -Atc "select count(*) from t"').trim() === '3';
		expect(told('emptied').length).toBe(hasRows ? 0 : 1);
	}
	expect(told('silent').length > 0).toBe(after.visitors.failing);
	// The number depends on the moment, because a lost node is noticed by a missing heartbeat.
	const failed = after.visitors.failed - before.visitors.failed;
	for (const told8080 of told('requests'))
		expect(Math.abs(told8080.failed - failed)).toBeLessThanOrEqual(3 + failed / 2);
});
