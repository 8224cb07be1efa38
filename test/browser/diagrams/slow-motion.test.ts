// Tests that the page plays the beats of slow motion. test/app/simulation/worker has their order and their limits.
import { expect, it } from 'vitest';
import { enterTerminal, shows, typeLine, useSite } from '../support/site.ts';
import { lookOutFor, waitForFrames } from '../support/waits.ts';
import { openMore } from '../support/workspace.ts';

const site = useSite();

it("slows a learner's request down, but not a script's, and can be switched off", async () => {
	const page = await site.open('#/lesson/swarm-mesh');
	const run = (command: string) => page.evaluate((line) => window.swarmlab.run(line, { node: 'mgr1' }), command);
	await run('docker service create -q --name slow -p 8099:80 traefik/whoami');
	const beats = await page.locator('#explanation').evaluateHandle((line) => {
		const seen = { count: 0 };
		const count = (): number => (seen.count += Number(line.textContent.includes('Slow motion')));
		new MutationObserver(count).observe(line, { subtree: true, childList: true, characterData: true });
		return seen;
	});
	const beatCount = (): Promise<number> => beats.evaluate(({ count }) => count);
	await run('curl -s mgr1:8099');
	await waitForFrames(page);
	expect(await beatCount()).toBe(0);

	await enterTerminal(page, 'mgr1');
	const hasTravelled = await lookOutFor(page, '#diagram [data-traveller]');
	await typeLine(page, 'for i in 1 2 3; do curl -so /dev/null mgr1:8099; done; echo "slow"-$?');
	await hasTravelled();
	await page.keyboard.type('echo "key"-kept\n');
	await shows(page, 'mgr1', /slow-0[^]*key-kept/);
	expect(await beatCount()).toBeGreaterThan(0);

	await (await openMore(page)).locator('[data-switch=slow-motion]').click();
	await enterTerminal(page, 'mgr1');
	const before = await beatCount();
	await typeLine(page, 'curl -so /dev/null mgr1:8099; echo "fast"-$?');
	await shows(page, 'mgr1', 'fast-0');
	expect(await beatCount()).toBe(before);
});
