// Tests the meaning of lesson format 1. If a test here fails, lessons that people have written would change their meaning.
// Don't edit the expectation: leave format 1 as it is, and add a format (src/core/lesson/parse/format.ts). A new field only
// needs a new statement.
import { describe, expect, test } from 'vitest';
import { LessonPlay } from '../../src/cli/lessons/play.ts';
import { checksOf, predictionsOf, solutionOf, type Lesson } from '../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../src/core/lesson/parse/parse.ts';
import { programFacts } from '../../src/core/lesson/snapshot/programs.ts';
import { takeSnapshot } from '../../src/core/lesson/snapshot/snapshot.ts';

/** What a learner does in a step, and expressions that are true afterwards. */
type Row = readonly [id: string, solution: readonly string[], statements: readonly string[]];

const SWARM_MODE: readonly Row[] = [
	[
		'create',
		[
			'mgr1$ docker network create -d overlay --subnet 10.9.0.0/24 back',
			'mgr1$ echo x | docker secret create key -; echo x | docker config create settings -',
			'mgr1$ docker service create --name web --replicas 2 -p 80:80 --update-parallelism 2 --update-delay 3s --rollback-parallelism 4 --log-driver local nginx:alpine',
			'mgr1$ docker service create --name each --mode global -p mode=host,published=81,target=80 nginx:alpine',
			'mgr1$ docker service create -d --name waiting --network back --constraint node.hostname==none nginx:alpine',
			'mgr1$ docker service create -d --name broken --restart-condition none alpine false',
			'# wait 10s',
			'mgr1$ curl -s wrk1',
			'wrk1$ curl -s mgr1:99',
			'mgr1$ docker container ls -q; ls /etc/../tmp',
			'mgr1$ docker exec {{container web}} nslookup web'
		],
		[
			'time > before.time + 10.0 && time < before.time + 120.0',
			"machines.size() == 2 && machines.mgr1.up && machines.mgr1.swarm == 'active' && machines.mgr1.since == 0.0",
			'!machines.wrk1.firewall && machines.wrk1.closed == [] && machines.wrk1.exposed.size() == 4',
			'machines.wrk1.blocked == []',
			"machines.mgr1.manager && !machines.wrk1.manager && machines.wrk1.logDriver == 'json-file'",
			"machines.wrk1.containers == 2 && machines.wrk1.running.exists(name, name in ['web.1', 'web.2'])",
			"machines.wrk1.era == '28.2'",
			'machines.wrk1.ports == [80, 81] && machines.wrk1.hostPorts == [81]',
			"machines.wrk1.images.exists(image, image.startsWith('nginx:alpine'))",
			"swarm.active && swarm.nodes == 2 && swarm.managers == 1 && swarm.reachable == 1 && swarm.id != ''",
			"swarm.leader == 'mgr1' && swarm.quorum && swarm.term >= 1 && !swarm.autolock && swarm.unlockKey == ''",
			"swarm.workerToken.startsWith('SWMTKN-1-') && swarm.managerToken != swarm.workerToken",
			"nodes.mgr1.role == 'manager' && nodes.mgr1.leader && nodes.wrk1.role == 'worker' && !nodes.wrk1.leader",
			"nodes.wrk1.state == 'ready' && nodes.wrk1.availability == 'active' && nodes.wrk1.address == '10.0.0.2'",
			"services.web.image == 'nginx:alpine' && services.web.mode == 'replicated' && services.web.id != services.each.id",
			"services.web.desired == 2 && services.web.running == 2 && services.web.on == {'mgr1': 1, 'wrk1': 1}",
			"services.web.fewest == 0 && !has(before.services.web) && services.web.update == ''",
			"services.web.ports == [80] && services.web.publish == ['ingress'] && services.each.publish == ['host']",
			"services.each.targets['81'] == 80",
			'services.web.parallelism == 2 && services.web.delay == 3 && services.web.rollbackParallelism == 4',
			"services.web.logDriver == 'local' && services.each.logDriver == ''",
			"services.web.networks == [] && services.waiting.networks == ['back']",
			"services.each.mode == 'global' && services.each.desired == 2",
			"services.waiting.pending == 1 && services.waiting.on == {'mgr1': 0, 'wrk1': 0} && services.broken.failed == 1",
			"networks.back.subnet == '10.9.0.0/24' && 'ingress' in networks",
			"secrets == ['key'] && configs == ['settings']",
			"tasks.exists(t, t.name == 'web.2' && t.service == 'web' && t.slot == 2 && t.node in ['mgr1', 'wrk1'] && t.id.size() == 25)",
			"tasks.exists(t, t.image.startsWith('nginx:alpine') && t.running && t.created > before.time && t.since > t.created)",
			"tasks.exists(t, t.state == 'failed' && t.desired == 'shutdown' && t.error.contains('non-zero exit (1)') && !t.running)",
			"requests.exists(r, r.from == 'mgr1' && r.via == 'wrk1' && r.port == 80 && r.ok && r.status == 200 && r.replica)",
			"requests.exists(r, r.service == 'web' && r.task.startsWith('web.') && r.node in nodes && r.text == '<!DOCTYPE html>')",
			'requests.exists(r, r.port == 99 && !r.ok && r.status == 0 && r.time > before.time + 10.0)',
			"programs.exists(p, p.name == 'docker ps' && p.args == ['-q'] && p.machine == 'mgr1' && p.container == '' && p.docker)",
			"programs.exists(p, p.name == 'curl' && p.code == 7 && p.started > before.time && p.ended >= p.started)",
			"programs.exists(p, p.name == 'ls' && p.files.size() == 1 && p.files[0].endsWith('/tmp'))",
			"programs.exists(p, p.name == 'nslookup' && p.container.startsWith('web.'))",
			"commands.exists(c, c.machine == 'wrk1' && c.line == 'curl -s mgr1:99' && c.code == 7 && c.docker)",
			"commands[0].line.startsWith('docker network create')"
		]
	],
	[
		'only-this-step',
		['mgr1$ curl -s mgr1', '# fault power off wrk1', '# wait 1s'],
		[
			"requests.size() == 1 && commands.size() == 2 && !programs.exists(p, p.name == 'ls') && before.programs.size() == 0",
			// `running` reflects the actual containers, although the manager hasn't noticed the power cut yet.
			"nodes.wrk1.state == 'ready' && services.web.running == 1 && services.web.fewest == 1 && machines.wrk1.containers == 0",
			"tasks.exists(t, t.node == 'wrk1' && t.state == 'running' && !t.running)",
			'!machines.wrk1.powered && machines.mgr1.powered',
			'machines.wrk1.stops == [machines.wrk1.since] && machines.mgr1.stops == [] && before.machines.wrk1.stops == []',
			'!machines.wrk1.up && machines.wrk1.since > before.time && nodes.wrk1.since < before.time',
			'services.web.mostDown == 1 && clock >= time && machines.mgr1.node == nodes.mgr1.id',
			'before.services.web.running == 2 && before.machines.wrk1.up',
			// Lessons for 0.1.0 use this idiom to count a step's requests and commands.
			'requests.size() - before.requests.size() == 1 && commands.size() - before.commands.size() == 2',
			'before.requests.size() == 2 && requests.size() == 3 && commands.size() == 2',
			"requests[before.requests.size()].via == 'mgr1'",
			"before.commands.exists(c, c.code == 7) && commands.exists(c, c.line.startsWith('docker network create'))",
			"before['requests'].exists(r, !r.ok)"
		]
	],
	[
		'lock',
		['mgr1$ docker swarm update --autolock', 'mgr1$ docker node update --availability drain wrk1', '# wait 30s'],
		[
			"swarm.autolock && swarm.unlockKey.startsWith('SWMKEY-1-') && swarm.id == before.swarm.id",
			"nodes.wrk1.state == 'down' && nodes.wrk1.availability == 'drain' && nodes.wrk1.since > before.time",
			'services.web.running == 2 && services.web.fewest == 1 && requests.size() == 0',
			'before.requests.size() == 3'
		]
	],
	[
		'visitors',
		['mgr1$ visitors 80 --every 1s; visitors 99 --every 2s', '# wait 4500ms'],
		[
			"visitors.on && !before.visitors.on && visitors.served == 5 && visitors.failed == 3 && visitors.why == 'closed'",
			'visitors.failing && visitors.since >= before.time && visitors.since < before.time + 1.0 && requests.size() == 0',
			"visitors.at['80'].streak > 3.5 && visitors.at['80'].streak < 4.5 && visitors.streak == 0",
			"!visitors.at['80'].failing && visitors.at['80'].why == '' && visitors.at['99'].failed == 3"
		]
	],
	[
		'visitors-of-this-step',
		['mgr1$ visitors off 99', '# wait 2s'],
		["visitors.served == 2 && visitors.failed == 0 && !visitors.failing && !visitors.at['99'].on"]
	],
	[
		'files',
		[
			'# create a.yaml',
			'+services:',
			'+  a: { image: nginx }',
			'# change a.yaml',
			'-  a: { image: nginx }',
			'+  a: { image: "nginx:alpine" }',
			'mgr1$ docker stack deploy -d -c a.yaml a',
			"mgr1$ echo '[' > /tmp/b"
		],
		[
			"files['a.yaml'].data.services.a.image == 'nginx:alpine' && files['a.yaml'].valid && files['a.yaml'].deployed",
			"files['mgr1:/root/a.yaml'].text.startsWith('services:') && !('a.yaml' in before.files) && !('wrk1:a.yaml' in files)",
			"!files['/tmp/b'].valid && files['/tmp/b'].data == null && !files['/tmp/b'].deployed && files['/tmp/b'].since > before.time"
		]
	],
	[
		'settings',
		[
			'mgr1$ docker node update --label-add zone=a mgr1',
			'mgr1$ docker network create -d overlay --attachable --opt encrypted --opt com.docker.network.driver.mtu=1400 open; echo x | docker secret create pw -',
			'mgr1$ docker service create --name set -e A=b=c -l team=tea --hostname front --secret pw --mount src=pages,dst=/pages --constraint "node.labels.zone == a" --placement-pref spread=node.labels.rack --replicas-max-per-node 2 --reserve-cpu 0.25 --limit-memory 1G --health-cmd true --health-interval 1s --update-order start-first --update-failure-action rollback --update-monitor 6s --stop-grace-period 1m --stop-signal SIGINT --restart-condition on-failure --log-driver local --log-opt max-size=1m nginx:alpine'
		],
		[
			"nodes.mgr1.labels == {'zone': 'a'} && networks.open.attachable && networks.open.encrypted && !networks.open.internal",
			'machines.mgr1.installed && networks.open.mtu == 1400 && networks.ingress.mtu == 1500 && networks.ingress.ingress && !networks.open.ingress',
			"services.set.env == {'A': 'b=c'} && services.set.labels == {'team': 'tea'} && services.set.hostname == 'front'",
			"services.set.args == [] && swarm.secretTexts.pw.trim() == 'x' && !('pw' in before.swarm.secretTexts)",
			"services.set.secrets == ['pw'] && services.set.configs == [] && services.set.digest.startsWith('sha256:')",
			"services.set.mounts.exists(m, m.type == 'volume' && m.source == 'pages' && m.target == '/pages' && !m.shared)",
			"machines.mgr1.volumes.pages.kind == 'named' && machines.mgr1.volumes.pages.count == 0 && machines.mgr1.volumes.pages.unit == 'files'",
			"running('set').all(t, t.data.size() == 1 && t.data[0].unit == 'files' && t.data[0].count == 0) && !serves('set')",
			"services.set.constraints == ['node.labels.zone==a'] && services.set.spread == ['node.labels.rack'] && services.set.maxPerNode == 2",
			'services.set.reserved.cpus == 0.25 && services.set.reserved.memory == 0 && services.set.limit.memory == 1024',
			"services.set.healthcheck == 'true' && tasks.exists(t, t.service == 'set' && t.health == 'healthy')",
			"services.set.order == 'start-first' && services.set.onFailure == 'rollback' && services.set.monitor == 6",
			"services.set.grace == 60 && services.set.stopSignal == 'SIGINT' && services.set.maxAttempts == 0 && services.set.restart == 'on-failure'",
			"services.set.logOptions == {'max-size': '1m'} && services.set.stack == '' && services.a_a.stack == 'a'"
		]
	],
	[
		'background',
		['mgr1$ docker events > /dev/null &', '# wait 1s', 'mgr1$ docker node ls'],
		["machines.mgr1.programs == ['docker events'] && before.machines.mgr1.programs == []"]
	],
	[
		'stuck-update',
		['mgr1$ docker service update -d --reserve-cpu 99 set', '# wait 10s'],
		['services.set.outdated == 1 && services.set.running == 1 && before.services.set.outdated == 0']
	],
	['split', ['# fault partition mgr1 | wrk1'], ['swarm.split && !before.swarm.split']]
];

const CLASSIC_CLUSTER = `era: "1.12.3"
cluster: { classic: "1.2.5", machines: { boss: 1, node-1: { host: 2, tcp: 2375 } } }`;

const CLASSIC: readonly Row[] = [
	[
		'place',
		[
			'boss$ swarm create',
			'node-1$ swarm join --addr=10.0.0.2:2375 token://{{cluster-token}} &',
			'# wait 5s',
			'boss$ swarm manage -H tcp://0.0.0.0:4000 token://{{cluster-token}} &',
			'# wait 10s',
			'boss$ docker -H :4000 run -d --name one nginx',
			'boss$ docker -H :4000 run -d -e constraint:storage==ssd nginx'
		],
		[
			"classic.tokens == 1 && classic.registered == ['10.0.0.2:2375'] && classic.agents == ['node-1']",
			'classic.services.size() == 1 && !swarm.active',
			"classic.managers.all(a, a.endsWith(':4000') && classic.managers[a].machine == 'boss' && classic.managers[a].strategy == 'spread')",
			"classic.managers.exists(a, classic.managers[a].role == 'primary' && classic.managers[a].primary == '' && classic.managers[a].nodes == {'node-1': 'Healthy'})",
			"classic.placed.exists(p, p.name == 'one' && p.image == 'nginx' && p.node == 'node-1' && p.strategy == 'spread' && p.time > 15.0)",
			"classic.refused.exists(r, r.contains('storage==ssd'))",
			"classic.answers.exists(a, a.from == 'boss' && a.method == 'POST' && a.path.contains('/containers/create') && a.status == 201)"
		]
	],
	[
		'only-this-step',
		['boss$ docker -H :4000 run -d --name two nginx'],
		[
			'classic.placed.size() == 1 && classic.refused.size() == 0 && classic.answers.all(a, a.status < 500)',
			'classic.placed.size() == 2 && before.classic.placed.size() == 1 && classic.refused.size() == 0',
			'classic.refused.size() > 0 && classic.refused == before.classic.refused'
		]
	]
];

const fence = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```', ''].join('\n');

function lessonOf(settings: string, body: string): Lesson {
	const text = `---\nformat: 1\ntitle: A\nsummary: B\nsource: none\n${settings}\n---\n${body}`;
	return parseLesson(text, 'a', 'en', 'a/en.md', { chapter: '' });
}

/**
 * Builds a step with one goal per statement. Goals stay reached once true, so each also requires the final `sleep 0.0`, which
 * keeps it from passing halfway through the solution.
 */
function stepOf([id, solution, statements]: Row, machine: string): string {
	const isOver = `programs.exists(over, over.name == 'sleep' && over.args == ['0.0'])`;
	const checks = statements.map((one) => fence('check', 'goal: A', `that: ${JSON.stringify(`${isOver} && ${one}`)}`));
	return `## A {#${id}}\n${fence('solution', ...solution, `${machine}$ sleep 0.0`)}${checks.join('')}`;
}

/** Lists a snapshot's field names recursively, skipping map keys such as the names of machines and services. */
function fieldsOf(value: unknown, isMap = false): string[] {
	if (typeof value !== 'object' || value === null) return [];
	const maps = [
		'machines',
		'nodes',
		'services',
		'networks',
		'managers',
		'on',
		'at',
		'volumes',
		'env',
		'labels',
		'logOptions',
		'targets'
	];
	return Object.entries(value).flatMap(([name, inner]) =>
		isMap || Array.isArray(value) ? fieldsOf(inner) : [name, ...fieldsOf(inner, maps.includes(name))]
	);
}

describe('expressions', () => {
	const all = [...SWARM_MODE, ...CLASSIC].flatMap(([, , statements]) => statements);

	test.each([
		['swarm mode', 'cluster: { managers: 1, workers: 1 }', SWARM_MODE, 'mgr1'],
		['standalone Swarm', CLASSIC_CLUSTER, CLASSIC, 'boss']
	])('in %s', (name, settings, rows, machine) => {
		const play = new LessonPlay(lessonOf(settings, rows.map((row) => stepOf(row, machine)).join('')));
		const untrue = rows.flatMap(([, , statements], index) => {
			play.enter(index);
			play.attempt(play.runner.step.solutions[0]!);
			return statements.filter((_, i) => !play.runner.state.steps[index]!.checks[i]!.passed);
		});
		expect(untrue).toEqual([]);

		const { view } = play.world;
		const programs = [programFacts(view, { machine, container: '', argv: ['true'], cwd: '/' })];
		const fields = new Set(fieldsOf({ ...takeSnapshot(view), programs }));
		console.log(`${name}: ${rows.flatMap(([, , statements]) => statements).length} statements, ${fields.size} fields`);
		expect(fields.size).toBeGreaterThan(0);
		expect([...fields].filter((field) => !all.some((one) => new RegExp(`\\b${field}\\b`).test(one)))).toEqual([]);
	});

	test('`before` is the state when the step was first entered, and actions in other steps never count', () => {
		const step = (id: string, that: string): string =>
			`## A {#${id}}\n${fence('solution', 'mgr1$ true')}${fence('check', 'goal: A', `that: ${that}`)}`;
		const twice = 'commands.size() - before.commands.size() == 2 && time - before.time > 5.0';
		const play = new LessonPlay(lessonOf('cluster: { managers: 1 }', step('a', twice) + step('b', 'false')));
		const isDone = [0, 1, 0].map((index) => {
			play.enter(index);
			play.attempt(play.runner.step.solutions[0]!);
			play.attempt({ actions: [{ type: 'wait', ms: 3000 }] });
			return play.runner.state.steps[0]!.done;
		});
		expect(isDone).toEqual([false, false, true]);
	});
});

describe('settings and fences', () => {
	const machinesOf = ({ cluster }: Lesson): string[] =>
		cluster.machines.map(({ name, role, host }) => `${name} ${role} ${cluster.network}${host}`);

	test("a lesson's default settings stay the same", () => {
		const lesson = lessonOf('', '## A {#a}\n');
		expect(lesson).toMatchObject({ era: '28.2', minutes: 10, seed: 1, seedFixed: false, cluster: { formed: true } });
		expect(lesson.view[0]).toBe('replicas');
		expect(machinesOf(lesson)).toEqual([
			'mgr1 manager 10.0.0.1',
			'mgr2 manager 10.0.0.2',
			'mgr3 manager 10.0.0.3',
			'wrk1 worker 10.0.0.4',
			'wrk2 worker 10.0.0.5'
		]);
	});

	test('machines with custom names start outside any swarm', () => {
		const lesson = lessonOf('cluster: { machines: { a: 7, b: 9 }, network: "192.168.1.", seed: fixed }', '## A {#a}\n');
		expect(lesson).toMatchObject({ seed: 1, seedFixed: true, cluster: { formed: false } });
		expect(machinesOf(lesson)).toEqual(['a manager 192.168.1.7', 'b worker 192.168.1.9']);
	});

	test("a step's commands are its default solution, `reveal` counts from 1, and a goal times out after a minute", () => {
		const body = [
			'## A {#a}\n',
			fence('predict', 'ask: A', 'choices: [B, "[x] C => D"]', 'reveal: 1'),
			fence('console', 'mgr1$ telnet a 1', 'mgr1< quit', 'sample output'),
			fence('fault', 'stop leader'),
			fence('check', 'goal: A', 'that: swarm.quorum', 'progress: swarm.nodes of 5')
		];
		const step = lessonOf('', body.join('')).steps[0]!;
		expect(solutionOf(step)).toEqual([
			{ type: 'command', node: 'mgr1', text: 'telnet a 1', typed: ['quit'] },
			{ type: 'fault', text: 'stop leader' }
		]);
		expect(checksOf(step)).toMatchObject([{ withinMs: 60_000, progress: { reached: 'swarm.nodes', wanted: '5' } }]);
		expect(predictionsOf(step)).toMatchObject([
			{ id: 'predict', reveal: 0, afterMs: 0, choices: [{ right: false }, { right: true, because: 'D' }] }
		]);
	});
});
