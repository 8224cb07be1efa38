import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { reportOn } from '../../src/cli/post/report.ts';
import { sharedPath } from '../real/reference/shared-path.ts';
import { followSuggestions } from './post-suggestions.ts';

const folder = sharedPath('field/runnable');

test.each(readdirSync(folder).filter((name) => /^\d.*\.md$/.test(name)))('%s passes with all its buttons', (name) => {
	const { problems, blocks } = reportOn(name, readFileSync(join(folder, name), 'utf8'));
	expect(problems).toEqual([]);
	expect(
		blocks.filter(({ actions }) => actions.length === 0 || actions.some(({ status }) => status === 'stopped'))
	).toEqual([]);
});

test.each([
	['1-commands-in-lists', 'cache 2 redis:7', 1, 2],
	['2-two-stack-files', 'back_cache 1 redis:7, front_web 1 nginx:latest', 1, 2],
	['3-same-service-twice', 'shop 1 nginx:latest', 1, 2],
	['4-machine-count', '', 3, 2],
	['5-stop-a-machine', '', 3, 0]
])("%s passes with the check's suggestions", (name, expected, managers, workers) => {
	const { report, hints } = followSuggestions('a.md', readFileSync(sharedPath(`field/authors/${name}.md`), 'utf8'));
	const ready = (wanted: string): unknown[] =>
		report.nodes.filter(({ role, state }) => role === wanted && state === 'ready');
	const services = report.services.map((one) => `${one.name} ${one.running} ${one.image}`);
	expect(report.problems).toEqual([]);
	expect(hints).not.toContain('skip');
	expect(services.sort().join(', ')).toBe(expected);
	expect([ready('manager').length, ready('worker').length]).toEqual([managers, workers]);
});
