import { expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { World } from '../../../src/common/eager-world.ts';
import { projectFolder } from '../../../src/core/lesson/export/folder/project-folder.ts';
import { folder as words } from '../../../src/languages/en/folder.ts';
import { COURSE, courseLesson } from '../../lessons/course.ts';
import { run } from '../../lessons/projects/run-folder.ts';

const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'ship-project' && language === 'en')!);

/** Exports a session on mgr1 as a project folder. Returns the contents of its files by path. */
function exported(
	files: Record<string, string>,
	lines: string[] = [],
	openSteps: string[] = []
): Record<string, string> {
	const play = new LessonPlay(lesson);
	for (const [path, text] of Object.entries(files)) play.world.writeFile('mgr1', path, text);
	for (const line of ['true', ...lines]) run(play, 'mgr1', line);
	const options = { title: 'Title', notes: '', openSteps, words };
	const folder = projectFolder(play.world.recording(), (from) => new World(from), options);
	return Object.fromEntries(folder.map(({ path, text }) => [path, text]));
}

it('only masks values that are passwords, and keeps variable names', () => {
	const others = 'SORT_KEY: created_at\nCACHE_KEY: v2\nJOIN_KEY: user_id\nUSE_TOKEN: off\n';
	const folder = exported({ 'a.yaml': `${others}API_KEY: open_sesame\nMAPS_KEY: popcorn\nPASSWORD_2: $PASSWORD_3\n` });
	expect(folder['files/mgr1/a.yaml']).toBe(
		`${others}API_KEY: __PASSWORD_1__\nMAPS_KEY: __PASSWORD_2__\nPASSWORD_2: $PASSWORD_3\n`
	);
});

it('gives each file a name that any system can unpack, and that setup.sh uses', () => {
	const names = ['a\\b', 'a_b', 'A_B', 'what?', 'c:d'];
	const folder = exported(Object.fromEntries(names.map((name) => [name, name])));
	const copies = [...folder['setup.sh']!.matchAll(/^copy mgr1 (files\/mgr1\/[^/\s]+) '?([^'\n]+)/gm)];
	expect(copies.map(([, path, target]) => [path, folder[path!], target])).toEqual(
		['a_b', 'a_b.2', 'A_B.3', 'what_', 'c_d'].map((path, i) => [`files/mgr1/${path}`, names[i], names[i]])
	);
});

it('leaves out secrets and Compose files that nothing uses, and says so', () => {
	const stack = (name: string, source: string): string =>
		`services: { db: { image: nginx, secrets: [${name}] } }\nsecrets: { ${name}: { ${source} } }\n`;
	const folder = exported(
		{ 'pw.txt': 'second-22\n', 'a.yaml': stack('pw1', 'file: pw.txt'), 'b.yaml': stack('next', 'external: true') },
		[
			'echo first-11 | docker secret create pw1 -',
			'echo third-33 | docker secret create next -',
			'docker stack deploy -c a.yaml a'
		]
	);
	expect(folder['setup.sh']!.match(/secret create \w+/g)).toEqual(['secret create next']);
	expect(folder['settings.sh']!.match(/^PASSWORD\w+/gm)).toEqual(['PASSWORD_1', 'PASSWORD_2']);
	expect(folder['README.md']).toMatch(/- mgr1:lostfound\/compose\.yaml\n[^]*- pw1\n/);
	expect(folder['README.md'] + folder['setup.sh']!).not.toMatch(/n't finished/);
});

it('keeps the first run of a command if the second one needs it', () => {
	const line = "ssh mgr2 'docker volume rm data; docker volume create data'";
	expect(exported({}, [line, line, line])['setup.sh']!.match(/rm data.*?;/g)).toEqual([
		'rm data || [ $? = 1 ] || exit;',
		'rm data || exit;'
	]);
});

it("says that a project isn't finished, and doesn't claim that services are running", () => {
	const folder = exported({}, [], ['Get it running']);
	expect(folder['README.md']).toMatch(/isn't finished[^]*- Get it running\n/);
	expect(folder['setup.sh']).toMatch(/no services[^]*wasn't finished/);
	expect(folder['setup.sh']).not.toMatch(/^finish$/m);
});

it('makes all nodes join a replaced ingress network', () => {
	const create = 'docker network create -d overlay';
	const folder = exported({}, [
		`${create} app`,
		'echo y | docker network rm ingress; sleep 5',
		`${create} --ingress front`
	]);
	expect(folder['setup.sh']!.match(/create .* (app|front)|docker node update/g)).toEqual([
		'create -d overlay app',
		'create -d overlay --ingress front',
		'docker node update'
	]);
});
