import { expect, it } from 'vitest';
import { reasonApart, SENTENCE_FORMS, shortened } from '../../../../src/app/cluster/explanation/shorten.ts';

const LINE = 'docker service create --name storefront --replicas 3 --publish 80:80 nginx:alpine';

it.each([`you ran ${LINE} on manager-1`, `你在 manager-1 上运行了 ${LINE}`])(
	'keeps the machine and only whole words of "%s"',
	(text) => {
		const forms = new Set(SENTENCE_FORMS.map(({ words }) => shortened(text, words)));
		expect(forms.size).toBeGreaterThan(2);
		for (const form of forms) {
			expect(form).toContain('manager-1');
			for (const word of form.split(' ')) expect([...text.split(' '), '…']).toContain(word);
		}
	}
);

it('leaves out a token', () => {
	const token = `SWMTKN-1-${'3pu6hszjas'.repeat(7)}`;
	expect(shortened(`you ran docker swarm join --token ${token} on wrk1`, 12)).toBe(
		'you ran docker swarm join --token … on wrk1'
	);
});

it.each([
	['web.3 is pending', ' because ', 'no node fits'],
	['web.3 仍处于 pending', '，因为', '有 1 个节点不满足放置约束']
])('drops the reason before it cuts "%s"', (clause, because, reason) => {
	expect(reasonApart([clause + because + reason, ''], because)).toEqual([clause, because + reason]);
});
