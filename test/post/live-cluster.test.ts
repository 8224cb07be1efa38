// Tests what a button takes from the live cluster and from the reader.
import { describe, expect, it } from 'vitest';
import { WorldTerminals } from '../../src/cli/post/world-terminals.ts';
import { World } from '../../src/common/eager-world.ts';
import { playNow } from '../../src/core/lesson/run/player.ts';
import { planPost } from '../../src/post/plan.ts';
import { playAction } from '../../src/post/play/play-action.ts';
import { postRecording } from '../../src/post/play/shape.ts';
import type { ActionResult, Question } from '../../src/post/post-types.ts';
import { referencesIn } from '../../src/post/references.ts';

interface Reading {
	results: ActionResult[];
	/** Each action's remark, or else its status. */
	states: string[];
	questions: Question[];
	nodes: string[];
}

/** Presses the buttons of a post's code blocks. The reader gives `answer` to every question, and null declines. */
function read(blocks: string[], answer: number | null = 0): Reading {
	const plan = planPost(blocks.map((text) => ({ type: 'code', text, language: '', title: '' })));
	const world = new World(postRecording(plan.cluster));
	const terminals = new WorldTerminals(world);
	const questions: Question[] = [];
	terminals.ask = function* (question) {
		questions.push(question);
		return answer ?? undefined;
	};
	const results = plan.blocks.flatMap(({ setup, actions }) =>
		[...setup, ...actions].map((action) => playNow(playAction(action, terminals))).slice(setup.length)
	);
	const nodes = [...(world.view.bestStore()?.nodes.values() ?? [])].map((one) => `${one.hostname} ${one.availability}`);
	return { results, states: results.map(({ remark, status }) => remark ?? status), questions, nodes };
}

const INIT = 'docker swarm init';
const JOIN = 'docker swarm join --token SWMTKN-1-a 10.1.0.5:2377';
const ID = 'k3j4h5g6f7d8s9a0q1w2e3r4t';
const NODES = `$ docker node ls\nID   HOSTNAME\nab12 *   oak   Ready   Active   Leader\ncd34   ash   Ready   Active\n${ID}   elm   Ready   Active`;
const WEB = 'docker service create --name web --constraint node.hostname==worker2 nginx';

describe('IDs', () => {
	it.each([
		['docker exec -it -u root 5d1c sh -c "cat 0a1b2c"', ['5d1c']],
		['sudo docker cp <container id>:/etc/hosts .', ['<container id>']],
		['docker node update --label-add <key>=<value> NODE_ID', ['NODE_ID']],
		['docker service scale <SERVICE-ID>=3', ['<SERVICE-ID>']],
		['docker logs --tail 100 容器ID | grep 12ab', ['容器ID']],
		[`docker service create --constraint 'node.id == ${ID}' nginx`, [ID]],
		['docker rm -f 5d1c0f... web.1.xxxx web.2.<task ID>', ['5d1c0f...', 'web.1.xxxx', 'web.2.<task ID>']],
		['docker service rm helloworld12 db1 $SERVICE_ID', []],
		['docker node rm node1 worker-2', []]
	])('%s has %j', (command, expected) => {
		expect(referencesIn(command).map(({ written }) => written)).toEqual(expected);
	});

	it("finds a container and a task by the post's output, on their machine", () => {
		const { results, questions } = read([
			`# swarmlab: machines manager1 worker1 worker2\n${WEB}\ndocker run -d redis`,
			`$ docker ps\n5d1c0ffee123   nginx:latest   Up   web.1.${ID}\n$ docker service ps web\nq1w2e3r4t5y6   web.1   nginx`,
			`docker exec 5d1 nginx -v\ndocker logs web.1.${ID}\ndocker inspect q1w2e3r4t5y6\ndocker logs wbe.1.${ID}`
		]);
		const found = { status: 'done', replaced: [{ label: 'web.1 (worker2)' }] };
		const moved = { ...found, ranOn: 'worker2' };
		expect(results.slice(-4)).toMatchObject([moved, moved, found, { status: 'failed' }]);
		expect(questions).toEqual([]);
	});

	it("finds a node by the post's list", () => {
		const { nodes } = read([NODES, `docker node update --availability drain ${ID.slice(0, 6)}`]);
		expect(nodes).toEqual(['oak active', 'ash active', 'elm drain']);
	});

	it('lets the reader choose, unless only one thing fits', () => {
		const drain = 'docker node update --availability drain <NODE-ID>';
		const { results, questions } = read([drain, drain.replace('drain', 'active')], 1);
		expect(questions).toMatchObject([{ written: '<NODE-ID>', choices: ['worker1', 'worker2', 'manager1'] }]);
		expect(results.map(({ replaced }) => replaced?.[0]?.label)).toEqual(['worker2', 'worker2']);
		expect(read([drain, 'docker logs <container>'], null).states).toEqual(['unanswered', 'missing']);
	});

	it('asks once for each ID', () => {
		const { results, questions } = read(['docker run -d nginx\n'.repeat(2), 'docker stop 12ab\ndocker rm 12ab'], 1);
		expect(questions).toHaveLength(1);
		expect(results.at(-1)).toEqual({ ...results.at(-2), status: 'done' });
	});

	it.each(['docker swarm unlock', 'echo <unlock key> | docker swarm unlock', 'docker swarm unlock <<< SWMKEY-1-a'])(
		'gives `%s` the real key',
		(unlock) => {
			const { states } = read([`${INIT} --autolock\nsystemctl restart docker`, unlock, 'docker node ls']);
			expect(states).toEqual(['done', 'done', 'done', 'done']);
		}
	);
});

describe('the swarm', () => {
	it("doesn't repeat an init or a join, unless it's mistyped or meant to fail", () => {
		const post = [INIT, INIT, `${INIT} --advertse-addr eth0`, `# swarmlab: fails\n${INIT}`, JOIN, `ash$ ${JOIN}`];
		const { states, nodes } = read(post);
		expect(states).toEqual(['done', 'already', 'failed', 'failed', 'done', 'already']);
		expect(nodes).toEqual(['manager1 active', 'ash active']);
	});

	it.each([[[JOIN, JOIN]], [[`elm$ ${JOIN}`]]])('begins without the machines that %j join', (joins) => {
		const { states, nodes, questions } = read([...joins, NODES]);
		expect([new Set(states), nodes.length, questions]).toEqual([new Set(['done']), 3, []]);
	});

	it('offers to join machines, and only asks again for one that a command names', () => {
		const post = [INIT, NODES, 'docker node ls', 'docker node update --availability drain elm'];
		expect(read(post)).toMatchObject({
			questions: [{ type: 'join', machines: ['ash', 'elm'] }],
			nodes: ['oak active', 'ash active', 'elm drain']
		});
		expect(read(post, null)).toMatchObject({ questions: [{}, { machines: ['elm'] }], nodes: ['oak active'] });
	});

	it('only takes an init with options as done if the swarm has them', () => {
		const pool = `${INIT} --default-addr-pool 10.20.0.0/16`;
		expect(read([pool, pool, `${INIT} --autolock`]).states).toEqual(['done', 'already', 'failed']);
	});

	it("doesn't make a machine for a mistyped name", () => {
		const { states, nodes } = read([INIT, '# Paste that into node2.', 'docker node promote nod2']);
		expect([states.at(-1), nodes]).toEqual(['failed', ['manager1 active', 'node2 active']]);
	});

	it.each(["Worker nodes can't be used…", 'Use "docker swarm init" or…'])('gives the shown error %j', (end) => {
		const error = `Error response from daemon: This node is not a swarm manager. ${end}`;
		expect(read([`oak$ ${INIT}`, `ash$ docker node ls\n${error}`]).states).toEqual(['done', 'shown']);
	});

	it('leaves a removed node out, and offers a new swarm after the manager has left', () => {
		const removal = [INIT, JOIN, NODES, 'docker node rm -f elm', 'docker node ls'];
		expect(read(removal).questions).toEqual([]);
		const { questions, nodes } = read([...removal, 'docker swarm leave -f', 'docker node ls']);
		expect([questions.map(({ type }) => type), nodes.length]).toEqual([['init', 'join'], 3]);
	});

	it("joins a worker that's still in the old swarm", () => {
		const { states, nodes } = read([INIT, `ash$ ${JOIN}`, 'docker swarm leave -f', INIT, `ash$ ${JOIN}`]);
		expect([states.at(-1), nodes.length]).toEqual(['already', 2]);
	});
});

describe('machines', () => {
	it('only calls a skipped command unneeded before there is a swarm', () => {
		const { states } = read(['sudo useradd app', INIT, 'systemctl stop network', 'docker-machine rm -f worker1']);
		expect(states).toEqual(['unneeded', 'done', 'unsimulated', 'unsimulated']);
	});

	it('switches the power with docker-machine, also that of the last machine', () => {
		const { results } = read([
			`oak$ ${INIT}\nash$ ${JOIN}`,
			'docker-machine stop ash\ndocker node ls | grep Down\ndocker-machine stop oak\ndocker ps',
			'docker-machine start oak ash\ndocker node ls | grep -c Ready | grep 2\ndocker-machine stop elm'
		]);
		expect(
			results
				.slice(2)
				.map(({ status }) => status)
				.join(' ')
		).toBe('done done done failed done done failed');
		expect(results[2]).toEqual({ status: 'done', code: 0, ranOn: 'ash' });
	});
});
