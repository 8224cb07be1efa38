import { EarlyTerminal } from './early-terminal.ts';
import type { EarlyScreen } from './take-over.ts';

/** Runs when the page's HTML has been read. build/early-script.ts puts it there. */
const root: HTMLElement & {
	/** The lesson's page, which the script in index.html has requested because the address leads there. */
	lessonPage?: Promise<Response>;
	/** Notes in `dataset` whether the first step is what opens. */
	decide?: () => void;
} = document.documentElement;

function takeKeys(): void {
	if (root.dataset['opens'] !== 'first' || 'kept' in root.dataset) return;
	for (const screen of document.querySelectorAll<EarlyScreen>('.first-screen')) {
		// There's one for each language, and some layouts have none.
		if (!screen.checkVisibility()) continue;
		const { machine } = screen.dataset;
		const remove = (): void => screen.closest('#app > *')!.remove();
		screen.early = new EarlyTerminal(screen, machine!, screen.getAttribute('aria-label')!, remove);
	}
}

/** Shows what a lesson's own page would have shown at once, unless the live page is there by now. */
async function showLesson(requested: Promise<Response>): Promise<void> {
	const response = await requested;
	const page = new DOMParser().parseFromString(await response.text(), 'text/html');
	const app = document.getElementById('app')!;
	if (!response.ok || !app.querySelector(':scope > .outline-bar')) return;
	const { lesson, step } = page.documentElement.dataset;
	Object.assign(root.dataset, { lesson, step });
	root.decide?.();
	// They'd say that this is the lesson's own page.
	delete root.dataset['lesson'];
	delete root.dataset['step'];
	if (root.dataset['opens'] !== 'first') return;
	document.head.append(...page.head.querySelectorAll('style'));
	app.replaceChildren(...page.getElementById('app')!.children);
	takeKeys();
}

takeKeys();
// That has laid out the first step, so a lesson's page can now load the rest.
const scripts = document.querySelector<HTMLTemplateElement>('template#scripts');
if (scripts) document.head.append(document.importNode(scripts.content, true));
// Without it, the live page shows the lesson a little later.
if (root.lessonPage) showLesson(root.lessonPage).catch(() => {});
