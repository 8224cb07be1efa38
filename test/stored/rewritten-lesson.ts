import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { editionName, editionOf, type ArchivedEdition } from '../../src/core/grading/edition.ts';
import { editionFiles } from '../../src/site/editions.ts';
import { readLessons } from '../../src/site/read-lessons.ts';

const step = (id: string, command: string, that: string): string =>
	`## ${id} {#${id}}\n\nGo ahead.\n\n\`\`\`console\nmgr1$ ${command}\n\`\`\`\n\n\`\`\`check\ngoal: Done\nthat: "${that}"\nelse: [{ say: Not yet. }]\n\`\`\`\n`;

/** Writes a completely different lesson with the ID `first-swarm` into `folder`, to simulate a course update. */
export function rewriteFirstLesson(folder: string): void {
	mkdirSync(join(folder, 'first-swarm'), { recursive: true });
	const parts = [
		'---\nformat: 1\ntitle: Rewritten\nsummary: A cache.\nsource: https://example.org\nminutes: 2\nera: "28.2"\ncluster: { managers: 3, workers: 0 }\n---\n',
		step('service', 'docker service create -d --name cache redis', "'cache' in services"),
		step('secret', 'echo x | docker secret create pw -', "'pw' in secrets")
	];
	writeFileSync(join(folder, 'first-swarm/en.md'), parts.join('\n'));
}

/** Runs `run` with the folder's lesson registered as the built-in lesson's latest edition, as after `npm run fix`. */
export async function asAnUpdate<T>(folder: string, run: () => Promise<T>): Promise<T> {
	const { lesson } = readLessons([folder]).lessons[0]!;
	const name = `${lesson.id}.jsonl`;
	const before = editionFiles().get(name)!;
	const kept: ArchivedEdition = { version: 1, name: editionName(lesson), edition: editionOf(lesson) };
	editionFiles().set(name, Buffer.concat([before, Buffer.from(JSON.stringify(kept))]));
	try {
		return await run();
	} finally {
		editionFiles().set(name, before);
	}
}
