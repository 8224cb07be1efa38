import { describe, expect, it } from 'vitest';
import { onMachine, planPost } from '../../src/post/plan.ts';
import type { PostAction, PostPart, PostPlan } from '../../src/post/post-types.ts';

/** A blog post's parts. A plain string is shorthand for a code block without a language. */
type Post = (PostPart | string)[];

const code = (text: string, language = '', title = ''): PostPart => ({ type: 'code', text, language, title });
const say = (text: string): PostPart => ({ type: 'text', text });
const hint = (text: string): PostPart => ({ type: 'hint', text });
const plan = (...post: Post): PostPlan => planPost(post.map((part) => (typeof part === 'string' ? code(part) : part)));
const shown = (action: PostAction): string =>
	`${action.machine}: ${action.type === 'file' ? `save ${action.name}` : [action.text, ...(action.typed ?? [])].join(' < ')}`;
const actions = (...post: Post): string[] => plan(...post).blocks.flatMap((block) => block.actions.map(shown));
/** Lists the planned machines, marking managers with an asterisk. */
const machines = (...post: Post): string =>
	plan(...post)
		.cluster.machines.map(
			({ name, role, address }) => `${name}${role === 'manager' ? '*' : ''}${address ? `=${address}` : ''}`
		)
		.join(' ');

const INIT = 'docker swarm init';
const JOIN = 'docker swarm join --token <token> <manager ip>:2377';
const STACK = 'services:\n  web:\n    image: nginx';
const NODES =
	'ID   HOSTNAME   STATUS\na1 *   oak   Ready   Active   Leader\nb2   ash   Ready   Active\nc3   elm   Ready   Active';
const offer = (role: string, token: string): string =>
	`To add a ${role} to this swarm, run the following command:\n\n    docker swarm join --token ${token} 10.1.0.5:2377`;
const joined = (machine: string, role = 'worker', manager = 'manager1'): string =>
	`${machine}: docker swarm join --token {{${role}-token}} {{node-address ${manager}}}:2377`;

describe.each(['', 'bash', 'yaml', 'routeros', 'javascript'])('in the language %j', (language) => {
	it.each([
		NODES,
		offer('worker', 'SWMTKN-1-a'),
		'web scaled to 3',
		'docker service ps [OPTIONS] SERVICE',
		'docker stack rm STACK [STACK...]',
		'docker node rm <node> [node]...',
		'docker service scale <service>=<replicas>',
		'{\n  "a": 1\n}',
		'export default {\n};',
		'import os\nprint(os.name)',
		'deploy:\n  replicas: 2',
		'# only a comment'
	])('%j has no button', (text) => {
		expect(actions(code(text, language))).toEqual([]);
	});
	it('finds commands and files', () => {
		expect(actions(code('# look\ndocker ps -f {{.ID}}', language), code(STACK, language))).toEqual([
			'manager1: docker ps -f {{.ID}}',
			'manager1: save compose.yaml'
		]);
	});
});

it.each<[string, Post]>([
	['a title', [code(STACK, 'yaml', 'a.yml')]],
	['a comment', [`# a.yml\n${STACK}`]],
	['a sentence', [say('Save this as `a.yml`:'), STACK]],
	['a Chinese sentence', [say('新建a.yml，内容如下：'), STACK]],
	['an editor above', ['vim a.yml', say('Paste this.'), STACK]],
	['an editor in the block', [`$ vi a.yml\n${STACK}`]],
	['an editor without a prompt', [`vi a.yml\n\n${STACK}`]],
	['an editor, with a comment in the file', [`vi a.yml\n# a.yml\n${STACK}`]],
	['cat', [`# cat a.yml\n${STACK}`]],
	['a hint', [`# swarmlab: file a.yml\n${STACK}`]],
	['the deploy', [say('Create a docker-compose.yml.'), STACK, 'docker stack deploy -c a.yml a']],
	['the deploy with a long option', [STACK, 'docker stack deploy --compose-file=a.yml a']],
	['the deploy in the block', [`${STACK}\n$ docker stack deploy -c a.yml a\n$ A= ls`]]
])('names a file after %s', (_, post) => {
	const [file] = plan(...post).blocks[0]!.actions;
	expect(file).toMatchObject({ type: 'file', name: 'a.yml' });
	expect(file!.text.replace('# a.yml\n', '')).toBe(`${STACK}\n`);
});

it("saves a file on the machine that uses it, and doesn't overwrite it with an excerpt", () => {
	expect(
		actions('m$ docker node ls', code('a', '', 'a.conf'), say('Add this to a.conf:'), 'b', 'm$ ls', 'w$ wc a.conf')
	).toEqual(['m: docker node ls', 'w: save a.conf', 'm: ls', 'w: wc a.conf']);
	expect(actions(say('Edit stack.yml:'), 'deploy:\n  replicas: 2', `${STACK}\n  ...`)).toEqual([]);
});

it('leaves out a synopsis among commands', () => {
	expect(actions('docker service rm SERVICE [SERVICE...]\ndocker node ls')).toEqual(['manager1: docker node ls']);
	expect(actions('docker run alpine echo "a [b...]"')).toHaveLength(1);
});

it.each([
	['$ docker exec -it a sh\n/ # ls\nbin\n/ # exit'],
	['docker exec -it a sh\nls\nexit'],
	['docker exec -it a sh', '$ ls\n$ exit'],
	['docker exec -it a sh', 'root@web:/# ls\nroot@web:/# exit'],
	['docker exec -it a sh', 'root@0123456789ab:/# ls\nroot@0123456789ab:/# exit']
])('types into a container: %j', (...post) => {
	expect(actions(...post).at(-1)).toBe('manager1: docker exec -it a sh < ls < exit');
});

it.each<[Post, string]>([
	[['$ docker exec -it a sh\n$ rm x\n$ docker ps\n$ ls'], 'docker exec -it a sh < rm x; docker ps; ls'],
	[['# docker exec -it a sh\n# rm x'], 'docker exec -it a sh < rm x'],
	[['root@m:~# docker exec -it a sh\nroot@web:/app# rm x\nroot@m:~# ls'], 'docker exec -it a sh < rm x; ls'],
	[['docker exec -it a sh', say('Inside the container:'), 'rm x'], 'docker exec -it a sh; docker exec -it a sh < rm x'],
	[['docker exec -it a sh', say('Then:'), 'ls'], 'docker exec -it a sh; ls'],
	[['$ docker exec -it a sh\n/ #\n$ ls'], 'docker exec -it a sh; ls'],
	[['$ docker exec -it a /init.sh\n$ ls'], 'docker exec -it a /init.sh; ls'],
	[['$ docker run --detach -it alpine sh\n$ ls'], 'docker run --detach -it alpine sh; ls']
])("tells a container's lines from the machine's: %j", (post, expected) => {
	expect(
		actions(...post)
			.join('; ')
			.replace(/\w+: /g, '')
	).toBe(expected);
});

it.each<[string, Post]>([
	['manager1* worker1 worker2', ['docker service ls']],
	['manager1*', [INIT]],
	['manager1* node1*', ['root@manager1:~# docker service ls', '[root@node1 ~]# docker service ps web']],
	['oak*=10.1.0.5 ash=10.2.0.6 elm', [say('ash | 10.2.0.6 | 2 GB'), `${INIT} --advertise-addr 10.1.0.5`, JOIN, NODES]],
	['node1*=10.1.0.5 node2=10.1.0.6', ['10.1.0.5 node1\n10.1.0.6 node2', INIT, JOIN]],
	['manager1*=10.1.0.5 worker1=10.1.0.9', [INIT, offer('worker', 'a'), JOIN, 'curl 10.1.0.9']],
	['manager1*=10.1.0.5 worker1=10.3.0.6', [`ssh me@10.1.0.5\n${INIT}`, `ssh me@10.3.0.6\n${JOIN}`]],
	['manager1* worker1 worker2 worker3', [say('准备四台服务器。'), INIT, JOIN]],
	['manager1* worker1', [`root@ubuntu:~# ${INIT}`, `root@ubuntu:~# ${JOIN}`, 'docker node promote node_id_here']],
	['a* b', [`me@mac:~$ docker-machine ssh a "${INIT}"`, `vagrant ssh b\n${JOIN}`]],
	['x*=10.9.0.2 y', [hint('machines x=10.9.0.2 y'), INIT, JOIN, NODES]]
])('finds the machines %s', (expected, post) => {
	expect(machines(...post)).toBe(expected);
	expect(plan(...post).cluster.isFormed).toBe(!JSON.stringify(post).includes(INIT));
});

describe('joins', () => {
	it.each([
		JOIN,
		'docker swarm join \\\n --token SWMTKN-1-ab...yz \\\n 10.1.0.5:2377',
		'docker swarm join $IP:2377 --token=$TOKEN',
		'docker swarm join --token 你的令牌 管理节点IP:2377'
	])('%j runs on each worker', (join) => {
		expect(actions(INIT, say('Run this on each worker:'), join).slice(1)).toEqual([
			joined('worker1'),
			joined('worker2')
		]);
	});
	it("tells the post's two tokens apart", () => {
		const joins = ['SWMTKN-m', 'SWMTKN-w'].map((token) => JOIN.replace('<token>', token));
		expect(actions(INIT, offer('worker', 'SWMTKN-w'), offer('manager', 'SWMTKN-m'), ...joins).slice(1)).toEqual([
			joined('manager2', 'manager'),
			joined('worker1')
		]);
	});
	it.each<Post>([[JOIN], [JOIN, JOIN]])('forms the listed swarm with %j', (...joins) => {
		expect(actions(INIT, ...joins, 'docker node promote elm', `${NODES}   Reachable`).slice(1, -1)).toEqual([
			joined('ash', 'worker', 'oak'),
			joined('elm', 'worker', 'oak')
		]);
	});
	it.each(['ash', 'other'])(
		'runs a join at the prompt %s there, and expects the rest to be joined in words',
		(name) => {
			const { blocks } = plan(INIT, `${name}$ ${JOIN}`, 'docker node ls', NODES);
			expect(blocks[1]!.actions.map(shown)).toEqual([joined('ash', 'worker', 'oak')]);
			expect(blocks[2]!.actions).toMatchObject([{ members: [{ name: 'ash' }, { name: 'elm' }] }]);
		}
	);
	it('reads a wrapped token as one', () => {
		const token = `SWMTKN-1-${'a'.repeat(50)}-${'b'.repeat(22)}\nccc`;
		expect(actions(INIT, JOIN.replace('<token>', token)).slice(1)).toEqual([joined('worker1')]);
	});
	it('follows a worker that leaves and returns', () => {
		expect(actions(INIT, JOIN, NODES, 'docker swarm leave', 'docker node rm ash', JOIN).slice(3)).toEqual([
			'ash: docker swarm leave',
			'oak: docker node rm ash',
			joined('ash', 'worker', 'oak')
		]);
	});
	it("runs once on the reader's machine, with that machine's address", () => {
		const { blocks } = plan(INIT, `${JOIN} --advertise-addr <ip>`, NODES);
		expect(onMachine(blocks[1]!, 'elm').actions.map(shown)).toEqual([
			joined('elm', 'worker', 'oak').replace('--token', '--advertise-addr {{node-address elm}} --token')
		]);
		expect(onMachine(plan('ls\nls').blocks[0]!, 'a').actions.map(shown)).toEqual(['a: ls', 'a: ls']);
	});
});

it('takes the machine from the text, unless the command needs a manager', () => {
	const post = [
		NODES,
		say('在 elm 上查看：'),
		'docker ps',
		say('See the tasks on elm:'),
		'docker node ps elm',
		'hostnamectl set-hostname ash'
	];
	expect(actions(...post).map((one) => one.slice(0, 3))).toEqual(['elm', 'oak', 'ash']);
});

describe('hints', () => {
	it('skips, runs, places and marks blocks', () => {
		const post = [
			hint('skip'),
			INIT,
			hint('run'),
			'frobnicate',
			'# swarmlab: on worker1 worker2; fails\ndocker node ls'
		];
		expect(actions(...post)).toEqual(['manager1: frobnicate', 'worker1: docker node ls', 'worker2: docker node ls']);
		expect(plan(...post)).toMatchObject({
			cluster: { isFormed: true },
			blocks: [{ mayFail: false }, { mayFail: true }],
			problems: []
		});
	});
	it('adds set-up to the next button', () => {
		const { blocks } = plan(
			INIT,
			hint('setup: docker swarm join'),
			hint('setup: cd /; ls'),
			hint('setup; file a'),
			'text',
			'pwd'
		);
		expect(blocks.map(({ setup }) => setup.map(shown))).toEqual([
			[],
			[joined('worker1'), joined('worker2'), 'manager1: cd /; ls', 'manager1: save a']
		]);
	});
	it('runs a printed join if the author says so', () => {
		expect(actions(INIT, hint('on w'), `Swarm initialized: yes\n\n${offer('worker', 'a')}`).slice(1)).toEqual([
			joined('w')
		]);
	});
	it.each([
		['skipp', 'unknown'],
		['', 'unknown'],
		['on', 'value'],
		['on browser', 'value'],
		['skip it', 'value'],
		['file a b', 'value'],
		['machines a=1.2.3.999', 'value'],
		['machines a a', 'value'],
		['setup:', 'value'],
		['skip', 'no-block'],
		['setup: ls', 'no-block']
	])('reports %j as %s', (text, kind) => {
		expect(plan('ls', hint(text)).problems).toMatchObject([{ part: 1, kind }]);
	});
});

it('keeps long commands whole, and stops at 20 machines', () => {
	const long = `echo ${'a'.repeat(200_000)}`;
	expect(actions(long)).toEqual([`manager1: ${long}`]);
	expect(plan(INIT, `${JOIN}\n`.repeat(30)).cluster.machines).toHaveLength(20);
	const prompts = (count: number): string => Array.from({ length: count }, (_, i) => `node${i + 1}$ id`).join('\n');
	expect(plan(prompts(20)).problems).toEqual([]);
	for (const code of [prompts(21), `${JOIN}\n`.repeat(30)])
		expect(plan(INIT, code).problems).toMatchObject([{ kind: 'too-many' }]);
});

it("doesn't give a machine its container's address", () => {
	for (const text of ['The container on ash has 10.0.0.6', 'ash 上的副本的 IP 是 172.17.0.2'])
		expect(machines(NODES, say(text), say('elm has 10.0.0.7'), 'ls')).toBe('oak* ash elm=10.0.0.7');
});

it("gives a command's general form no button if its example follows", () => {
	const form = 'docker service rm <SERVICE>';
	expect(actions(form, 'docker service rm web')).toEqual(['manager1: docker service rm web']);
	expect(actions(form, 'docker service ls')).toHaveLength(2);
});

it("leaves the swarm to later pages if a series' first page only installs Docker", () => {
	const first = (text: string): PostPlan['cluster'] => planPost([code(text)], undefined, true).cluster;
	expect(first('yum install docker-ce')).toMatchObject({ isFormed: false, machines: [{ name: 'manager1' }] });
	expect(first('docker service ls').isFormed).toBe(true);
});

it("plans a series' later page on the earlier machines", () => {
	const { cluster } = plan(`oak$ ${INIT}`);
	const next = planPost([code(`ash$ ${JOIN}`), code('docker node ls')], cluster);
	expect(next.cluster.machines.map(({ name }) => name)).toEqual(['oak', 'ash']);
	expect(next.blocks.flatMap(({ setup, actions }) => [...setup, ...actions].map(shown))).toEqual([
		joined('ash', 'worker', 'oak'),
		'oak: docker node ls'
	]);
});

it("doesn't give a machine the gateway's address", () => {
	const post = ['gateway4: 192.168.7.2', `${INIT} --advertise-addr 192.168.7.9`, JOIN, 'curl 192.168.7.10'];
	expect(machines(...post)).toBe('manager1*=192.168.7.9 worker1=192.168.7.10');
});
