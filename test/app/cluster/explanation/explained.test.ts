import { expect, test } from 'vitest';
import { isUrgent } from '../../../../src/app/cluster/explanation/explained.ts';
import { commandText } from '../../../../src/core/view/explain/trace-texts.ts';
import { Story } from '../../../core/view/story.ts';

test('a command of several lines is quoted whole, as in the history of bash', () => {
	const loop = 'for i in 1 2; do\n  # ask twice\n  curl -s localhost\n  sleep 1\ndone';
	expect(commandText(loop)).toBe('for i in 1 2; do curl -s localhost; sleep 1; done');
	expect(commandText('docker node ls\ndocker service ls')).toBe('docker node ls; docker service ls');
	expect(commandText('docker run \\\n  -d nginx')).toBe('docker run -d nginx');
	expect(commandText('docker ps |\n  wc -l')).toBe('docker ps | wc -l');
	expect(commandText('cat > a <<END\none\nEND')).toBe('cat > a <<END …');
});

test('a power cut, a lost node and a new leader end what the pointer only rests on', () => {
	const { world } = Story.swarm(3, 1).do('docker service create -d --name web nginx').do('fault power off mgr1', 60);
	const urgent = world.sim.trace.kept.filter((event) => event.t > 30_000 && isUrgent(event));
	expect(urgent.map(({ type }) => type)).toEqual(['fault', 'machine', 'raft.role', 'node.state']);
});
