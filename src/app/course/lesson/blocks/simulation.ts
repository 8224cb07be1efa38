import { isLanguage } from '../../../../core/locale/languages.ts';
import { FIGURE_TEXTS } from '../../figure/lazy.ts';
import Simulation from './Simulation.svelte';

/** Returns the figure component after preloading its UI texts, because printing doesn't wait for lazy modules. */
export async function load(): Promise<{ Simulation: typeof Simulation }> {
	const { lang } = document.documentElement;
	if (isLanguage(lang)) await FIGURE_TEXTS[lang].request();
	return { Simulation };
}
