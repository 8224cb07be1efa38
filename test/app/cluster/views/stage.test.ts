import { describe, expect, it } from 'vitest';
import { enlarger } from '../../../../src/app/cluster/diagrams/frame/enlarge.ts';
import { subjectOf, type SubjectSituation } from '../../../../src/app/cluster/views/subject.ts';
import { diagramsWithNews } from '../../../../src/app/cluster/views/tab-news.ts';
import { timelineAt } from '../../../../src/app/simulation/session/timeline.ts';
import type { DiagramName } from '../../../../src/core/lesson/lesson-types.ts';
import type { SeenEvent } from '../../../../src/core/view/cluster.ts';
import { Story } from '../../../core/view/story.ts';

const PUBLISH = 'docker service create -d --name web --replicas 2 -p 80:80 nginx:alpine';

/** Runs a command or a fault, and returns the events that the page would get for it. */
function eventsOf(story: Story, line: string, seconds = 30): SeenEvent[] {
	const events: SeenEvent[] = [];
	const stop = story.world.sim.trace.listen((event) => events.push(event));
	story.do(line, seconds);
	stop();
	return events;
}

function situationOf({ world }: Story, main: DiagramName = 'replicas'): SubjectSituation {
	const leaderTerms = timelineAt(world.sim.trace.retained, Infinity).leaderTerms.map(({ term }) => term);
	return { main, managers: world.view.managers().length, leaderTerms };
}

const subject = (story: Story, events: readonly SeenEvent[], main?: DiagramName): string | undefined =>
	subjectOf(events, situationOf(story, main));

describe('the diagram that an event selects', () => {
	it('is Ingress for a request through the mesh, and for no other', () => {
		const story = Story.swarm(1, 2);
		expect(subject(story, eventsOf(story, PUBLISH), 'ingress')).toBe('back');
		const request = eventsOf(story, 'curl -s wrk1', 2);
		expect([subject(story, request), subject(story, request, 'raft')]).toEqual(['ingress', 'ingress']);
		expect([subject(story, request, 'rollout'), subject(story, request, 'app')]).toEqual([undefined, undefined]);
		expect(subject(story, eventsOf(story, 'fault kill task web.1', 10), 'ingress')).toBe('back');
		const byTest = request.map((event): SeenEvent => ({ ...event, isHistory: true }));
		expect(subject(story, byTest)).toBeUndefined();

		story.do('docker run -d -p 81:80 nginx:alpine');
		for (const line of ['curl -s mgr1:81', 'curl -s wrk1:82', 'visitors on http://wrk1']) {
			const events = eventsOf(story, line, 5);
			expect(events.map(({ type }) => type)).toContain('journey');
			expect(subject(story, events), line).toBeUndefined();
		}
	});

	it("is Raft for an election, but not for a swarm's first leader or for endless failed elections", () => {
		const fresh = Story.swarm(1, 1, false);
		expect(subject(fresh, eventsOf(fresh, 'docker swarm init'))).toBeUndefined();
		const story = Story.swarm(3, 0);
		expect(subject(story, story.world.sim.trace.retained)).toBeUndefined();
		expect(subject(story, eventsOf(story, 'fault power off leader', 40))).toBe('raft');
		expect(subject(story, eventsOf(story, 'fault power off leader', 40))).toBe('raft');
		const later = eventsOf(story, 'fault power off mgr1', 60);
		expect(later).toContainEqual(expect.objectContaining({ type: 'raft.role', role: 'candidate' }));
		expect(subject(story, later)).toBeUndefined();
	});
});

it('finds news for Replicas in tasks, for Ingress in requests and outages, and for Raft in elections', () => {
	const story = Story.swarm(3, 0);
	const news = (line: string, seconds?: number): DiagramName[] =>
		diagramsWithNews(eventsOf(story, line, seconds), situationOf(story));
	expect(news(PUBLISH)).toEqual(['replicas']);
	expect(news('docker service ls')).toEqual([]);
	expect(news('curl -s mgr2', 2)).toEqual(['ingress']);
	expect(news('visitors on http://mgr2', 5)).toEqual([]);
	expect(news('docker service scale -d web=0', 20).sort()).toEqual(['ingress', 'replicas']);
	expect(news('fault power off leader', 40)).toContain('raft');
});

it('enlarges a drawing as far as it fits, and only lets it grow again with room to spare', () => {
	const enlarge = enlarger();
	const zoomOf = (height: number, width = 900, isStage = true): number =>
		enlarge({ width, height: 300, isStage }, { minWidth: 500 }, (drawn) => ({ width: drawn, height })).zoom;
	expect([100, 240, 400, 240, 225, 100].map((height) => zoomOf(height))).toEqual([1.5, 1.2, 1, 1, 1.1, 1.5]);
	expect([zoomOf(100, 660), zoomOf(100, 400), zoomOf(100, 900, false)]).toEqual([1.3, 1, 1]);
});
