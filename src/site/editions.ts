import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { editionName, type ArchivedEdition } from '../core/grading/edition.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { inPackage, inProject } from './own-files.ts';
import { unpacked } from './packed-page.ts';

let files: Map<string, Uint8Array> | undefined;

/** A file for each lesson of Swarmlab's course, with a line for each edition that it has had. */
export function editionFiles(): Map<string, Uint8Array> {
	const [packed, folder] = [inPackage('editions.br'), inProject('editions')];
	return (files ??= existsSync(packed)
		? unpacked(readFileSync(packed))
		: new Map(readdirSync(folder).map((name) => [name, readFileSync(join(folder, name))])));
}

/** The oldest first. */
export function keptEditions(id: string): ArchivedEdition[] {
	const lines = new TextDecoder().decode(editionFiles().get(`${id}.jsonl`)).split(/\r?\n/);
	return lines.filter(Boolean).map((line) => JSON.parse(line) as ArchivedEdition);
}

/** A teacher's own lesson has none, even if it has the ID of one of ours. */
export function otherEditions(lesson: Lesson): ArchivedEdition[] {
	const all = keptEditions(lesson.id);
	const others = all.filter(({ name }) => name !== editionName(lesson));
	return others.length < all.length ? others : [];
}

/** Adds `formerNetwork` to a lesson of the course whose machines have moved. */
export function withFormerNetwork(lesson: Lesson): Lesson {
	const networks = otherEditions(lesson).map(({ edition }) => edition.cluster.network);
	const formerNetwork = networks.find((network) => network !== lesson.cluster.network);
	return formerNetwork ? { ...lesson, formerNetwork } : lesson;
}
