// Tests that going back, restarting a step and starting from our solution keep what the learner wrote.
import { describe, expect, it } from 'vitest';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import { keepCopies, readFiles, writtenSince } from '../../../src/core/lesson/guide/own-files.ts';
import { ownStartHelps } from '../../../src/core/lesson/guide/step-start.ts';
import { solutionOf, type Action } from '../../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { writtenPaths } from '../../../src/core/lesson/script/command-effects.ts';
import { COURSE, courseLesson } from '../../lessons/course.ts';

const finale = courseLesson(COURSE.files.find(({ id, language }) => id === 'ship-finale' && language === 'en')!);
const DEPLOY = 'docker stack deploy -c compose.yaml tasting';
const stackFile = (host: string): string =>
	[
		'# My own design',
		'services:',
		'  db: { image: "redis:8-alpine", command: redis-server --appendonly yes }',
		`  web: { image: "127.0.0.1:5000/tasting:v1", ports: ["8080:3000"], environment: { DB_HOST: "${host}" } }`,
		''
	].join('\n');

const type = (play: TerminalPlay, ...lines: string[]): void =>
	play.type(lines.map((text): Action => ({ type: 'command', node: 'mgr1', text })));
const save = (play: TerminalPlay, text: string): unknown =>
	playNow(play.machines.writeFile('mgr1', 'compose.yaml', text));
const read = (play: TerminalPlay, path = 'compose.yaml'): string | undefined => play.world.readFile('mgr1', path);

/** Copies the files that the learner wrote in one play to another one, as the page does after a restart. */
function copy(from: TerminalPlay, to: TerminalPlay): string[] {
	const work = { inputs: from.world.recording().inputs, commands: from.world.view.commands, lesson: finale };
	const files = playNow(readFiles(writtenSince(0, work), from.machines));
	return playNow(keepCopies(files, finale, to.machines)).map(({ path }) => path);
}

it.each([
	['cat > a.yaml <<EOF\nx > y\nEOF', ['a.yaml']],
	['echo x >> ~/a; echo y 2>/dev/null 2>&1', ['~/a']],
	['echo x | sudo tee -a /etc/a "b c"', ['/etc/a', 'b c']],
	["sed -Ei 's/a/b/' a b", ['a', 'b']],
	["sed 's/a/b/' a; cat < b", []]
])('%j writes to %j', (line, paths) => expect(writtenPaths(line)).toEqual(paths));

describe("a trouble box's way back", () => {
	it.each<[string, (play: TerminalPlay, text: string) => unknown]>([
		['in the editor', save],
		['with a command', (play, text) => type(play, 'cd /tmp', `cd ~; cat > compose.yaml <<EOF\n${text}EOF`)]
	])('undoes the deploy, and keeps a file that was written %s', (_, write) => {
		const play = TerminalPlay.at(finale, 1);
		write(play, stackFile(''));
		type(play, DEPLOY, 'sleep 30');
		const { blame } = new CuriousLearner(play).read(false)!;
		expect(blame).toMatchObject({ input: { text: DEPLOY }, isInFiles: true });
		const back = play.goBack(blame!.backTo);
		expect(Object.keys(back.runner.snapshots().now.services)).toEqual(['registry']);
		expect(read(back)).toBe(stackFile(''));
		expect(read(back.copy() as TerminalPlay)).toBe(stackFile(''));
	});

	it("doesn't ask to check a file that's right", () => {
		const play = TerminalPlay.at(finale, 1);
		type(play, 'docker service rm registry', 'sleep 30');
		save(play, stackFile('db'));
		const { blame } = new CuriousLearner(play).read(false)!;
		expect(blame).toMatchObject({ input: { text: 'docker service rm registry' }, isInFiles: false });
		expect(read(play.goBack(blame!.backTo))).toBe(stackFile('db'));
	});
});

describe('in the step after one that the learner solved their own way', () => {
	const play = TerminalPlay.at(finale, 1);
	save(play, stackFile('db'));
	type(play, DEPLOY, 'sleep 30', 'curl -d name=Noor 127.0.0.1:8080/cgi-bin/add');
	play.enter(2);
	save(play, `${stackFile('db')}# Half an idea\n`);
	type(play, 'docker stack rm tasting');
	play.enter(1);
	play.enter(2);

	it('a restart has their file and their guest, and a copy of each attempt', () => {
		const again = play.restartStep();
		expect(copy(play, again)).toEqual(['/root/compose.yaml.mine']);
		expect(read(again)).toBe(stackFile('db'));
		expect(playNow(again.machines.run({ node: 'mgr1', text: 'curl -s 127.0.0.1:8080' })).stdout).toContain('Noor');
		save(again, '# Another idea\n');
		const third = again.restartStep();
		expect(copy(again, third)).toEqual(['/root/compose.yaml.mine2']);
		expect(read(third, 'compose.yaml.mine')).toContain('Half an idea');
		expect(read(third, 'compose.yaml.mine2')).toBe('# Another idea\n');
	});

	it('our solution comes with a copy of their file', () => {
		const ours = TerminalPlay.at(finale, 2);
		expect(copy(play, ours)).toEqual(['/root/compose.yaml.mine']);
		expect(read(ours, 'compose.yaml.mine')).toBe(read(play));
	});

	it("our solution is only offered if their own start doesn't help", () => {
		expect(ownStartHelps({ kind: 'stuck' }, finale, play.facts, false)).toBe(true);
		expect(ownStartHelps({ kind: 'stuck' }, finale, play.facts, true)).toBe(false);
		// The open goal's note doesn't ask for a restart, so it has merely failed to help.
		expect(ownStartHelps({ kind: 'asked' }, finale, play.facts, true)).toBe(false);
		expect(ownStartHelps({ kind: 'rewound' }, finale, play.facts, false)).toBe(false);
		expect(ownStartHelps({ kind: 'stuck' }, finale, play.restartStep().facts, false)).toBe(false);
	});
});

it("a restart makes no copy of the lesson's own edits", () => {
	const play = TerminalPlay.at(finale, 2);
	play.type(solutionOf(finale.steps[2]!).slice(0, 1));
	const again = play.restartStep();
	expect(read(again)).not.toBe(read(play));
	expect(copy(play, again)).toEqual([]);
});
