import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { byLanguage, LANGUAGES } from '../core/locale/languages.ts';

/** Puts into index.html what it says in every language if the page's scripts don't run. */
export function startTexts(folder: string): Plugin {
	return {
		name: 'swarmlab-start-texts',
		transformIndexHtml(html) {
			const texts = byLanguage(
				(language) =>
					JSON.parse(readFileSync(resolve(folder, language, 'start.json'), 'utf8')) as Record<string, string>
			);
			const notes = LANGUAGES.map((one) => `<p class="outline-note" lang="${one}">${texts[one]['withoutScripts']}</p>`);
			return html
				.replace(/<!-- build\/start-texts.*?-->\s*/, '')
				.replace(/(?<=id="start-texts">)[^]*?(?=<\/script>)/, () => JSON.stringify(texts).replaceAll('<', '\\u003c'))
				.replace('<noscript>', () => `<noscript>${notes.join('')}`);
		}
	};
}
