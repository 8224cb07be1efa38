import { setTimeout as delay } from 'node:timers/promises';
import type { Page } from 'playwright';
import { Rng } from '../../core/raft/rng.ts';
import { COURSE } from '../../course/course.ts';
import { textOf } from './site.ts';
import { waitForPage, waitForFrames, waitForLayout } from './waits.ts';

const LESSONS = [...new Set(COURSE.files.map(({ id }) => id))];
const PAGES = ['', 'sandbox', 'sandbox', 'sandbox/run', 'sandbox/run', 'contents', 'drill', 'cheat-sheet', 'class'];
const KEYS = [
	...[...'1234567bghlmoptwxz,./?[]'].map((key) => `Alt+${key}`),
	...'Escape Escape Enter Enter Space Tab Tab Shift+Tab Backspace Home End PageUp PageDown / ?'.split(' '),
	...'ArrowUp ArrowDown ArrowLeft ArrowRight Control+z Control+z Control+Shift+z Control+c Control+d'.split(' ')
];
/** Commands for the random user to type. They may also land in the editor or a form, where they serve as invalid input. */
const LINES = [
	'docker swarm init',
	'docker swarm leave --force',
	'docker node ls',
	'docker service create -d --name web --replicas 3 -p 8080:80 nginx:alpine',
	'docker service scale web=6',
	'docker service update -d --force web',
	'docker service rm $(docker service ls -q)',
	'docker stack deploy -c compose.yaml shop',
	'watch docker service ls',
	'vi compose.yaml',
	'rm -r *',
	'reboot',
	'undo',
	'0',
	'集群 <b>'
];
const WINDOWS = [
	{ width: 1366, height: 768 },
	{ width: 1366, height: 768 },
	{ width: 1700, height: 1000 },
	{ width: 820, height: 1100 },
	{ width: 390, height: 844 },
	{ width: 844, height: 390 }
];
const STACK_FILE = { name: 'compose.yaml', text: 'services:\n  web:\n    image: nginx:alpine\n' };
/** The longest wait for a page to open, in ms. An incident can take longer, and then the user clicks anyway. */
const PATIENCE_MS = 3000;
const UNCONFIRMED_MS = 10_000;

/** Playwright's errors for an action that was interrupted because a link or a reload replaced the document. */
const NEW_DOCUMENT = /context was destroyed/;

/**
 * Clicks, types and navigates at random, without leaving the site. The choices are seeded, but runs can still differ with the
 * page's timing.
 */
export class RandomUser {
	/** A description of each action so far, which begins with its kind. */
	readonly actions: string[] = [];
	private readonly rng: Rng;
	/** The files that the user can choose in a file dialog: a stack file, and what they've downloaded. */
	private readonly files = [STACK_FILE];
	/** The number of upcoming actions to perform without a pause. */
	private burst = 0;
	/** Each kind of action with its weight. */
	private readonly kinds: [number, () => Promise<void>][] = [
		[64, () => this.click('left')],
		[2, () => this.click('right')],
		[18, () => this.press()],
		[7, () => this.type()],
		[4, () => this.navigate()],
		[3, () => this.travel()],
		[1.2, () => this.resize()],
		[0.4, () => this.print()],
		[0.4, () => this.reload()]
	];

	constructor(
		private readonly page: Page,
		private readonly origin: string,
		seed: number
	) {
		this.rng = new Rng(seed);
	}

	/** Blocks requests to other origins, and handles whatever the page opens. Call this before the first action. */
	async prepare(): Promise<void> {
		const { page, files } = this;
		const foreign = new RegExp(`^(?!${this.origin.replaceAll('.', '\\.')}/)`);
		await page.context().route(foreign, (route) => route.abort());
		const ignore = (): void => {};
		page.on('popup', (popup) => void popup.close().catch(ignore));
		page.on('dialog', (dialog) => void dialog.accept().catch(ignore));
		page.on('download', (download) => {
			const name = download.suggestedFilename();
			if (name.endsWith('.json')) textOf(download).then((text) => files.push({ name, text }), ignore);
		});
		page.on('filechooser', (chooser) => {
			const { name, text } = files[this.actions.length % files.length]!;
			chooser.setFiles({ name, mimeType: 'text/plain', buffer: Buffer.from(text) }).catch(ignore);
		});
	}

	async act(): Promise<void> {
		const { rng } = this;
		if (this.burst > 0) this.burst--;
		else if (rng.chance(0.15)) this.burst = 2 + rng.below(8);
		let ticket = rng.below(1000) / 10;
		const [, action] = this.kinds.find(([weight]) => (ticket -= weight) < 0) ?? this.kinds[0]!;
		try {
			// Use a timeout, because the browser may never confirm an action that was interrupted by a navigation.
			const isDone = await Promise.race([action().then(() => true), delay(UNCONFIRMED_MS, false, { ref: false })]);
			// After a timeout, check that the page itself is still responding.
			if (!isDone) await this.page.waitForFunction(() => true);
		} catch (error) {
			if (!NEW_DOCUMENT.test(String(error))) throw error;
		}
		// The pauses are part of the random input. No check depends on their length.
		const pause = rng.chance(0.05) ? 700 : 20;
		if (this.burst === 0) await delay(pause);
	}

	/** Waits until the page has reacted to the last action, which may have loaded a new document. */
	async finish(): Promise<void> {
		try {
			await waitForLayout(this.page);
		} catch (error) {
			if (!NEW_DOCUMENT.test(String(error))) throw error;
			await this.page.waitForLoadState();
		}
	}

	private async click(button: 'left' | 'right'): Promise<void> {
		const dice = Array.from({ length: 20 }, () => this.rng.below(1e6));
		const control = await this.page.evaluate(findControl, dice);
		if (!control) return this.press();
		this.actions.push(`click ${button === 'right' ? '(right) ' : ''}${control.name}`);
		await this.page.mouse.click(control.x, control.y, { button });
	}

	private async press(): Promise<void> {
		const key = this.rng.pick(KEYS);
		this.actions.push(`press ${key}`);
		await this.page.keyboard.press(key);
	}

	private async type(): Promise<void> {
		const line = this.rng.pick(LINES);
		this.actions.push(`type ${line}`);
		// Send the first character as a real key press, which focuses the terminal unless a text field has the focus.
		await this.page.keyboard.type(line[0]!);
		await this.page.keyboard.insertText(line.slice(1));
		await this.page.keyboard.press('Enter');
	}

	private async navigate(): Promise<void> {
		const { rng } = this;
		const route = rng.chance(0.6) ? `lesson/${rng.pick(LESSONS)}` : rng.pick(PAGES);
		this.actions.push(`open #/${route}`);
		await this.page.evaluate((url) => location.assign(url), `${this.origin}/#/${route}`);
		await this.settle();
	}

	private async travel(): Promise<void> {
		const way = this.rng.chance(0.7) ? 'back' : 'forward';
		this.actions.push(`go ${way}`);
		await this.page.evaluate((way) => {
			// Check `canGoBack`, to avoid returning to the blank page that the tab started with.
			const { navigation } = window as unknown as { navigation: { canGoBack: boolean } };
			if (way === 'forward') history.forward();
			else if (navigation.canGoBack) history.back();
		}, way);
	}

	private async resize(): Promise<void> {
		const size = this.rng.pick(WINDOWS);
		this.actions.push(`resize ${size.width} × ${size.height}`);
		await this.page.setViewportSize(size);
	}

	private async print(): Promise<void> {
		this.actions.push('print');
		await this.page.emulateMedia({ media: 'print' });
		await waitForFrames(this.page);
		await this.page.emulateMedia({ media: null });
	}

	private async reload(): Promise<void> {
		this.actions.push('reload');
		await this.page.evaluate(() => location.reload());
		await this.settle();
	}

	/** Gives a new page time to open, except during a burst of rapid actions. */
	private async settle(): Promise<void> {
		const { page } = this;
		if (this.burst > 0) return;
		await waitForFrames(page).catch(() => {});
		await Promise.race([waitForPage(page).catch(() => {}), delay(PATIENCE_MS)]);
	}
}

/**
 * Runs in the page. Chooses a visible, enabled control, and scrolls it into view. It chooses a region first, so that long
 * lists don't get most of the clicks.
 */
function findControl(dice: number[]): { x: number; y: number; name: string } | undefined {
	const CONTROLS =
		'a[href], button, summary, label, input, textarea, [role=tab], [role=slider], [data-mark], [tabindex="0"], .xterm, .cm-content';
	const POPUPS = 'dialog[open], [role=menu], [role=dialog]';
	const pick = <T>(items: T[]): T | undefined => items[dice.pop()! % items.length];
	const all = (selector: string): Element[] => [...document.querySelectorAll(selector)];
	const popups = all(POPUPS).filter((popup) => popup.checkVisibility());
	const regions = all('html, header, main, #lesson, #lesson footer, #diagram, #terminal, #editor, #time');
	while (dice.length >= 3) {
		const region = pick(dice.pop()! % 5 > 0 && popups.length > 0 ? popups : regions) ?? document;
		const control = pick(
			[...region.querySelectorAll(CONTROLS)].filter(
				(one) => !one.matches(':disabled') && !one.closest('[inert]') && one.checkVisibility()
			)
		);
		if (!control) continue;
		control.scrollIntoView({ block: 'nearest', inline: 'nearest', behavior: 'instant' });
		const { left, top, width, height } = control.getBoundingClientRect();
		const [x, y] = [left + width / 2, top + height / 2];
		const hit = document.elementFromPoint(x, y);
		const link = hit?.closest('a[href]');
		if (!control.contains(hit) || (link && (link as HTMLAnchorElement).origin !== location.origin)) continue;
		const name = control.getAttribute('aria-label') ?? control.textContent;
		return { x, y, name: `${control.localName} "${name.trim().replace(/\s+/g, ' ').slice(0, 60)}"` };
	}
	return undefined;
}
