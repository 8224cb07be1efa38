// Tests that a goal about seeing some output doesn't pass if the command printed something else.
// `LESSON=id,id` plays only some lessons.
import { afterAll, expect, test } from 'vitest';
import { SAMPLES } from '../../support/tiers.ts';
import { isChosen } from '../chosen.ts';
import { findFalseTicks } from './false-ticks.ts';
import { guidedLessons } from '../guided.ts';
import { courseLesson } from '../course.ts';

const { files } = guidedLessons();
let slips = 0;

/** These goals only require a response, which the mistyped command still gets. */
const TRUE_ANYWAY = [
	'quick-start-pitfalls restart, goal 2: mistyped',
	'ship-images registry, goal 2: mistyped',
	// The registry refuses a request without a password, also for a mistyped path.
	'live-registry lock, goal 2: mistyped',
	// The typo only breaks `grep`, after curl has received the payment key.
	'live-running dashboard, goal 2: mistyped',
	// Likewise, these goals are about a request, and not about what `grep` shows of its answer.
	...['who, goal 1', 'reload, goal 1', 'reload, goal 2', 'address, goal 1', 'address, goal 2'].map(
		(goal) => `swarm-mesh ${goal}: mistyped`
	),
	// The typo is in the format, so the containers are still listed.
	"classic-swarm manage, goal 2: mistyped as `docker ps --format 'table {{.Names}}\\t{{.Image}}'x`",
	// Docker refuses whichever service comes second.
	'swarm-mesh share, goal 1: first',
	// nc has scanned the other ports by the time it gets to the mistyped one.
	'live-firewall scan, goal 2: mistyped as `nc -zv -w 2 203.0.113.11 22 80 2377 6379 7946x`',
	'live-project checklist, goal 1: mistyped as `nc -zv -w 1 203.0.113.11 22 80 443 2377 5000 7946x`',
	// The swarm's ports count, too, and they answer before the shop is deployed.
	'live-firewall scan, goal 2: first',
	'live-firewall scan, goal 2: without'
];
const slipped = files
	.filter(({ id, language }) => language === 'en' && isChosen(id, SAMPLES.slipped))
	.map(courseLesson);

test.each(slipped)('$id: no goal passes for an inspection command that is mistyped or run too early', (lesson) => {
	const found = findFalseTicks(lesson);
	slips += found.slips;
	expect(found.falseTicks.filter((one) => !TRUE_ANYWAY.some((known) => one.startsWith(known)))).toEqual([]);
	if (SAMPLES.slipped.includes(lesson.id)) expect(found.slips).toBeGreaterThan(0);
});

afterAll(() => {
	console.log(`${slips} looks in ${slipped.length} lessons were too early, mistyped, or lacked an earlier command.`);
});
