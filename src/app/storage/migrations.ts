import { answersOfVersion1 } from '../../classroom/progress/old-answers.ts';

/** The version of the localStorage format. Increase it whenever the format changes, and add a migration. */
export const STORAGE_VERSION = 2;

/**
 * The whole storage, as a map from key to JSON. Since version 2, the keys of additional learners have the prefix
 * `of.<learner>.`.
 */
type Texts = ReadonlyMap<string, string>;

/** Migrations, keyed by the version that they upgrade from. They must not depend on code that may change. */
const MIGRATIONS: Readonly<Record<number, (texts: Texts) => Map<string, string>>> = { 1: toVersion2 };

/**
 * Upgrades stored data to the current format. Data without a version is version 1.
 * @returns `texts` itself if it's already up to date
 */
export function migrated(texts: Texts): Texts {
	let version = Number(texts.get('version') ?? 1);
	let result = texts;
	for (let next = MIGRATIONS[version]; next; next = MIGRATIONS[++version]) result = next(result);
	return result;
}

/** Migrates from version 1, which stored a single sandbox as a JSON string inside JSON. */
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
