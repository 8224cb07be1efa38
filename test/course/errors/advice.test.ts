// Tests that the error index prescribes nothing that can cost data. People follow it on their own servers.
import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { ErrorMatcher } from '../../../src/core/lesson/errors/matcher.ts';
import { proseOf } from '../../../src/core/lesson/errors/uncopyable.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { changesNothing } from '../../../src/core/lesson/script/command-effects.ts';
import { errors as english } from '../../../src/languages/en/errors.ts';
import { errors as chinese } from '../../../src/languages/zh-CN/errors.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { COURSE } from '../course.ts';
import { allCommands, commandsIn, repairOf } from './printed.ts';
import { adviceOf, REPAIRS } from './reader.ts';

const entries = readErrors('lessons', 'en');

const CASES = entries.flatMap(({ id, cases }) => cases.map((one) => ({ ...one, name: `${id}: ${one.text}` })));

/** Matches the start of a clause that tells the reader to do one of these things. */
const telling = (verbs: string): RegExp =>
	new RegExp(String.raw`(?:^|[,:] |\b(?:and|or|then|you can|must|have to|should) )(?:${verbs})`, 'i');
const DESTROYS = telling(
	String.raw`delete|overwrite|restore|unpack|erase|wipe|prune|clear|empty|force|remove (?:\S+ ){0,3}(?:data|files?|folder|images|logs?|network|service|volumes?)\b|run \x60(?:rm|tar|docker (?!node rm)\w+ (?:prune|rm)|[^\x60]*--force)`
);
const NEEDS_CHECKS = telling(
	String.raw`(?:drain|demote|leave)\b(?! it out)|rotate the CA|remove (?:\S+ ){0,3}node\b|move (?:\S+ ){0,3}(?:data|files?|folder|images|logs?|network|node|service|volumes?|aside)\b|run \x60docker (?:swarm leave|node (?:rm|demote))`
);

const SENTENCES = entries.flatMap(({ id, text, cases }) =>
	[
		...[text.first, text.fix, ...cases.flatMap(({ checks }) => checks.map((one) => one.text))].map((words) => ({
			words,
			isChecked: false
		})),
		...cases.map(({ advice = '', checks, warning }) => ({ words: advice, isChecked: checks.length > 0 && !!warning }))
	].flatMap(({ words, isChecked }) =>
		words.split(/(?<=\.) /).map((sentence) => ({ id, sentence: sentence.replace(/Don't [^,:]*/, ''), isChecked }))
	)
);

it("tells nobody to delete, overwrite or restore files or a swarm's state", () => {
	console.log(`${SENTENCES.length} sentences in ${entries.length} entries`);
	expect(SENTENCES.length).toBeGreaterThan(entries.length);
	expect(SENTENCES.filter(({ sentence }) => DESTROYS.test(sentence))).toEqual([]);
});

it('only says to drain, demote, leave or move a folder aside after checks, and with a warning', () => {
	const steps = SENTENCES.filter(({ sentence }) => NEEDS_CHECKS.test(sentence));
	expect(steps.length).toBeGreaterThan(10);
	expect(steps.filter(({ isChecked }) => !isChecked)).toEqual([]);
});

it.each([
	['drain', /--availability drain/, /drain/],
	['demote', /node demote/, /node demote/],
	['move the folder aside', /mv "\$root\/swarm"/, /move the `swarm` folder aside/]
])('says in words to %s wherever a repair does that', (_, command, words) => {
	const repairs = entries
		.flatMap(adviceOf)
		.filter(({ steps }) => steps.some(({ actions }) => commandsIn(actions).some((line) => command.test(line))));
	expect(repairs.length).toBeGreaterThan(0);
	const silent = repairs.filter(({ name }) => !words.test(CASES.find((one) => one.name === name)?.advice ?? ''));
	expect(silent.map(({ name }) => name)).toEqual([]);
});

/** What each of Docker's guides covers, as words of the cases that may link to it. Read a guide before you add it. */
const GUIDES: Readonly<Record<string, RegExp>> = {
	'engine/swarm/admin_guide/#recover-from-losing-the-quorum': /autolock is off/,
	'engine/swarm/admin_guide/#restore-from-a-backup': /you have a backup/,
	'engine/swarm/admin_guide/#troubleshoot-a-manager-node': /aside.*join with the manager token/,
	'engine/swarm/admin_guide/#forcibly-remove-a-node': /down for good/,
	// This one tells managers to use --force, so it only suits workers and a swarm's only node.
	'engine/swarm/manage-nodes/#leave-the-swarm': /It's a worker|only node|join has timed out/,
	'engine/swarm/manage-nodes/#promote-or-demote-a-node': /node demote/,
	'engine/swarm/swarm-tutorial/drain-node/': /--availability drain/,
	'engine/swarm/how-swarm-mode-works/pki/#rotating-the-ca-certificate': /swarm is still working/,
	'engine/logging/drivers/json-file/': /max-size/,
	'engine/manage-resources/pruning/': /Pruning/,
	'reference/cli/docker/network/rm/': /Removing a network/,
	'reference/cli/docker/service/rm/': /Removing a service/,
	'reference/cli/docker/compose/down/': /Taking a Compose app down/
};

it('only links to guides that cover their case', () => {
	const linked = CASES.filter(({ guide }) => guide);
	console.log(`${linked.length} cases with a guide`);
	expect(linked.length).toBeGreaterThan(0);
	const others = linked.filter(
		(one) => !GUIDES[one.guide!.replace('https://docs.docker.com/', '')]?.test(JSON.stringify(one))
	);
	expect(others.map(({ name }) => name)).toEqual([]);
});

it('links to steps of the course, which demote a manager if the case does', () => {
	const linked = CASES.filter(({ lesson }) => lesson);
	expect(linked.length).toBeGreaterThan(0);
	for (const { lesson, advice, name } of linked) {
		const [id, step] = lesson!.split('/');
		const file = COURSE.files.find((one) => one.id === id && one.language === 'en');
		const steps = readFileSync(file!.path, 'utf8').split(/^(?=## )/m);
		const text = steps.find((one) => new RegExp(`^## .*\\{#${step}[ }]`).test(one));
		expect(text, name).toContain(advice!.includes('node demote') ? 'node demote' : '## ');
	}
});

it('leaves it to the page to explain how to copy the `swarm` folder', () => {
	expect(CASES.filter(({ copy }) => copy).length).toBeGreaterThan(0);
	expect(entries.flatMap(proseOf).filter((text) => /private copy/.test(text))).toEqual([]);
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
