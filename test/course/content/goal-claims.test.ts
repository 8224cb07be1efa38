// Tests that each goal checks what its words claim: the order, the things that it names, and whose port it is.
import { expect, test } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { courseLesson } from '../course.ts';
import { guidedLessons } from '../guided.ts';

/** The goals without a test. Tests run last and in order, and name their objects in commands. */
const goals = guidedLessons().files.flatMap((file) =>
	courseLesson(file).steps.flatMap((step) =>
		checksOf(step).flatMap((check, i) =>
			check.test
				? []
				: {
						...check,
						id: `${file.id}/${step.id} ${i + 1}`,
						isFirst: i === 0,
						isEnglish: file.language === 'en',
						text: htmlToText(check.goal),
						condition: `${check.that} ${check.while ?? ''}`
					}
		)
	)
);
const idsOf = (some: typeof goals): string[] => [...new Set(some.map(({ id }) => id))].sort();

test('a goal that says "then" or "afterwards" follows the one above it', () => {
	const ordered = goals.filter(({ text }) => /^Then\b|\bafterwards\b|^(?:然后|接着|随后|之后|再(?!次))/.test(text));
	expect(ordered.length).toBeGreaterThan(10);
	expect(idsOf(ordered.filter(({ follows }) => !follows))).toEqual([]);
});

test('a goal that repeats or undoes something follows the one above it, or asks for the earlier event itself', () => {
	const ordered = goals.filter(
		({ text, isFirst }) => !isFirst && /\b(?:again|after|back (?:on|up)|reopen|repair|unfreeze)\b/i.test(text)
	);
	expect(idsOf(ordered.filter(({ follows }) => !follows))).toEqual([
		'deep-dive-backup/address 3', // needs the command with the wrong address
		'deep-dive-backup/backup 2', // needs a copy that was made while Docker was stopped
		'deep-dive-backup/whole 2', // "Back up" is no order
		'deep-dive-backup/whole 3', // needs the backup
		'live-running/routine 2', // needs the upgrade
		'quick-start-pitfalls/latest 3', // needs a request after the update
		'quick-start-services/login 3', // needs a command after the login
		'ship-changes/required 2', // repairs an earlier step
		'ship-database/separate 2', // needs the new network
		'ship-images/offer 2', // needs tasks that are newer than the push
		'ship-script/drain 2', // needs the commands in their order
		'ship-secrets/secret 2', // repeats an earlier step, while the secret is in use
		'swarm-mesh/firewall 3' // needs the firewall, which may have the right rules from the start
	]);
});

test("a goal's condition has each name that its text has", () => {
	const lacking = goals
		.filter(({ isEnglish }) => isEnglish)
		.flatMap(({ id, goal, condition }) =>
			[...goal.matchAll(/<code>([\w-]+)(?:\.\w+)?<\/code>/g)].flatMap(([, name]) =>
				condition.toLowerCase().includes(name!.toLowerCase()) ? [] : `${id}: ${name}`
			)
		);
	expect(lacking.sort()).toEqual([
		'access-discovery/ingress 1: ingress', // a published port connects to it
		'quick-start-swarm/info 1: node1', // all machines
		'quick-start-swarm/info 1: node2',
		'ship-compose/bind 1: mgr1', // any worker
		'swarm-replicas/rescue 2: mgr1', // only wrk1
		'swarm-replicas/rescue 2: wrk2'
	]);
});

test("a goal that gives a service a port checks that the port is that service's", () => {
	const loose = goals.filter(({ text, that, isEnglish }) =>
		[...text.matchAll(/\bport (\d+)/g)].some(
			([, port]) =>
				isEnglish &&
				/\bservices(?:\['|\.(?!all\(|exists\(|filter\())/.test(that) &&
				new RegExp(`answers\\(${port}\\)|${port} in machines`).test(that) &&
				!new RegExp(`${port} in \\(?services|${port} in service\\b|ports == \\[${port}]|targets\\['${port}']`).test(
					that
				)
		)
	);
	expect(idsOf(loose)).toEqual([]);
});
