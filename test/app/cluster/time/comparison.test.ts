import { expect, it } from 'vitest';
import { compareVisitors } from '../../../../src/app/cluster/time/branches/comparison.ts';
import { factsOf } from '../../../../src/core/view/compare.ts';
import { branches } from '../../../../src/languages/en/branches.ts';
import { Story } from '../../../core/view/story.ts';

function endOf(...lines: string[]) {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 2 -p 80:80 nginx');
	for (const line of lines) story.do(line);
	return factsOf(story.world.view, () => 'manager');
}

it('tells a power cut from a drain by its failed requests, after both have recovered', () => {
	const cut = endOf('visitors 80', 'fault power off wrk1', 'true');
	const drained = endOf('visitors 80', 'docker node update --availability drain wrk1');
	const unvisited = endOf();
	expect(cut.services).toEqual(drained.services);
	expect(compareVisitors([cut, drained], branches)[0]!.branches.map(({ text }) => text)).toEqual([
		expect.stringMatching(/^[1-9]\d* of \d+ requests failed$/),
		expect.stringMatching(/^0 of \d+ requests failed$/)
	]);
	expect(compareVisitors([unvisited, cut], branches)).toMatchObject([
		{ site: '80', branches: [{ text: branches.noVisitors, hasFailed: false }, { hasFailed: true }] }
	]);
	expect(compareVisitors([unvisited, unvisited], branches)).toEqual([]);
});
