import { expect, test } from 'vitest';
import { ErrorMatcher } from '../../../src/core/lesson/errors/matcher.ts';
import { mayPrintErrors, withUntruncatedErrors } from '../../../src/core/lesson/errors/command-output.ts';
import { reproduceError } from '../../../src/core/lesson/errors/play-example.ts';
import { TypingMachines } from '../../../src/core/lesson/figure/typing-machines.ts';
import type { LessonCommand } from '../../../src/core/lesson/lesson-types.ts';
import { playActions, playNow, TIMED_OUT } from '../../../src/core/lesson/run/player.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World, type RunResult } from '../../../src/common/eager-world.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { isShown } from './reader.ts';

const entries = readErrors('lessons', 'en');
const matcher = new ErrorMatcher(entries);
const playable = entries.filter(({ example }) => example);

/** Maps an error's ID to the error that the same command gives when it's retried later. */
const LATER: Readonly<Record<string, string>> = {
	'join-timeout': 'already-in-a-swarm',
	'deadline-exceeded': 'no-leader'
};

/** Returns a pattern that matches a message exactly, without the matcher's tolerance. */
const exactly = (message: string): RegExp =>
	new RegExp(
		message
			.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')
			.replace(/<[^>]+>/g, '.+')
			.replaceAll('.+ nodes', '.+ nodes?')
			.replaceAll(' ', '\\s')
	);

test('only the entries that no simulated command can fix have no example', () => {
	console.log(`${playable.length} of ${entries.length} errors are played`);
	expect(playable.length).toBeGreaterThanOrEqual(50);
	expect(entries.filter(({ example }) => !example).map(({ id }) => id)).toEqual(['disk-full', 'leftover-overlay']);
});

test.each(playable.map((entry) => [entry.id, entry] as const))('%s appears, stays, and is fixed', (id, entry) => {
	const example = entry.example!;
	const world = new World(example.start);
	const machines = new TypingMachines(world);
	const run = (command: LessonCommand): RunResult =>
		playNow(playActions([{ type: 'command', ...command }], machines))[0]!.result;
	const offered = ({ stdout }: RunResult): string | undefined =>
		matcher.printedIn(withUntruncatedErrors(stdout, world.view))?.id;

	// The terminal offers no entry for warnings and curl's errors, which only the search finds.
	const offer = entry.priority === -2 || entry.messages[0]!.startsWith('curl: (') ? undefined : id;

	const played = reproduceError(example, world);
	expect(played.filter(({ result }) => result.stderr)).toEqual([]);
	// The recording must survive a round trip, because the page opens and stores it.
	const replayed = new World(readRecording(JSON.stringify(world.recording())));
	replayed.sim.runUntil(world.sim.now);
	expect(replayed.sim.trace.hash()).toBe(world.sim.trace.hash());
	const shown = played.at(-1)!.result;
	expect(shown.stdout).toMatch(exactly(entry.messages[0]!));
	expect(matcher.find(shown.stdout)[0]?.entry.id).toBe(id);
	expect(mayPrintErrors({ line: example.probe.text, code: shown.code }) && offered(shown)).toBe(offer);
	if (example.probe.text.startsWith('docker service ps'))
		expect(offered(run({ node: 'mgr1', text: 'docker service ps $(docker service ls -q)' }))).toBe(id);

	// Wait as a reader would, to check that the error doesn't go away by itself.
	playNow(machines.wait(60_000));
	const first = run(entry.first);
	expect(first.code).not.toBe(TIMED_OUT);
	expect(first.stdout).not.toMatch(/^$|command not found|unknown flag|template|swarmlab/i);
	const later = run(example.probe);
	expect(offer ? offered(later) : matcher.find(later.stdout)[0]?.entry.id).toBe(LATER[id] ?? id);

	for (const { command, shows } of entry.cases.find(({ isExample }) => isExample)?.checks ?? []) {
		const { code, stdout } = run(command);
		expect(code, stdout).toBe(0);
		expect(stdout).toSatisfy((output: string) => isShown(output, shows));
	}
	expect(playNow(playActions(example.fix, machines)).filter(({ result }) => result.code !== 0)).toEqual([]);
	const after = run(example.retry);
	expect(after.code, after.stdout).toBe(0);
	expect(after.stdout).toContain(example.works);
	expect(offered(after), after.stdout).toBeUndefined();
});

test.each([
	['exit-137', 'true'],
	['unhealthy', 'Connection refused']
])("the first command of %s finds the failed container under Docker's default restart policy", (id, reason) => {
	const { example, first } = entries.find((entry) => entry.id === id)!;
	const setup = example!.setup.map((action) =>
		action.type === 'command' ? { ...action, text: action.text.replace(' --restart-condition none', '') } : action
	);
	const world = new World(example!.start);
	reproduceError({ ...example!, setup }, world);
	const machines = new TypingMachines(world);
	for (let look = 0; look < 10; look++) {
		expect(playNow(machines.run(first)).stdout).toContain(reason);
		playNow(machines.wait(1700));
	}
});

test.each([
	['no-available-ip', 'web', '{{.Spec.UpdateConfig.Parallelism}}', '1'],
	['ignored-options', 'shop_migrate', '{{.Spec.TaskTemplate.RestartPolicy.Condition}}', 'on-failure']
])("the fix for %s doesn't change how %s is updated or restarted later", (id, service, format, value) => {
	const example = entries.find((entry) => entry.id === id)!.example!;
	const world = new World(example.start);
	reproduceError(example, world);
	const inspect = { node: 'mgr1', text: `docker service inspect --format '${format}' ${service}` };
	const commands = [example.retry, inspect].map((command) => ({ type: 'command' as const, ...command }));
	const played = playNow(playActions([...example.fix, ...commands], new TypingMachines(world)));
	expect(played.at(-1)!.result.stdout.trim()).toBe(value);
});
