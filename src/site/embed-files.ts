import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { PREVIEW_STYLES } from '../app/embed/loader/styles.ts';
import { nodesOf, type PreviewNode } from '../app/embed/loader/nodes.ts';
import { button, MARK, type Card, type PreviewData, type PreviewTexts } from '../app/embed/loader/preview.ts';
import type { Tree } from '../app/embed/loader/tree.ts';
import { predictionsOf, type Lesson } from '../core/lesson/lesson-types.ts';
import { joinsAtStart } from '../core/world/cluster-shape.ts';
import { textsIn } from '../languages/all.ts';
import {
	byLanguage,
	LANGUAGES,
	pageLanguageOf,
	SOURCE_LANGUAGE,
	type Language,
	type LanguageTag,
	type Translated
} from '../core/locale/languages.ts';
import { escapeText } from '../core/formats/html.ts';
import { badge, previewImage } from './previews/image.ts';
import { pictureStyles, type LessonPictures, type Pictures } from './previews/picture.ts';
import { siteLanguages, translated, versionIn } from './site-languages.ts';

interface Preview {
	/** The ID of a step whose question the pictures answer. */
	answers?: string | undefined;
	texts: Translated<PreviewTexts>;
	/** The lesson in each of its languages. */
	versions?: readonly Lesson[];
	nodes: PreviewNode[];
	pictures?: LessonPictures | undefined;
}

/** Default size of an embedded lab, in pixels. */
const SIZE = { width: 720, height: 520 };

/** The lesson whose diagram stands for the whole site, if the site has it. */
const SITE_SUBJECT = 'first-swarm';

/** The nodes shown in the fire drill's preview. */
const DRILL_NODES = nodesOf(
	['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2'].map((name, i) => ({ name, role: i < 3 ? 'manager' : 'worker' })),
	true
);

/**
 * Writes each lesson's preview to the site's `embed` folder: ID.js for `<swarm-lab>`, and ID.svg (or ID.LANGUAGE.svg)
 * for sites that only allow images. Also writes badge.svg, and _site.svg for the site as a whole.
 * @param site the folder with index.html and embed-live.html
 * @param lessons all lessons, in every language
 * @param address the site's URL; if given, an oEmbed response is written to ID.json
 */
export function writeEmbedFiles(site: string, lessons: readonly Lesson[], address?: string, pictures?: Pictures): void {
	const live = join(site, 'embed-live.html');
	// Skip old builds that don't support embedding.
	if (!existsSync(live)) return;
	const folder = join(site, 'embed');
	mkdirSync(folder, { recursive: true });
	const kB = downloadSize(readFileSync(live, 'utf8'));
	const write = (name: string, data: Preview): void => writeFileSync(join(folder, `${name}.js`), previewScript(data));
	const sandbox = byLanguage((language) => textsOf(language, [], kB));
	write('_sandbox', { texts: sandbox, nodes: [] });
	write('_elsewhere', {
		texts: byLanguage((language) => externalLessonTexts(language, sandbox[language])),
		nodes: []
	});
	write('_missing', { texts: byLanguage((language) => missingLessonTexts(language, sandbox[language])), nodes: [] });
	const drills = byLanguage((language) => drillTexts(language, sandbox[language]));
	write('_drill', { texts: drills, nodes: DRILL_NODES });
	const draw = (name: string, language: LanguageTag, image: string): void =>
		writeFileSync(join(folder, `${language === SOURCE_LANGUAGE ? name : `${name}.${language}`}.svg`), image);
	for (const language of LANGUAGES) {
		const t = textsIn(language).preview;
		draw('badge', language, badge(t.badge, t.badgeWidth));
		draw('_drill', language, previewImage({ ...drills[language], summary: t.drill.head }, DRILL_NODES));
		const first = pictures?.get(SITE_SUBJECT) ?? [...(pictures?.values() ?? [])][0];
		const whole = { ...sandbox[language], title: t.site, frame: t.site, summary: t.text };
		draw('_site', language, previewImage(whole, DRILL_NODES, first?.[language].wide));
	}
	for (const id of new Set(lessons.map((lesson) => lesson.id))) {
		const own = lessons.filter((lesson) => lesson.id === id);
		const { cluster } = own[0]!;
		const members = nodesOf(cluster.machines.filter(joinsAtStart), cluster.formed);
		const nodes = nodesOf(cluster.machines, false).map(
			(node) => members.find(({ name }) => name === node.name) ?? node
		);
		const texts = translated(siteLanguages(own), (language) => textsOf(language, nodes, kB, own));
		const drawn = pictures?.get(id);
		const asking = own[0]!.steps.find((step) => step.id === own[0]!.preview && predictionsOf(step).length > 0);
		write(id, { texts, versions: own, nodes, pictures: drawn, answers: asking?.id });
		for (const { language, summary } of own)
			draw(id, language, previewImage({ ...texts[language]!, summary }, nodes, drawn?.[pageLanguageOf(language)].wide));
		if (address !== undefined) writeOembed(site, own[0]!, address);
	}
}

/**
 * Returns the previews of a copy for posts, by path. Lessons and figures that it lacks get a message.
 * @param live the built embed-live.html
 */
export function postPreviews(live: string): [path: string, script: string][] {
	const sandbox = byLanguage((language) => textsOf(language, [], downloadSize(live)));
	const drills = byLanguage((language) => drillTexts(language, sandbox[language]));
	const missing = byLanguage((language): PreviewTexts => {
		const { noLesson, noFigure, more } = textsIn(language).preview.postCopy;
		return { ...sandbox[language], head: noLesson('%s'), noFigure, open: more };
	});
	return [
		['embed/_sandbox.js', previewScript({ texts: sandbox, nodes: [] })],
		['embed/_drill.js', previewScript({ texts: drills, nodes: DRILL_NODES })],
		['embed/_missing.js', previewScript({ texts: missing, nodes: [] })]
	];
}

/** Reads an embedded lab's download size from embed-live.html, in kB. */
const downloadSize = (live: string): number => Number(/data-embed="(\d+)"/.exec(live)?.[1]);

function previewScript({ texts, versions = [], nodes, pictures, answers }: Preview): string {
	const all = Object.values(pictures ?? {}).flatMap(({ wide, narrow }) => [wide, narrow]);
	const preview: PreviewData = {
		texts: translated(Object.keys(texts), (tag) =>
			cardOf(texts[tag]!, pageLanguageOf(tag), versionIn(versions, tag)?.language, pictures)
		),
		nodes,
		asking: answers ? `[step="${answers}"],[steps="${answers}"],[steps^="${answers}.."]` : ':not(*)',
		styles: PREVIEW_STYLES + pictureStyles(all, 'both')
	};
	return `document.currentScript.preview=${JSON.stringify(preview)};\n`;
}

/** @param written the language of the title, if it's a lesson's. The host page may have yet another one. */
function cardOf(t: PreviewTexts, lang: Language, written: LanguageTag = lang, pictures?: LessonPictures): Card {
	const picture = pictures?.[lang];
	const mark: Tree = ['svg', { class: 'mark', width: 20, viewBox: '0 0 24 24' }, ...MARK];
	const offerOf = (label: string): Tree[] => [['b', { lang }, t.head], ['span', { lang }, t.text], button(label)];
	return {
		...t,
		header: ['header', { lang }, mark, ['b', { lang: written }, t.title], ['span', {}, t.aside]],
		...(picture && { picture: ['div', { class: 'diagram picture', lang }, picture.wide.tree, picture.narrow.tree] }),
		offer: offerOf(t.start),
		...(t.watch !== undefined && { watchOffer: offerOf(t.watch) })
	};
}

/** @param kB the download size of an embedded lab, excluding its lesson */
function textsOf(
	language: LanguageTag,
	nodes: readonly PreviewNode[],
	kB: number,
	lessons: readonly Lesson[] = []
): PreviewTexts {
	const t = textsIn(pageLanguageOf(language)).preview;
	const lesson = versionIn(lessons, language);
	const title = lesson?.title ?? t.sandbox;
	// Count only swarm members, not extra machines such as a laptop or a file server.
	const isInside = (node: PreviewNode): boolean =>
		!lesson?.cluster.machines.some(({ name, outside }) => name === node.name && outside);
	const members = nodes.some(({ state }) => state) ? nodes.filter(({ state }) => state) : nodes.filter(isInside);
	const managers = members.filter(({ isManager }) => isManager).length;
	const own = lesson ? gzipSync(JSON.stringify(lesson)).length / 1000 : 0;
	const texts: PreviewTexts = {
		title,
		aside: lesson ? `${t.steps(lesson.steps.length)}${t.comma}${t.minutes(lesson.minutes)}` : '',
		machines: lesson ? t.machines(managers, members.length - managers) : '',
		head: lesson ? t.headOf(nodes.length) : t.head,
		text: t.text,
		start: t.start,
		run: t.run,
		noCode: t.noCode,
		starting: t.starting,
		loads: t.loads(Math.round(kB + own)),
		open: t.open,
		frame: t.frame(title)
	};
	if (!lesson) return texts;
	if (!lesson.incident) return { ...texts, watch: t.watch };
	return {
		...texts,
		aside: `${t.incident}${t.comma}${t.minutes(lesson.minutes)}`,
		head: t.incidentHead
	};
}

/** Returns the preview texts for a lesson that the site doesn't have. `<swarm-lab>` replaces %s with its name. */
function missingLessonTexts(language: Language, sandbox: PreviewTexts): PreviewTexts {
	const t = textsIn(language).preview;
	return { ...sandbox, head: t.missing('%s'), open: t.closest };
}

/** Returns the preview texts for the fire drill. The download size is omitted, because it depends on the stack. */
function drillTexts(language: Language, sandbox: PreviewTexts): PreviewTexts {
	const t = textsIn(language).preview;
	return { ...sandbox, ...t.drill, machines: t.machines(3, 2), loads: '', frame: t.frame(t.drill.title) };
}

/** Returns generic preview texts for a lesson on another site, which isn't loaded until the reader starts it. */
function externalLessonTexts(language: Language, sandbox: PreviewTexts): PreviewTexts {
	const t = textsIn(language).preview;
	return { ...sandbox, title: t.elsewhere, machines: t.machinesLater, frame: t.frame(t.elsewhere) };
}

/**
 * Writes a lesson's oEmbed response (https://oembed.com), and links to it from the lesson's page. Some editors use it
 * to turn a link into an embed.
 */
function writeOembed(site: string, { id, title, language }: Lesson, address: string): void {
	const base = address.replace(/(?<!\/)\/*$/, '/');
	const frame = `<iframe src="${escapeText(`${base}embed.html?lesson=${encodeURIComponent(id)}`)}" title="${escapeText(textsIn(pageLanguageOf(language)).preview.frame(title))}" width="${SIZE.width}" height="${SIZE.height}" loading="lazy" referrerpolicy="no-referrer" style="border:0;max-width:100%"></iframe>`;
	const answer = {
		version: '1.0',
		type: 'rich',
		provider_name: 'Swarmlab',
		provider_url: base,
		title,
		...SIZE,
		html: frame
	};
	writeFileSync(join(site, 'embed', `${id}.json`), `${JSON.stringify(answer, undefined, '\t')}\n`);
	const page = join(site, `${id}.html`);
	if (!existsSync(page)) return;
	const link = `<link rel="alternate" type="application/json+oembed" href="${escapeText(`${base}embed/${id}.json`)}" title="${escapeText(title)}" />`;
	const html = readFileSync(page, 'utf8').replace(
		/<link rel="alternate" type="application\/json\+oembed"[^>]*>\s*/,
		''
	);
	writeFileSync(
		page,
		html.replace('</head>', () => `${link}\n</head>`)
	);
}
