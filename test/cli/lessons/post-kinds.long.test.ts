// Tests `swarmlab lesson from` with patterns from real blog posts that are hard to convert.
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { swarmlab } from '../swarmlab.ts';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-post-kinds-'));
writeFileSync(join(root, 'beside.yml'), 'services: { web: { image: nginx } }');
writeFileSync(
	join(root, 'locked.yml'),
	'services: { web: { image: nginx, secrets: [key] } }\nsecrets: { key: { file: password.txt } }'
);
afterAll(() => rmSync(root, { recursive: true }));

/** Converts a post, and returns the command's output together with the generated lesson. */
async function convert(text: string): Promise<string> {
	const out = mkdtempSync(join(root, 'a-'));
	writeFileSync(`${out}.md`, text);
	const { code, stdout, stderr } = await swarmlab('lesson', 'from', `${out}.md`, '--out', out, '--seeds', '1');
	expect(code, stderr).toBe(0);
	return stdout + readFileSync(join(out, 'en.md'), 'utf8');
}

type Case = [name: string, has: RegExp, lacks: RegExp];

it.each<Case>([
	['docker-compose-hyphen', /mgr1\$ curl localhost:8088/, /fails|only shown/],
	[
		'goal-from-failed-command',
		/:21: the lesson runs `docker service rm trial`[^]*port '8088' is already in use/,
		/in networks/
	],
	['install-step', /```text\n(?:sudo .*\n){4}```\n\n.*Docker is already installed/, /\$ sudo/],
	['machines-in-sample-output', /on oak, ash, elm\.[^]*swarm.nodes == 3/, /wrk1/],
	['output-run-as-command', /:12: .* what Docker prints[^]*## Grow[^]*wrk1\$ docker swarm join/, /wrk\d\$[^]*## Grow/],
	['steps-with-nothing-to-do', /2 steps[^]*several hosts\.\n\n## Do it[^]*Sundays/, /## (?:Plan|Follow)/],
	['title-and-summary', /:3: badges[^]*summary: We run one web server on a swarm\./, /Licence/],
	['typographic-dashes', /:6: .*dashes[^]*gallery.running == 2/, /only shown/],
	['unfenced-commands', /3 commands[^]*kiosk.running == 1[^]*kiosk.running == 3/, /^- docker/m],
	['wrong-machine', /:14: .* fails on wrk1[^]*wrk1\$ docker service ls/, /tried/]
])('%s.md has the outcome that it describes', async (name, has, lacks) => {
	const result = await convert(readFileSync(`test/real/field/posts/${name}.md`, 'utf8'));
	expect(result).toMatch(has);
	expect(result).not.toMatch(lacks);
});

const WEB = 'docker service create -d --name web nginx';
const JOIN = 'docker swarm join --token <token> <ip>:2377';

it.each<Case>([
	[`${WEB}\ndocker service scale <SERVICE-ID>=<N>`, /:4: with its blanks[^]*web.running == 3/, /only shown/],
	[`${WEB}\n${WEB}:alpine`, /\$ docker service rm web[^]*\$ .*nginx:alpine/, /only shown/],
	[`${JOIN}\ndocker node promote your_node_id`, /\$ docker node promote wrk1/, /your-node/],
	[
		`${JOIN}\ndocker swarm leave\ndocker node rm <node>`,
		/wrk1\$ docker swarm leave[^]*\$ docker node rm wrk1/,
		/fails/
	],
	[`docker swarm leave --force\n${WEB}`, /:3: .* would end the swarm[^]*web.running == 1/, /\$ docker swarm leave/],
	['docker service create -d --name myapp myapp:1', /:3: .*stand-in[^]*--name myapp acme\/myapp:1/, /no goal/],
	[
		'docker service create -d --name web --secret key --network net nginx',
		/\$ echo example[^]*\$ docker network create/,
		/only shown/
	],
	['docker stack deploy -c beside.yml shop', /:3: .* the post's folder[^]*shop_web.running == 1/, /only shown/],
	['docker service create -d nginx\ndocker service ps sad_bell', /--name sad_bell/, /only shown/],
	[`docker run -d --name box docker:dind\ndocker exec box ${JOIN}`, /box\$ docker swarm join/, /\$ docker run/],
	['docker build -t shop .\ndocker service create -d --name web shop', /:4: .*stand-in[^]*web.running == 1/, /no goal/],
	[
		`${WEB}\ndocker service update --image nginx:new web`,
		/:4: .* in place of[^]*\$ .*--image nginx:alpine web/,
		/only shown/
	],
	[`${WEB}\ndocker service update <service> --image <new image>`, /\$ .* web --image nginx:alpine/, /only shown/],
	[`${WEB}\ndocker service update --image nginx:broken web`, /:4: .* fails/, /alpine/],
	[
		`${JOIN}\ndocker service create -d --name web --mount type=bind,src=/srv/www,dst=/www nginx`,
		/:4: .* on mgr1, wrk1 before[^]*wrk1\$ mkdir -p \/srv\/www[^]*web.running == 1/,
		/no goal/
	],
	[
		'docker node ps master\nabc  web.1  nginx  other  Running  Running\ndocker node ps box',
		/on master, box\./,
		/other\$/
	],
	['docker stack deploy -c app/gone.yml shop', /:3: .* Put gone.yml beside the post/, /\$ docker stack/],
	['nano beside.yml\ndocker stack deploy -c /opt/app/beside.yml shop', /shop_web.running == 1/, /Put beside/],
	[
		`docker service create -d --name web --network net nginx:alpine\ndocker network inspect net\n  "Name": "web.1.a",\n  "IPv4Address": "10.0.7.9/24"\ndocker exec <container> ping -c1 10.0.7.9`,
		/:7: a task's address[^]*\$ .* ping -c1 tasks.web/,
		/only shown/
	],
	['docker node inspect self [--pretty]', /\$ docker node inspect self\n/, /only shown/],
	['vagrant ssh  box\ndocker ps', /box\$ docker ps/, /only shown/],
	[
		`${JOIN}\ndocker service create -d --name web --replicas 2 nginx\ndocker exec web.1.${'a'.repeat(25)} ls\ndocker exec web.2.${'b'.repeat(25)} ls`,
		/wrk1\$ docker exec/,
		/only shown/
	],
	['docker stack deploy -c locked.yml shop', /\$ echo example > .*password.txt[^]*shop_web.running == 1/, /only shown/],
	[
		'docker service create -d --name web 10.9.9.9:5000/team/shop:2',
		/:3: .* can't pull[^]*\$ .* acme\/shop:2[^]*web.running == 1/,
		/no goal/
	],
	['docker service create -d --name shop shop', /--name shop acme\/shop/, /no goal/],
	['docker service create -d --name db postgres', /:3: .*POSTGRES_PASSWORD[^]*db.running == 1/, /no goal/],
	[
		'docker service create -d --name web --constraint node.labels.disk==ssd nginx',
		/:3: .*--label-add disk=ssd[^]*web.running == 1/,
		/no goal/
	],
	['docker service create -d -name web --repilcas 2 nginx', /web.running == 2/, /only shown/],
	[
		'docker service create -d \\ # at once\n\n  --name web\n  --replicas 2\n  nginx',
		/:5: .* go on below[^]*web.running == 2/,
		/only shown/
	],
	['docker node ls  (on the manager)', /:3: .*docker node ls # /, /only shown/],
	[`${WEB}\ndocker service scale site=2`, /:4: .*scale web=2[^]*web.running == 2/, /only shown/],
	[`${WEB}\ndocker service rm site`, /:4: .* only shown/, /\$ docker service rm/],
	[`${WEB}\ndocker service scale \${SERVICE-ID}=2`, /web.running == 2/, /only shown/],
	[`${JOIN}\ndocker swarm leave\n${WEB}`, /:4: .* need wrk1 in the swarm/, /\$ docker swarm leave/],
	[
		`docker service create -d --name web --network net nginx\ndocker exec <container> ping -c1 web.1.${'a'.repeat(25)}`,
		/:4: a task's name[^]*\$ .*iputils-ping[^]*\$ .* ping -c1 tasks.web/,
		/only shown/
	],
	[
		`${WEB}\ndocker service update -d --update-parallelism <n> --update-delay <time> web`,
		/\$ .*-parallelism 2 --update-delay 10s web/,
		/only shown/
	],
	['vagrant halt box', /box\$ docker swarm join[^]*box\$ systemctl stop[^]*!machines.box.up/, /only shown/],
	['docker rm -f nosuch\ndocker stack services nosuch', /:3: .* only shown[^]*:4: .* only shown/, /\$ .*nosuch/],
	['docker service create [OPTIONS] IMAGE', /:3: .* the syntax/, /\$ docker service/],
	['docker stack deploy -c gone.yml shop', /:3: .* only shown as text: it fails/, /that: .*(?:stack|shop)/],
	['docker service create -d --name web nosuch', /:3: `web` .* no goal/, /that: .*service/],
	['docker service create -d --name web alpine sh -c "sleep 2; exit 1"', /:3: `web` .* no goal/, /that: .*service/],
	[`${WEB}\ndocker service update -d --image nosuch web`, /:4: `web` .* no goal/, /that: .*(?:nosuch|update)/]
])('after docker swarm init: %j', async (commands, has, lacks) => {
	const result = await convert(`\`\`\`sh\ndocker swarm init\n${commands}\n\`\`\`\n`);
	expect(result).toMatch(has);
	expect(result).not.toMatch(lacks);
});

it('takes a command from a sentence that asks for it, but not from one that mentions it', async () => {
	const result = await convert('Count them: `docker node ls`\n\nI like `docker stack ls`.\n\n    docker info\n');
	expect(result).toContain('Count them:\n\n```console\nmgr1$ docker node ls');
	expect(result).not.toContain('$ docker stack ls');
});

it('joins another machine if all have the same prompt', async () => {
	const result = await convert(`    pi@pi:~$ docker swarm init\n    pi@pi:~$ ${JOIN}\n`);
	expect(result).toMatch(/:2: .* meant for wrk1[^]*wrk1\$ docker swarm join/);
	expect(result).not.toContain('only shown');
});

it('only keeps the Linux tab from a set of Hugo tabs', async () => {
	const tab = (language: string, code: string): string =>
		`    {{< tab lang="${language}" >}}\n    ${code}\n    {{< /tab >}}\n`;
	const result = await convert(
		`{{< tabpane >}}\n${tab('powershell', 'docker info')}${tab('bash', 'docker node ls')}{{< /tabpane >}}\n`
	);
	expect(result).toMatch(/:2: this tab is left out[^]*mgr1\$ docker node ls/);
	expect(result).not.toMatch(/docker info|\{\{</);
});

it('provides a temporary swarm for commands that come before the post creates its own', async () => {
	const result = await convert(`    ${WEB}\n\nNow from the start.\n\n    docker swarm init\n`);
	expect(result).toMatch(/:1: .* `docker swarm init`[^]*:5: .*leave --force[^]*web.running == 1/);
	expect(result).not.toMatch(/only shown|has been removed/);
});

it('deploys a template that an editor shows under another name', async () => {
	const result = await convert(
		'```\n$ vim shop.yml\nservices:\n  web:\n    image: ${REGISTRY}/shop:{{ version }}\n2) Deploy it\n$ docker stack deploy -c stack.yml shop\n```\n'
	);
	expect(result).toMatch(/:2: .* acme\/shop:latest[^]*:7: .*shop.yml[^]*shop_web.running == 1/);
});

it.each([
	['We have node1 and node2. Log in to node1, which I also call node-01.', 'node1, node2'],
	['- 10.5.0.6 docker1\n- 10.5.0.7 docker2', 'docker2, docker1']
])('finds the machines in %j', async (text, machines) => {
	expect(await convert(`${text}\n\nGo:\n\n    docker swarm init --advertise-addr 10.5.0.7\n`)).toContain(
		`, on ${machines}.`
	);
});

it('forms the swarm for a post that only shows the join', async () => {
	expect(await convert(`    ${JOIN}\n`)).toMatch(
		/:1: .* adds `docker swarm init`[^]*wrk1\$ docker swarm join[^]*swarm.nodes == 2/
	);
});
