/**
 * Hydrates an essay's figures, yielding to the browser after each. A figure loads its simulation when it scrolls into
 * view.
 */
import { wake } from './wake.ts';

for (const figure of document.querySelectorAll('[data-figure]')) {
	await wake(figure);
	await new Promise((resolve) => setTimeout(resolve));
}
