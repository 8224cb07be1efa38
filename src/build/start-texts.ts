import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import type { Plugin } from 'vite';
import { byLanguage, folderOf, LANGUAGES, SOURCE_LANGUAGE, type Language } from '../core/locale/languages.ts';

/** Inserts the messages that index.html shows if the app's scripts don't run, in every language. */
export function startTexts(folder: string): Plugin {
	return {
		name: 'swarmlab-start-texts',
		transformIndexHtml(html) {
			const read = (language: Language): Record<string, string> =>
				JSON.parse(readFileSync(resolve(folder, language, 'start.json'), 'utf8')) as Record<string, string>;
			const texts = byLanguage((language) => ({ ...read(SOURCE_LANGUAGE), ...read(folderOf(language, 'start.json')) }));
			const notes = LANGUAGES.map((one) => `<p class="outline-note" lang="${one}">${texts[one]['withoutScripts']}</p>`);
			return html
				.replace(/<!-- build\/start-texts.*?-->\s*/, '')
				.replace(/(?<=id="start-texts">)[^]*?(?=<\/script>)/, () => JSON.stringify(texts).replaceAll('<', '\\u003c'))
				.replace('<noscript>', () => `<noscript>${notes.join('')}`);
		}
	};
}
