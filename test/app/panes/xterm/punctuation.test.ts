import { expect, test } from 'vitest';
import { page as en } from '../../../../src/languages/en/page.ts';
import { page as zhCN } from '../../../../src/languages/zh-CN/page.ts';
import {
	describeBadPunctuation,
	findBadPunctuation,
	plainPunctuation,
	plainQuotes
} from '../../../../src/app/panes/xterm/punctuation.ts';

/** What is pasted, and what the learner meant; the signs are those of the five articles and of Chinese keyboards. */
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

test.each(TRAPS)('%s is recognised when pasted, and put right', (_name, pasted, meant) => {
	expect(findBadPunctuation(pasted).length).toBeGreaterThan(0);
	expect(plainPunctuation(pasted)).toBe(meant);
	expect(findBadPunctuation(meant)).toEqual([]);
});

test('each trap is explained in both languages', () => {
	const told = (pasted: string): string[] => {
		const { chinese, found, needs } = describeBadPunctuation(pasted);
		return [en, zhCN].map((messages) => messages.terminal.punctuation(chinese, found, needs));
	};
	expect(told('docker service create ——name web “nginx”')).toEqual([
		'This line contains Chinese punctuation. The shell needs -- and " instead of ——, “ and ” here.',
		'这一行含有中文标点，需要把 ——、“ 和 ” 换成 -- 和 " 才能执行。'
	]);
	expect(told('docker service update –publish-add 80:80 web')).toEqual([
		'This line contains smart quotes or dashes. The shell needs -- instead of – here.',
		'这一行含有特殊的引号或破折号，需要把 – 换成 -- 才能执行。'
	]);
	expect(told('docker service scale web＝5')[1]).toBe('这一行含有中文标点，需要把 ＝ 换成 = 才能执行。');
	expect(told('docker\u00a0ps\u200b')[0]).toBe("This line contains characters that the shell can't read.");
	for (const wide of ['docker\u3000ps', 'ｄｏｃｋｅｒ ps']) expect(told(wide)[1]).toContain('全角');
	console.log(`${TRAPS.length} traps`);
});

test('every full-width form of ASCII is recognised', () => {
	const plain = Array.from({ length: 94 }, (_, i) => String.fromCharCode(0x21 + i));
	for (const sign of plain) expect(plainPunctuation(String.fromCharCode(sign.charCodeAt(0) + 0xfee0))).toBe(sign);
	console.log(`${plain.length} full-width forms`);
});

test('what stands in plain quotes is meant', () => {
	expect(findBadPunctuation('echo "你好，世界。" \'（—）\'')).toEqual([]);
	expect(findBadPunctuation('echo "Swarm 很好，真的！"')).toEqual([]);
	expect(findBadPunctuation('echo 你好')).toEqual([]);
});

test('undoes what phones do to quotes and hyphens while one types, and nothing else', () => {
	expect(plainQuotes('docker ps —format “{{.Names}}” ‘x’')).toBe(`docker ps --format "{{.Names}}" 'x'`);
	expect(plainQuotes('echo 你好，世界')).toBe('echo 你好，世界');
});
