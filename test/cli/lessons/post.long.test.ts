import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { readTranscript } from '../../../src/cli/lessons/post/transcript.ts';
import { swarmlab } from '../swarmlab.ts';

const POSTS = 'test/support/data/posts';
/** The number of seeds to test each lesson with. Set POST_SEEDS=32 to match the CLI's default. */
const SEEDS = process.env['POST_SEEDS'] ?? '1';

const root = mkdtempSync(join(tmpdir(), 'swarmlab-post-'));
afterAll(() => rmSync(root, { recursive: true }));

async function convert(
	content: string | Uint8Array,
	seeds = SEEDS
): Promise<{ code: number; said: string; lesson: string; out: string }> {
	const folder = mkdtempSync(join(root, 'a-'));
	const [post, out] = [join(folder, 'post.md'), join(folder, 'lesson')];
	cpSync(join(POSTS, 'images'), join(folder, 'images'), { recursive: true });
	writeFileSync(post, content);
	const { code, stdout, stderr } = await swarmlab('lesson', 'from', post, '--out', out, '--seeds', seeds);
	const name = existsSync(out) && readdirSync(out).find((one) => one.endsWith('.md'));
	return {
		code,
		out,
		said: (stdout + stderr).replaceAll(`${folder}/`, ''),
		lesson: name ? readFileSync(join(out, name), 'utf8') : ''
	};
}

const fenced = (commands: string): string => `\`\`\`sh\n${commands}\n\`\`\`\n`;

describe('posts in different styles', { timeout: 300_000 }, () => {
	it.each(readdirSync(POSTS).filter((name) => name.endsWith('.md')))(
		'%s passes, also when saved on Windows',
		async (name) => {
			const text = readFileSync(join(POSTS, name), 'utf8');
			const { code, said, lesson, out } = await convert(text);
			expect(code, said).toBe(0);
			await expect(`${said}\n${lesson}`).toMatchFileSnapshot(`../../support/data/posts/${name.replace('.md', '.txt')}`);
			expect((await swarmlab('lesson', 'test', '--seeds', SEEDS, out)).stdout).toContain(' 0 problems found');
			for (const encoding of ['utf8', 'utf16le'] as const)
				expect(await convert(Buffer.from(`\ufeff${text.replaceAll('\n', '\r\n')}`, encoding), '1')).toMatchObject({
					said,
					lesson
				});
		}
	);

	it('leaves out a goal that only some seeds reach', async () => {
		const commands = ['mgr1', 'wrk1'].map(
			(node) => `## On ${node}\n${fenced(`${node}$ docker exec $(docker ps -q) true`)}`
		);
		const { said, out } = await convert(fenced('docker service create --name web nginx') + commands.join(''), '6');
		expect(said).toContain('the goal "Run `docker exec`" is left out');
		expect((await swarmlab('lesson', 'test', '--seeds', '6', out)).code).toBe(0);
	});

	it.each([
		['docker swarm init --advertise-addr "address of the server"', '--advertise-addr 10.0.0.1\n'],
		['docker swarm init --advertise-addr enp0s8', '--advertise-addr eth0'],
		['docker swarm init\ndocker node promote two', 'two$ docker swarm join --token {{worker-token}} 10.0.0.1:2377'],
		['docker swarm init\ndocker swarm join \\\n>  --token $TOKEN $IP', '\\\n --token {{worker-token}} 10.0.0.1:2377'],
		[
			'docker swarm init\ndocker swarm join-token manager\ndocker swarm join --token SWMTKN-1-a 1.2.3.4:2377',
			'{{manager-token}} 1.2.3.4:2377'
		],
		[
			'docker-machine ssh vm1 "docker swarm init --advertise-addr $(docker-machine ip vm1)"',
			'vm1$ docker swarm init --advertise-addr 10.0.0.1'
		],
		['docker node ls\nssh me@box\ndocker ps\nexit\ndocker service ls', 'box$ docker ps'],
		['root@0123456789ab:/# ls\n$ docker ps', 'cluster: { managers: 1, workers: 2,'],
		['\x1b[32mme@box\x1b[0m:~$\u00a0docker\u00a0ps', 'box$ docker ps'],
		['cat a.yml\n```\n```yaml\na: 1', 'file=mgr1:a.yml new\na: 1']
	])('makes %j work', async (commands, expected) => {
		const { said, lesson } = await convert(fenced(commands));
		expect(lesson).toContain(expected);
		expect(said).not.toMatch(/fails|only shown/);
	});

	it('takes a command from a Chinese sentence that asks for it', async () => {
		expect((await convert(`运行命令 \`docker node ls\`。\n\n${fenced('docker info')}`)).lesson).toContain(
			'$ docker node ls'
		);
	});

	it('creates as many managers as the post uses', async () => {
		const { said, lesson } = await convert(
			fenced('a@east:~$ docker node ls\na@west:~$ docker node update --availability drain east')
		);
		expect(lesson).toContain('mgr2$ docker node update --availability drain mgr1');
		expect(said).toContain("post.md:3: west is mgr2 in the lesson's commands.");
	});

	it('keeps every word of a sentence and a table that are longer than a step', async () => {
		const words = Array.from({ length: 400 }, (_, i) => `w${i}`);
		const table = ['a', '---', ...words.slice(200)].map((cell) => `| ${cell} |\n`).join('');
		const { code, lesson } = await convert(
			`Hello.\n\n${words.slice(0, 200).join(' ')}\n\n${table}\n${fenced('docker info')}`
		);
		expect(code).toBe(0);
		expect(lesson.match(/\bw\d+/g)).toEqual(words);
	});
});

it.each([
	['', ''],
	['$ ', ''],
	['# ', ''],
	['% ', ''],
	['> ', ''],
	['❯ ', ''],
	['PS C:\\Users\\me> ', ''],
	['pi@pi1:~ $ ', 'pi1'],
	['root@db.example.org:/srv# ', 'db'],
	['[me@box stack]$ ', 'box'],
	['root@pi1 ', 'pi1'],
	['me@mac ~ % ', 'mac'],
	['node-2:~# ', 'node-2']
])('reads the prompt "%s"', (prompt, node) => {
	expect(readTranscript({ type: 'code', info: '', text: `${prompt}docker ps\nID   NAME`, line: 4 })).toEqual([
		{ type: 'command', node, text: 'docker ps', output: 'ID   NAME\n', line: 4 }
	]);
});

it.each([
	['no commands', '# Only words'],
	['post.md:2: `kubectl get pods` is only shown', fenced('kubectl get pods')],
	['works here, so no lesson', `Save this as a.yml:\n\n    a: 1\n\n${fenced('kubectl apply -f a.yml')}`],
	['Save the file as UTF-8', Buffer.from('Café au lait', 'latin1')],
	['200,000 characters', 'a'.repeat(200_001)],
	['200 commands', fenced('ls\n'.repeat(201))]
])('writes nothing, and says "%s"', async (says, content) => {
	const { code, said, out } = await convert(content);
	expect([code, existsSync(out)]).toEqual([1, false]);
	expect(said).toContain(says);
});

it('never replaces a lesson, or hides the lessons in a folder', async () => {
	const { out, lesson } = await convert(fenced('docker info'));
	const again = async (folder: string): Promise<string> =>
		(await swarmlab('lesson', 'from', join(POSTS, 'hugo.md'), '--out', folder)).stderr;
	expect(await again(out)).toContain('already has a lesson');
	expect(await again(join(out, '..'))).toContain('is a folder of lessons');
	expect(readFileSync(join(out, 'en.md'), 'utf8')).toBe(lesson);
});
