// Tests how the Replicas diagram shows an application's stacks, health, volumes and visitors.
import { describe, expect, it } from 'vitest';
import { headlineAt } from '../../../src/app/simulation/session/headline.ts';
import { EventFilter } from '../../../src/app/simulation/worker/event-filter.ts';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { ClusterView, type SeenEvent } from '../../../src/core/view/cluster.ts';
import { explain } from '../../../src/languages/narration/explain.ts';
import { MAX_TICKS } from '../../../src/core/view/reducers/visitors.ts';
import { replicasView, type ReplicasViewModel } from '../../../src/core/view/replicas/replicas.ts';
import { byStack } from '../../../src/core/view/stacks.ts';
import { replicasText } from '../../../src/languages/narration/replicas-text.ts';
import { visitorsStrips } from '../../../src/core/view/requests/visitors.ts';
import { CLUSTER_TEXTS } from '../../../src/languages/narration/cluster-texts.ts';
import { Story } from './story.ts';

const shapeOf = (): 'worker' => 'worker';
const modelOf = ({ world }: Story): ReplicasViewModel => replicasView(world.view, shapeOf);
const tasksOf = (story: Story) => modelOf(story).nodeRows.flatMap(({ tasks }) => tasks);
const nodeOf = (story: Story, task: string): string =>
	tasksOf(story).find(({ name, state }) => name === task && state === 'running')!.node;
const volumesOf = (view: ClusterView): string[] =>
	replicasView(view, shapeOf).nodeRows.flatMap(({ volumes }) =>
		volumes.map(
			(one) => `${one.machine} ${one.kind} ${one.hasData ? 'filled' : 'hollow'}: ${CLUSTER_TEXTS.en.volumes.facts(one)}`
		)
	);
const leftBehind = (story: Story): string[] => story.lines().filter((line) => / started .*, and left \d+ /.test(line));

const ON_WORKERS = '--constraint node.role==worker';
const POSTGRES = '-e POSTGRES_PASSWORD=x postgres:16';
const TABLE = `psql -U postgres -c "create table notes (n int); insert into notes values (1), (2), (3)"`;

/** Starts the service `db` on one of two workers, and runs `command` in its container. */
function database(options: string, command: string): { story: Story; first: string; second: string } {
	const story = Story.swarm(1, 2).do('wrk1$ mkdir -p /srv/db', 1).do('wrk2$ mkdir -p /srv/db', 1);
	story.do(`docker service create -d --name db ${ON_WORKERS} ${options}`, 90);
	const first = nodeOf(story, 'db.1');
	story.do(`${first}$ docker exec $(docker ps -q) ${command}`, 5);
	return { story, first, second: first === 'wrk1' ? 'wrk2' : 'wrk1' };
}

describe('volumes', () => {
	it("say that they aren't shared if two nodes have data under one name", () => {
		const write = 'docker run --rm -v data:/data alpine sh -c "hostname > /data/name"';
		const story = Story.swarm(1, 1).do(write, 20);
		expect(volumesOf(story.world.view)).toEqual(['mgr1 named filled: 1 file, not in use']);
		story.do(`wrk1$ ${write}`, 20);
		expect(volumesOf(story.world.view)).toEqual(
			['mgr1', 'wrk1'].map((node) => `${node} named filled: not shared, 1 file, not in use`)
		);
	});

	it("show that a database's table has stayed on the node that lost power, and the explanation says why", () => {
		const { story, first, second } = database(`--mount src=data,dst=/var/lib/postgresql/data ${POSTGRES}`, TABLE);
		const before = story.world.sim.now;
		expect(volumesOf(story.world.view)).toEqual([`${first} named filled: 1 table with 3 rows`]);
		expect(leftBehind(story)).toEqual([]);
		story.do(`fault power off ${first}`, 120);
		expect(volumesOf(story.world.view).sort()).toEqual(
			[`${first} named filled: 1 table with 3 rows, not in use`, `${second} named hollow: new, no tables`].sort()
		);
		expect(leftBehind(story)).toHaveLength(1);
		expect(leftBehind(story)[0]).toMatch(
			new RegExp(`^db.1 started empty on ${second}, and left 3 rows on ${first} because .*${first}.* you cut the power`)
		);
		expect(story.lines('db.1 在', 'zh-CN').find((line) => line.includes('留在了'))).toContain(
			`db.1 在 ${second} 上用空数据卷启动了，原来的 3 行数据留在了 ${first} 上，因为`
		);

		// The headline must stay on the empty volume until the learner's next action, even though "db.1 is running" happens later.
		const { retained: kept } = story.world.sim.trace;
		expect(headlineAt(kept).event?.type).toBe('volume.empty');
		story.do('docker service scale -d db=0');
		expect(headlineAt(kept).event?.type).toBe('task.state');

		const past = new ClusterView();
		for (const event of kept) if (event.t < before) past.apply(event);
		expect(volumesOf(past)).toEqual([`${first} named filled: 1 table with 3 rows`]);
		expect(volumesOf(managerView(story.world.view, 'mgr1'))).toEqual([]);
	});

	it.each([
		['anonymous', POSTGRES, TABLE, '1 table with 3 rows', 'empty on SECOND, and left 3 rows in the old volume'],
		[
			'named',
			'--mount src=data,dst=/data redis:7 --appendonly yes',
			'redis-cli mset a 1 b 2',
			'2 keys',
			'empty on SECOND, and left 2 keys'
		],
		[
			'named',
			'--mount src=data,dst=/data/db mongo:7',
			`mongosh --eval 'db.notes.insertOne({n: 1})'`,
			'1 document',
			'empty on SECOND, and left 1 document'
		],
		[
			'named',
			'--mount src=site,dst=/usr/share/nginx/html nginx',
			'touch /usr/share/nginx/html/mine',
			'3 files',
			'empty on SECOND, and left 3 files'
		],
		[
			'bind',
			'--mount type=bind,src=/srv/db,dst=/data nginx',
			'touch /data/mine',
			'1 file',
			'with an empty /srv/db on SECOND, and left 1 file'
		]
	])('%s, with %s', (kind, options, command, content, empty) => {
		const { story, first, second } = database(options, command);
		expect(volumesOf(story.world.view)).toEqual([`${first} ${kind} filled: ${content}`]);
		story.do(`docker node update --availability drain ${first}`, 120);
		expect(volumesOf(story.world.view)).toContain(`${first} ${kind} filled: ${content}, not in use`);
		expect(leftBehind(story)).toHaveLength(1);
		expect(leftBehind(story)[0]).toContain(`started ${empty.replace('SECOND', second)} on ${first} because you ran`);
	});

	it("aren't blamed if the task finds its data again, or never had any", () => {
		const { story, first } = database('--mount src=site,dst=/usr/share/nginx/html nginx', 'true');
		expect(volumesOf(story.world.view)).toEqual([`${first} named hollow: new, 2 files from the image`]);
		story.do(`docker node update --availability drain ${first}`, 60);
		const second = nodeOf(story, 'db.1');
		story.do(`${second}$ touch /var/lib/docker/volumes/site/_data/mine`, 1);
		story.do('docker service update -d --force db', 60);
		// db.2 uses the volume on the first node, so no data should be reported as left behind.
		story.do(`docker node update --availability active ${first}`, 5).do('docker service scale -d db=2', 60);
		expect(nodeOf(story, 'db.2')).toBe(first);
		expect(leftBehind(story)).toEqual([]);
	});

	it('on an NFS server have the same data on each node', () => {
		const story = Story.swarm(1, 2)
			.do('apt-get update && apt-get install -y nfs-kernel-server', 60)
			.do(`mkdir -p /srv/share && echo '/srv/share *(rw,no_root_squash)' >> /etc/exports && exportfs -ra`, 5);
		const { address } = story.world.view.machine('mgr1');
		const nfs = `volume-opt=type=nfs,volume-opt=device=:/srv/share,volume-opt=o=addr=${address}`;
		story.do(`docker service create -d --name db ${ON_WORKERS} --mount src=share,dst=/data,${nfs} nginx`, 60);
		const first = nodeOf(story, 'db.1');
		story.do('touch /srv/share/mine', 1);
		expect(volumesOf(story.world.view)).toEqual([`${first} shared filled: NFS, 1 file`]);
		story.do(`docker node update --availability drain ${first}`, 60);
		expect(volumesOf(story.world.view)).toContain(`${nodeOf(story, 'db.1')} shared filled: NFS, 1 file`);
		expect(leftBehind(story)).toEqual([]);
	});

	it('reflect manual changes, including those to a database file', () => {
		const story = Story.swarm(1, 0).do('docker volume create data', 1);
		const shown = (): string[] => volumesOf(story.world.view);
		expect(shown()).toEqual(['mgr1 named hollow: new, no files, not in use']);
		for (const damaged of ['{', 'null', '{"databases": 7}', '{"databases": {"a": {"b": null}}}']) {
			story.do(`echo '${damaged}' > /var/lib/docker/volumes/data/_data/swarmlab.json`, 1);
			expect(shown(), damaged).toHaveLength(1);
		}
		story.do('rm /var/lib/docker/volumes/data/_data/*', 1);
		expect(shown()).toEqual(['mgr1 named hollow: no files, not in use']);
		story.do('docker volume rm data', 1);
		expect(shown()).toEqual([]);
	});
});

const BLOG = `cat > compose.yaml <<'END'
services:
  blog:
    image: wordpress:6
    ports: ["80:80"]
    environment: {WORDPRESS_DB_HOST: db, WORDPRESS_DB_USER: root, WORDPRESS_DB_PASSWORD: x, WORDPRESS_DB_NAME: blog}
    deploy: {placement: {constraints: [node.role == manager]}}
  db:
    image: mariadb:11
    environment: {MARIADB_ROOT_PASSWORD: x, MARIADB_DATABASE: blog}
    volumes: ["data:/var/lib/mysql"]
    deploy: {placement: {constraints: [node.role == worker]}}
volumes:
  data:
END
docker stack deploy -d -c compose.yaml site`;
const INSTALL =
	"curl -s -d 'weblog_title=Ours&user_name=ana&admin_password=pw&admin_password2=pw&admin_email=a@example.com' 'localhost/wp-admin/install.php?step=2'";

it("a blog is shown with its stack and posts, and missing posts are traced to the database's volume", () => {
	const story = Story.swarm(1, 2).do('docker service create -d --name solo nginx', 1).do(BLOG, 180).do(INSTALL, 10);
	const groups = byStack(modelOf(story).services).map(({ stack, services }) => [
		stack,
		services.map((one) => one.shortName).sort()
	]);
	expect(groups).toEqual([
		['', ['solo']],
		['site', ['blog', 'db']]
	]);
	const first = nodeOf(story, 'site_db.1');
	// WordPress's anonymous volume only holds its code, so it isn't shown.
	expect(volumesOf(story.world.view)).toEqual([`${first} named filled: 1 post`]);
	story.do('visitors / --every 5s --expect "Hello world"', 10).do(`fault power off ${first}`, 180);
	const [strip] = modelOf(story).visitors;
	expect(strip!.lastFailure!.failure.why).toBe('content');
	const chain = story.chain("A visitor's request");
	expect(chain[0]).toContain('cut the power');
	expect(chain.at(-2)).toMatch(/site_db\.1 started empty on \w+, and left 1 post/);

	const [en, zh] = [replicasText(modelOf(story), 'en'), replicasText(modelOf(story), 'zh-CN')];
	expect(en.sentence).toMatch(/The site stack has the services site_\w+ and site_\w+\./);
	expect(en.sentence).toContain(
		`The site_data volume on ${first}, which site_db.1 left behind, has 1 post, and isn't in use.`
	);
	expect(en.sentence).toMatch(/Visitors to \/\. Failing for .*: \d+ of \d+ requests failed/);
	expect(en.tables.flatMap(({ rows }) => rows.flatMap(({ cells }) => cells)).join()).toContain('contain "Hello world"');
	expect(en.tables.map(({ caption }) => caption)).toEqual(['Tasks', 'Nodes', 'Services', 'Volumes', 'Visitors to /']);
	expect(zh.sentence).toContain(
		`${first} 上的数据卷 site_data 里有 1 篇文章，site_db.1 没能带走这些数据，目前没有容器使用。`
	);
	expect(zh.tables.map(({ rows }) => rows.length)).toEqual(en.tables.map(({ rows }) => rows.length));

	// With a second stack, the short name "db" would be ambiguous.
	story.do('docker stack deploy -d -c <(sed s/80:80/81:80/ compose.yaml) test', 10);
	expect(modelOf(story).services.map(({ shortName }) => shortName)).toEqual(
		expect.arrayContaining(['site_db', 'test_db'])
	);
});

it('a task shows its health as text: starting, healthy, or unhealthy if a failed check stopped it', () => {
	const check = "--health-cmd 'test ! -e /sick' --health-interval 20s --health-retries 1 --restart-delay 1m";
	const story = Story.swarm(1, 0)
		.do('docker pull nginx', 60)
		.do(`docker service create -d --name web ${check} nginx`, 10);
	const said = (): string[] =>
		modelOf(story)
			.nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history])
			.filter(({ health }) => health !== '')
			.map((task) => CLUSTER_TEXTS.en.replicas.states(task, 0)[0]!);
	expect(said()).toEqual(['not healthy yet']);
	story.do('true', 20);
	expect(said()).toEqual(['healthy']);
	expect(replicasText(modelOf(story), 'en').tables[0]!.rows[0]!.cells[2]).toBe('Running (healthy)');
	story.do('docker exec $(docker ps -q) touch /sick', 30);
	expect(said()).toEqual(['stopped, unhealthy']);
	expect(story.world.sim.trace.retained.map((event) => explain(event, 'en'))).toContain(
		'web.1 on mgr1 failed its health check too often'
	);
});

describe('the strip of visitors', () => {
	function outage(): { story: Story; events: SeenEvent[] } {
		const story = Story.swarm(1, 0).do('docker service create -d --name web -p 80:80 nginx', 60);
		const events = [...story.world.sim.trace.retained];
		story.world.sim.trace.listen((event) => events.push(event));
		story.do('visitors 80', 20).do('docker service scale -d web=0', 20).do('docker service scale -d web=1', 20);
		return { story, events };
	}

	it('has every request, and the reason for those that failed', () => {
		const [strip] = modelOf(outage().story).visitors;
		const { ticks, counts, stretches } = strip!;
		expect(ticks.reduce((sum, { served }) => sum + served, 0)).toBe(counts.total - counts.failed);
		expect(ticks.reduce((sum, { failed }) => sum + failed, 0)).toBe(counts.failed);
		const reasons = stretches.map(({ failure }) => failure?.failure.why ?? 'served');
		expect([reasons[0], reasons.at(-1)]).toEqual(['served', 'served']);
		expect(reasons).toContain('no task');
		expect(CLUSTER_TEXTS.en.visitors.status(strip!).join('')).toBe(
			`Working again after ${counts.failed} of ${counts.total} requests failed`
		);
	});

	it('looks the same if the page only receives a sample of the successful requests', () => {
		const { story, events } = outage();
		const hurried = new ClusterView();
		for (const event of new EventFilter().thin(events)) hurried.apply(event);
		const look = (view: ClusterView): string[] =>
			visitorsStrips(view)[0]!.ticks.map(({ place, served, failed }) => `${place} ${served > 0} ${failed}`);
		expect(look(hurried)).toEqual(look(story.world.view));
	});

	it('keeps a bounded number of ticks, and disappears a minute after the visitors stop', () => {
		const { story } = outage();
		story.do('true', 60);
		expect(story.world.view.visitors.get('80')!.ticks).toHaveLength(MAX_TICKS);
		expect(modelOf(story).visitors[0]!.ticks.at(-1)!.place).toBe(MAX_TICKS - 1);
		expect(modelOf(story.do('visitors off', 30)).visitors).toMatchObject([{ state: 'stopped' }]);
		expect(modelOf(story.do('true', 40).do('true', 1)).visitors).toEqual([]);
	});
});
