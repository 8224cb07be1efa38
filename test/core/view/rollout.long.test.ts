import { describe, expect, it } from 'vitest';
import { EventFilter } from '../../../src/app/simulation/worker/event-filter.ts';
import { Trace } from '../../../src/core/sim/trace.ts';
import { managerView } from '../../../src/core/view/perspectives/manager-view.ts';
import { ClusterView, type SeenEvent } from '../../../src/core/view/cluster.ts';
import { reviveView } from '../../../src/core/view/revive.ts';
import { rolloutText } from '../../../src/languages/narration/rollout-text.ts';
import { rolloutView, type RolloutChoice } from '../../../src/core/view/rollout/rollout.ts';
import { incidentView } from '../../../src/core/view/perspectives/incident-view.ts';
import { Story } from './story.ts';

const WEB = 'docker service create -d --name web -p 8080:80 --replicas 3 nginx:alpine';
const SICK = `docker service update -d --health-cmd 'echo no database; false' --health-interval 2s`;
const web = (): Story => Story.swarm(1, 2).do(WEB, 40);
const viewOf = ({ world }: Story, choice?: RolloutChoice) => rolloutView(world.view, world.sim.now, choice);
const said = (story: Story): string => rolloutText(viewOf(story), 'en').sentence.replaceAll('\u202f', ' ');

describe('the Rollout diagram', () => {
	it('counts down the delay and the monitoring of an update, and then stays as it is', () => {
		const story = web().do('docker service update -d --force --update-parallelism 0 --update-delay 10s web', 8);
		expect(said(story)).toMatch(/^web: Updating\..*Delay ends in 6 s/);
		expect(said(story.do('true', 10))).toContain('Monitoring ends in 7 s');
		const settled = viewOf(story.do('true', 30));
		expect(settled.rollout).toMatchObject({ status: 'completed', isLive: false, running: 3 });
		expect(viewOf(story.do('true', 600))).toEqual(settled);
		expect(viewOf(story, { at: settled.rollout!.earlier }).rollout).toMatchObject({ status: 'steady', flags: [] });
	});

	it("opens a step with its visitors' service, until another one changes", () => {
		const story = Story.swarm(1, 0).do(WEB, 10).do('docker service create -d --name cache redis', 40);
		story.world.view.step = { ...story.world.view.step, at: story.world.sim.now };
		expect(viewOf(story).rollout?.service.name).toBe('cache');
		expect(viewOf(story.do('visitors on 8080', 5)).rollout?.service.name).toBe('web');
		expect(viewOf(story.do('docker service scale -d cache=2', 5)).rollout?.service.name).toBe('cache');
	});

	it('says why an update is paused, and counts no delay then', () => {
		const story = web().do(`${SICK} --update-delay 90s web`, 7);
		expect(said(story)).toContain('Next health check in');
		expect(said(story.do('true', 8))).toMatch(/Update paused.*failed its health checks: no database.*Restart delay/);
		expect(said(story)).not.toContain('Delay ends');
		expect(viewOf(story).rollout!.culprit!.routed).toEqual([]);
		expect(said(story.do('docker service rollback -d web', 40))).toContain('Rolled back on request');
	});

	it('stops saying that tasks keep ending once they stay up', () => {
		const story = Story.swarm(1, 0).do(
			"docker service create -d --name web --mount src=flags,dst=/v alpine sh -c 'test -f /v/ok && sleep 1d'",
			25
		);
		expect(said(story)).toContain('Tasks keep ending');
		story.do('touch /var/lib/docker/volumes/flags/_data/ok', 20);
		expect(said(story)).toContain('1 task is running after earlier failures');
		expect(said(story.do('true', 600))).toContain('1 task is running after earlier failures');
	});

	it('swaps the old and new versions when a rollback is rolled back', () => {
		const story = web().do('docker service update -d --image nginx:latest web', 60);
		story.do('docker service rollback -d web', 6).do('docker service rollback -d web', 60);
		expect(viewOf(story).rollout!.update).toMatchObject({ old: ['alpine'], wanted: 'latest' });
	});

	it('says which failed requests it counts when the first rounds of a restart loop are out of view', () => {
		const story = Story.swarm(1, 0).do('docker service create -d --name loop -p 8080:80 alpine false', 1);
		const after = (line: string, seconds: number): string =>
			JSON.stringify(rolloutText(viewOf(story.do(line, seconds)), 'en'));
		expect(after('visitors 8080', 15)).toContain('requests failed"');
		expect(after('true', 120)).toContain('requests failed in the time shown');
	});

	it('names the settings that an update changes, and the tasks that scaling down has stopped', () => {
		const story = web().do('docker service update -d --replicas 2 --limit-memory 64M --env-add PW=oolong web', 40);
		expect(said(story)).toContain('changes environment and limits');
		expect(JSON.stringify(viewOf(story))).not.toContain('oolong');
		const bars = viewOf(story).rollout!.rows.flatMap((row) => row.bars);
		expect([bars.length, bars.filter(({ isSurplus }) => isSurplus).length]).toEqual([5, 1]);
		expect(said(story.do('docker service update -d --force web', 40))).not.toContain('changes');
	});

	it('shows that a task still gets requests after a power cut, before its node is marked Down', () => {
		const story = web().do('fault power off wrk1', 2);
		expect(said(story)).toMatch(/wrk1 lost power.*Marking wrk1 Down in \d+ s/);
		const { end, routed, waits } = viewOf(story.do('true', 60)).rollout!.culprit!;
		expect(routed[0]!.to).toBeGreaterThan(end!.t + 2000);
		expect(routed[0]!.to).toBeLessThan(waits[0]!.to);
	});

	it("distinguishes a stop by the node's Docker from a stop by the swarm", () => {
		expect(said(web().do('fault stop wrk1', 2))).toContain("the managers hadn't asked for that");
	});

	it('counts down the grace period of a program that ignores its signal', () => {
		const story = Story.swarm(1, 0).do('docker service create -d --name nap alpine sleep 1d');
		expect(said(story.do('docker service scale -d nap=0', 5))).toContain('Grace period ends in 7 s');
		expect(said(story.do('true'))).toContain('so it was killed');
	});

	it('prefers a restart loop to a newer service, and keeps only its last rounds', () => {
		const story = Story.swarm(1, 1).do('docker service create -d --name loop alpine false', 300).do(WEB, 15);
		expect(said(story)).toMatch(/^loop: Tasks keep ending.*exited with code 1/);
		expect(viewOf(story).rollout!.rows[0]!.bars.length).toBeLessThan(9);
		expect(story.world.view.rollouts!.lives.size).toBeLessThan(40);
		expect(viewOf(story, { service: 'web' }).rollout!.status).toBe('steady');
		expect(story.do('docker service rm loop web').world.view.rollouts!.lives.size).toBe(0);
	});

	it('keeps showing a service that has used up its restarts', () => {
		const story = Story.swarm(1, 0).do('docker service create -d --name api --restart-max-attempts 2 alpine false', 90);
		expect(said(story.do(WEB))).toMatch(/^api: .*the restart policy allows no replacement/);
	});

	it("is the same at high speed and in a copy, and is hidden in managers' views and incidents", () => {
		const story = Story.swarm(1, 2);
		const { view, sim } = story.world;
		const events: SeenEvent[] = [...sim.trace.retained];
		sim.trace.listen((event) => events.push(event));
		story.do(WEB).do('visitors 8080', 10).do(`${SICK} --update-parallelism 0 --update-failure-action rollback web`, 60);
		const fast = new ClusterView();
		for (const event of new EventFilter().thin(events)) fast.apply(event);
		expect(said(story)).toContain('Update failed and was rolled back');
		expect(viewOf(story).rollout!.visitors[0]!.failed).toBeGreaterThan(0);
		for (const other of [fast, reviveView(structuredClone(view))])
			expect(rolloutView(other, sim.now)).toEqual(viewOf(story));
		for (const other of [incidentView(view), incidentView(view, 'wrk1'), managerView(view, 'mgr1')])
			expect(rolloutView(other)).toEqual({ isHidden: true, services: [], rollout: undefined });
		for (const language of ['en', 'zh-CN'] as const)
			expect(JSON.stringify(rolloutText(viewOf(story), language))).not.toMatch(/undefined|NaN/);
	});

	it("doesn't affect the trace's hash, its sequence numbers, or the time that goals see", () => {
		const trace = new Trace({ now: 5 });
		const view = new ClusterView();
		trace.listen((event) => view.apply(event));
		const hash = trace.hash();
		trace.emit({ type: 'life', what: 'pulling', taskId: 'a' });
		expect([trace.hash(), trace.count, view.now, view.rollouts!.now]).toEqual([hash, 0, 0, 5]);
	});
});
