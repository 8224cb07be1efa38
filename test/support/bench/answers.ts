import type { Browser } from 'playwright';
import { median } from './figures.ts';
import { freshPage, until, type Pair } from './fresh-page.ts';
import { FAST, hostOver, SLOW, type Host } from './slow-host.ts';

/** The first command to time, with a pattern for the end of its output. */
const FIRST = ['docker swarm init', /follow the\s*instructions/] as const;
/** Commands that the first lesson doesn't use. */
const OTHERS = [
	['docker service --help', /for more information on a command/],
	['docker network inspect ingress | grep -i subnet', /"Subnet"/],
	['docker ps -a', /CONTAINER\s+ID/]
] as const;

/** The response times to measure. `most` is the upper limit for each, as a multiple of its time in Swarmlab 1.22.0. */
const ROWS = {
	typing: { what: 'prompt takes keys', most: { fast: 1.15, slow: 1.15 } },
	first: { what: 'docker swarm init, typed at once, has answered', most: { fast: 0.5, slow: 0.7 } },
	others: { what: "then three commands that the lesson doesn't have", most: { fast: 1, slow: 1 } },
	diagram: { what: 'diagram is there', most: { fast: Infinity, slow: Infinity } }
} as const;
type Row = keyof typeof ROWS;
const NAMES = Object.keys(ROWS) as Row[];

/** The median of each response time, in real milliseconds. */
export type Answers = Record<Row, Pair>;

/** Measures the first lesson's response times in each built site. The sites alternate, so that load spikes affect them equally. */
export async function answerTimes(browser: Browser, sites: readonly string[], times: number): Promise<Answers[]> {
	const visits = sites.map(() => ({ fast: [] as Record<Row, number>[], slow: [] as Record<Row, number>[] }));
	for (const speed of ['fast', 'slow'] as const) {
		const hosts = await Promise.all(sites.map((site) => hostOver(site, speed === 'fast' ? FAST : SLOW)));
		// Warm up the web servers, which compress each file on its first request.
		if (speed === 'fast') for (const host of hosts) await visit(browser, host, false);
		for (let round = 0; round < times; round++)
			for (const [i, host] of hosts.entries()) visits[i]![speed].push(await visit(browser, host, speed === 'slow'));
		for (const host of hosts) host.close();
	}
	return visits.map(({ fast, slow }) => {
		const pairOf = (row: Row): Pair => ({
			fast: median(fast.map((one) => one[row])),
			slow: median(slow.map((one) => one[row]))
		});
		return Object.fromEntries(NAMES.map((row) => [row, pairOf(row)])) as Answers;
	});
}

function visit(browser: Browser, host: Host, isSlow: boolean): Promise<Record<Row, number>> {
	return freshPage(browser, isSlow, watch, async ({ page, own }) => {
		const answered = async (line: string, end: RegExp): Promise<number> => {
			await page.keyboard.insertText(line);
			await page.keyboard.press('Enter');
			const text = "document.querySelector('.xterm-rows')?.textContent";
			return until(own, `/${end.source}[^$]*\\$\\s*$/.test(${text}) && performance.now()`);
		};
		await page.goto(`${host.origin}/first-swarm.html`, { waitUntil: 'commit' });
		const typing = await until(own, 'document.documentElement?.dataset.usable');
		const first = await answered(FIRST[0].slice(1), FIRST[1]);
		let last = first;
		for (const [line, end] of OTHERS) last = await answered(line, end);
		const diagram = await until(own, 'document.documentElement.dataset.diagram');
		await host.rest();
		return { typing, first, others: last - first, diagram };
	});
}

/** Runs in the page. Types `d` as soon as input is accepted, and records when the letter and the diagram appear. */
function watch(): void {
	let isTyped = false;
	const look = (): void => {
		const input = document.querySelector<HTMLElement>('.first-screen textarea');
		const { dataset } = document.documentElement;
		if (input && !isTyped) {
			input.focus();
			isTyped = document.execCommand('insertText', false, 'd');
		}
		if (/\$\s+d/.test(input?.closest('.first-screen')?.textContent ?? ''))
			dataset['usable'] ??= String(performance.now());
		if (document.querySelector('#diagram .focus > *')) dataset['diagram'] = String(performance.now());
		else requestAnimationFrame(look);
	};
	requestAnimationFrame(look);
}

/** Formats the results, and marks missed targets with `*`. @param name the other version's name */
export function answersTable([now, other]: readonly Answers[], name: string): string {
	const line = (first: string, ...cells: readonly string[]): string =>
		first.padEnd(52) + cells.map((cell) => cell.padStart(16)).join('');
	const ms = ({ fast, slow }: Pair): string => `${fast.toFixed(0)} / ${slow.toFixed(0)}`;
	const rows = NAMES.map((row) => {
		const { what, most } = ROWS[row];
		if (!other) return line(what, ms(now![row]));
		const ratios = (['fast', 'slow'] as const).map((speed) => {
			const ratio = now![row][speed] / other[row][speed];
			return `${ratio.toFixed(2)}${ratio > most[speed] ? '*' : ''}`;
		});
		return line(what, ms(now![row]), ms(other[row]), ratios.join(' / '));
	});
	return `${[line('first-swarm.html, ms, fast / slow', 'now', ...(other ? [name, 'ratio'] : [])), ...rows].join('\n')}\n`;
}
