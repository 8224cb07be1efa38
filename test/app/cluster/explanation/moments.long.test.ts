import { describe, expect, it } from 'vitest';
import { decisionStory } from '../../../../src/core/view/moments/decision.ts';
import { EventLog } from '../../../../src/app/simulation/session/event-log.ts';
import type { Story as Told } from '../../../../src/core/view/moments/story.ts';
import { Story } from '../../../core/view/story.ts';
import { checkStills } from '../../../course/checkers/stills.ts';
import { watchFrames } from './frames.ts';
import { watchNews } from './news.ts';

/** Builds a swarm of three managers and two workers that runs four replicas of the service `web`. */
function swarm() {
	const story = Story.swarm(3, 2).do('docker service create -d --name web --replicas 4 -p 8080:80 nginx:alpine');
	const news = watchNews(story.world);
	return {
		story,
		headline: () => news.headline(),
		told: (): Told | undefined => news.read()?.story,
		sentences: (): string[] => news.sentences(news.read()!.story!)
	};
}

/** A swarm whose frames are watched from the start, because the trace doesn't retain the managers' timers. */
type Filmed = Story & { framesOf: ReturnType<typeof watchFrames> };

function filmed(...shape: Parameters<typeof Story.swarm>): Filmed {
	const story = Story.swarm(...shape);
	return Object.assign(story, { framesOf: watchFrames(story.world) });
}

/** Returns the English sentences of the story on offer, after checking its stills. */
function checkedSentences({ world, framesOf }: Filmed): string[] {
	const news = watchNews(world);
	const told = news.read()!.story!;
	expect(checkStills(told.moments, framesOf(told)).problems).toEqual([]);
	return news.sentences(told);
}
const matching = (...patterns: RegExp[]): unknown[] => patterns.map((one) => expect.stringMatching(one) as unknown);

describe('an election', () => {
	it('stays the headline while the nodes report to the new leader, and the old one is marked Down', () => {
		const { story, headline, sentences, told } = swarm();
		story.do('fault power off mgr1', 0);
		while (story.world.view.leader()?.machine === undefined) story.do('mgr2$ ls', 1);
		const leader = story.world.view.leader()!.machine;
		const voter = leader === 'mgr2' ? 'mgr3' : 'mgr2';
		const lines = Array.from({ length: 60 }, () => (story.do('mgr2$ docker node ls', 1), headline()));
		expect([...new Set(lines)]).toEqual(matching(new RegExp(`^${leader} became leader$`)));
		expect(sentences().filter((one) => !one.startsWith('The first election failed'))).toEqual(
			matching(
				/^You cut the power to mgr1, the leader$/,
				new RegExp(`^${leader}'s timer ran out`),
				new RegExp(`^${leader} voted for itself and asked mgr1 and ${voter} for their votes, but couldn't reach mgr1$`),
				new RegExp(`^${voter} voted for ${leader}, which now had a majority of 2 votes`),
				new RegExp(`^${leader} became leader, and ${voter} started following it$`)
			)
		);
		expect(told()!.moments.at(-2)!.arrows).toEqual([{ kind: 'yes', from: voter, to: leader }]);
	});

	it('ends without a leader if the majority is gone', () => {
		const { story, headline, told } = swarm();
		story.do('fault power off mgr3', 0).do('fault power off mgr1', 60);
		expect(headline()).toBe('The swarm has lost its quorum: it needs 2 of its 3 managers, and has only 1');
		expect(watchNews(story.world).sentences(told()!).at(-1)).toBe(
			"mgr2 couldn't win the election: it only got 1 of the 2 votes it needed"
		);
		expect(
			told()!
				.moments.at(-1)!
				.arrows!.map(({ kind }) => kind)
		).toEqual(['no answer', 'no answer']);
	});

	it('names the managers that a candidate has no connection to', () => {
		const story = Story.swarm(4, 0).do('fault partition mgr1 mgr2 | mgr3 mgr4', 45);
		const news = watchNews(story.world);
		expect(news.sentences(news.read()!.story!).at(-2)).toMatch(
			/^mgr\d voted for itself and asked mgr\d, mgr\d and mgr\d for their votes, but couldn't reach mgr\d and mgr\d$/
		);
	});

	it("that keeps failing on one side doesn't hide a later command's result on the other", () => {
		const { story, headline } = swarm();
		story.do('fault partition mgr3 | mgr1 mgr2 wrk1 wrk2', 60).do('docker service scale -d web=6', 60);
		expect(headline()).toBe('Both new web tasks are running');
	});

	it.each([3, 5, 7])('fits its stills with %i managers', (managers) => {
		expect(checkedSentences(filmed(managers, 0).do('fault power off mgr1', 60)).at(-1)).toContain('became leader');
	});
});

describe('the quorum', () => {
	const SPLIT = 'fault partition mgr1 mgr2 | mgr3 mgr4';

	it('is lost when the leader steps down', () => {
		expect(checkedSentences(filmed(4, 0).do(SPLIT, 45)).filter((one) => !/timer|asked/.test(one))).toEqual(
			matching(
				/^You split the network while mgr1 was the leader$/,
				/^mgr1 got no answer from mgr3 and mgr4, which left it with 2 of the 3 managers/,
				/^mgr1 stepped down as leader/,
				/couldn't win the election/
			)
		);
	});

	it('returns with a repair, and only then is a killed task replaced', () => {
		const story = filmed(4, 0).do('docker service create -d --name web nginx').do(SPLIT, 45);
		story.do('fault kill task web.1', 5).do('fault heal', 180);
		expect(checkedSentences(story)).toEqual(
			matching(
				/^The swarm had no quorum/,
				/^You repaired the network$/,
				/voted for itself/,
				/majority of 3 votes/,
				/became leader/,
				/^The new leader could then start tasks again: web\.1/
			)
		);
		expect(watchNews(story.world).headline()).toMatch(/^You repaired the network, so the swarm has a quorum again/);
	});

	it("isn't lost by one manager, whose return is put down to the repair", () => {
		const story = filmed(4, 0).do('fault partition mgr4 | mgr1 mgr2 mgr3', 90).do('fault heal', 180);
		expect(story.lines('mgr4 is Ready').at(-1)).toBe('mgr4 is Ready because you repaired the network');
		expect(checkedSentences(story)[1]).toMatch(/^mgr1 stepped down as leader because mgr4 had already reached term/);
	});

	it('returns with a manager that is turned back on', () => {
		const story = filmed(3, 0).do('fault power off mgr2', 0).do('fault power off mgr3', 60);
		expect(checkedSentences(story)).toContain(
			'mgr1 stepped down as leader after losing contact with the majority of managers'
		);
		expect(checkedSentences(story.do('fault power on mgr3', 90)).slice(0, 2)).toEqual(
			matching(/^The swarm had no quorum/, /^You turned mgr3 back on$/)
		);
	});
});

it('tells how a swarm is created, joined and given more managers', () => {
	const story = filmed(2, 1, false).do('docker swarm init');
	expect(checkedSentences(story)).toEqual(matching(/^You ran/, /^mgr1 created a new swarm/, /^mgr1 is Ready/));
	const address = `${story.world.view.machine('mgr1').address}:2377`;
	expect(checkedSentences(story.do(`wrk1$ docker swarm join --token {{worker-token}} ${address}`))).toEqual(
		matching(/^You ran/, /^wrk1 asked to join/, /worker's certificate$/, /^wrk1 is now a worker in the swarm/)
	);
	expect(checkedSentences(story.do(`mgr2$ docker swarm join --token {{manager-token}} ${address}`)).at(-1)).toBe(
		"mgr2 is now a manager with a copy of mgr1's log, so a quorum is 2 of 2 managers"
	);
	expect(checkedSentences(story.do('docker node promote wrk1'))).toEqual(
		matching(/^You ran/, /^wrk1 was promoted/, /manager's certificate/, /so a quorum is 2 of 3 managers$/)
	);
});

it('names all the tasks that scaling down stops, and keeps them through a mistyped command', () => {
	const { story, headline, told } = swarm();
	story.do('docker service scale -d web=1');
	const line = '3 web tasks have been stopped, which leaves 1';
	expect(headline()).toBe(line);
	expect(told()!.moments.map(({ tasks = [] }) => tasks.length)).toEqual([0, 0, 3, 3, 1]);
	for (const typo of ['docker service lss', 'docker service scale wbe=2', 'dokcer service ls']) {
		story.do(typo, 1);
		expect([typo, headline(), told()?.kind]).toEqual([typo, line, 'scale down']);
	}
});

it("words the single moment of a scheduler's decision", () => {
	const { world } = swarm().story;
	const [id] = world.view.bestStore()!.tasks.keys();
	const told = decisionStory(id!, world.view, new EventLog(world.sim.trace.retained))!;
	expect(watchNews(world).sentences(told)).toEqual(matching(/^The scheduler put web\.\d on /));
});

it('follows a command from a follower to a running task', () => {
	const { story, headline, sentences } = swarm();
	story.do('mgr2$ docker service scale -d web=6');
	expect(headline()).toBe('Both new web tasks are running');
	expect(sentences().filter((one) => !one.includes('pulled'))).toEqual(
		matching(
			/^You ran docker service scale -d web=6 on mgr2, which forwarded it to the leader, mgr1$/,
			/^mgr1 stored the new desired state \(6 replicas of web\) and copied it to mgr[23]/,
			/^The leader created 2 tasks/,
			/^The scheduler put web\.[56] on \w+/,
			/^web\.[56] is running on \w+, and the other new task has started, too$/
		)
	);
});

it("keeps a task's failure as the headline, and ends its moments with it", () => {
	const { story, headline, sentences } = swarm();
	story.do('docker service create -d --name big --constraint node.labels.size==big nginx:alpine');
	expect(headline()).toMatch(/^big\.1 is still pending because/);
	expect(sentences().at(-1)).toBe(headline());
});

it('explains how a lost node is detected and its task is replaced', () => {
	const { story, headline, sentences } = swarm();
	story.do('docker service scale -d web=5').do('fault power off wrk1', 40);
	expect(headline()).toBe('wrk1 is Down, and its task has been replaced on another node');
	expect(sentences()).toEqual(
		matching(
			/^You cut the power to wrk1$/,
			/^The leader got no heartbeats from wrk1, but kept waiting/,
			/^The leader marked wrk1 Down after \d+\ss$/,
			/^The leader created a replacement for web\.\d/,
			/^The scheduler put web\.\d on (?!wrk1)/,
			/^web\.\d is running on (?!wrk1)/
		)
	);
	story.do('fault power on wrk1', 40);
	expect(headline()).toMatch(/^wrk1 is (Ready|back in the swarm)$/);
});

describe('an update', () => {
	it("isn't reported as finished until it has finished", () => {
		const { story, headline, sentences } = swarm();
		story.do('docker service update -d --image nginx:1.27 web', 15);
		expect(headline()).not.toContain('has replaced');
		story.do('docker service ls', 90);
		expect(headline()).toBe('The update has replaced 4 web tasks, and the new ones are running nginx:1.27');
		expect(sentences().slice(1)).toEqual(
			matching(
				/^mgr1 stored the new desired state \(web runs nginx:1\.27\)/,
				/^The update told web\.\d to stop and created its replacement, leaving the other 3 tasks alone/,
				/^The new web\.\d started running on/,
				/^Only then did the update move on to web\.\d$/,
				/^The update has replaced/
			)
		);
	});

	it('with start-first order that fails ends with its rollback', () => {
		const { story, sentences } = swarm();
		story.do(
			'docker service update -d --image nginx:nope --update-order start-first --update-failure-action rollback web'
		);
		expect(sentences().slice(2)).toEqual(
			matching(/^The update created a replacement beside web\.\d$/, / rejected web\.\d /, /^web was rolled back/)
		);
	});
});

describe('a request', () => {
	it('goes through the routing mesh hop by hop', () => {
		const { story, sentences, told } = swarm();
		story.do('docker service scale -d web=1').do('docker node ls', 20);
		const [task] = [...story.world.view.bestStore()!.tasks.values()].filter(({ state }) => state === 'running');
		const node = story.world.view.machineOfNode(task!.nodeId);
		const entry = node === 'mgr3' ? 'mgr2' : 'mgr3';
		story.do(`wrk2$ curl -s ${entry}:8080`, 1);
		expect(sentences()).toEqual([
			`wrk2 sent a request to ${entry}:8080`,
			`The routing mesh on ${entry} picked ${task!.name}, the only web task`,
			`The request crossed the ingress network from ${entry} to ${node}, where ${task!.name} is running`,
			`${task!.name} on ${node} answered your request to ${entry}:8080 through the routing mesh`
		]);
		expect(told()!.moments.map(({ hop }) => hop?.index)).toEqual([0, 0, 1, undefined]);
	});

	it('that is refused only fails in its last still', () => {
		const story = filmed(1, 2).do('docker service create -d --name web --replicas 2 -p 8000:81 nginx');
		expect(checkedSentences(story.do('curl -s mgr1:8000', 1))).toEqual(matching(/ sent /, / picked /, /listening/));
	});

	it('to a closed port has too few moments to step through', () => {
		const { story, headline, told } = swarm();
		story.do('curl -s mgr2:9999', 1);
		expect([headline(), told()]).toEqual([expect.stringContaining('failed'), undefined]);
	});
});
