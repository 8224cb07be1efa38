import { expect, test } from 'vitest';
import { suggestedAddresses } from '../../../../src/app/panes/browser/address.ts';
import { visitorsOf } from '../../../../src/app/course/lesson/incident/debrief-data.ts';
import { appView } from '../../../../src/core/view/app/app.ts';
import { incidentView } from '../../../../src/core/view/perspectives/incident-view.ts';
import { visitorsStrips } from '../../../../src/core/view/requests/visitors.ts';
import { NO_SUBJECT } from '../../../../src/core/view/subject.ts';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';
import { Story } from '../../../core/view/story.ts';
import { watchScreen } from '../../../course/checkers/screen.ts';

function withWeb() {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 -p 80:80 nginx');
	const read = watchScreen(story.world);
	const after = (line: string, seconds = 3): string => {
		story.do(line, seconds);
		return read().line;
	};
	return { world: story.world, after };
}

test('a request stays in the explanation line during read-only commands, until the learner does something else', () => {
	const { after } = withWeb();
	const line = after('curl mgr1/nope');
	expect(line).toMatch(/^web\.\d on \w+ answered your request to mgr1 with status 404$/);
	expect(after('docker service ps web | grep Running')).toBe(line);
	expect(after('curl mrg1')).toBe('');
	expect(after('curl mgr1:81')).toBe('Your request to mgr1:81 failed because port 81 was closed on mgr1');
	expect(after('fault power off wrk1')).toBe('You cut the power to wrk1');
});

test("what a command does decides whether it replaces a request, and not how it's spelled", () => {
	const { after } = withWeb();
	after(`echo 'docker exec $(docker ps -q) curl nosuch' > probe.sh`);
	const line = after('curl mgr1/nope');
	for (const reading of [
		'docker service ls -q | xargs docker service ps',
		'for n in mgr1 wrk1; do ssh $n docker ps; done',
		`docker node ls | awk '{ print $1 }' > nodes.txt`,
		'docker swarm join-token worker; date'
	])
		expect(after(reading), reading).toBe(line);
	expect(after('ls $(ssh wrk1 iptables -A INPUT -p tcp --dport 81 -j DROP)')).not.toBe(line);
	expect(after('sh probe.sh')).toMatch(/^The request from web\.\d to nosuch failed/);
});

test('a request to nowhere replaces the previous one at once', () => {
	const { after } = withWeb();
	after('curl mgr1');
	expect(after('curl 172.17.0.99', 0.5)).toContain('172.17.0.99');
});

test("the visitors' recovery doesn't hide a task that still fits nowhere", () => {
	const { after } = withWeb();
	after('docker service scale -d web=0; visitors 80', 20);
	expect(after('docker service update -d --replicas 3 --replicas-max-per-node 1 web', 60)).toMatch(/web\.3/);
	after('docker service scale -d web=0', 20);
	expect(after('docker service scale -d web=2', 60)).toMatch(/succeed now/);
});

test('names the firewall that stops a plain connection', () => {
	const { after } = withWeb();
	expect(after('nc -z wrk1 80')).toMatch(/^Your connection to wrk1:80 reached web\.\d/);
	expect(after('wrk1$ iptables -I DOCKER-USER -p tcp --dport 80 -j DROP')).toBe('');
	expect(after('nc -z -w 2 wrk1 80')).toBe(
		'Your connection to wrk1:80 failed because the firewall on wrk1 (DOCKER-USER) drops port 80'
	);
});

test.each(['echo a > b; CMD', 'docker node ls && CMD && docker service ls', 'CMD; sleep 1; docker ps', 'false || CMD'])(
	'names the relevant command in: %s',
	(line) => {
		const command = 'docker service scale -d web=3';
		expect(withWeb().after(line.replace('CMD', command), 15)).toContain(`because you ran ${command} on mgr1`);
	}
);

test("a health check's request isn't attributed to the learner", () => {
	const { after } = withWeb();
	expect(after('docker run -d --name own --health-cmd "curl localhost" --health-interval 1s nginx', 9)).toMatch(
		/^Container own started/
	);
	expect(after('docker exec own curl nosuch')).toBe(
		"The request from own to nosuch failed because own couldn't resolve nosuch"
	);
});

test("an incident's strip says that only some visitors fail, but not why", () => {
	const { after, world } = withWeb();
	after('docker exec $(docker ps -q) rm /usr/share/nginx/html/index.html');
	expect(after('visitors 80', 10)).toMatch(/^web\.\d answered a visitor's request to port 80 with status 40\d$/);
	const [strip] = visitorsStrips(incidentView(world.view));
	const { failure } = appView(incidentView(world.view)).links.find(({ isFailing }) => isFailing)!;
	const counts = { failed: failure!.count, total: failure!.total };
	expect([strip!.counts, ...visitorsOf(world.view)]).toMatchObject([counts, counts]);
	expect(CLUSTER_TEXTS.en.visitors.reason(strip!.lastFailure!.failure)).toMatch(/^port 80 answered with status/);
	expect(CLUSTER_TEXTS.en.visitors.sentence(strip!)).toMatch(
		/^Visitors to port 80\. Failing now and then: \d+ of 20 requests failed\.$/
	);
});

test('the browser suggests the visited port first, and no database', () => {
	const { after, world } = withWeb();
	after('docker service create -d -p 70:6379 redis; docker service create -d -p 90:80 nginx; visitors 90', 30);
	expect(suggestedAddresses(world.view)).toEqual(['mgr1:90', 'mgr1', 'wrk1:90', 'wrk1']);
});

test("a service without tasks is given as the reason, both for the learner's requests and for visitors", () => {
	const { after } = withWeb();
	after('docker service scale -d web=0', 20);
	expect(after('curl mgr1')).toBe('Your request to mgr1 failed because web had no running task');
	expect(after('visitors 80')).toBe("A visitor's request to port 80 failed because web had no running task");
});

test("a refused deploy isn't reported as the network that it created", () => {
	const file = `echo 'services: {a: {image: nginx, ports: ["80:80"]}}' > a.yaml`;
	const { after } = withWeb();
	after(file);
	expect(after('docker stack deploy -c a.yaml a')).toMatch(/^docker stack deploy .* failed on mgr1/);
});

test("a wrong page isn't blamed on the service that used to have the port", () => {
	const { after } = withWeb();
	after('visitors 80 --expect nginx');
	after('docker service rm web');
	expect(after('docker service create -d --name other -p 80:80 traefik/whoami', 40)).toMatch(/page from other\.1/);
});

test("a repaired task's start isn't attributed to the command with the typo", () => {
	const story = Story.swarm(3, 2).do('docker service create -d --name agent --mode global reddis', 3);
	const { line } = watchScreen(story.do('docker service update -d --image redis agent', 60).world)();
	expect(line).toMatch(/^agent is running/);
	expect(line).not.toContain('reddis');
});

test.each(['', '-d'])("a container's exit isn't attributed to docker run %s", (flags) => {
	const { after } = withWeb();
	expect(after(`docker run ${flags} --name lb haproxy`, 30)).toBe('Container lb exited on mgr1 with code 1');
	expect(after('docker run -d --name own nginx; docker stop own', 30)).toContain('because you ran docker stop own');
});

test('only says that visitors have stopped if the learner stopped them', () => {
	const { after, world } = withWeb();
	after('visitors 80');
	expect(after('visitors off')).toMatch(/^Visitors stopped/);
	const { trace } = world.sim;
	trace.because(0, () => trace.emit({ type: 'visitors', site: '80', everyMs: 0 }));
	expect(after('ls')).toBe('');
});

test("a rejected certificate is given as the reason for a failure, and a password prompt isn't a failure", () => {
	const { after, world } = withWeb();
	const labels = [
		'routers.web.rule=PathPrefix(`/`)',
		'routers.web.tls=true',
		'routers.web.middlewares=login',
		'middlewares.login.basicauth.users=ops:{SHA}W6ph5Mm5Pz8GgiULbPgzG37mj9g=',
		'services.web.loadbalancer.server.port=80'
	];
	after(`docker service update -d ${labels.map((label) => `--label-add 'traefik.http.${label}'`).join(' ')} web`);
	const socket = '--mount type=bind,src=/var/run/docker.sock,dst=/var/run/docker.sock --constraint node.role==manager';
	after(
		`docker service create -d --name proxy -p 443:443 ${socket} traefik:v3.7 --providers.swarm --entrypoints.tls.address=:443`,
		60
	);
	const failures = (): unknown[] =>
		appView(world.view).links.flatMap((link) => (link.isFailing ? link.failure?.why : []));
	expect(after('curl https://wrk1')).toBe(
		"Your request to wrk1 failed because the client didn't accept the certificate from proxy.1"
	);
	expect(failures()).toEqual(['certificate']);
	expect(after('curl -k https://wrk1')).toContain('with status 401');
	expect(failures()).toEqual([]);
});

test('an election stays in the explanation line while the nodes report to the new leader', () => {
	const story = Story.swarm(3, 2);
	const read = watchScreen(story.world);
	story.do('fault power off mgr1', 0);
	const lines = Array.from({ length: 45 }, () => (story.do('mgr2$ docker node ls', 1), read().line));
	const afterElection = lines.slice(lines.findIndex((line) => line.includes('became leader')));
	console.log(`${afterElection.length} seconds after the election`);
	expect(afterElection.length).toBeGreaterThan(15);
	expect(afterElection.filter((line) => !/^mgr\d became leader|mgr1.* Down/.test(line))).toEqual([]);
});

test('the line is about the subject, says that a command was refused, and ends with its step', () => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --constraint node.labels.a==b nginx');
	const read = watchScreen(story.world, () => ({ ...NO_SUBJECT, services: ['web'] }));
	story.do('docker service create -d --name api --constraint node.labels.c==d nginx', 20);
	expect(read().line).not.toContain('api.1');
	story.do('docker service update --replicas 2 --mount-rm /nowhere --secret-add nosuch web; docker node rm mgr1');
	expect(read().line).toMatch(/failed on mgr1 with exit code 1/);
	story.do('docker node update --label-add a=b wrk1', 20);
	expect(read().line).toContain('web.1');
	story.world.sim.trace.emit({ type: 'lesson.step', lesson: 'own', step: 'next', number: 2 });
	expect(read().line).toBe('');
});

test("a task that returns to its own volume isn't said to have left its data behind", () => {
	const story = Story.swarm(1, 1).do(
		'docker service create -d --name db --constraint node.hostname==mgr1 --mount src=data,dst=/data redis redis-server --appendonly yes'
	);
	const read = watchScreen(story.world);
	story.do('docker exec $(docker ps -q) redis-cli set a b');
	story.do('docker service update -d --constraint-rm node.hostname==mgr1 --constraint-add node.hostname==wrk1 db', 30);
	expect(read().event?.type).toBe('volume.empty');
	story.do('fault power off wrk1', 40).do('fault power on wrk1', 60);
	expect(story.world.sim.trace.retained.filter(({ type }) => type === 'volume.empty')).toHaveLength(2);
	expect(read().event?.type).not.toBe('volume.empty');
});
