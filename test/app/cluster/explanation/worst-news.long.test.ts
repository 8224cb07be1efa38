// Tests that lost data and a lost quorum come before other news, in the line and in the picture.
import { expect, test } from 'vitest';
import { currentNews } from '../../../../src/app/cluster/explanation/current-news.ts';
import { EventLog } from '../../../../src/app/simulation/session/event-log.ts';
import { headlineAt } from '../../../../src/app/simulation/session/headline.ts';
import type { ClusterView } from '../../../../src/core/view/cluster.ts';
import { incidentView } from '../../../../src/core/view/perspectives/incident-view.ts';
import { veiledView } from '../../../../src/core/view/perspectives/veiled-view.ts';
import { replicasView } from '../../../../src/core/view/replicas/replicas.ts';
import { NO_SUBJECT, subjectIn } from '../../../../src/core/view/subject.ts';
import { Story } from '../../../core/view/story.ts';
import { watchNews } from './news.ts';
import { lostQuorumIn } from '../../../../src/core/view/worst-news.ts';

const TABLE = `psql -U postgres -c "create table notes (n int); insert into notes values (1), (2), (3)"`;
const LOSS = 'db.1 started empty on wrk2, and left 3 rows on wrk1';
const DRAIN = 'docker node update --availability drain wrk1';

/** Runs a database with three rows on wrk1, beside a later service that takes longer to start and has visitors. */
function withDatabase() {
	const story = Story.swarm(1, 2).do('docker node update --availability pause wrk2', 1);
	const create = 'docker service create -d --constraint node.role==worker';
	story.do(`${create} --name db --mount src=data,dst=/var/lib/postgresql/data -e POSTGRES_PASSWORD=x postgres:16`, 90);
	story.do(`wrk1$ docker exec $(docker ps -q) ${TABLE}`, 5);
	story.do(`${create} --name api -p 80:80 --health-cmd true --health-interval 50s nginx`, 90);
	story.do('docker node update --availability active wrk2; visitors 80 --every 5s', 5);
	const news = watchNews(story.world);
	const { view } = story.world;
	return { story, view, line: () => news.headline(subjectIn(view, NO_SUBJECT)) };
}

const marked = (view: ClusterView): string[] =>
	replicasView(view, () => 'worker').nodeRows.flatMap(({ volumes }) =>
		volumes.flatMap(({ machine, loss }) => (loss ? `${machine} ${loss.is}` : []))
	);

test.each([DRAIN, 'fault power off wrk1', 'wrk1$ reboot'])('lost data is the news after %s', (cause) => {
	const { story, view, line } = withDatabase();
	story.do(cause, 180).do('docker service ps db; docker node ls', 5);
	expect(line()).toBe(LOSS);
	expect(subjectIn(view, NO_SUBJECT).services).toEqual(['db']);
	expect(subjectIn(view, { ...NO_SUBJECT, services: ['api'] }).services).toEqual(['db']);
	expect(marked(view)).toEqual(['wrk1 left', 'wrk2 empty']);
});

test('the next action ends the news, and the marks stay until the data is back', () => {
	const { story, view, line } = withDatabase();
	story.do(DRAIN, 180);
	const selected = { name: 'api', after: story.world.sim.trace.retained.at(-1)!.seq };
	expect(subjectIn(view, NO_SUBJECT, selected).services).toEqual(['api']);
	story.do('docker service scale -d api=2', 90);
	expect(line()).toContain('api.2');
	expect(subjectIn(view, NO_SUBJECT).services).toEqual(['api']);
	expect(marked(view)).toHaveLength(2);
	story.do(`wrk2$ docker exec $(docker ps -qf name=db) ${TABLE}`, 5);
	expect(marked(view)).toEqual([]);
});

test('a puzzle, an incident and a later step have no marks, and keep their subject', () => {
	const { story, view } = withDatabase();
	story.do(DRAIN, 180);
	const { trace } = story.world.sim;
	const veiled = veiledView(view, true);
	const news = currentNews(
		headlineAt(trace.retained).event,
		veiled,
		new EventLog(trace.retained),
		undefined,
		subjectIn(veiled, NO_SUBJECT)
	);
	expect(news?.event.type).not.toBe('volume.empty');
	expect(subjectIn(veiled, NO_SUBJECT).services).toEqual(['api']);
	expect([marked(veiled), marked(incidentView(view))]).toEqual([[], []]);
	trace.emit({ type: 'lesson.step', lesson: 'own', step: 'next', number: 2 });
	expect(marked(view)).toEqual([]);
});

test.each([
	[['fault power off mgr2', 'fault power off mgr3'], 'fault power on mgr2'],
	[['fault partition mgr1 wrk1 | mgr2 | mgr3'], 'fault heal']
])("a lost quorum is the news after %j, except for the user's own request", (faults, repair) => {
	const story = Story.swarm(3, 1)
		.do('docker service create -d --name web --replicas 4 -p 80:80 nginx')
		.do('visitors 80', 5);
	const news = watchNews(story.world);
	const lost = 'The swarm has lost its quorum: it needs 2 of its 3 managers, and has only 1';
	for (const fault of faults) story.do(fault, 1);
	expect(replicasView(story.world.view, () => 'worker').hasLostQuorum).toBe(true);
	for (let i = 0; i < 6; i++) expect(watchNews(story.do('true', i * 4).world).headline()).toBe(lost);
	story.do('curl mgr1:81', 1);
	expect(news.headline()).toContain('Your request to mgr1:81');
	story.do(repair, 90);
	expect(news.headline()).not.toContain('lost its quorum');
});

test('managers that join, leave or elect a leader never lack a quorum', () => {
	const story = Story.swarm(1, 2);
	const { view, sim } = story.world;
	const lost: string[] = [];
	sim.trace.listen(({ type }) => void (lostQuorumIn(view) && lost.push(type)));
	story.do('docker node promote wrk1').do('docker node promote wrk2').do('fault power off mgr1', 60);
	story.do('fault power on mgr1', 60).do('docker node demote wrk1').do('docker node demote wrk2');
	story.do('docker node promote wrk1').do('docker node demote mgr1');
	expect(lost).toEqual([]);
});
