import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import type { PreviewData } from '../../src/app/embed/loader/preview.ts';
import { lessonRecording } from '../../src/core/lesson/run/lesson-recording.ts';
import { replicasView } from '../../src/core/view/replicas/replicas.ts';
import { CLUSTER_TEXTS } from '../../src/languages/narration/cluster-texts.ts';
import { World } from '../../src/common/eager-world.ts';
import { writeEmbedFiles } from '../../src/site/embed-files.ts';
import { findLessons } from '../../src/site/find-lessons.ts';
import { courseLesson } from '../course/course.ts';

const { files } = findLessons(['lessons']);
const lessons = files.map(courseLesson);

function newSite(): string {
	const site = mkdtempSync(join(tmpdir(), 'swarmlab-embed-'));
	onTestFinished(() => rmSync(site, { recursive: true }));
	writeFileSync(join(site, 'embed-live.html'), '<html data-embed="600">');
	writeFileSync(join(site, 'first-swarm.html'), '<head></head>');
	return site;
}

function previewIn(site: string, name: string): PreviewData {
	const script = readFileSync(join(site, 'embed', `${name}.js`), 'utf8');
	return JSON.parse(/^document\.currentScript\.preview=(.*);\n$/.exec(script)![1]!) as PreviewData;
}

it("previews each lesson's machines in their initial state", () => {
	const site = newSite();
	writeEmbedFiles(site, lessons);
	for (const lesson of lessons.filter(({ language }) => language === 'en')) {
		const { view } = new World(lessonRecording(lesson));
		const roleOf = (name: string) => lesson.cluster.machines.find((machine) => machine.name === name)!.role;
		const real = replicasView(view, roleOf).nodeRows.map(({ mark }) => ({
			name: mark.machine,
			isManager: mark.shape === 'manager',
			state: mark.state === 'none' ? '' : CLUSTER_TEXTS.en.machine.head(mark)
		}));
		const { nodes, texts } = previewIn(site, lesson.id);
		expect(nodes, lesson.id).toEqual(real);
		if (lesson.id === 'swarm-managers') expect(previewIn(site, lesson.id).asking).toContain('[step="spare"]');
		expect(texts.en.title).toBe(lesson.title);
		expect(Number(/\d+/.exec(texts.en.loads)![0])).toBeGreaterThan(600);
	}
});

it('escapes titles in images, and only writes oEmbed files if the site has a URL', () => {
	const site = newSite();
	const lesson = lessons.find(({ id, language }) => id === 'first-swarm' && language === 'en')!;
	const odd = { ...lesson, title: '<b>"$&" & co</b>' };
	writeEmbedFiles(site, [odd]);
	const image = readFileSync(join(site, 'embed/first-swarm.svg'), 'utf8');
	expect(image).not.toContain('<b>');
	expect(image).toContain('&lt;b&gt;&quot;$&amp;&quot; &amp; co&lt;/b&gt;');
	expect(existsSync(join(site, 'embed/first-swarm.json'))).toBe(false);

	writeEmbedFiles(site, [odd], 'https://swarmlab.example/docker');
	writeEmbedFiles(site, [odd], 'https://swarmlab.example/docker');
	const answer = JSON.parse(readFileSync(join(site, 'embed/first-swarm.json'), 'utf8')) as Record<string, unknown>;
	expect(answer).toMatchObject({ version: '1.0', type: 'rich', width: 720, height: 520, title: odd.title });
	expect(answer['html']).toContain('src="https://swarmlab.example/docker/embed.html?lesson=first-swarm"');
	const links = readFileSync(join(site, 'first-swarm.html'), 'utf8').match(/application\/json\+oembed/g);
	expect(links).toHaveLength(1);
});
