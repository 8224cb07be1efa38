// Tests lessons with solutions that omit a command. Each case replays the earlier steps.
import { expect, test } from 'vitest';
import { testLesson } from '../../../src/cli/lessons/test.ts';
import { chosen } from '../chosen.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

/** One in this many solution commands is omitted, to check that a goal then fails. `lesson test --mutate` tries all of them. */
const MUTATED = 10;

/** Known false positives of the mutation check: commands that it reports as unnecessary, although the lesson needs them. */
const FALSE_REPORTS: Readonly<Record<string, string[]>> = {
	// The join that goes on in the background succeeds once the port is open. The lesson cancels it to avoid an error.
	'deep-dive-build': ['step `ports` reaches its goals without `wrk3$ docker swarm leave`'],
	// The script only prints the certificate's serial number, but the mutation check can't see that a script is read-only.
	'live-domain': ['step `move` reaches its goals without `laptop$ ./serial.sh`'],
	// The mutation check only plays seed 1. With seeds 2 and 5, Traefik runs on srv3, and the step fails without this command.
	'live-running': ['step `finish` reaches its goals without `srv1$ docker service update --force proxy_traefik`']
};

const english = guidedLessons().files.filter(({ language }) => language === 'en');

test.each(chosen(english))('$id needs the commands of its solutions', (file) => {
	const { problems, mutations, commands } = testLesson(courseLesson(file), {
		seeds: 0,
		isQuick: true,
		mutate: (nth) => nth % MUTATED === MUTATED - 1
	});
	console.log(`${file.id}: ${mutations} of ${commands} commands left out`);
	expect(problems).toEqual((FALSE_REPORTS[file.id] ?? []).map((text) => expect.stringContaining(text)));
	expect(commands).toBeGreaterThan(0);
});
