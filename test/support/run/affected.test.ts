// @module-tag git
import { readFileSync } from 'node:fs';
import { expect, it, onTestFinished, vi } from 'vitest';
import { nativeModules } from './native-modules.ts';
import { testsFor } from './affected.ts';
import { gitPaths } from './changed-files.ts';
import { dependentsOf, importersIn } from './importers.ts';

const tests = gitPaths('ls-files', 'test/*.test.ts');

it.each([
	['lessons/ship-stack/zh-CN.md', 'course/lessons.long course/content/translations'],
	['lessons/incident-no-leader/en.md', 'course/incidents/incidents.long course/editions'],
	['lessons/errors/nodes.yaml', 'course/errors/production.long'],
	['docs/reference/classes.md', 'docs'],
	['src/app/cluster/diagrams/rollout/Rollout.svelte', 'browser/diagrams/rollout'],
	['src/app/cluster/diagrams/raft/raft-layout.ts', 'browser/diagrams/fault-menu'],
	['src/core/shell/interpreter/compound.ts', 'core/shell/bash-comparison.long'],
	['test/real/replay/differences-29.txt', 'real/replay/engine-29.long']
])('%s selects %s', (changed, names) => {
	const selected = testsFor(changed, tests, (test) => readFileSync(test, 'utf8'));
	expect(selected).toEqual(expect.arrayContaining(names.split(' ').map((name) => `test/${name}.test.ts`)));
	expect(selected.length).toBeLessThan(tests.length / 10);
});

it("a change in Raft reaches Raft's tests through other modules", () => {
	const importers = importersIn(
		gitPaths('ls-files', 'src/core/raft/*.ts', 'test/core/raft/*.ts', 'test/real/raft-scripts/*.ts')
	);
	expect(dependentsOf(['src/core/raft/errors.ts'], importers)).toContain('test/core/raft/scripts.test.ts');
});

it.each(['run --changed', 'run --changed=main', 'related --run'])(
	'`vitest %s` sees the imports of the simulation',
	(words) => {
		onTestFinished(() => void vi.unstubAllGlobals());
		vi.stubGlobal('process', { ...process, argv: words.split(' ') });
		expect(nativeModules()).toBe(false);
	}
);
