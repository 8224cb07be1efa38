// Tests that the error index prescribes nothing that can cost data. People follow it on their own servers.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ErrorMatcher } from '../../src/core/lesson/errors/matcher.ts';
import { proseOf } from '../../src/core/lesson/errors/uncopyable.ts';
import { LANGUAGES } from '../../src/core/locale/languages.ts';
import { changesNothing } from '../../src/core/lesson/script/command-effects.ts';
import { errors as english } from '../../src/languages/en/errors.ts';
import { errors as chinese } from '../../src/languages/zh-CN/errors.ts';
import { readErrors } from '../../src/site/errors/read-errors.ts';
import { COURSE } from '../lessons/course.ts';
import { allCommands, repairOf } from './printed.ts';
import { adviceOf, REPAIRS } from './reader.ts';

const entries = readErrors('lessons', 'en');

/** Matches the start of a clause that tells the reader to give up files or a swarm's state. */
const PRESCRIBES =
	/(?:^|[,:] |\b(?:and|or|then|you can|must|have to|should) )(?:delete|overwrite|restore|unpack|erase|wipe|prune|clear|leave\b(?! it out)|force|demote|(?:re)?move (?:\S+ ){0,3}(?:data|files?|folder|images|logs?|network|node|service|volumes?)\b|run `(?:rm|tar|docker \w+ (?:leave|prune|rm)|[^`]*--force-new))/i;

it("tells nobody to delete, overwrite or restore files or a swarm's state", () => {
	const sentences = entries.flatMap(({ id, text, cases }) =>
		[text.first, text.fix, ...cases.flatMap(({ checks, advice = '' }) => [...checks.map((one) => one.text), advice])]
			.flatMap((paragraph) => paragraph.split(/(?<=\.) /))
			.map((sentence) => ({ id, sentence }))
	);
	console.log(`${sentences.length} sentences in ${entries.length} entries`);
	expect(sentences.length).toBeGreaterThan(entries.length);
	expect(sentences.filter(({ sentence }) => PRESCRIBES.test(sentence.replace(/Don't [^,:]*/, '')))).toEqual([]);
});

it('links each guide to a step of the course', () => {
	const steps = entries.flatMap(({ cases }) => cases.flatMap(({ guide }) => guide?.lesson ?? []));
	console.log(`${steps.length} cases with a guide`);
	expect(steps.length).toBeGreaterThan(0);
	for (const [id, step] of steps.map((one) => one.split('/'))) {
		const file = COURSE.files.find((one) => one.id === id && one.language === 'en');
		expect(readFileSync(file!.path, 'utf8'), id).toMatch(new RegExp(`^## .*\\{#${step}[ }]`, 'm'));
	}
});

it.each(LANGUAGES)('lets readers copy no docker command in %s that changes something', (language) => {
	const codeIn = (texts: string[]): string[] => texts.join().match(/(?<=`)docker [^`]+(?=`)/g) ?? [];
	const all = readErrors('lessons', language);
	const copyable = [
		...all.flatMap((entry) =>
			[...allCommands(entry), ...codeIn(proseOf(entry))].filter((line) => !entry.uncopyable.includes(line))
		),
		...codeIn([JSON.stringify([english, chinese])])
	];
	console.log(`${copyable.length} commands can be copied, ${all.flatMap((entry) => entry.uncopyable).length} can't`);
	expect(copyable.length).toBeGreaterThan(entries.length);
	expect(copyable.filter((line) => !changesNothing(line))).toEqual([]);
});

it('only restarts Docker, or creates or joins a swarm, in an example whose case has a check', () => {
	const risky = entries.filter((entry) =>
		repairOf(entry).some((line) => /systemctl restart|swarm (?:init|join)/.test(line))
	);
	expect(risky.length).toBeGreaterThan(0);
	const unchecked = risky.filter(({ cases }) => !cases.some(({ isExample, checks }) => isExample && checks.length > 0));
	expect(unchecked.map(({ id }) => id)).toEqual([]);
});

it('has a case for each repair that the tests play', () => {
	const names = entries.flatMap(adviceOf).map(({ name }) => name);
	expect(Object.keys(REPAIRS).filter((start) => !names.some((name) => name.startsWith(start)))).toEqual([]);
});

it('only names a command that can erase a swarm in order to warn against it', () => {
	const sentences = entries.flatMap(({ text }) => text.fix.split(/(?<=\.) /));
	const named = sentences.filter((sentence) =>
		/swarm (?:leave|init)|--force|--rotate|\/var\/lib\/docker/.test(sentence)
	);
	expect(named.length).toBeGreaterThan(0);
	expect(named.filter((sentence) => !/Don't|fails/.test(sentence))).toEqual([]);
});

it.each([
	["edits the reader's file", /\b(?:sed|perl|yq) .*-i|\btee\b|<<|>(?!&)/],
	["assumes where Docker's folder is", /var\/lib\/docker/],
	['starts a second copy of an app', /^docker service create|stack deploy .* (?!shop|\$STACK)\S+$/]
])('prints no command that %s', (_, pattern) => {
	expect(entries.flatMap(allCommands).filter((command) => pattern.test(command))).toEqual([]);
});

it.each([
	[/\b(?:drain|draining|reboot)\b/i, /volumes don't move/],
	[/service rollback/, /PreviousSpec/],
	[/under another name|stack with a new name/, /Don't deploy/]
])('only mentions %s in a fix together with %s', (advice, caveat) => {
	const fixes = entries.map(({ text }) => text.fix).filter((fix) => advice.test(fix));
	expect(fixes.length).toBeGreaterThan(0);
	expect(fixes.filter((fix) => !caveat.test(fix))).toEqual([]);
});

it('never treats `Is Manager: false` as proof of a worker, or suggests a network above /24', () => {
	const prose = entries.flatMap(proseOf);
	expect(prose.filter((text) => /Is Manager: false` means|to a larger network/.test(text))).toEqual([]);
});

it.each([
	['starting container failed: mkdir /data/docker/overlay2/3f: no space left on device', 'disk-full'],
	['error while loading TLS certificate in /data/swarm/certificates/swarm-node.crt', 'certificate-expired'],
	['Swarm: error', 'swarm-error'],
	[' Swarm: pending\n  NodeID: 8f3k\n  Is Manager: true', 'swarm-error'],
	['yaml: invalid map key: map[string]interface {}{".Node.Hostname":interface {}(nil)}', 'yaml-syntax']
])('finds %j', (pasted, id) => {
	expect(new ErrorMatcher(entries).find(pasted)[0]).toMatchObject({ entry: { id }, isQuoted: true });
});
