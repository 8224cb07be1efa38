// Detects values that Docker silently accepts but that are almost certainly mistakes.
import { mapStrings } from './interpolate.ts';
import type { KeyPath } from './key-path.ts';
import type { YamlMap } from './yaml/read.ts';

/** Matches the valid constraint keys. Swarm accepts other keys too, but then no node matches (swarm/constraint.ts). */
const KNOWN_KEY = /^(node\.(id|hostname|ip|role|platform\.(os|arch))|(node|engine)\.labels\..+)$/i;

export interface Misread {
	/**
	 * The kind of mistake: an unknown constraint key, a spread preference that isn't a label, or a one-letter volume name
	 * parsed as a Windows drive.
	 */
	cause: 'constraint' | 'spread' | 'drive';
	word: string;
}

export function misreadValues(content: YamlMap): (Misread & { place: KeyPath })[] {
	const found: (Misread & { place: KeyPath })[] = [];
	mapStrings(content, (text, [section, , ...keys], place) => {
		const misread = section === 'services' && !text.includes('$') && misreadValue(keys.join('.'), text);
		if (misread) found.push({ ...misread, place });
		return text;
	});
	return found;
}

function misreadValue(setting: string, text: string): Misread | undefined {
	if (setting === 'volumes.[]' && /^[a-z]:\/[^:]*(:r[ow])?$/i.test(text)) return { cause: 'drive', word: text[0]! };
	if (setting === 'deploy.placement.preferences.[].spread' && !/^(node|engine)\.labels\../i.test(text))
		return { cause: 'spread', word: text };
	const key = setting === 'deploy.placement.constraints.[]' && /^\s*([\w.-]+)\s*[=!]=/.exec(text)?.[1];
	return key && !KNOWN_KEY.test(key) ? { cause: 'constraint', word: key } : undefined;
}
