import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { COMPLETE_LANGUAGES, type LanguageTag } from '../../../src/core/locale/languages.ts';
import { loadCourse } from '../../../src/site/find-lessons.ts';
import { guidedLessons } from '../guided.ts';

/**
 * Patterns for the basic glossary terms. A lesson that uses one must link it once. The lessons on standalone Swarm are exempt,
 * because the same words mean other things there.
 */
const COMMON: Readonly<Record<string, Readonly<Record<LanguageTag, RegExp>>>> = {
	swarm: { en: /\bswarm\b(?! mode)/, 'zh-CN': /集群/u },
	node: { en: /\bnodes?\b/, 'zh-CN': /(?<!管理|工作)节点/u },
	manager: { en: /\bmanagers?\b/, 'zh-CN': /管理节点/u },
	worker: { en: /\bworkers?\b/, 'zh-CN': /工作节点/u },
	service: {
		en: /\bservices?\b(?! (discovery|docker))/,
		'zh-CN': /(?<!Web ?|DNS ?|发现|互相调用的)服务(?!器|端|发现)/u
	},
	task: { en: /\btasks?\b/, 'zh-CN': /任务/u },
	replica: { en: /\breplicas?\b/, 'zh-CN': /副本/u },
	slot: { en: /\bslots?\b/, 'zh-CN': /槽位/u },
	vip: { en: /\bvirtual (?:IP|address)\b/, 'zh-CN': /虚拟 ?(?:IP|地址)/u },
	'routing-mesh': { en: /\brouting mesh\b/, 'zh-CN': /路由网格/u },
	'overlay-network': { en: /\boverlay network\b/, 'zh-CN': /覆盖网络/u },
	quorum: { en: /\bquorum\b/, 'zh-CN': /法定人数/u },
	leader: { en: /\bleader\b/, 'zh-CN': /领导者/u },
	raft: { en: /\bRaft\b/, 'zh-CN': /Raft/u }
};

/** Returns a lesson's prose, without front matter, headings, fences, code and links. */
function prose(text: string): string {
	return text
		.replace(/^---\n[^]*?\n---\n/, '')
		.replace(/^```[^]*?^```$/gm, '')
		.replace(/^#+ .*$/gm, '')
		.replace(/`[^`\n]*`/g, '')
		.replace(/\[[^\]\n]*\]\([^)\n]*\)/g, '');
}

const files = guidedLessons().files.filter(({ id }) => !id.startsWith('classic-'));

test('a lesson links each common word that it uses to the glossary', () => {
	const unlinked = files.flatMap(({ path, shown, language }) => {
		const text = readFileSync(path, 'utf8');
		return Object.entries(COMMON)
			.filter(([id, word]) => word[language]?.test(prose(text)) && !text.includes(`](term:${id})`))
			.map(([id]) => `${shown}: ${id}`);
	});
	expect(unlinked).toEqual([]);
	console.log(`${files.length} lessons, ${Object.keys(COMMON).length} common words`);
	expect(files.length).toBeGreaterThan(0);
});

test('every term of the glossary is linked to by some lesson, and every common word is a term', () => {
	const terms = [...loadCourse('lessons').glossary.keys()];
	const all = guidedLessons()
		.files.map(({ path }) => readFileSync(path, 'utf8'))
		.join('\n');
	expect(terms.filter((term) => !all.includes(`](term:${term})`))).toEqual([]);
	expect(Object.keys(COMMON).filter((id) => !terms.includes(id))).toEqual([]);
	console.log(`${terms.length} terms`);
	expect(terms.length).toBeGreaterThan(0);
});

test('our own glossary has every term in every complete language', () => {
	const { glossary } = loadCourse('lessons');
	expect(glossary.size).toBeGreaterThan(20);
	for (const [id, entry] of glossary)
		expect(Object.keys(entry), id).toEqual(expect.arrayContaining(COMPLETE_LANGUAGES));
});
