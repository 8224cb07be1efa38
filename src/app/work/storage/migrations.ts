import { answersOfVersion1 } from '../../../classroom/progress/old-answers.ts';

/** Of what lies in the browser's storage. Raise it with every new form, and add a migration from the one before. */
export const STORAGE_VERSION = 2;

/**
 * Everything in the storage: key → JSON. What belongs to one of several learners has the usual key after `of.<learner>.`, since
 * version 2.
 */
type Texts = ReadonlyMap<string, string>;

/** By the version that each starts from. They're history: don't let them use code that may change. */
const MIGRATIONS: Readonly<Record<number, (texts: Texts) => Map<string, string>>> = { 1: toVersion2 };

/**
 * What's stored, in today's form. Version 1 didn't say its version.
 * @returns `texts` itself if there's nothing to do
 */
export function migrated(texts: Texts): Texts {
	let version = Number(texts.get('version') ?? 1);
	let result = texts;
	for (let next = MIGRATIONS[version]; next; next = MIGRATIONS[++version]) result = next(result);
	return result;
}

/** Version 1 had a single sandbox, as JSON within JSON. */
function toVersion2(texts: Texts): Map<string, string> {
	const result = new Map(texts);
	for (const [key, text] of texts) {
		const value = read(text);
		if (key === 'sandbox') {
			result.delete(key);
			const recording = typeof value === 'string' ? read(value) : undefined;
			const { cluster, end } = (recording ?? {}) as { cluster?: { machines?: unknown[] }; end?: number };
			if (!cluster?.machines || typeof end !== 'number') continue;
			const world = { id: 'first', lesson: '', name: '', at: 0, machines: cluster.machines.length, end, by: '' };
			result.set('recording.first', value as string);
			result.set('world.first', JSON.stringify(world));
		} else if (key.startsWith('progress.') && typeof value === 'object' && value !== null && 'answers' in value) {
			result.set(
				key,
				JSON.stringify({ ...value, answers: answersOfVersion1(key.slice('progress.'.length), value.answers ?? {}) })
			);
		}
	}
	return result;
}

function read(text: string): unknown {
	try {
		return JSON.parse(text);
	} catch {
		return undefined;
	}
}
