// Values that Docker accepts without a warning, but that can't do what their author meant.
import { mapTexts } from './interpolate.ts';
import type { Place } from './place.ts';
import type { YamlMap } from './yaml/read.ts';

/** Swarm accepts a constraint with any other key, but no node ever meets it (swarm/constraint.ts). */
const KNOWN_KEY = /^(node\.(id|hostname|ip|role|platform\.(os|arch))|(node|engine)\.labels\..+)$/i;

export interface Misread {
	/** A constraint's key that no node has, a preference that isn't about a label, or a volume's name that's taken for a drive. */
	cause: 'constraint' | 'spread' | 'drive';
	word: string;
}

export function misreadValues(content: YamlMap): (Misread & { place: Place })[] {
	const found: (Misread & { place: Place })[] = [];
	mapTexts(content, (text, [section, , ...keys], place) => {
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
