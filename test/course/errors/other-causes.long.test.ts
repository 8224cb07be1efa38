// Tests that the error index's advice about nodes does no harm when the same message has a different cause.
import { afterAll, describe, expect, test } from 'vitest';
import type { ErrorEntry } from '../../../src/core/lesson/errors/entry.ts';
import { ErrorMatcher } from '../../../src/core/lesson/errors/matcher.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { BrokenSwarm, DAMAGES } from './broken-swarm.ts';
import { adviceOf, follow, type Advice } from './reader.ts';
import { ScriptedSwarm } from './scripted-swarm.ts';

const entries = readErrors('lessons', 'en');
const matcher = new ErrorMatcher(entries);
/** The advice that includes a safety check, which marks it as risky. advice.test.ts verifies that all other advice is harmless. */
const RISKY = entries
	.filter(({ topic }) => topic === 'joining' || topic === 'nodes')
	.flatMap(adviceOf)
	.filter(({ steps }) => steps.some(({ shows }) => shows !== undefined));
/** Examples whose fix applies unchanged to any swarm with the same error. */
const GENERAL_EXAMPLES = ['swarm-locked: the example'];
/** The one fix that gives up a swarm. Only the reader knows whether there's a backup, so no check can test that. */
const LAST_RESORT = "damaged-raft-log: It's the only manager, and you have no backup.";
const counts = { stopped: 0, played: 0 };

/** Returns an error entry and all entries reachable through its links, breadth first. */
function withLinks(start: ErrorEntry): ErrorEntry[] {
	const found = new Set([start]);
	for (const { cases } of found)
		for (const { see } of cases) if (see) found.add(entries.find(({ id }) => id === see.id)!);
	return [...found];
}

/** Repairs a swarm as a reader would: runs `docker node ls` on each broken machine, looks up the error, and follows the advice. */
function repair(swarm: BrokenSwarm): string {
	const tried = new Set<string>();
	let transcript = '';
	const tryNext = (own: string): boolean => {
		const { code, output } = swarm.run(own, 'docker node ls');
		const found = matcher.find(code === 0 ? 'x509: certificate has expired or is not yet valid' : output)[0];
		expect(found?.isQuoted, output).toBe(true);
		const state = swarm.run(own, "docker info | grep Swarm:; timedatectl | grep 'NTP service'").output;
		const manager = swarm.workingManagers()[0] ?? own;
		const isUsable = (advice: Advice): boolean =>
			advice.steps[0]!.shows !== undefined || GENERAL_EXAMPLES.includes(advice.name);
		return withLinks(found!.entry)
			.flatMap(adviceOf)
			.filter(isUsable)
			.some((advice) => {
				const key = `${own} ${state} ${advice.name}`;
				if (tried.has(key)) return false;
				const outcome = follow(advice, swarm, own, manager);
				if (outcome.hasActed) tried.add(key);
				if (outcome.hasActed) transcript += `\n## ${advice.name}\n${outcome.transcript}`;
				return outcome.hasActed;
			});
	};
	while (swarm.troubled().some(tryNext)) swarm.wait(60);
	return transcript;
}

describe.each(DAMAGES)('$name', (damage) => {
	const expectRepair = (swarm: BrokenSwarm, before: string): void => {
		const transcript = before + repair(swarm);
		expect(swarm.troubled(), transcript).toEqual([]);
		expect(swarm.workingManagers(), transcript).not.toEqual([]);
	};

	if (!damage.stops) test('its message leads to a fix', () => expectRepair(new BrokenSwarm(damage), ''));

	test('advice for other causes stops the reader, or does no harm', () => {
		let swarm = new BrokenSwarm(damage);
		const working = swarm.workingManagers();
		// Only try the first manager, the last manager and the last machine. The other managers are in the same state as one of those.
		const managers = swarm.machines.filter((name) => name.startsWith('mgr'));
		for (const own of new Set([managers[0]!, managers.at(-1)!, swarm.machines.at(-1)!])) {
			for (const advice of RISKY) {
				const manager = working.find((name) => name !== own) ?? managers.find((name) => name !== own) ?? own;
				const { hasActed, transcript } = follow(advice, swarm, own, manager);
				counts[hasActed ? 'played' : 'stopped']++;
				if (!hasActed) continue;
				swarm.wait(60);
				const story = `## ${advice.name}\n${transcript}`;
				if (advice.name === LAST_RESORT) {
					expect(damage.name, story).toContain('the only manager has a damaged log');
					expect(swarm.run(own, 'ls /root/swarm-old-*/raft/wal*').output, story).toContain('.wal');
				} else if (working.length > 0) expect(swarm.workingManagers(), story).not.toEqual([]);
				// Only expect a full repair after advice for a manager. A worker that has left would first have to be removed by hand.
				else if (!damage.stops && managers.includes(own)) expectRepair(swarm, story);
				else expect(swarm.run(managers[0]!, 'ls /var/lib/docker/swarm/raft/wal*').output, story).toContain('.wal');
				if (damage.stops && advice.name !== LAST_RESORT) expect(story).not.toMatch(/\$ docker swarm (init|leave)/);
				swarm = new BrokenSwarm(damage);
			}
		}
	});
});

test("with autolock, a lost manager's own backup restores the quorum, as no-leader says", () => {
	const folder = '/var/lib/docker/swarm';
	const damage = [
		`mgr2$ cp -a ${folder} /root/backup`,
		...['mgr2', 'mgr3'].map((name) => `${name}$ systemctl stop docker.socket docker; rm -r ${folder}`)
	].join('\n');
	const swarm = new BrokenSwarm({ name: '', managers: 3, autolock: true, lost: ['mgr3'], damage });
	expect(swarm.workingManagers()).toEqual([]);
	swarm.run('mgr2', `cp -a /root/backup ${folder}; systemctl start docker`);
	expect(repair(swarm)).toContain('docker swarm unlock');
	expect(swarm.workingManagers()).toEqual(['mgr1', 'mgr2']);
});

/** Returns a swarm that was created while its only manager had the wrong time, and a machine that can't join it. */
function withWrongClock(date: string): { swarm: ScriptedSwarm; join: () => number; restart: () => string } {
	const swarm = new ScriptedSwarm({ machines: numberedMachines(1, 1), formed: false, network: '192.168.1.' }, 1);
	swarm.run('mgr1', `timedatectl set-ntp false; date -s '${date}'; docker swarm init`);
	const join = (): number => swarm.run('wrk1', 'docker swarm join --token {{worker-token}} mgr1:2377').code;
	const restart = (): string => swarm.run('mgr1', 'systemctl restart docker; sleep 60; docker info').output;
	expect(join()).toBe(1);
	const [newcomer] = adviceOf(entries.find(({ id }) => id === 'clocks-differ')!);
	expect(follow(newcomer!, swarm, 'wrk1', 'mgr1').hasActed).toBe(false);
	return { swarm, join, restart };
}

test("a manager whose clock is ahead has to wait for its certificates' dates, as clocks-differ says", () => {
	const { swarm, join, restart } = withWrongClock('+15 minutes');
	swarm.run('mgr1', 'timedatectl set-ntp true; sleep 30; docker swarm ca --rotate -q');
	expect(restart()).toContain('Swarm: error');
	swarm.run('mgr1', "timedatectl set-ntp false; date -s '+15 minutes'");
	expect(restart()).toContain('Swarm: active');
	swarm.wait(15 * 60);
	swarm.run('mgr1', 'timedatectl set-ntp true; sleep 30');
	expect([join(), restart()]).toEqual([0, expect.stringContaining('Swarm: active')]);
});

test.each(['still wrong', 'corrected too early'])(
	'a manager whose clock is far behind and %s needs longer certificates',
	(clock) => {
		const { swarm, join, restart } = withWrongClock('100 days ago');
		if (clock !== 'still wrong')
			swarm.run('mgr1', "timedatectl set-ntp true; sleep 60; timedatectl set-ntp false; date -s '100 days ago'");
		swarm.run('mgr1', 'docker swarm ca --rotate -q --cert-expiry 8760h; timedatectl set-ntp true; sleep 30');
		expect([join(), restart()]).toEqual([0, expect.stringContaining('Swarm: active')]);
	}
);

test('no-leader lists all of five managers', () => {
	const swarm = new BrokenSwarm({ name: '', managers: 5, lost: ['mgr3', 'mgr4', 'mgr5'] });
	const { first } = entries.find(({ id }) => id === 'no-leader')!;
	expect(swarm.run('mgr1', first.text).output.match(/:2377/g)).toHaveLength(5);
});

const stackFile = (mode: string): string =>
	`echo 'services: { web: { image: nginx, deploy: { mode: ${mode} } } }' > compose.yaml`;
const DEPLOY = 'docker stack deploy -d -c compose.yaml shop';

test.each([
	['port-in-use', 'the port leads elsewhere', 'docker service create -d --name old -p 80:8080 -p 9000:80 nginx'],
	['network-scope', 'a stopped container needs it', 'docker network create proxy; docker create --network proxy nginx'],
	['mode-change', 'a global service was scaled', `${stackFile('global')}; ${DEPLOY}`],
	[
		'mode-change',
		"the file can't be deployed",
		`${stackFile('replicated')}; ${DEPLOY}; ${stackFile('global, replica: 1')}`
	],
	[
		'mode-change',
		'only another service is global',
		`echo 'services: { web: { image: nginx }, zabbix: { image: nginx, deploy: { mode: global } } }' > compose.yaml; ${DEPLOY}`
	],
	[
		'port-in-use',
		'a service with a longer name has it',
		'docker service create -d --name old -p 90:80 nginx; docker service create -d --name older -p 80:80 nginx'
	]
])('a check of %s stops the reader if %s', (id, _, setup) => {
	const swarm = new BrokenSwarm({ name: '', managers: 1 });
	expect(swarm.run('mgr1', setup).code).toBe(0);
	const [advice] = adviceOf(entries.find((entry) => entry.id === id)!);
	expect(follow(advice!, swarm, 'mgr1', 'mgr1')).toMatchObject({ hasActed: false });
});

afterAll(() => {
	console.log(
		`${RISKY.length} risky fixes on ${DAMAGES.length} swarms: ${counts.stopped} stopped by a check, ${counts.played} played`
	);
	expect(RISKY.length).toBeGreaterThan(0);
});
