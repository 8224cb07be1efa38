import { expect, test } from 'vitest';
import { isUrgent, EventExplainer as Sentences } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { commandText } from '../../../../src/core/view/text/trace-texts.ts';
import { Story } from '../../../core/view/story.ts';

test('a command of several lines is quoted whole, as in the history of bash', () => {
	const loop = 'for i in 1 2; do\n  # ask twice\n  curl -s localhost\n  sleep 1\ndone';
	expect(commandText(loop)).toBe('for i in 1 2; do curl -s localhost; sleep 1; done');
	expect(commandText('docker node ls\ndocker service ls')).toBe('docker node ls; docker service ls');
	expect(commandText('docker run \\\n  -d nginx')).toBe('docker run -d nginx');
	expect(commandText('docker ps |\n  wc -l')).toBe('docker ps | wc -l');
	expect(commandText('cat > a <<END\none\nEND')).toBe('cat > a <<END …');
});

test('a power cut, a lost node and a new leader are urgent events', () => {
	const { world } = Story.swarm(3, 1).do('docker service create -d --name web nginx').do('fault power off mgr1', 60);
	const urgent = world.sim.trace.retained.filter((event) => event.t > 30_000 && isUrgent(event));
	expect(urgent.map(({ type }) => type)).toEqual(['fault', 'machine', 'raft.role', 'node.state']);
});

test("a goal test's request isn't attributed to the learner", () => {
	const { world } = Story.swarm(1, 0).do('docker run -d -p 80:80 nginx', 30).do('curl mgr1').do('curl mgr1:81');
	const own = [...world.sim.trace.retained];
	const tested = own.map((event) => (event.type === 'command' ? { ...event, isHistory: true as const } : event));
	const requests = own.filter(({ type }) => type === 'journey');
	expect(requests.length).toBeGreaterThan(1);
	for (const request of requests)
		for (const language of ['en', 'zh-CN'] as const) {
			expect(new Sentences(own).explain(request, language).text).toMatch(/your|你/i);
			expect(new Sentences(tested).explain(request, language).text).not.toMatch(/your|你/i);
		}
});
