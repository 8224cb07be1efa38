import { expect, test } from 'vitest';
import { findAbilities } from '../../../../src/app/course/search/abilities.ts';

test.each([
	['add a server', 'add'],
	['How do I add a fourth node?', 'add'],
	['import my swarm', 'import'],
	['copy my production cluster into the simulator', 'import'],
	['can I reboot this node?', 'whatIf'],
	['what happens if a manager loses power', 'whatIf'],
	['is it safe to drain a worker', 'whatIf'],
	['let my colleagues repair my broken cluster', 'puzzle'],
	['make a puzzle', 'puzzle'],
	['give my machines more RAM', 'setUp'],
	['use my own hostnames', 'setUp'],
	['try my own compose file', 'stack'],
	['test my stack before I deploy', 'drill'],
	['怎么加一台服务器', 'add'],
	['导入我的集群', 'import'],
	['这个节点能重启吗', 'whatIf'],
	['让同事来修我弄坏的集群', 'puzzle'],
	['给机器改名字', 'setUp'],
	['试试自己的 compose 文件', 'stack'],
	['上线前检查 stack 有没有问题', 'drill'],
	['will the site stay up when srv2 is switched off?', 'whatIf'],
	['mgr1能重启吗', 'whatIf'],
	['dry run', 'drill'],
	['测试compose文件', 'drill']
])('"%s" finds the ability %s', (typed, ability) => {
	expect(findAbilities(typed)).toContain(ability);
});

test.each([
	'',
	'create a swarm',
	'add a label to a node',
	'docker node update --availability drain',
	'how does a new election work',
	'memory limit',
	'restart policy',
	'给节点加标签',
	'服务扩容'
])('"%s" is left to the lessons', (typed) => {
	expect(findAbilities(typed)).toEqual([]);
});
