// Tests that public images, databases and Redis are loaded on demand.
import { expect, it } from 'vitest';
import { enterTerminal, prompted, shows, startSandbox, typeLine, useSite } from '../support/site.ts';
import { fromMenu } from '../support/workspace.ts';

const site = useSite().withoutMotion();

it('a built page loads public images and the clients of their databases', async () => {
	const page = await site.open('#/lesson/pi-swarm-mode/before');
	await fromMenu(page, 'Sandbox');
	await startSandbox(page, 1, 0);
	await page.evaluate(() => window.swarmlab.speed(20));
	const loaded = (): Promise<string[]> =>
		page.evaluate(() => performance.getEntriesByType('resource').map(({ name }) => name.replace(/^.*\//, '')));
	await enterTerminal(page, 'mgr1');
	await prompted(page, 'mgr1');
	expect((await loaded()).filter((name) => /^(catalog|redis)/.test(name))).toEqual([]);
	await typeLine(page, 'docker run -d --name cache redis && docker exec cache redis-cli set a 7');
	await shows(page, 'mgr1', /^OK$/m);
	await prompted(page, 'mgr1');
	await typeLine(page, 'clear; docker run -d --name db -e POSTGRES_PASSWORD=x postgres:16 && sleep 9');
	await prompted(page, 'mgr1');
	await typeLine(page, 'clear; docker exec db psql -U postgres -tAc "select 41 + 1"');
	await shows(page, 'mgr1', /^42$/m);
});
