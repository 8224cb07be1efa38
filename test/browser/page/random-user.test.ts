import type { Page } from 'playwright';
import { expect, it } from 'vitest';
import { drillPage as enDrill } from '../../../src/languages/en/drill-page.ts';
import { incident as enIncident } from '../../../src/languages/en/incident.ts';
import { page as en } from '../../../src/languages/en/page.ts';
import { drillPage as zhDrill } from '../../../src/languages/zh-CN/drill-page.ts';
import { incident as zhIncident } from '../../../src/languages/zh-CN/incident.ts';
import { page as zh } from '../../../src/languages/zh-CN/page.ts';
import { byTier } from '../../support/tiers.ts';
import { RandomUser } from '../support/random-user.ts';
import { useSite } from '../support/site.ts';

const SEEDS = process.env['SEED'] ? [Number(process.env['SEED'])] : byTier([1], [1, 2, 3]);
const ACTIONS = Number(process.env['ACTIONS'] ?? byTier(40, 200));
/** How many of the preceding actions are printed with each error. */
const TRAIL = 15;
/** The messages that the page shows for internal errors. A stopped simulation has a banner instead. */
const APOLOGIES = [
	...[en, zh].map(({ notStarted }) => notStarted.title),
	...[enIncident, zhIncident].map(({ crashed }) => crashed),
	...[enDrill, zhDrill].map(({ failed }) => failed)
];

/** Chromium's warning when somebody leaves a page before it has used its files. */
const UNUSED_PRELOAD = /was preloaded using link preload but not used/;

const site = useSite().withoutMotion();

function apologyOn(page: Page): Promise<string | undefined> {
	const read = (texts: string[]): string | undefined => {
		const all = document.body.textContent;
		return document.querySelector('.stopped[role=alert]')?.textContent ?? texts.find((text) => all.includes(text));
	};
	// Ignore errors, because a link may be replacing the document.
	return page.evaluate(read, APOLOGIES).catch(() => undefined);
}

it.each(SEEDS)(
	`throws nothing in ${ACTIONS} random actions with SEED=%i`,
	{ timeout: 300_000 + ACTIONS * 2000 },
	async (seed) => {
		const page = await site.open('#/lesson/ship-stack', { viewport: { width: 1366, height: 768 } });
		// Add a stack trace to Svelte's warnings, such as the one about reading a destroyed component's state.
		await page.addInitScript(() => {
			const { warn } = console;
			console.warn = (...parts: unknown[]) =>
				warn(...parts, ...(String(parts[0]).includes('svelte.dev') ? [new Error().stack] : []));
		});
		const user = new RandomUser(page, site.origin, seed);
		await user.prepare();
		await page.reload();

		const faults = new Set<string>();
		const { actions } = user;
		while (actions.length < ACTIONS) {
			await user.act();
			const count = actions.length;
			const isLast = count === ACTIONS;
			if (isLast) await user.finish();
			const apology = isLast || count % 3 === 0 ? await apologyOn(page) : undefined;
			for (const fault of [...site.complaints.splice(0), ...(apology ? [`shown: ${apology}`] : [])]) {
				if (faults.has(fault) || UNUSED_PRELOAD.test(fault)) continue;
				faults.add(fault);
				console.log(`SEED=${seed}, action ${count}, ${page.url()}\n${fault}\n> ${actions.slice(-TRAIL).join('\n> ')}`);
			}
		}
		const kinds = actions.map((action) => action.split(' ')[0]);
		const counts = [...new Set(kinds)].map((kind) => `${kinds.filter((one) => one === kind).length} × ${kind}`);
		console.log(
			`SEED=${seed}: ${counts.join(', ')}; ${new Set(actions).size} different actions, ${faults.size} faults`
		);
		expect([...faults]).toEqual([]);
	}
);
