import type { Browser, Page } from 'playwright';
import type { StaticSite } from '../static-site.ts';
import { sandbox } from './in-browser.ts';

const MEASURED_MS = 8000;

/** A stack of five services, which is deployed five times. Its proxy forwards visitors' requests. */
const STACK = `services:
  front: { image: nginx, ports: ['808$N:80'], configs: [{ source: site, target: /etc/nginx/conf.d/default.conf }] }
  vote: { image: dockersamples/examplevotingapp_vote }
  redis: { image: redis }
  api: { image: traefik/whoami }
  files: { image: httpd }
configs: { site: { file: site.conf } }`;

/** The benchmark scenarios. Each has setup commands, and commands that keep the diagram changing during the measurement. */
const SCENES = {
	app: {
		setup: [
			"echo 'server { location / { proxy_pass http://vote; } }' > site.conf",
			`cat > stack.yml <<'END'\n${STACK}\nEND`,
			'for n in 1 2 3 4 5; do N=$n docker stack deploy -c stack.yml shop$n; done; sleep 90'
		],
		busy: 'for n in 1 2 3 4 5; do visitors on http://mgr1:808$n; done'
	},
	rollout: {
		setup: ['docker service create --quiet --name web --replicas 50 --publish 80:80 nginx:alpine'],
		busy: 'visitors on http://mgr1; docker service update --detach --force --update-parallelism 10 web'
	}
} as const;

export interface DiagramCost {
	name: keyof typeof SCENES;
	/** Frames per second while the scene is busy. `framesAtRest` is the rate when it's idle. */
	frames: number;
	framesAtRest: number;
	/** DOM changes in the idle diagram while the clock is running. */
	changesAtRest: number;
}

export async function diagramCosts(browser: Browser, site: StaticSite): Promise<DiagramCost[]> {
	const costs: DiagramCost[] = [];
	for (const name of ['app', 'rollout'] as const) {
		const page = await sandbox(browser, site, 3, 2);
		await page.locator('#diagram .more').click();
		await page.locator(`[data-diagram=${name}]`).click();
		for (const line of [...SCENES[name].setup, SCENES[name].busy]) await run(page, line);
		const busy = await watch(page);
		if (busy.changes === 0) throw new Error(`nothing moves in the diagram ${name}`);
		await run(page, 'visitors off; sleep 200');
		const rest = await watch(page);
		costs.push({ name, frames: busy.frames, framesAtRest: rest.frames, changesAtRest: rest.changes });
		await page.context().close();
	}
	return costs;
}

export const REPLICAS_SCENES = [
	{ managers: 1, workers: 2, tasks: 9, batch: 2 },
	{ managers: 7, workers: 25, tasks: 300, batch: 30 }
] as const;

/** Measures the Replicas diagram's frames per second during a rolling update, in each of `REPLICAS_SCENES`. */
export async function replicasFrameRates(browser: Browser, site: StaticSite): Promise<number[]> {
	const rates: number[] = [];
	for (const { managers, workers, tasks, batch } of REPLICAS_SCENES) {
		const page = await sandbox(browser, site, managers, workers);
		await run(page, `docker service create --quiet --name web --replicas ${tasks} nginx:alpine`);
		await run(page, `docker service update --detach --force --update-parallelism ${batch} --update-delay 1s web`);
		const { frames, changes } = await watch(page);
		if (changes === 0) throw new Error(`nothing moves among ${tasks} tasks`);
		rates.push(frames);
		await page.context().close();
	}
	return rates;
}

async function run(page: Page, line: string): Promise<void> {
	const { code, stderr } = await page.evaluate((command) => {
		window.swarmlab.speed(command.includes('visitors on') ? 1 : 100);
		return window.swarmlab.run(command).finally(() => window.swarmlab.speed(1));
	}, line);
	if (code !== 0) throw new Error(`${line}: ${stderr}`);
}

async function watch(page: Page): Promise<{ frames: number; changes: number }> {
	await page.waitForTimeout(3000);
	return page.evaluate(async (ms) => {
		let [frames, changes] = [0, 0];
		const observer = new MutationObserver(({ length }) => (changes += length));
		observer.observe(document.querySelector('#diagram .focus')!, {
			subtree: true,
			childList: true,
			attributes: true,
			characterData: true
		});
		for (const end = performance.now() + ms; performance.now() < end; frames++)
			await new Promise(requestAnimationFrame);
		observer.disconnect();
		return { frames: (frames * 1000) / ms, changes };
	}, MEASURED_MS);
}
