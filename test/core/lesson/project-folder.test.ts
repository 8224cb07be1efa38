import { expect, it } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { World } from '../../../src/common/eager-world.ts';
import {
	projectFolder,
	type ProjectFacts,
	type ProjectFolder
} from '../../../src/core/lesson/export/folder/project-folder.ts';
import { folder as words } from '../../../src/languages/en/folder.ts';
import { COURSE, courseLesson } from '../../course/course.ts';
import { NEW_PASSWORD, run, runFolder } from '../../course/projects/run-folder.ts';

const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'ship-project' && language === 'en')!);

/** Exports a session on mgr1 as a project folder. */
function folderWith(files: Record<string, string>, lines: string[], facts: Partial<ProjectFacts> = {}): ProjectFolder {
	const play = new LessonPlay(lesson);
	for (const [path, text] of Object.entries(files)) play.world.writeFile('mgr1', path, text);
	for (const line of ['true', ...lines]) run(play, 'mgr1', line);
	const options = { title: 'Title', notes: '', openSteps: [], words, ...facts };
	return projectFolder(play.world.recording(), (from) => new World(from), options);
}

/** Returns the contents of the folder's files by path. */
const exported = (
	files: Record<string, string>,
	lines: string[] = [],
	facts: Partial<ProjectFacts> = {}
): Record<string, string> =>
	Object.fromEntries(folderWith(files, lines, facts).files.map(({ path, text }) => [path, text]));

const stackWith = (quoted: string, inUrl: string): string => `services:
  db:
    image: redis:8-alpine
    command: redis-server --appendonly yes --requirepass '${quoted}'
    environment: { REDIS_PASSWORD: '${quoted}', TZ: UTC }
    healthcheck:
      test: [CMD, redis-cli, -a, "${quoted}", ping]
  web:
    image: nginx
    environment:
      - DB_HOST=db
      - DB_PASSWORD=${quoted}
      - URL=postgres://app:${inUrl}@db/app
      - OTHER=\${OTHER:-${quoted}}
      - FROM_SHELL=$FROM_SHELL
    deploy:
      labels:
        # ADMIN_PASSWORD: "${quoted}"
        anything: "${quoted}"
`;

it.each(['#Winter2026', 'Tr0ub,4dor', 'letmein', '/slash;and&more', '%7 two words', '2026', '密码!(x)'])(
	'gives %s one placeholder in all settings, arguments and secrets',
	(password) => {
		const files = (value: string, inUrl: string): Record<string, string> => ({
			'stack.yaml': `${stackWith(value, inUrl)}secrets: { a: { file: ./first } }\n`,
			first: `${value}\n`,
			'.env': `WHATEVER=${value}\nQUOTED="${value}" # Why\nDB_PORT=5432\n`,
			'app.json': `{"db": {"login": "${value}", "port": 5432}}`,
			Dockerfile: `FROM nginx\nENV A1="${value}" \\\n  TZ=UTC\nCMD ["server", "--login", "${value}"]\n`,
			'up.sh': `set -e\nexport WORD='${value}'\nssh mgr2 "docker run -e 'ANY=${value}' nginx"\necho Done\n`,
			'redis.conf': `requirepass "${value}"\n`
		});
		const folder = exported(
			files(password, password.replace('%', '%25')),
			[
				`printf '%s' '${password}' | docker secret create b -`,
				`docker service create -d --secret b -e 'ANY=${password}' redis redis-server --requirepass '${password}'`
			],
			{ included: ['mgr1:/root/redis.conf'], keepsComments: true }
		);
		for (const [path, text] of Object.entries(files('__PASSWORD_1__', '__PASSWORD_1__')))
			expect(folder[`files/mgr1/${path}`], path).toBe(text);
		expect(folder['setup.sh']!.match(/__PASSWORD_\d+__/g)).toEqual(Array(3).fill('__PASSWORD_1__'));
		expect(Object.values(folder).join()).not.toContain(password);
	}
);

it('hides whole values, however they are quoted', () => {
	const yaml = (...values: string[]): string =>
		`services:\n  a:\n    environment:\n${values.map((value, i) => `      PW${i}: ${value}\n`).join('')}`;
	const folder = exported(
		{ 'a.yaml': yaml('Tr0ub,4dor', "'it''s'", '"pa$$word"', '#unquoted', '|\n        two\n        lines') },
		[String.raw`docker service create -d -e A1=it\'s -e "B1=Tr0"'ub,4dor' -e 'C1=pa$word' nginx`]
	);
	expect(folder['files/mgr1/a.yaml']).toBe(
		yaml(
			'__PASSWORD_1__',
			"'__PASSWORD_2__'",
			'"__PASSWORD_3_ESCAPED__"',
			'__PASSWORD_5__',
			'|\n        __PASSWORD_4__'
		)
	);
	expect(folder['setup.sh']!.replace(/['"\\]/g, '')).toContain(
		'-e A1=__PASSWORD_2__ -e B1=__PASSWORD_1__ -e C1=__PASSWORD_3__ nginx'
	);
});

it('hides all of a password that YAML splits at its comma', () => {
	const stack = (value: string): string => `services: { a: { environment: { PW: ${value}, TZ: UTC } } }\n`;
	expect(exported({ 'a.yaml': stack('Tr0ub,4dor') })['files/mgr1/a.yaml']).toBe(stack('__PASSWORD_1__'));
});

it("hides the lesson's password, shows what the learner has chosen, and lists what it couldn't parse", () => {
	const files = { '.env': 'GREETING=Hello\nOTHER=sesame\n', 'notes.txt': 'Ask Ann\n', 'bad.yaml': 'a: [\n' };
	const folder = folderWith(files, ['cp lostfound/compose.yaml a.yaml'], { shown: ['Hello'] });
	expect(folder.hidden.map(({ label, value }) => label + value).sort()).toEqual([
		'GREETING=Hello',
		'OTHER=sesame',
		'STORE_PASSWORD:letmein'
	]);
	expect(folder.files.find(({ path }) => path.endsWith('.env'))!.text).toMatch(
		/^GREETING=Hello\nOTHER=__PASSWORD_\d__\n$/
	);
	expect(JSON.stringify(folder.files)).not.toContain('letmein');
	expect(folder.unchecked.map(({ place }) => place)).toEqual(['files/mgr1/notes.txt', 'files/mgr1/bad.yaml']);
});

it("only has the files and commands that it can't check if they're ticked", () => {
	const files = {
		'extra.conf': 'requirepass Geheim4711x\n',
		'lostfound/app/VERSION': '2.0\n',
		'lostfound/app/start.sh': `${lesson.cluster.files!.find(({ path }) => path.endsWith('app/start.sh'))!.text}sleep 1\n`
	};
	const lines = ["sed -i 's/none/Other4711x/' /etc/hosts"];
	const folder = folderWith(files, lines);
	expect(folder.unchecked.map(({ place }) => place)).toEqual(['files/mgr1/extra.conf', `setup.sh: ${lines[0]!}`]);
	expect(JSON.stringify(folder.files)).not.toContain('4711x');
	expect(folder.files[0]!.text).toMatch(/left out.*\n\n- files\/mgr1\/extra\.conf\n[^]*left_out/);
	expect(() => runFolder(folder.files, lesson)).toThrow(/extra\.conf is missing/);
	const withFile = folderWith(files, lines, { included: [folder.unchecked[0]!.id] });
	expect(() => runFolder(withFile.files, lesson)).toThrow(/Run it on mgr1 yourself/);

	const ticked = exported(files, lines, { included: folder.unchecked.map(({ id }) => id) });
	expect(ticked['files/mgr1/extra.conf']).toBe(files['extra.conf']);
	expect(ticked['setup.sh']).toContain('Other4711x');
	expect(ticked['setup.sh']).not.toMatch(/^(?:needs|left_out) /m);
	expect(ticked['README.md']).toMatch(/unchecked[^]*- files\/mgr1\/extra\.conf/);
});

it("checks settings in comments, and drops the learner's other comments", () => {
	const stack = (password: string, own: string, after: string): string =>
		`services:\n  web:\n${own}    image: nginx${after}\n    # DATABASE_URL: postgres://desk:${password}@db:5432/items\n`;
	const files = { 'stack.yaml': stack('OldPass55', '    # Log in with sunshine\n', ' # or moonlight') };
	const lines = ['docker volume create data # starlight', 'cp lostfound/compose.yaml a.yaml'];
	const folder = folderWith(files, lines);
	const texts = exported(files, lines);
	expect(texts['files/mgr1/stack.yaml']).toBe(stack('__PASSWORD_2__', '', ''));
	expect(texts['files/mgr1/a.yaml']).toMatch(/^# For development/);
	expect(texts['setup.sh']).toContain("run mgr1 'docker volume create data'\n");
	expect(texts['settings.sh']!.match(/^PASSWORD\w+/gm)).toEqual(['PASSWORD_1']);
	expect(folder).toMatchObject({ hasComments: true, unchecked: [] });
	expect(folder.hidden.map(({ value }) => value)).toContain('OldPass55');
	expect(exported(files, lines, { keepsComments: true })['files/mgr1/stack.yaml']).toBe(
		files['stack.yaml'].replace('OldPass55', '__PASSWORD_2__')
	);
});

it.each(['a,b c', 'sunshine', 'correct horse', 'p@ss:wo*rd', '8642', "it's-me", '芝麻开门'])(
	'has %s nowhere once it is listed as hidden',
	(password) => {
		const files = {
			'.env': `DB_PASSWORD="${password}"\n`,
			'NOTES.md': `Use ${password} to log in, or redis://:${encodeURIComponent(password)}@db.\n`,
			'extra.conf': `user default on >${password} allkeys\n`,
			'up.sh': `# Try ${password}\necho "Log in with ${password}."\ngrep "${password}" .env\n`
		};
		const included = folderWith(files, []).unchecked.map(({ id }) => id);
		const folder = folderWith(files, [], { included, keepsComments: true });
		expect(folder.hidden.map(({ value }) => value)).toEqual([password]);
		expect(folder.files.filter(({ path }) => path.slice('files/mgr1/'.length) in files)).toHaveLength(4);
		for (const form of [password, encodeURIComponent(password)])
			expect(JSON.stringify(folder.files)).not.toContain(form);
	}
);

it("lists the values of what's left out, but not the keys that the script creates itself", () => {
	const { hidden } = folderWith({ 'up.sh': "export PW=Other4711x\nsed -i 's/a/b/' file\n" }, [
		'openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=a -keyout a.key -out a.crt',
		'docker secret create key a.key && docker service create -d --secret key nginx'
	]);
	expect(hidden.map(({ value }) => value)).toEqual(['Other4711x']);
});

it('hides a value before it shortens or quotes the text around it', () => {
	const password = "Xk82{mQ7:v'Lp3";
	const { files } = folderWith({ '.env': `PASSWORD="${password}"\n`, [`old ${password}/a.env`]: 'TZ=UTC\n' }, [
		`docker service create -d -e "PW=${password}" -e 'K=-----BEGIN PRIVATE KEY-----' nginx`,
		`cd "old ${password}"`,
		'docker volume create data'
	]);
	expect(JSON.stringify(files)).not.toMatch(/Xk82|mQ7|Lp3/);
});

it("never puts the new password into a page that only happens to have the old one's word", () => {
	const files = { '.env': 'PASSWORD=cinema\n', 'index.html': '<p>Our cinema is open.</p>\n' };
	const folder = exported(files, [], { included: ['mgr1:/root/index.html'] });
	expect(folder['files/mgr1/index.html']).toBe('<p>Our *** is open.</p>\n');
});

it.each([
	'docker service create -d --name poll alpine',
	'docker run -d --restart always alpine',
	'docker create alpine',
	'sudo docker run -itd alpine'
])("leaves the container's own command alone in %s", (start) => {
	const script = 'while true; do mkdir /tmp/a; wget -q web | cat; sleep 600; done';
	const line = `${start} sh -c "${script}"`;
	const shown = folderWith({}, [line]).hidden.map(({ value }) => value);
	const setup = exported({}, [line, `ssh mgr2 '${line.replace('poll', 'other')}'`], { shown })['setup.sh']!;
	expect(setup.split(` sh -c "${script}"`)).toHaveLength(3);
});

it('deploys with a hidden value that needs special characters', () => {
	const stack = 'services: { web: { image: nginx, environment: { ONE: "#Winter 2026", TWO: sesame } } }\n';
	const { files } = folderWith({ 'a.yaml': stack }, ['docker stack deploy -c a.yaml a']);
	const filled = files.map((file) => ({
		...file,
		text: file.text.replace(/(single quotes.*\nPASSWORD_\d=)$/m, "$1'#Spring, 2027'")
	}));
	const { stdout } = run(runFolder(filled, lesson), 'mgr1', 'docker service inspect a_web');
	expect(stdout.match(/(?:ONE|TWO)=[^"]*/g)).toEqual(['ONE=#Spring, 2027', `TWO=${NEW_PASSWORD}`]);
});

it('gives each file a name that any system can unpack, and that setup.sh uses', () => {
	const names = ['a\\b', 'a_b', 'A_B', 'what?', 'c:d'];
	const included = names.map((name) => `mgr1:/root/${name}`);
	const folder = exported(Object.fromEntries(names.map((name) => [name, name])), [], { included });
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
	const folder = exported({}, [], { openSteps: ['Get it running'] });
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
