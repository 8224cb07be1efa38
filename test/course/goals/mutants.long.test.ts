import { expect, it } from 'vitest';
import { testMutants } from '../../../src/cli/lessons/mutants/test-mutants.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';

const FRONT = [
	'format: 1',
	'title: T',
	'summary: S',
	'source: s',
	'cluster: { managers: 1, workers: 1, formed: true }'
];
const SOLUTION = [
	'mgr1$ docker node update --availability drain mgr1',
	'mgr1$ docker service create --name web --replicas 2 -p 80:80 nginx:alpine'
];

function survivorsOf(...checks: string[][]): string[] {
	const fences = checks.flatMap((lines) => ['```check', 'goal: G', 'within: 10s', ...lines, '```']);
	const text = ['---', ...FRONT, '---', '## A {#a .challenge}', ...fences, '```solution', ...SOLUTION, '```', ''];
	const { mutants, survivors } = testMutants(parseLesson(text.join('\n'), 'a', 'en', 'en.md', { chapter: '' }));
	console.log(`${survivors.length} of ${mutants} mutants have survived`);
	return [...new Set(survivors.map((line) => /^a\/en\.md:\d+: step `a`, ([a-z ]+):/.exec(line)![1]!))];
}

it('finds each kind of wrong solution that a goal lets through', () => {
	expect(survivorsOf(['that: has(services.web)'])).toEqual([
		'wrong machine',
		'wrong value',
		'other order',
		'broken again',
		'namesake'
	]);
});

it('only finds a valid solution if the goal has `holds` and a test', () => {
	expect(
		survivorsOf(
			["that: converged('web', 2) && nodes.mgr1.availability == 'drain'", 'holds: true'],
			['test: mgr1$ curl -f localhost', 'that: test.code == 0']
		)
	).toEqual(['other order']);
});
