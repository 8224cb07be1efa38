import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { load as loadYaml } from 'js-yaml';
import { describe, expect, it, onTestFinished } from 'vitest';
import type { CheatSheet, SheetStep } from '../../src/app/catalog/cheat-sheet.ts';
import { dockerCommand } from '../../src/core/lesson/snapshot/programs.ts';
import { commandsOf, solutionOf, type Lesson, type Step } from '../../src/core/lesson/lesson-types.ts';
import { LANGUAGES } from '../../src/core/locale/languages.ts';
import { commandsIn } from '../../src/site/cheat-sheet/commands.ts';
import { keysIn } from '../../src/site/cheat-sheet/stack-keys.ts';
import { lessonFiles } from '../../src/site/lesson-files.ts';
import { readLessons } from '../../src/site/read-lessons.ts';
import { wholeCourse } from '../course/course.ts';

/** Builds the cheat sheets for a site with these lessons. */
function siteOf({ lessons, course }: ReturnType<typeof wholeCourse>): { lessons: Lesson[]; sheets: CheatSheet[] } {
	const { index, files, shown } = lessonFiles(lessons, course);
	const sheets = LANGUAGES.map((language) => JSON.parse(files.get(index.cheatSheet[language]) as string) as CheatSheet);
	return { lessons: shown, sheets };
}

function sheetOf(files: Record<string, string>): CheatSheet {
	const folder = mkdtempSync(join(tmpdir(), 'swarmlab-sheet-'));
	onTestFinished(() => rmSync(folder, { recursive: true }));
	for (const [name, text] of Object.entries(files)) {
		mkdirSync(dirname(join(folder, name)), { recursive: true });
		writeFileSync(join(folder, name), text);
	}
	return siteOf(readLessons([folder])).sheets[0]!;
}

const fence = (kind: string, ...lines: string[]): string => ['```' + kind, ...lines, '```'].join('\n');
const GOAL = fence('check', 'goal: A service is running', 'that: services.size() > 0');
const lesson = (era: string, steps: Record<string, string[]>): string =>
	[
		`---\nformat: 1\ntitle: Shop\nsummary: A shop.\nsource: https://example.org\nminutes: 5\nera: "${era}"`,
		'cluster: { managers: 1, workers: 0 }\nview: [replicas]\n---\n\nAn introduction.',
		...Object.entries(steps).map(([id, parts]) => `\n## Step ${id} {#${id}}\n\nText.\n\n${parts.join('\n\n')}`)
	].join('\n');

describe('commands', () => {
	it.each<[string, string[]]>([
		['docker container ls -aq', ['docker ps --all --quiet']],
		['docker stack up -c a.yaml shop', ['docker stack deploy --compose-file a.yaml']],
		['printf x | docker secret create a -', ['docker secret create']],
		['echo "$(docker ps -q)"; X=$(docker node ls)', ['docker ps --quiet', 'docker node ls']],
		['for n in 1 2; do docker service scale -d web=$n; done', ['docker service scale --detach']],
		['docker service update --replicas $N --detach=false web', ['docker service update --replicas … --detach=false']],
		['docker swarm join --token {{worker-token}} a:2377', ['docker swarm join --token …']],
		["docker ps --format '{{.ID}}'", ["docker ps --format '{{.ID}}'"]],
		['docker run --rm alpine ls -l', ['docker run --rm']],
		['docker exec {{task a.1}} nslookup web', ['docker exec', 'nslookup']],
		['docker -H ssh://a compose -f a.yaml up -d', ['docker compose up --detach']],
		["ssh wrk1 docker volume ls; sh -c 'docker image ls'", ['docker volume ls', 'docker images']],
		['docker service update --repliacas 6 web; docker service tasks web; docker ps --help', []],
		['fault heal; visitors 80; sleep 3; ./start.sh', []]
	])('%s', (line, wanted) => {
		const found = commandsIn(line).map(({ name, flags }) => [name, ...flags.map((one) => one.name + one.value)]);
		expect(found.map((words) => words.join(' '))).toEqual(wanted);
	});

	it('keeps the beginning of a long example', () => {
		const [openssl] = commandsIn('openssl req -x509 -newkey rsa:2048 -nodes -keyout proxy/tea.key');
		expect(openssl!.args).toBe('req -x509 -newkey rsa:2048 -nodes -keyout …');
	});
});

describe('stack keys', () => {
	const paths = (text: string): string[] => keysIn(text).map(({ path }) => path.join('.'));

	it('only include Compose keywords, not names that the author chose', () => {
		expect(paths('services:\n  web:\n    imgae: a\n    constructor: b\n    environment: {A: b}\nx-y: 1')).toEqual([
			'services',
			'services.NAME',
			'services.NAME.environment'
		]);
	});

	it('are found through YAML anchors, even recursive ones', () => {
		expect(paths('x-all: &all {init: true, <<: *all}\nservices: {web: {<<: *all}}')).toContain('services.NAME.init');
	});

	it("aren't collected from files other than stack files", () => {
		for (const text of ['', 'http:\n  services: {a: {}}', 'services: [', '<h1>Hi</h1>'])
			expect(paths(text)).toEqual([]);
	});
});

describe("the sheet of an author's lessons", () => {
	const DEPLOY = 'mgr1$ docker stack deploy -c compose.yaml shop';

	it('merges the keys of all files that steps use, show or change into one tree', () => {
		const { keys } = sheetOf({
			'shop/files/mgr1/compose.yaml':
				'services:\n  web:\n    image: nginx\n    restart: always\n    ports: ["80:80"]\n    init: true\n',
			'shop/files/mgr1/unused.yaml': 'services:\n  web:\n    tty: true\n',
			'shop/en.md': lesson('29', {
				use: [fence('console', DEPLOY)],
				show: [fence('yaml file=compose.yaml', '    init: true')],
				change: [fence('diff file=compose.yaml', '   web:', '+    deploy:', '+      replicas: 3')],
				solve: [
					GOAL,
					fence(
						'solution',
						'# change compose.yaml',
						'+  db:',
						'+    ports:',
						'+      - {target: 1, mode: host}',
						DEPLOY
					)
				]
			})
		});
		expect(keys.map(({ line, at, isIgnored }) => `${line} | ${at?.step ?? ''}${isIgnored ? ' ignored' : ''}`)).toEqual([
			'services: | use',
			'  NAME: | ',
			'    image: nginx | use',
			'    init: true | show',
			'    ports: | use',
			'      - "80:80" | ',
			'      - target: 1 | solve',
			'        mode: host | solve',
			'    deploy: | change',
			'      replicas: 3 | change',
			'    restart: always | use ignored'
		]);
	});

	const linesOf = ({ keys }: CheatSheet): string[] => keys.map(({ line, at }) => `${line} | ${at?.step ?? ''}`);
	const change = (...lines: string[]): string[] => [
		fence('diff file=compose.yaml', ...lines),
		fence('console', DEPLOY)
	];

	it('leaves out a key that a step adds and the next one takes out again', () => {
		const sheet = sheetOf({
			'shop/files/mgr1/compose.yaml': 'services:\n  web:\n    image: nginx\n',
			'shop/en.md': lesson('29', {
				mistake: change('   web:', '+    labels: [a=b]'),
				fix: change('   web:', '-    labels: [a=b]', '+    deploy:', '+      labels: [a=b]')
			})
		});
		expect(linesOf(sheet).slice(2)).toEqual([
			'    image: nginx | mistake',
			'    deploy: | fix',
			'      labels: | fix',
			'        - a=b | '
		]);
	});

	it('links a key to the step that changes it, or else to the step that uses its file', () => {
		const sheet = sheetOf({
			'shop/files/mgr1/compose.yaml':
				'services:\n  web:\n    init: true\n    networks: [front]\nnetworks:\n  back:\n    driver: overlay\n',
			'shop/files/mgr1/deploy.sh': 'docker stack deploy -c compose.yaml shop\n',
			'shop/en.md': lesson('29', {
				script: [fence('bash file=deploy.sh'), fence('console', 'mgr1$ sh deploy.sh')],
				value: change('   web:', '-    networks: [front]', '+    networks: [back]'),
				child: change('     driver: overlay', '+    attachable: true')
			})
		});
		expect(linesOf(sheet)).toEqual([
			'services: | script',
			'  NAME: | ',
			'    init: true | script',
			'    networks: [back] | value',
			'networks: | child',
			'  NAME: | ',
			'    driver: overlay | script',
			'    attachable: true | child'
		]);
	});

	it('links each command and flag to the first step that uses it, ignoring Docker 1.12', () => {
		const { topics, lessons } = sheetOf({
			'a/en.md': lesson('1.12.3', { old: [fence('console', 'mgr1$ docker node ls', 'mgr1$ docker service ls')] }),
			'b/en.md': lesson('29', {
				first: [fence('console', 'mgr1$ docker service ls')],
				second: [
					GOAL,
					fence('solution', 'mgr1$ docker service ls -q'),
					fence('solution alt', 'mgr1$ docker info'),
					fence('wrong', 'mgr1$ docker version', '# => Version')
				]
			})
		});
		expect(topics).toMatchObject([
			{
				id: 'services',
				commands: [
					{
						name: 'docker service ls',
						help: 'List services',
						at: { lesson: 'b', step: 'first', title: 'Step first', reference: '2.1' },
						flags: [{ name: '--quiet', short: '-q', at: { step: 'second', reference: '2.2' } }]
					}
				]
			}
		]);
		expect(lessons).toEqual([{ id: 'b', number: 2, title: 'Shop' }]);
	});
});

describe("the course's sheet", () => {
	const { lessons, sheets } = siteOf(wholeCourse());

	/** Returns the text of a step's commands and edits, and of the files that it mentions. */
	function textOf(lesson: Lesson, step: Step): string {
		const parts = step.blocks.flatMap((block) => (block.type === 'file' ? [block.file] : []));
		const own = [...commandsOf(step), ...solutionOf(step), ...parts]
			.flatMap((one) => ('lines' in one ? [one.path, ...one.lines] : 'text' in one ? [one.text] : []))
			.join('\n');
		const earlier = lesson.steps
			.slice(0, lesson.steps.indexOf(step))
			.flatMap(solutionOf)
			.flatMap((one) => (one.type === 'change' ? [{ path: one.path, text: one.lines.join('\n') }] : []));
		const files = [...(lesson.cluster.files ?? []), ...earlier];
		return [own, ...files.filter(({ path }) => own.includes(path.split('/').at(-1)!)).map(({ text }) => text)].join(
			'\n'
		);
	}

	it.each(LANGUAGES.map((language, i) => [language, sheets[i]!] as const))(
		'only links to steps that have the command, flag or key (%s)',
		(language, { topics, keys }) => {
			const textAt = (at: SheetStep): string => {
				const lesson = lessons.find((one) => one.id === at.lesson && one.language === language)!;
				const step = lesson.steps[Number(at.reference.split('.')[1]) - 1]!;
				expect([step.id, step.title]).toEqual([at.step, at.title]);
				expect(lesson.era).not.toMatch(/^1\.12/);
				return textOf(lesson, step);
			};
			// Cross-check with the separate parser that goals use for command names.
			const namesIn = (text: string): string[] =>
				[...text.matchAll(/(?=docker +(.*))/g)].map(([, rest]) => dockerCommand(rest!.split(/[\s;)'"]+/)).name);
			const commands = topics.flatMap((topic) => topic.commands);
			expect(commands.length).toBeGreaterThan(30);
			for (const { name, at, flags } of commands) {
				for (const where of [at, ...flags.map((flag) => flag.at)]) {
					const text = textAt(where);
					const pattern = new RegExp(`\\b${name.replace('compose ', 'compose .*')}\\b`);
					const isThere = pattern.test(text) || namesIn(text).includes(dockerCommand(name.split(' ').slice(1)).name);
					expect(isThere, `${name} in ${where.lesson}/${where.step}`).toBe(true);
				}
				for (const flag of flags)
					expect(textAt(flag.at), name).toMatch(flag.short ? new RegExp(` -\\w*${flag.short[1]}`) : flag.name);
			}
			for (const { path, at } of keys) if (at) expect(textAt(at), path).toContain(`${path.split('.').at(-1)}:`);
		}
	);

	it('has the same entries in all languages', () => {
		const [first, ...others] = sheets.map((sheet) =>
			JSON.stringify(sheet, (key, value: unknown) => (key === 'title' ? undefined : value))
		);
		for (const other of others) expect(other).toBe(first);
	});

	it('shows the stack file as valid YAML', () => {
		const text = sheets[0]!.keys.map(({ line }) => line).join('\n');
		expect(loadYaml(text)).toHaveProperty('services.NAME.deploy.replicas');
	});
});
