import { expect, it } from 'vitest';
import { CLUSTER_TEXTS } from '../../../../src/languages/narration/cluster-texts.ts';

it.each([
	[
		'mgr1 上的网络 app 已删除',
		'你在 mgr1 上执行了 docker compose down',
		'执行 docker compose down 后，mgr1 上的网络 app 已删除'
	],
	[
		'服务 web 已删除',
		'你在 mgr2 上执行了 docker service rm web',
		'在 mgr2 上执行 docker service rm web 后，服务 web 已删除'
	],
	['wrk1 断电了', '你切断了它的电源', 'wrk1 断电了，因为你切断了它的电源']
])('puts a command before its result in Chinese, and names its machine once: %s', (text, reason, sentence) => {
	expect(CLUSTER_TEXTS['zh-CN'].because(text, reason).join('')).toBe(sentence);
});
