/**
 * Hydrates an essay's figures, yielding to the browser after each. A figure loads its simulation when it scrolls into
 * view.
 */
import { hydrateFigure } from './hydrate-figure.ts';

for (const figure of document.querySelectorAll('[data-figure]')) {
	await hydrateFigure(figure);
	await new Promise((resolve) => setTimeout(resolve));
}
