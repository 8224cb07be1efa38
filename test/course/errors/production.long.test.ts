// Plays the error index's fixes beside and on a production stack. A fix may only cost what its entry has announced.
import { afterAll, expect, test } from 'vitest';
import { cautionsFor } from '../../../src/core/lesson/errors/caution.ts';
import type { ErrorEntry } from '../../../src/core/lesson/errors/entry.ts';
import type { Action } from '../../../src/core/lesson/lesson-types.ts';
import { numberedMachines, type ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { errors as words } from '../../../src/languages/en/errors.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { byTier } from '../../support/tiers.ts';
import { commandsIn } from './printed.ts';
import { PRIVATE_IMAGE, ProductionStack, type Loss } from './production-stack.ts';
import { adviceOf, follow, type Advice } from './reader.ts';
import { ScriptedSwarm } from './scripted-swarm.ts';

const entries = readErrors('lessons', 'en');
const ADVICE = entries.flatMap(adviceOf);
const named = (start: string): Advice => ADVICE.find(({ name }) => name.startsWith(start))!;
const commandsOf = ({ steps }: Advice): string[] => steps.flatMap(({ actions }) => commandsIn(actions));
const counts = { beside: 0, on: 0, announced: 0 };

const cluster = (managers: number, workers: number): ClusterShape => ({
	machines: numberedMachines(managers, workers),
	formed: true,
	network: '192.168.1.'
});

/** The fixes that cost something, by the start of their name, with the words of the warning that says so. */
const ANNOUNCED: Readonly<Record<string, Partial<Record<Loss, string>>>> = {
	"cannot-remove-node: It's a worker": { settings: 'its labels', replicas: 'Services that are tied to this node stop' },
	'manager-cannot-leave': { replicas: 'a database stops' },
	"already-in-a-swarm: It's a worker": { replicas: 'a database stops' },
	'damaged-raft-log: Another': { settings: "deletes the node's labels" }
};

function expectAnnounced({ name, warning }: Advice, losses: Loss[]): void {
	const announced = Object.entries(ANNOUNCED).find(([start]) => name.startsWith(start))?.[1] ?? {};
	expect(losses, name).toEqual(Object.keys(announced));
	for (const phrase of Object.values(announced)) expect(warning).toContain(phrase);
	if (losses.length > 0) counts.announced++;
}

/** These examples are about creating the swarm, so no stack can be running yet. */
const WITHOUT_SWARM = ['advertise-address', 'live-restore'];
const exampleAdvice = (entry: ErrorEntry): Advice =>
	named(`${entry.id}: ${entry.cases.find(({ isExample }) => isExample)?.text ?? 'the example'}`);

test.each(entries.filter(({ id, example }) => example && !WITHOUT_SWARM.includes(id)))('beside: $id', (entry) => {
	const { start, setup, probe, fix, retry, works } = entry.example!;
	const stack = new ProductionStack(start.cluster, 'live', 'live.yaml');
	const formed = setup.findIndex((action) => action.type === 'command' && action.text.endsWith('swarm init')) + 1;
	for (const action of setup.slice(0, formed)) stack.play(action);
	stack.deploy();
	stack.failTwice();
	if (entry.id === 'insecure-registry') stack.run('wrk1', 'rm /etc/docker/daemon.json');
	// The examples wait for any failed task, and this stack already has some.
	for (const action of setup.slice(formed))
		stack.play(action.type === 'wait' && action.until ? { type: 'wait', ms: 25_000 } : action);
	stack.run(probe.node, probe.text);
	// Managers take a while to notice that a node has failed.
	if (entry.topic === 'nodes') stack.wait(60);
	const losses = stack.lossesFrom(() => {
		expect(fix.map((action) => stack.play(action)).filter(({ code }) => code !== 0)).toEqual([]);
		expect(stack.run(retry.node, retry.text)).toEqual({ code: 0, output: expect.stringContaining(works) });
	});
	expectAnnounced(exampleAdvice(entry), losses);
	counts.beside++;
});

function shop(managers = 1, workers = 0): ProductionStack {
	const stack = new ProductionStack(cluster(managers, workers), 'shop', 'compose.yaml');
	stack.deploy();
	stack.failTwice();
	return stack;
}

/** Puts the stack's names and values in place of the example's, as the page tells readers to. */
function withOwnNames(advice: Advice): Advice {
	const own = (action: Action): Action => {
		if (action.type === 'change')
			return { ...action, lines: action.lines.map((line) => line.replace('migrate', 'db')) };
		if (action.type !== 'command' || !/(?:^|&& )docker service /.test(action.text)) return action;
		const text = action.text
			.replace(/\b(?:web|api|old|proxy)(?= |$)/g, 'shop_web')
			.replace(/ db$/, ' shop_db')
			.replace(/--image \w\S+/, `--image ${PRIVATE_IMAGE}:1`)
			.replace(' --replicas 2', '')
			.replace('--user 1000', '--user root')
			.replace('POSTGRES_PASSWORD_FILE', 'OTHER_FILE')
			.replace(/(?<!pull) -q /, ' -d ');
		return { ...action, text };
	};
	return { ...advice, steps: advice.steps.map((step) => ({ ...step, actions: step.actions.map(own) })) };
}

function playOn(stack: ProductionStack, advice: Advice, own = 'mgr1', then: readonly string[] = []): void {
	const losses = stack.lossesFrom(() => {
		const { isComplete, transcript } = follow(withOwnNames(advice), stack, own, 'mgr1');
		expect(isComplete, transcript).toBe(true);
		stack.must(then);
	});
	expectAnnounced(advice, losses);
	counts.on++;
}

const UPDATES = ADVICE.filter(
	(advice) =>
		advice.name.endsWith('the example') && commandsOf(advice).some((text) => cautionsFor(text).includes('update'))
);

test('on a service: every update', () => {
	const stack = shop();
	expect(UPDATES.length).toBeGreaterThan(10);
	stack.must(['mgr1$ mkdir /srv/site; for name in backend small; do docker network create -d overlay $name; done']);
	for (const advice of UPDATES) {
		// Heed the caution above the command, unless the fix itself replaces the broken image.
		if (!commandsOf(advice).some((text) => text.includes('--image'))) stack.release('1');
		// A service with a port in host mode has one replica per node.
		if (advice.name.startsWith('port-allocated'))
			stack.must(['mgr1$ docker service scale -d shop_web=1', '# wait 15s']);
		playOn(stack, advice);
		// Deploying the file undoes the update.
		stack.release('1');
		stack.failTwice();
	}
});

const DEPLOY = 'mgr1$ docker stack deploy -d --with-registry-auth -c compose.yaml shop';
const edit = (script: string): string => `mgr1$ sed -i '${script}' compose.yaml`;

/** Gives the stack's own file the mistake of each entry that changes a stack file. */
const MISTAKES: Readonly<Record<string, string[]>> = {
	'additional-property': [edit('1i name: shop')],
	'value-type': [edit('s/replicas: 3/&\\n    depends_on:\\n      cache:\\n        condition: service_started/')],
	'yaml-syntax': [edit('s/.*web:1/    image: nginx\\n      hostname: shop/')],
	'compose-version': [edit('1i version: "2.4"')],
	'ignored-options': [
		edit('s/replicas: 3/&\\n    restart: always/; s/.*postgresql.data/&\\n    restart: on-failure/'),
		edit('s/image: .*web:1/image: nginx/; s/placement:/replicas: 1\\n      &/')
	],
	'invalid-name': [edit('s/^  web:/  web.example:/')],
	'secret-cannot-change': [edit('s/^volumes:/configs:\\n  menu:\\n    name: menu-v1\\n    file: compose.yaml\\n&/')],
	'dnsrr-with-ingress': [edit('s/replicas: 3/&\\n      endpoint_mode: dnsrr\\n    ports: ["80:80"]/')]
};

test('on the stack file: every change', () => {
	const changing = entries.filter(({ example }) =>
		example?.fix.some((action) => action.type === 'change' && action.path.endsWith('compose.yaml'))
	);
	expect(changing.map(({ id }) => id)).toEqual(Object.keys(MISTAKES));
	const stack = shop();
	stack.must([edit('s/:missing/:1/'), 'mgr1$ cp compose.yaml good.yaml']);
	for (const entry of changing) {
		stack.must(['mgr1$ cp good.yaml compose.yaml', ...MISTAKES[entry.id]!]);
		playOn(stack, exampleAdvice(entry), 'mgr1', [DEPLOY]);
	}
});

const DAMAGE_LOG = "systemctl stop docker; sed -i 's/^./#/' /var/lib/docker/swarm/raft/wal*/*; systemctl start docker";
const ALL_RUNNING = [edit('s/:missing/:1/'), DEPLOY, '# wait 30s'];

/** Cases, with the cause that makes them apply to the stack. `own` is the machine with the error. */
const CASES: readonly { name: string; size: [number, number]; own?: string; cause: string[]; then?: string[] }[] = [
	{
		name: 'name-taken: Compose',
		size: [1, 0],
		cause: [edit('s/:missing/:1/'), 'mgr1$ docker stack rm shop; sleep 20; docker compose -p shop up -d']
	},
	{
		name: 'name-taken: The stack',
		size: [1, 0],
		cause: [...ALL_RUNNING, 'mgr1$ docker service update -d --label-rm com.docker.stack.namespace shop_web']
	},
	{
		name: 'mode-change',
		size: [1, 2],
		cause: [
			...ALL_RUNNING,
			edit('s/replicas: 3/mode: global/; s/web:1/web:2/'),
			`mgr1$ docker pull -q nginx && docker tag nginx ${PRIVATE_IMAGE}:2 && docker push -q ${PRIVATE_IMAGE}:2`
		]
	},
	{ name: 'port-in-use', size: [1, 0], cause: [edit('s/replicas: 3/&\\n    ports: ["80:80"]/'), ...ALL_RUNNING] },
	{ name: "already-in-a-swarm: It's a worker", size: [1, 1], own: 'wrk1', cause: [] },
	{
		name: 'no-leader: The other managers are lost for good, and autolock is off',
		size: [2, 1],
		cause: ['# fault power off mgr2', '# wait 45s']
	},
	{
		name: "cannot-remove-node: It's a manager",
		size: [3, 1],
		own: 'mgr3',
		cause: ['# fault power off mgr3', '# wait 45s']
	},
	{
		name: "damaged-raft-log: It's the only manager, and you have a backup",
		size: [1, 1],
		cause: ['mgr1$ tar -czf swarm.bkp /var/lib/docker/swarm', `mgr1$ ${DAMAGE_LOG}`]
	},
	{
		name: "damaged-raft-log: It's the only manager, and you have no backup",
		size: [1, 0],
		cause: [`mgr1$ ${DAMAGE_LOG}`],
		then: ['mgr1$ docker node update --label-add db=true mgr1', ...ALL_RUNNING]
	}
];

test.each(CASES)('on the stack: $name', ({ name, size, own, cause, then }) => {
	const stack = shop(...size);
	stack.must(cause);
	playOn(stack, named(name), own, then);
});

test('on the stack: certificate-expired, for all managers', () => {
	const stack = new ProductionStack({ ...cluster(1, 0), formed: false }, 'shop', 'compose.yaml');
	stack.must(["mgr1$ timedatectl set-ntp false; date -s '100 days ago'; docker swarm init"]);
	stack.deploy();
	stack.failTwice();
	stack.must(['mgr1$ systemctl stop docker.socket docker; timedatectl set-ntp true; sleep 5; systemctl start docker']);
	playOn(stack, named('certificate-expired: All'));
	expect(stack.replicas()[1]).toBe(1);
});

test("checks stop the reader from replacing a service whose deploy has failed, or from erasing the stack's swarm", () => {
	const stack = shop();
	stack.must([edit('s/replicas: 3/mode: global/')]);
	for (const name of [
		'mode-change',
		'not-a-manager: It says',
		'advertise-address',
		"already-in-a-swarm: It's the only",
		'already-in-a-swarm: It says',
		'certificate-expired: All'
	])
		expect(follow(named(name), stack, 'mgr1', 'mgr1').hasActed, name).toBe(false);
});

test.each([
	['docker service rollback -d shop_web', 'replicas'],
	['docker service update -d --force shop_web', 'replicas'],
	['docker stack deploy -d -c compose.yaml store', 'a second database'],
	['docker service update -d --constraint-rm "node.labels.db == true" shop_db', 'settings'],
	['docker service update -d --mount-rm /var/lib/postgresql/data shop_db', 'rows']
])('notices the harm of %s', (command, loss) => {
	const stack = shop();
	expect(stack.lossesFrom(() => stack.must([`mgr1$ ${command}`]))).toContain(loss);
});

test('the cautions name what the reader has to heed in these tests', () => {
	expect(words.cautions.tasks).toContain('only finds a named volume on the same node');
	expect(words.cautions.update).toContain('If the last deploy failed, correct that too');
	expect(words.cautions.deploy).toMatch(/--with-registry-auth.*broken version/);
});

test.each([
	['max-replicas', '--replicas-max-per-node 1'],
	['host-port-in-use', '-p mode=host,published=80,target=80']
])('%s finishes an update of three replicas that was tried twice, whichever slot goes first', (id, limit) => {
	for (let seed = byTier(4, 1); seed <= byTier(5, 20); seed++) {
		const swarm = new ScriptedSwarm(cluster(1, 3), seed);
		const update = 'mgr1$ docker service update -d --image nginx:alpine web; sleep 30';
		swarm.script([
			`mgr1$ docker service create -d --name web --replicas 3 --constraint node.role==worker ${limit} --update-order start-first nginx; sleep 30`,
			update,
			update
		]);
		const [goBack, ...rest] = named(id).steps[0]!.actions;
		const running = (): string =>
			swarm.run('mgr1', "docker service ps web | awk '/Running +Running/ { print $1 }'").output;
		const before = running();
		swarm.play(goBack!);
		swarm.wait(10);
		expect(running(), 'going back replaces no task').toBe(before);
		for (const action of rest) swarm.play(action);
		swarm.wait(40);
		const { output } = swarm.run('mgr1', "docker service ps --format '{{.Image}} {{.CurrentState}}' web");
		expect(output.match(/nginx:alpine Running/g), `seed ${seed}\n${output}`).toHaveLength(3);
	}
});

afterAll(() => {
	console.log(`${counts.beside} fixes beside the stack and ${counts.on} on it; ${counts.announced} announce a loss`);
});
