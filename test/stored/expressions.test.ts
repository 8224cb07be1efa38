// Tests that lesson expressions keep their meaning across versions. The expected values come from 0.2.0.
import { expect, test } from 'vitest';
import { count, holds } from '../../src/core/lesson/expressions/evaluate.ts';
import type { Snapshot } from '../../src/core/lesson/snapshot/snapshot.ts';

const web = { running: 3, desired: 3, ports: [80, 8080], image: 'nginx:alpine', on: { mgr1: 2 }, update: '' };
const programs = [
	{ name: 'docker service ps', args: ['web'], code: 0, machine: 'mgr1', started: 4.5, ended: 5 },
	{ name: 'curl', args: ['-s', 'mgr1'], code: 7, machine: 'wrk1', started: 9, ended: 9.25 }
];
const full = { time: 12.5, services: { web }, nodes: { mgr1: { leader: true } }, programs, configs: ['a'], tasks: [] };
const empty = { time: 0, services: {}, nodes: {}, programs: [], configs: [], tasks: [] };

/** Evaluates an expression as a condition, and failing that as a count. Returns false if it's neither true nor nonzero. */
function meaning(expression: string, now: object, before: object): boolean | number {
	const snapshots = [now, before] as [Snapshot, Snapshot];
	return holds(expression, ...snapshots) || count(expression, ...snapshots) || false;
}

test.each([
	['services.web.running == services.web.desired', true, false],
	["services['web'].running != 3", false, false],
	['3 == services.web.running', true, false],
	['services.web.running == 3.0 && services.web.ports == [80, 8080]', true, false],
	['services.web.ports[1] == 8080 || services.web.ports[7] == 1', true, false],
	['services.api.running == 0 || true', true, true],
	['true || services.api.running == 0', true, true],
	['services.api.running == 0 || false', false, false],
	['false && services.api.running == 0', false, false],
	['services.api.running == 0 && false', false, false],
	['!(services.web.running > 2)', false, false],
	['!services.web.running', false, false],
	["'web' in services && !('api' in services)", true, false],
	['80 in services.web.ports', true, false],
	["'80' in services.web.ports", false, false],
	["services.web.image in ['nginx:alpine', 'httpd']", true, false],
	['has(services.web)', true, false],
	['has(services.api.running)', false, false],
	['has(services.web.nothing)', false, false],
	['services.web.running + 1', false, false],
	['services.web.running + 1.0', 4, false],
	['1 + 2 - 4', -1, -1],
	["'a' + 'b' == 'ab'", true, true],
	['services.web.running < 4 && services.web.running >= 3.0', true, false],
	["'a' < 'b'", true, true],
	['services.web.image < 1', false, false],
	["services.web.image.startsWith('nginx') && services.web.image.endsWith('alpine')", true, false],
	["services.web.image.matches('^nginx:(alpine|latest)$')", true, false],
	["services.web.running.contains('3')", false, false],
	['services.web.ports.size() + services.size()', 3, false],
	['services.web.image.size()', 12, false],
	["programs.exists(p, p.name == 'curl' && p.args.exists(a, a == 'mgr1'))", true, false],
	['programs.exists(p, p.nothing == 1)', false, false],
	['programs.exists(p, p.nothing == 1 || p.code == 7)', true, false],
	['programs.all(p, p.code == 0)', false, true],
	['programs.all(p, p.nothing == 1)', false, true],
	['programs.filter(p, p.started > 5.0).size() == 1', true, false],
	['services.all(name, services[name].running > 0)', true, true],
	['services.web == before.services.web', false, false],
	["services.web.on == {'mgr1': 2}", true, false],
	['programs[0].ended - programs[0].started < 1.0', true, false],
	['services.web.running > 2 ? services.web.running : 0', 3, false],
	['programs.map(p, p.code)', false, false],
	['time', 12.5, false]
])('%s', (expression, withService, withoutService) => {
	expect([meaning(expression, full, empty), meaning(expression, empty, full)]).toEqual([withService, withoutService]);
});

test('lists can be joined, as CEL says', () => {
	expect(meaning('(services.web.ports + services.web.ports).size()', full, empty)).toBe(4);
});
