// Tests how a lesson's files are copied to a real machine. A local folder stands in for the machine.
import { mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { compareLesson } from '../../../src/cli/real/compare.ts';
import type { RealSwarm } from '../../../src/cli/real/connect.ts';
import { hostEndpoint } from '../../../src/cli/real/endpoint.ts';
import { RealFiles } from '../../../src/cli/real/files.ts';
import { ClusterView } from '../../../src/core/view/cluster.ts';
import { readLessons } from '../../../src/site/read-lessons.ts';
import { singleQuoted } from '../../../src/core/formats/shell-quote.ts';

const home = mkdtempSync(join(tmpdir(), 'swarmlab-home-'));
afterAll(() => rmSync(home, { recursive: true }));

const { lesson } = readLessons(['test/support/data/lessons/with-files']).lessons[0]!;

test("files go into the user's home folder, and never destroy an existing file", { tags: 'gnu' }, async () => {
	const swarm: Pick<RealSwarm, 'machines' | 'view' | 'shell'> = {
		machines: [{ name: 'mgr1', host: '', isShellLocal: false }],
		view: new ClusterView(),
		shell: (_, script) => ({ argv: ['bash', '-c', `cd ${singleQuoted(home)} && ${script}`] })
	};
	const atHome = ({ path }: { path: string }): boolean => path.startsWith('/root/');
	const files = new RealFiles(swarm as RealSwarm, {
		...lesson,
		cluster: { ...lesson.cluster, files: lesson.cluster.files!.filter(atHome) },
		goalFiles: lesson.goalFiles!.filter(([, place]) => atHome(place))
	});
	writeFileSync(join(home, 'compose.yaml'), 'mine\n');
	await expect(files.prepare(false, String)).rejects.toThrow(/mgr1 already has a file .*compose\.yaml.*--reset/);
	expect(readdirSync(home)).toEqual(['compose.yaml']);

	await files.prepare(true, String);
	const [hidden, compose, kept] = readdirSync(home).sort();
	expect([hidden, compose, readFileSync(join(home, kept!), 'utf8')]).toEqual(['.stack', 'compose.yaml', 'mine\n']);
	expect(files.readFile('mgr1', '/root/compose.yaml')).toContain('replicas: 2');
});

test('refuses to play the lesson without ssh, because its files would end up on this computer', async () => {
	const endpoints = ['mgr1', 'wrk1'].map((name) => hostEndpoint(`${name}=unix://${home}/${name}.sock`));
	const played = compareLesson(lesson, { endpoints: () => Promise.resolve(endpoints), reset: false });
	await expect(played).rejects.toThrow('--host mgr1=ssh://');
});
