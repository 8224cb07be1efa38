import { EarlyTerminal } from './early-terminal.ts';
import type { EarlyScreen } from './take-over.ts';

/** An inline script that runs once the page's HTML has been parsed. build/early-script.ts inserts it. */
const root: HTMLElement & {
	/** The request for the prerendered lesson page. The script in index.html starts it if the URL points to a lesson. */
	lessonPage?: Promise<Response>;
	/** Sets `dataset.opens` to indicate whether the lesson opens at its first step. */
	decide?: () => void;
} = document.documentElement;

function attachEarlyTerminals(): void {
	if (root.dataset['opens'] !== 'first' || 'kept' in root.dataset) return;
	for (const screen of document.querySelectorAll<EarlyScreen>('.first-screen')) {
		// Skip hidden screens: each language has its own, and some layouts hide them all.
		if (!screen.checkVisibility()) continue;
		const { machine } = screen.dataset;
		const remove = (): void => screen.closest('#app > *')!.remove();
		screen.early = new EarlyTerminal(screen, machine!, screen.getAttribute('aria-label')!, remove);
	}
}

/** Shows the prerendered lesson page, unless the app has already rendered. */
async function showLesson(requested: Promise<Response>): Promise<void> {
	const response = await requested;
	const page = new DOMParser().parseFromString(await response.text(), 'text/html');
	const app = document.getElementById('app')!;
	if (!response.ok || !app.querySelector(':scope > .outline-bar')) return;
	const { lesson, step } = page.documentElement.dataset;
	Object.assign(root.dataset, { lesson, step });
	root.decide?.();
	// Remove the attributes again, or the app would mistake this document for the lesson's own page.
	delete root.dataset['lesson'];
	delete root.dataset['step'];
	if (root.dataset['opens'] !== 'first') return;
	document.head.append(...page.head.querySelectorAll('style'));
	app.replaceChildren(...page.getElementById('app')!.children);
	attachEarlyTerminals();
}

attachEarlyTerminals();
// The first step has been laid out, so start loading the app's scripts.
const scripts = document.querySelector<HTMLTemplateElement>('template#scripts');
if (scripts) document.head.append(document.importNode(scripts.content, true));
// Ignore failures, because the app will render the lesson anyway.
if (root.lessonPage) showLesson(root.lessonPage).catch(() => {});
