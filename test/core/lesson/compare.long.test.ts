// Tests "Compare with a solution": which steps have it, what it lists, and what it keeps to itself.
import { describe, expect, it } from 'vitest';
import { differencesOf } from '../../../src/cli/lessons/differences.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { wordDifference } from '../../../src/common/difference-text.ts';
import { canCompare } from '../../../src/core/lesson/compare/can-compare.ts';
import type { Visible } from '../../../src/core/lesson/compare/difference.ts';
import type { Action, Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { withStartFiles } from '../../../src/core/lesson/files/start-files.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { compare as english } from '../../../src/languages/en/compare.ts';
import { compare as chinese } from '../../../src/languages/zh-CN/compare.ts';
import { findLessons, readLesson } from '../../../src/site/find-lessons.ts';

function lessonNamed(id: string): Lesson {
	const { files, course } = findLessons([`lessons/${id}`]);
	return readLesson(files[0]!, course);
}

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const check = (that: string): string => fence('check', 'goal: G', `that: ${that}`);

/** Returns a lesson whose step `task` follows a step without goals. */
function lessonOf(task: string[], files: Record<string, string> = {}, managers = 1): Lesson {
	const head = `---\nformat: 1\ntitle: T\nsummary: S\ncluster: { managers: ${managers}, workers: 1 }\n---`;
	const source = [head, '## Before {#before}\n\nText.', '## Task {#task}', ...task].join('\n\n');
	const saved = Object.entries(files).map(([name, text]) => ({ name: `mgr1/${name}`, shown: name, read: () => text }));
	return withStartFiles(parseLesson(`${source}\n`, 'own', 'en', 'own.md', { chapter: '' }), saved);
}

const actionOf = (line: string): Action => ({
	type: 'command',
	node: /^(\w+)\$ /.exec(line)?.[1] ?? 'mgr1',
	text: line.replace(/^\w+\$ /, '')
});

/** Plays the solutions up to a step. `detours` has lines to run first in a step, by its ID. */
function at(lesson: Lesson, id: string, detours: Record<string, string[]> = {}): LessonPlay {
	const play = new LessonPlay(lesson);
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		play.attempt({ actions: (detours[step.id] ?? []).map(actionOf) });
		if (step.id === id) break;
		if (step.solutions[0]) play.attempt(step.solutions[0]);
		play.untilDone();
	}
	return play;
}

const listOf = (play: LessonPlay, visible?: Visible, texts = english): string[] =>
	differencesOf(play, visible).map((one) => {
		const { place, values } = wordDifference(one, texts);
		return values ? `${place} (${values.own}; ${values.solution})` : place;
	});

describe('in the course', () => {
	it('finds the file that still has two replicas after scaling by hand', () => {
		const play = at(lessonNamed('ship-updates'), 'single', { single: ['docker service scale shop_web=1'] });
		expect(listOf(play)).toEqual(["`compose.yaml`: `web`'s `deploy.replicas` (2; 1)"]);
		expect(listOf(play, undefined, chinese)).toEqual(['`compose.yaml`：`web` 的 `deploy.replicas` (2; 1)']);
	});

	it("names ufw's default policy, and doesn't call the firewall off", () => {
		const rules = 'wrk2$ ufw allow 22,2377,4789,7946,8080/tcp && ufw allow 7946/udp && ufw allow 4789/udp';
		const firewall = [rules, 'wrk2$ ufw default allow incoming', 'wrk2$ ufw --force enable'];
		expect(listOf(at(lessonNamed('swarm-mesh'), 'firewall', { firewall }))).toEqual([
			"`wrk2`'s default ufw policy for incoming traffic (allow; deny)"
		]);
	});

	it('keeps a node that was drained in an earlier step, once the goal needs it', () => {
		const play = at(lessonNamed('swarm-replicas'), 'agent', {
			constraints: ['docker node update --availability drain mgr1', 'docker node update --label-add a=b wrk1'],
			agent: ['docker service create --name agent --replicas 3 redis']
		});
		expect(listOf(play).toSorted()).toEqual([
			"`agent`'s mode (replicated; global)",
			"`mgr1`'s availability (drain; active)"
		]);
	});

	it.each(['first-swarm', 'ship-compose'])('lists nothing for the solutions of %s', (id) => {
		const lesson = lessonNamed(id);
		const play = new LessonPlay(lesson);
		for (const [index, step] of lesson.steps.entries()) {
			play.enter(index);
			for (const solution of step.solutions.toReversed()) {
				const solved = solution === step.solutions[0] ? play : play.copy();
				// A learner takes their time, so their IDs and placements aren't the solution's.
				solved.until(() => false, 1234);
				solved.attempt(solution);
				solved.untilDone();
				if (canCompare(lesson, step)) expect(listOf(solved), step.id).toEqual([]);
			}
		}
	});

	it('leaves out projects, incidents, and all that builds on a file that learners write themselves', () => {
		const offered = (id: string): string[] => {
			const lesson = lessonNamed(id);
			return lesson.steps.filter((step) => canCompare(lesson, step)).map((step) => step.id);
		};
		expect(['ship-finale', 'ship-project', 'incident-no-leader'].flatMap(offered)).toEqual(['images']);
		expect(offered('access-mesh')).toContain(lessonNamed('access-mesh').steps.findLast((one) => one.ownSolution)!.id);
	});
});

describe('a stack file', () => {
	const FILE = `services:
  web:
    image: nginx
    ports: ["8080:80"]
    networks: [back]
    environment: { MODE: live }
    deploy:
      placement: { constraints: [node.role == manager] }
      update_config: { delay: 90s }
      resources: { limits: { cpus: "0.5", memory: 1G } }
networks:
  back:
`;
	const DEPLOY = 'docker stack deploy -c compose.yaml shop';
	const lesson = lessonOf([fence('console', `mgr1$ ${DEPLOY}`), check("converged('shop_web')")], {
		'compose.yaml': FILE
	});
	const after = (text: string, ...lines: string[]): LessonPlay => {
		const play = at(lesson, 'task');
		play.world.writeFile('mgr1', 'compose.yaml', text);
		play.attempt({ actions: lines.map(actionOf) });
		return play;
	};

	it("doesn't differ in other spellings of the same settings", () => {
		const respelled = `version: "3.8"
networks: { back: { driver: overlay } }
services:
  web: # the shop
    environment: [MODE=live]
    networks: { back: }
    ports: [{ target: 80, published: 8080 }]
    image: nginx:latest
    deploy:
      replicas: 1
      placement: { constraints: [node.role==manager] }
      update_config: { delay: 1m30s, order: stop-first }
      resources: { limits: { cpus: "0.50", memory: 1024M } }
`;
		expect(listOf(after(respelled, DEPLOY))).toEqual([]);
	});

	it("merges a service's entry with its file's", () => {
		expect(listOf(after(FILE.replace('live', 'test'), DEPLOY))).toEqual([
			"`compose.yaml`: `web`'s `environment.MODE` (test; live)"
		]);
	});

	it('finds a local network that an earlier deploy has left behind', () => {
		const play = after(`${FILE}    driver: bridge\n`, DEPLOY);
		play.world.writeFile('mgr1', 'compose.yaml', FILE);
		play.attempt({ actions: [actionOf(DEPLOY)] });
		expect(listOf(play).slice(0, 3)).toContain(
			"The local network `shop_back` on `mgr1` isn't in the solution (bridge; nothing)"
		);
	});

	it.each([
		[FILE.replace('update_config', 'update'), "`compose.yaml`: `web`'s `deploy.update.delay` (90s; not set)"],
		[FILE.replace('["8080:80"]', '8080'), "`compose.yaml`: `web`'s `ports` (8080; 8080:80)"],
		[FILE.replace('[back]', '[back'), 'The file `compose.yaml` has a syntax error']
	])('lists what Docker refuses: %#', (text, entry) => {
		expect(listOf(after(text, DEPLOY))).toContain(entry);
	});
});

it('compares with the nearest solution, and leaves the trace as it is', () => {
	const create = 'docker service create -d --name web';
	const lesson = lessonOf([
		fence('solution', `mgr1$ ${create} --replicas 2 nginx`),
		fence('solution alt', `mgr1$ ${create} --mode global --health-cmd true --health-interval 2s nginx`),
		check('services.web.running == 2')
	]);
	const play = at(lesson, 'task', { task: [`${create} --mode global --health-cmd true nginx`] });
	const hash = play.world.sim.trace.hash();
	expect(listOf(play)).toEqual(["`web`'s health check interval (not set; 2s)"]);
	expect(play.world.sim.trace.hash()).toBe(hash);
});

it("never has a secret's content, wherever that is", () => {
	const lines = (word: string): string[] => [
		`echo ${word} > key.txt && docker secret create key key.txt`,
		`docker service create -d --name web -e KEY=${word} nginx`
	];
	const cards = fence('console', ...lines('oolong').map((line) => `mgr1$ ${line}`));
	const play = at(lessonOf([cards, check("converged('web', 2)")]), 'task', { task: lines('sencha') });
	expect(listOf(play)).toHaveLength(3);
	expect(JSON.stringify(differencesOf(play))).not.toMatch(/oolong|sencha/);
});

it('only compares the part of a step that learners can see', () => {
	const lesson = lessonOf([
		fence('console', 'mgr1$ docker service create -d --name web nginx'),
		fence('after', 'goal 1'),
		fence('console', 'mgr1$ docker service scale -d web=3'),
		check("converged('web')"),
		check("converged('web', 3)")
	]);
	const play = at(lesson, 'task', { task: ['docker service create -d --name web nginx:none'] });
	expect(listOf(play, { blocks: 1, goals: 1 })).toEqual(["`web`'s image (nginx:none; nginx:latest)"]);
	expect(listOf(play)).toHaveLength(2);
});

it("doesn't name a machine that the solution picks by its role", () => {
	const lesson = lessonOf([fence('solution', '# fault power off leader'), check('swarm.reachable == 2')], {}, 3);
	expect(listOf(at(lesson, 'task'))).toEqual(["One machine's power (on; off)"]);
	expect(listOf(at(lesson, 'task', { task: ['fault power off mgr3'] }))).toEqual([]);
});

it('names the machines of a loop, and ignores what a command generates', () => {
	const line = 'openssl rand -hex 16 | docker secret create key -';
	const loop = 'for i in 1; do docker node update --availability pause wrk$i; done';
	const cards = fence('console', `mgr1$ ${line}`, `mgr1$ ${loop}`);
	const play = at(lessonOf([cards, check("nodes.wrk1.availability == 'pause'")]), 'task', {
		task: ['openssl rand -hex 16', line]
	});
	expect(listOf(play)).toEqual(["`wrk1`'s availability (active; pause)"]);
});
