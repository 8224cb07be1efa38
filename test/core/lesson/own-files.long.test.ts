// Tests that going back, restarting a step and starting from our solution keep what the learner wrote.
import { describe, expect, it } from 'vitest';
import { CuriousLearner } from '../../../src/cli/lessons/curious/curious-learner.ts';
import { TerminalPlay } from '../../../src/cli/lessons/curious/terminal-play.ts';
import {
	bringBack,
	copiesOnOffer,
	keepCopies,
	readFiles,
	writtenSince
} from '../../../src/core/lesson/guide/own-files.ts';
import { solutionOf, type Action } from '../../../src/core/lesson/lesson-types.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { COURSE, courseLesson } from '../../course/course.ts';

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
	const files = playNow(readFiles(writtenSince(0, from.world.fileChanges(), finale), from.machines));
	return playNow(keepCopies(files, finale, to.machines)).map(({ path }) => path);
}

describe("the learner's files", () => {
	const play = TerminalPlay.at(finale, 1);
	type(play, 'echo mine > /tmp/draft', 'tar cf /tmp/draft.tar -C /tmp draft');
	const writtenBy = (...lines: string[]): string[] => {
		playNow(play.machines.wait(1));
		const since = play.machines.now;
		type(play, ...lines);
		return writtenSince(since, play.world.fileChanges(), finale).map(({ machine, path }) => `${machine}:${path}`);
	};

	it.each([
		['cp /tmp/draft a', 'mgr1:/root/a'],
		['mv a b', 'mgr1:/root/b'],
		['sed -i s/mine/ours/ b', 'mgr1:/root/b'],
		['echo {} | sudo tee -a /etc/docker/daemon.json', 'mgr1:/etc/docker/daemon.json'],
		['mkdir -p /srv/x && tar xf /tmp/draft.tar -C /srv/x', 'mgr1:/srv/x/draft'],
		['name=c; (cd /opt && echo x > "$name")', 'mgr1:/opt/c'],
		["bash -c 'sort -o sorted b'", 'mgr1:/root/sorted'],
		['scp -o StrictHostKeyChecking=no b wrk1:', 'wrk1:/root/b'],
		["ssh -o StrictHostKeyChecking=no wrk2 'echo x > d'", 'wrk2:/root/d']
	])('include what %j writes', (line, file) => expect(writtenBy(line)).toEqual([file]));

	it('include what nano and jobs in the background save', () => {
		expect(writtenBy('(sleep 5; echo x > late) &', 'sleep 10')).toEqual(['mgr1:/root/late']);
		const since = play.machines.now + 1;
		for (const keys of ['nano notes\r', 'hello', '\x0f', '\r']) {
			play.world.terminal('mgr1').input(keys);
			playNow(play.machines.wait(500));
		}
		expect(writtenSince(since, play.world.fileChanges(), finale)).toEqual([{ machine: 'mgr1', path: '/root/notes' }]);
		play.world.terminal('mgr1').input('\x18');
	});

	it("leave out the machines' own state, and containers' data", () => {
		const lines = [
			'apt-get install -y ufw jq',
			'ufw allow 22/tcp',
			'hostnamectl set-hostname boss',
			'systemctl restart docker',
			"docker run --rm -v /root/data:/data alpine sh -c 'echo x > /data/dump'"
		];
		expect(writtenBy(...lines)).toEqual([]);
		expect(play.world.view.commands.slice(-lines.length).map(({ code }) => code)).toEqual(lines.map(() => 0));
		expect(read(play, 'data/dump')).toBe('x\n');
	});
});

describe('a copy', () => {
	const COPY = { machine: 'mgr1', path: '/root/compose.yaml.mine' };
	const offered = (play: TerminalPlay): string[] =>
		copiesOnOffer(play.world.recording(), [finale.steps[1]!.id]).map(({ path }) => path);
	const restart = (play: TerminalPlay): TerminalPlay => {
		const again = play.restartStep();
		copy(play, again);
		return again;
	};
	const first = TerminalPlay.at(finale, 1);
	save(first, stackFile('db'));

	it.each(['mv', 'cp'])('survives a second restart after %s has put it back', (program) => {
		const play = restart(first);
		type(play, `${program} compose.yaml.mine compose.yaml`);
		const again = restart(play);
		expect(read(again, COPY.path)).toBe(stackFile('db'));
		expect(offered(again)).toEqual([COPY.path]);
	});

	it("is on offer until it's brought back, and doesn't replace newer work without a copy of that", () => {
		const play = restart(first);
		const press = (path: string): unknown =>
			playNow(bringBack({ ...COPY, path }, finale, play.world.fileChanges(), play.machines));
		expect(offered(play.copy() as TerminalPlay)).toEqual([COPY.path]);
		expect(copiesOnOffer(play.world.recording(), [finale.steps[2]!.id])).toEqual([]);
		press(COPY.path);
		expect([read(play), offered(play)]).toEqual([stackFile('db'), []]);
		save(play, '# Newer\n');
		press(COPY.path);
		expect([read(play), offered(play)]).toEqual([stackFile('db'), [`${COPY.path}2`]]);
		expect(read(play, `${COPY.path}2`)).toBe('# Newer\n');
	});
});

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
});

it("a restart makes no copy of the lesson's own edits", () => {
	const play = TerminalPlay.at(finale, 2);
	play.type(solutionOf(finale.steps[2]!).slice(0, 1));
	const again = play.restartStep();
	expect(read(again)).not.toBe(read(play));
	expect(copy(play, again)).toEqual([]);
});
