// Checks that all parts of the page agree about requests, and that the explanation of the latest event is up to date.
import { afterAll, expect } from 'vitest';
import type { HopFailure } from '../../../src/core/trace-events.ts';
import type { SeenEvent } from '../../../src/core/view/cluster.ts';
import type { World } from '../../../src/core/world/world.ts';
import type { Checker } from './checked-play.ts';
import { watchScreen, type Screen } from './screen.ts';

const LOOK_MS = 4111;
const MOST_SHOWN = 10;
const FAILED = /failed|couldn't|can't|status [45]/;
const CLIENT = /^(curl|wget|nc|telnet|redis-cli) /;
/** For each kind of failure in a diagram, the reasons that the explanation may give. "No running task" is always accepted too. */
const REASONS: Record<HopFailure, RegExp> = {
	closed: /closed|nothing is listening/,
	'no task': /had stopped|be reached/,
	unreachable: /be reached|firewall/,
	'not listening': /listening/,
	ended: /had stopped/,
	'no common network': /in common|resolve|reach/,
	'unknown name': /resolve/,
	'no route': /reach|had stopped/,
	overlap: /overlay network/,
	'too large': /large packets/,
	certificate: /certificate/,
	'no proxy route': /no route/,
	'no server': /no working server/,
	'refused login': /login/,
	status: /status/,
	content: /contain/,
	'no answer': /in time|send a page|had stopped|be reached/
};

type Check = (rule: string, holds: boolean, other?: unknown) => void;

function checkOwnRequest({ line, flight }: Screen, event: SeenEvent, { sim }: World, check: Check): void {
	const { retained: kept } = sim.trace;
	const later = kept.slice(kept.findLastIndex(({ seq }) => seq <= event.seq) + 1);
	const newer = later.find((one) =>
		one.type === 'journey'
			? one.by !== 'program' && one.from.kind !== 'container' && one.t - one.ms >= event.t && one.t > event.t
			: one.type === 'command' && CLIENT.test(one.line)
	);
	check('no newer request has replaced it', !newer, newer?.type);
	check('the request is of this step', !later.some(({ type }) => type === 'lesson.step'));
	check('routing is no reason for an error', !/status [45].* because .*(the only|rotation)/.test(line));
	if (!flight || flight.isWaiting || (event.type === 'journey' && event.hops[0]!.to?.kind !== 'machine')) return;
	check('line and Ingress have one outcome', FAILED.test(line) === (flight.failure !== undefined), flight.failure);
	if (flight.failure) check('line and Ingress have one reason', fits(line, [flight.failure]), flight.failure);
}

function fits(line: string, failures: readonly HopFailure[]): boolean {
	const [, reason] = line.split(' because ');
	return !reason || reason.includes('no running task') || failures.some((failure) => REASONS[failure].test(reason));
}

function checkScreen(screen: Screen, world: World, check: Check): void {
	const { event, line, strips, browser, app } = screen;
	if (event?.type === 'journey' || event?.type.startsWith('ingress.')) checkOwnRequest(screen, event, world, check);
	if (event?.type === 'visit') {
		const strip = strips.get(event.site) ?? '';
		check(
			'line and strip have one outcome',
			FAILED.test(line) === /^(Failing|\d+ of \d+ requests? got the wrong page)/.test(strip),
			strip
		);
		const ways = [...world.view.journeys.ways.values()].filter(({ site }) => site === event.site);
		const failed = ways.filter(({ failedAt }) => failedAt !== undefined);
		const marks = failed.filter(({ t }) => failed.at(-1)!.t - t < 5000).map((one) => one.hops[one.failedAt!]!.failure!);
		if (event.failure && marks.length > 0) check('line and diagrams have one reason', fits(line, marks), marks);
	}
	if (strips.size !== 1 || browser === '') return;
	const failedIn = (text: string): number =>
		Number(/(\d+)(?:(?: of \d+)?(?: requests?)? (?:failed|got the wrong page)| failures)/.exec(text)?.[1] ?? 0);
	const [strip = ''] = strips.values();
	if (/failed|wrong page|^All/.test(strip))
		check('strip and Browser count alike', failedIn(strip) === failedIn(browser), [strip, browser]);
	for (const label of app)
		check('App and Browser count alike', failedIn(label) === failedIn(browser), [label, browser]);
}

/** Creates the checker for one test file, and prints its counts when the file ends. */
export function accountChecks(): Checker {
	const counts = new Map<string, { checked: number; broken: number }>();
	let screens = 0;
	afterAll(() => {
		const rows = [...counts].map(([rule, { checked, broken }]) => `${rule}: broken ${broken} of ${checked} times`);
		console.log([`${screens} screens`, ...rows.sort()].join('\n'));
		expect(screens).toBeGreaterThan(0);
	});
	return ({ world }) => {
		const problems = new Set<string>();
		const read = watchScreen(world);
		const look = (): void => {
			const screen = read();
			screens++;
			checkScreen(screen, world, (rule, holds, other = '') => {
				const { checked = 0, broken = 0 } = counts.get(rule) ?? {};
				counts.set(rule, { checked: checked + 1, broken: broken + Number(!holds) });
				if (!holds) problems.add(`step ${world.view.step.number}, ${rule}: "${screen.line}" ${String(other)}`);
			});
		};
		world.sim.root.every(LOOK_MS, look);
		return {
			afterAction: look,
			afterStep: look,
			atEnd: () => expect.soft([...problems].slice(0, MOST_SHOWN), 'one account').toEqual([])
		};
	};
}
