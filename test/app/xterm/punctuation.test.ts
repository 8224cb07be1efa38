import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMMAND_TREE } from '../../../src/core/docker/commands/tree.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { page as zhCN } from '../../../src/languages/zh-CN/page.ts';
import { copiedPrompt, describeBadPunctuation, plainQuotes, repaired } from '../../../src/app/xterm/punctuation.ts';
import { mayNeedRepair } from '../../../src/app/xterm/pasted-prompt.ts';

const needsRepair = (text: string): boolean => repaired(text) !== text;

/** Commands with lookalike punctuation from blog posts and Chinese keyboards, each with the command that was meant. */
const TRAPS: readonly (readonly [name: string, pasted: string, meant: string])[] = [
	['curly double quotes', 'echo “tables created”', 'echo "tables created"'],
	[
		'curly single quotes',
		'printf ‘Seven of Nine’ | docker secret create missing_drones -',
		"printf 'Seven of Nine' | docker secret create missing_drones -"
	],
	[
		'one long dash before a word',
		'docker service update –publish-add 6379:6379 redis',
		'docker service update --publish-add 6379:6379 redis'
	],
	['one long dash before a letter', 'docker service create –p 80:80 nginx', 'docker service create -p 80:80 nginx'],
	[
		'the long dash of the article',
		'docker service create –endpoint-mode dnsrr redis',
		'docker service create --endpoint-mode dnsrr redis'
	],
	['an em dash', 'docker service scale —detach web=3', 'docker service scale --detach web=3'],
	['a Chinese dash', 'docker swarm leave ——force', 'docker swarm leave --force'],
	['a dash within a name', 'docker service rm my–web', 'docker service rm my-web'],
	['a non-breaking hyphen', 'docker service rm my‑web', 'docker service rm my-web'],
	['a minus sign', 'docker ps −a', 'docker ps -a'],
	['a full-width colon', 'docker run -p 80：80 nginx', 'docker run -p 80:80 nginx'],
	['a full-width semicolon', 'docker ps； docker images', 'docker ps; docker images'],
	[
		'a Chinese comma',
		'docker service create --mount type=volume，target=/data redis',
		'docker service create --mount type=volume,target=/data redis'
	],
	['a slash from a Pinyin keyboard', 'ls 、etc、docker 、', 'ls /etc/docker /'],
	['a backslash from a Pinyin keyboard', 'docker ps 、\n  -a', 'docker ps \\\n  -a'],
	['a Chinese full stop', 'curl 192。168.65.2', 'curl 192.168.65.2'],
	['full-width parentheses', 'docker rm $（docker ps -q）', 'docker rm $(docker ps -q)'],
	['full-width letters and digits', 'ｄｏｃｋｅｒ ps -ｎ ２', 'docker ps -n 2'],
	['a full-width equals sign', 'docker service scale web＝5', 'docker service scale web=5'],
	['a small equals sign', 'docker service scale web﹦5', 'docker service scale web=5'],
	['full-width forms in quotes', "--constraint 'node.role＝＝manager'", "--constraint 'node.role==manager'"],
	['a half-width full stop', 'curl 10｡0.0.1', 'curl 10.0.0.1'],
	['a full-width bar', 'docker ps ｜ wc -l', 'docker ps | wc -l'],
	['a yuan sign', 'echo ￥HOME', 'echo $HOME'],
	['a no-break space', 'docker\u00a0service ls', 'docker service ls'],
	['a full-width space', 'docker\u3000service ls', 'docker service ls'],
	['a sign without width', 'docker service\u200b ls', 'docker service ls'],
	[
		'all at once',
		'docker service create ——name web “nginx：alpine”',
		'docker service create --name web "nginx:alpine"'
	],
	['an ellipsis', 'echo a…b', 'echo a...b']
];

test.each(TRAPS)('%s is recognised when pasted, and corrected', (_name, pasted, meant) => {
	expect([mayNeedRepair(pasted), needsRepair(pasted)]).toEqual([true, true]);
	expect(repaired(pasted)).toBe(meant);
	expect(needsRepair(meant)).toBe(false);
});

test('each trap is explained in both languages', () => {
	const told = (pasted: string): string[] => {
		const { chinese, found, needs } = describeBadPunctuation(pasted)!;
		return [en, zhCN].map((messages) => messages.terminal.punctuation(chinese, found, needs));
	};
	expect(told('docker service create ——name web “nginx”')).toEqual([
		'This line contains Chinese punctuation. The shell needs -- and " instead of the full-width ——, “ and ” here.',
		'这一行含有中文标点。命令行不会把全角的 ——、“ 和 ” 当成半角的 -- 和 "。'
	]);
	expect(told('docker service update –publish-add 80:80 web')).toEqual([
		'This line contains smart quotes or dashes. The shell needs -- instead of – here.',
		'这一行含有特殊的引号或破折号。命令行不会把 – 当成 --。'
	]);
	expect(told('docker service scale web＝5')[1]).toBe('这一行含有中文标点。命令行不会把全角的 ＝ 当成半角的 =。');
	expect(told('docker\u00a0ps\u200b')[0]).toBe("This line contains characters that the shell can't read.");
	for (const wide of ['docker\u3000ps', 'ｄｏｃｋｅｒ ps']) expect(told(wide)[1]).toContain('全角');
	console.log(`${TRAPS.length} traps`);
});

test('every full-width form of ASCII is recognised', () => {
	const plain = Array.from({ length: 94 }, (_, i) => String.fromCharCode(0x21 + i));
	for (const sign of plain) expect(repaired(String.fromCharCode(sign.charCodeAt(0) + 0xfee0))).toBe(sign);
	console.log(`${plain.length} full-width forms`);
});

test('text inside plain quotes is left unchanged', () => {
	expect(needsRepair('echo "你好，世界。" \'（—）\'')).toBe(false);
	expect(needsRepair('echo "Swarm 很好，真的！"')).toBe(false);
	expect(needsRepair('echo 你好')).toBe(false);
});

test("reverts a phone keyboard's smart quotes and dashes while typing, and nothing else", () => {
	expect(plainQuotes('docker ps —format “{{.Names}}” ‘x’')).toBe(`docker ps --format "{{.Names}}" 'x'`);
	expect(plainQuotes('echo 你好，世界')).toBe('echo 你好，世界');
});

test.each([
	'docker run -it --rm alpine ls -la',
	'docker service create --name ip --replicas 3 -p80:80 nginx',
	'docker service ls --quiet --format=json',
	'docker compose up -d --build --scale web=2',
	'docker exec -it web find / -name "*.conf" -type f',
	'printf x | docker secret create key -',
	'sudo ss -tulpna | grep -iE docker --color',
	'ls -latrhd /; ls --help; ls -rm',
	'curl -fsSL --retry 3 --http1.1 web && tar -xzvf a.tgz --strip-components=1',
	'openssl req -x509 -newkey rsa:2048 -nodes',
	'systemctl enable --now docker; journalctl -xeu docker --no-pager',
	'head -20 a; kill -9 1; kill -SIGHUP 2; tail -n5 b',
	'docker run \\\n  -dit \\\n  --name a alpine'
])('restores the right number of hyphens for each option: %s', (meant) => {
	for (const dash of '–−') expect(repaired(meant.replace(/(?<=\s)--?/g, dash))).toBe(meant);
	expect(repaired(meant.replace(/(?<=\s)--?(?=\w)/g, '—'))).toBe(meant);
	expect(repaired(meant.replaceAll(' --', ' –-'))).toBe(meant);
});

test("knows every flag of Docker's commands, and the combinations of their letters", () => {
	const meant = COMMAND_TREE.commands.flatMap(({ path, flags }) => {
		const letters = flags.flatMap(({ short }) => short ?? []);
		const switches = flags.flatMap(({ short, type }) => (type === 'bool' && short) || []);
		const combined = switches.flatMap((a) => ['', ...switches].flatMap((b) => letters.map((c) => a + b + c)));
		const short = [...letters, ...combined].filter(
			(word) => new Set(word).size === word.length && !flags.some(({ name }) => name === word)
		);
		return [...flags.map(({ name }) => `--${name}`), ...short.map((word) => `-${word}`)].map(
			(option) => `docker ${path} ${option}`
		);
	});
	console.log(`${meant.length} options of Docker`);
	expect(meant.filter((line) => repaired(line.replace(/ --?/, ' –')) !== line)).toEqual([]);
});

test('knows the long options of the other programs', () => {
	const names = ['programs', 'linux']
		.flatMap((folder) =>
			readdirSync(`src/core/${folder}`, { recursive: true }).map((file) => `src/core/${folder}/${String(file)}`)
		)
		.filter((path) => path.endsWith('.ts'))
		.flatMap((path) => readFileSync(path, 'utf8').match(/\blong: \{[^}]*/g) ?? [])
		.flatMap((table) => table.match(/[a-z][\w-]{2,}(?='?: '.')/g) ?? []);
	console.log(`${names.length} long options`);
	expect(names.length).toBeGreaterThan(200);
	expect(names.filter((name) => repaired(`program –${name}`) !== `program --${name}`)).toEqual([]);
});

test.each([
	'$ ',
	'  $\u00a0',
	'\ufeff$ ',
	'% ',
	'❯ ',
	'root@mgr1:~# ',
	'root@mgr1:/srv/app#',
	'root@mgr1 $ ',
	'pi@pi6:~ $ ',
	'(venv) ana@ip-10-0-0-1.ec2:~/app$ ',
	'[root@node-1 ~]# ',
	'ana@laptop app % ',
	'laptop:app ana$ ',
	'➜  app git:(main) ✗ ',
	'mgr1$ ',
	'bash-5.1# ',
	'/ # ',
	'PS C:\\Users\\ana> '
])('removes the prompt %j from every command', (prompt) => {
	expect(repaired(`${prompt}docker ps –a\n${prompt}echo "$ a"\r\n${prompt}id`)).toBe('docker ps -a\necho "$ a"\r\nid');
	expect(mayNeedRepair(`id\n${prompt}id`)).toBe(true);
	expect(copiedPrompt(`${prompt}id`)).toBe(prompt.trim());
	expect(describeBadPunctuation(`${prompt}id`)).toBeUndefined();
});

test.each([
	['$ docker run \\\n> –it alpine', 'docker run \\\n-it alpine'],
	['$ cat <<EOF\n> $ a，b\n> EOF\n$ id', 'cat <<EOF\n$ a，b\nEOF\nid'],
	['echo "hi”', 'echo "hi"'],
	['echo “hi"', 'echo "hi"'],
	["echo 'hi’ 'you’", "echo 'hi' 'you'"],
	['echo "a” "b” –n', 'echo "a" "b" -n'],
	['echo ”hi” „du“', 'echo "hi" "du"'],
	['echo “你好，世界。”', 'echo "你好，世界。"'],
	['echo “it’s”', 'echo "it’s"'],
	['sh –c “ls –la”', 'sh -c "ls -la"'],
	['curl –d ‘{“a”:1}’ web', `curl -d '{"a":1}' web`],
	["docker ps # it's “fine”\ndocker ps –a", "docker ps # it's “fine”\ndocker ps -a"],
	['cat <<‘EOF’\n“a” – b\nEOF\u200b\nls –l', "cat <<'EOF'\n“a” – b\nEOF\nls -l"],
	['docker run \\\u00a0\u200b', 'docker run \\ ']
])('repairs %j', (pasted, meant) => {
	expect(repaired(pasted)).toBe(meant);
});

test('removes invisible characters, also from quoted names', () => {
	const invisible = [
		0xad, 0x61c, 0x180e, 0x200b, 0x200c, 0x200d, 0x200e, 0x200f, 0x202a, 0x202c, 0x2060, 0x2066, 0xfe0f, 0xfeff
	];
	for (const sign of invisible.map((code) => String.fromCodePoint(code)))
		expect(repaired(`${sign}docker${sign} ps ${sign}–a -f "name=w${sign}eb"`)).toBe('docker ps -a -f "name=web"');
	for (const space of '\u00a0\u2007\u2009\u202f') expect(repaired(`echo${space}'a${space}b'`)).toBe("echo 'a b'");
	console.log(`${invisible.length} invisible characters`);
});

test.each([
	'# docker ps',
	'# 查看节点，然后“扩容”',
	'docker ps # 注意：只有本机的容器',
	'ls # all',
	'/srv/run.sh # start',
	'> empty.txt',
	'cat > docker-compose.yml',
	'$HOME/run.sh',
	'$(which docker) ps',
	'ssh root@mgr1 # log in',
	"cat > a.md <<'EOF'\n$ docker ps\n你好，“世界” – it’s\u00a0here\nEOF",
	'cat <<-A <<B\n\t—\n\tA\n$ b\nB',
	'echo "one\n$ two"',
	'echo "他说：“你好”。" "a “b” c"',
	'echo "a 5” disk" \'the users’ files\' it’s',
	'echo "say \\"你好，世界\\""',
	'echo 👨‍👩‍👧 "❤️"'
])('leaves %j alone', (text) => {
	expect(repaired(text)).toBe(text);
});

test.each(['–', ' –a', '"', '“', '"a” ', 'a@', '$ a\n', '<<a ', '\\'])('reads a line full of %j', (piece) => {
	expect(repaired(`ls\u00a0${piece.repeat(50_000 / piece.length)}`)).toMatch(/^ls /);
});
