// Pages judge nearly all goals without the library for CEL. What comes out must be the same.
import { resolve } from 'node:path';
import { expect, test } from 'vitest';
import { CHECK_NAMES, compileCheck } from '../../../src/core/lesson/check-language.ts';
import { checksOf, predictionsOf } from '../../../src/core/lesson/lesson-types.ts';
import { compilePlain, valueOf } from '../../../src/core/lesson/plain-check.ts';
import { findLessons, readLesson } from '../../../src/nodejs/lessons/load.ts';

const web = { running: 3, desired: 3, ports: [80, 8080], image: 'nginx:alpine', on: { mgr1: 2 }, update: '' };
const programs = [
	{ name: 'docker service ps', args: ['web'], code: 0, machine: 'mgr1', started: 4.5, ended: 5 },
	{ name: 'curl', args: ['-s', 'mgr1'], code: 7, machine: 'wrk1', started: 9, ended: 9.25 }
];
const full = { time: 12.5, services: { web }, nodes: { mgr1: { leader: true } }, programs, configs: ['a'], tasks: [] };
const empty = { time: 0, services: {}, nodes: {}, programs: [], configs: [], tasks: [] };
const SCOPES = [
	{ ...full, before: empty },
	{ ...empty, before: full }
];

const EXPRESSIONS = `
services.web.running == services.web.desired
services['web'].running != 3
3 == services.web.running
services.web.running == 3.0 && services.web.ports == [80, 8080]
services.web.ports[1] == 8080 || services.web.ports[7] == 1
services.api.running == 0 || true
true || services.api.running == 0
services.api.running == 0 || false
false && services.api.running == 0
services.api.running == 0 && false
!(services.web.running > 2)
!services.web.running
'web' in services && !('api' in services)
80 in services.web.ports
'80' in services.web.ports
services.web.image in ['nginx:alpine', 'httpd']
has(services.web)
has(services.api.running)
has(services.web.nothing)
services.web.running + 1
services.web.running + 1.0
1 + 2 - 4
'a' + 'b' == 'ab'
services.web.running < 4 && services.web.running >= 3.0
'a' < 'b'
services.web.image < 1
services.web.image.startsWith('nginx') && services.web.image.endsWith('alpine')
services.web.image.matches('^nginx:(alpine|latest)$')
services.web.running.contains('3')
services.web.ports.size() + services.size()
services.web.image.size()
programs.exists(p, p.name == 'curl' && p.args.exists(a, a == 'mgr1'))
programs.exists(p, p.nothing == 1)
programs.exists(p, p.nothing == 1 || p.code == 7)
programs.all(p, p.code == 0)
programs.all(p, p.nothing == 1)
programs.filter(p, p.started > 5.0).size() == 1
services.all(name, services[name].running > 0)
services.web == before.services.web
services.web.on == {'mgr1': 2}
programs[0].ended - programs[0].started < 1.0
services.web.running > 2 ? services.web.running : 0
programs.map(p, p.code)
time
`
	.trim()
	.split('\n');

test.each(EXPRESSIONS)('%s', (expression) => {
	const plain = compilePlain(expression, CHECK_NAMES);
	const library = compileCheck(expression);
	for (const scope of SCOPES) if (plain) expect(valueOf(plain, scope)).toEqual(library(scope));
});

test('only map and maps need the library', () => {
	const others = EXPRESSIONS.filter((expression) => !compilePlain(expression, CHECK_NAMES));
	expect(others).toEqual(["services.web.on == {'mgr1': 2}", 'programs.map(p, p.code)']);
});

test("what's wrong isn't plain, so that the library can say why", () => {
	for (const wrong of ['services.', 'nobody == 1', 'services.web.running ==', 'a b', '"a', 'time &&', 'time @'])
		expect(compilePlain(wrong, CHECK_NAMES), wrong).toBe(undefined);
});

test('no lesson of the course needs the library, and both say the same of their goals', () => {
	const { files, course } = findLessons([resolve('lessons')]);
	let count = 0;
	for (const file of files.filter(({ language }) => language === 'en')) {
		const lesson = readLesson(file, course);
		for (const step of lesson.steps) {
			const goals = checksOf(step).flatMap((check) => [check.that, ...check.else.map(({ when }) => when)]);
			const answers = predictionsOf(step).flatMap(({ choices }) => choices.map(({ that }) => that));
			const counts = checksOf(step).flatMap(({ progress }) => [progress?.wanted, progress?.reached]);
			const reveals = predictionsOf(step).map(({ reveal }) => reveal);
			for (const one of [...goals, ...answers, ...counts, ...reveals])
				if (typeof one === 'string') expect(compilePlain(one, CHECK_NAMES), `${lesson.id}: ${one}`).toBeDefined();
			for (const expression of [...goals, ...answers]) {
				if (!expression) continue;
				const [plain, library] = [compilePlain(expression, CHECK_NAMES)!, compileCheck(expression)];
				for (const scope of SCOPES) expect(valueOf(plain, scope), expression).toEqual(library(scope));
				count++;
			}
		}
	}
	expect(count).toBeGreaterThan(400);
});
