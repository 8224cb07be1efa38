// Tests the Rollout diagram of an update that pauses, and of its rollback.
import { beforeAll, expect, it } from 'vitest';
import { RolloutLayout } from '../../../../src/app/cluster/diagrams/rollout/rollout-layout.ts';
import { rolloutView, type Rollout } from '../../../../src/core/view/rollout/rollout.ts';
import { Story } from '../../../core/view/story.ts';

let paused: Rollout;
let rolledBack: Rollout;
beforeAll(() => {
	const story = Story.swarm(1, 1).do('docker service create -d --name web --replicas 6 httpd:2.2.32');
	const rollout = (): Rollout => rolloutView(story.world.view, story.world.sim.now).rollout!;
	story.do('docker pull httpd:2.4.16').do('fault block wrk1 443', 0);
	story.do('docker service update -d --update-delay 90s --update-parallelism 2 --image httpd:2.4.16 web', 120);
	paused = rollout();
	story.do('docker service rollback -d web', 60);
	rolledBack = rollout();
});

it('marks the delay that the pause cut short, and not the one before it', () => {
	expect(paused.status).toBe('paused');
	// The chart is wide enough for the short bracket to have a label.
	const { brackets, labels } = new RolloutLayout(
		paused,
		{ width: 2400, height: 300, size: 'focus', reserved: 0 },
		'en'
	);
	expect(brackets.map(({ end }) => end)).toEqual(['expires', 'cut']);
	expect(labels.placed.map(({ text }) => text).filter((text) => text.includes('90'))).toContainEqual(
		expect.stringMatching(/cut short| of 90/)
	);
});

it('gives each version one look, also in a rollback, and names it in the legend', () => {
	const looks = (rollout: Rollout): string[] =>
		new RolloutLayout(rollout, { width: 900, height: 600, size: 'focus', reserved: 0 }, 'en').legend
			.flatMap(({ key, text, isSolid }) => (key === 'listening' ? `${text} ${isSolid ? 'solid' : 'light'}` : []))
			.sort();
	expect(rolledBack.status).toBe('rollback_completed');
	for (const rollout of [paused, rolledBack]) expect(looks(rollout)).toEqual(['2.2.32 light', '2.4.16 solid']);
});

it("labels versions by their images' names if those differ", () => {
	const story = Story.swarm(1, 0).do('docker service create -d --name web traefik/whoami');
	story.do('docker service update -d --image nginx:alpine web', 30);
	const { rows } = rolloutView(story.world.view, story.world.sim.now).rollout!;
	expect(rows[0]!.bars.map(({ version }) => version)).toEqual(['whoami', 'nginx']);
});
