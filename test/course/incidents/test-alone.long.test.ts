import { expect, test } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf, formatAction, type Action, type Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { incidents } from './incidents.ts';

const command = (node: string, text: string): Action => ({ type: 'command', node, text });

/** Forces a new cluster and joins the last server. Then separates the two followers with a rule that a reboot deletes. */
function withSeparatedFollowers(lesson: Lesson): LessonPlay {
	const play = new LessonPlay(lesson);
	play.begin();
	const played = play.attempt({
		actions: [
			command('new1', 'docker swarm init --force-new-cluster'),
			{ type: 'wait', ms: 90_000 },
			command('new1', 'docker node rm old1 old2 old3'),
			command('new2', 'docker swarm join --token {{manager-token}} new1:2377'),
			command('new3', 'iptables -I INPUT -s new2 -j DROP')
		]
	});
	expect(played.map(({ result }) => result.code)).toEqual([0, 0, 0, 0, 0]);
	return play;
}

test("a reboot that revives a manager doesn't make the next test pass", () => {
	const lesson = variantOf(incidents().find(({ id }) => id === 'incident-half-moved')!.languages[0]!, 3171);
	expect(withSeparatedFollowers(lesson).testFix()).toMatchObject({
		isFixed: false,
		say: 'That was the leader, and no other server could take over.'
	});

	const released = structuredClone(lesson);
	for (const check of checksOf(released.steps[0]!)) delete check.alone;
	expect(withSeparatedFollowers(released).testFix().isFixed).toBe(true);
});

/** The goals that are about what an earlier test has done. */
const SEQUELS = [
	'Nobody gets an error during the next release',
	'The script fails for a bad release, and the shop stays up',
	'The script still releases new versions',
	"It's also up after a commit during the next outage",
	'The pipeline still turns red when a deployment fails'
];

test("an incident's test that follows a reboot or a deployment also runs alone", () => {
	const later = incidents().flatMap(({ languages }) => {
		const tested = checksOf(languages[0]!.steps[0]!).filter((check) => check.test);
		const first = tested.findIndex((check) =>
			/power on|repair|deploy|restart|service (?:update|scale)/.test(check.test!.map(formatAction).join())
		);
		return tested.slice(first + 1);
	});
	console.log(`${later.length} tests follow one that can repair something`);
	expect(
		later
			.filter(({ alone }) => !alone)
			.map(({ goal }) => goal)
			.sort()
	).toEqual(SEQUELS.toSorted());
});
