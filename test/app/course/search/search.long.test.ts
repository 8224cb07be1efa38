import { describe, expect, it, test } from 'vitest';
import { mergeSteps, Search, type Marked } from '../../../../src/app/course/search/search.ts';
import { stem } from '../../../../src/app/course/search/words.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { LANGUAGES, type Language } from '../../../../src/core/locale/languages.ts';
import { findLessons } from '../../../../src/site/find-lessons.ts';
import { searchIndex } from '../../../../src/site/search-index.ts';
import { courseLesson } from '../../../course/course.ts';
import { byTier } from '../../../support/tiers.ts';

const { files, course } = findLessons(['lessons']);
const lessonsIn = (language: Language): Lesson[] =>
	files.filter((file) => file.language === language).map(courseLesson);
const indexes = Object.fromEntries(
	LANGUAGES.map((language) => [language, searchIndex(lessonsIn(language), course.glossary, language)])
) as Record<Language, ReturnType<typeof searchIndex>>;
const searches = Object.fromEntries(LANGUAGES.map((language) => [language, new Search(indexes[language])])) as Record<
	Language,
	Search
>;

const plain = (marked: Marked): string => marked.map(({ text }) => text).join('');
const matches = (marked: Marked): string[] => marked.flatMap(({ text, match }) => (match ? [text] : []));
const stepsFor = (language: Language, typed: string): string[] =>
	searches[language].find(typed).steps.map(({ lesson, step }) => `${lesson}/${step}`);
const termsFor = (language: Language, typed: string): string[] =>
	searches[language].find(typed).terms.map(({ term }) => term.id);

describe('the search index', () => {
	it('has every step of every lesson, and every term with the steps that link to it', () => {
		for (const language of LANGUAGES) {
			const { lessons, terms } = indexes[language];
			const steps = lessons.flatMap((lesson) => lesson.steps.map(({ id }) => `${lesson.id}/${id}`));
			expect(steps).toEqual(lessonsIn(language).flatMap(({ id, steps: own }) => own.map((step) => `${id}/${step.id}`)));
			expect(terms.map(({ id }) => id)).toEqual([...course.glossary.keys()]);
			for (const term of terms) {
				expect(term.steps.length, term.id).toBeGreaterThan(0);
				expect(steps).toEqual(expect.arrayContaining(term.steps));
			}
		}
	});

	it("contains plain text, but no answers, hints or solutions that learners haven't seen yet", () => {
		let secrets = 0;
		for (const language of LANGUAGES) {
			const text = indexes[language].lessons.flatMap(({ steps }) => steps.map((step) => step.text)).join('\n');
			// Look for leftover markup, but allow the Go templates and the <h1> and <p> lines that lessons show on purpose.
			expect(text.replace(/<(h1|p)>[^<\n]*<\/\1>/g, '')).not.toMatch(
				/<\/?[a-z]+[ >]|&(amp|lt|gt|quot);|\{\{(?! ?(\.|json |secret ))/
			);
			for (const { steps } of lessonsIn(language)) {
				for (const block of steps.flatMap(({ blocks }) => blocks)) {
					const hidden =
						block.type === 'predict'
							? block.choices.map(({ because }) => because)
							: block.type === 'hint'
								? [block.html]
								: [];
					for (const html of hidden) {
						const secret = html.replace(/<[^>]+>/g, '').trim();
						if (secret === '') continue;
						expect(text).not.toContain(secret);
						secrets++;
					}
				}
			}
		}
		console.log(`${secrets} answers and hints aren't in it`);
		expect(secrets).toBeGreaterThan(200);
	});
});

describe('the search', () => {
	test.each(LANGUAGES)('finds steps by their titles, and terms by both of their names (%s)', (language) => {
		const isSampled = (_: unknown, i: number): boolean => i % byTier(12, 1) === 0;
		const lessons = indexes[language].lessons.filter(isSampled);
		const terms = indexes[language].terms.filter(isSampled);
		let found = 0;
		for (const lesson of lessons) {
			for (const step of lesson.steps) {
				expect(stepsFor(language, step.title), step.title).toContain(`${lesson.id}/${step.id}`);
				found++;
			}
		}
		for (const { id, name, other } of terms) {
			expect(termsFor(language, name), name).toContain(id);
			expect(termsFor(language, other), other).toContain(id);
		}
		console.log(`${found} steps and ${terms.length} terms (${language})`);
	});

	it('finds other forms of a word, and shows the sentence with the match', () => {
		const [first] = searches.en.find('electing leaders').steps;
		expect(plain(first!.sentence)).toMatch(/elect.*leader|leader.*elect/);
		expect(matches(first!.sentence).length).toBeGreaterThan(1);
		// The word mustn't be in more steps than the search lists, because its exact form ranks first.
		expect(stepsFor('en', 'drain').length).toBeGreaterThan(1);
		for (const typed of ['drains', 'drained', 'draining', 'DRAIN'])
			expect(stepsFor('en', typed).sort()).toEqual(stepsFor('en', 'drain').sort());
	});

	it('finds words by prefix', () => {
		expect(termsFor('en', 'quo')).toContain('quorum');
		expect(termsFor('en', 'replic')[0]).toBe('replica');
		expect(stepsFor('en', 'firew').length).toBeGreaterThan(0);
	});

	it('finds commands, and questions in whole sentences', () => {
		const [first] = searches.en.find('docker service scale').steps;
		expect(plain(first!.sentence)).toContain('docker service scale');
		expect(stepsFor('en', 'how do I scale a service?')).toEqual(stepsFor('en', 'scale service'));
	});

	it('finds Chinese words without spaces between them', () => {
		expect(termsFor('zh-CN', '令牌')[0]).toBe('join-token');
		expect(stepsFor('zh-CN', '怎么扩容服务')).toEqual(stepsFor('zh-CN', '扩容 服务'));
		expect(stepsFor('zh-CN', '管理节点断电').length).toBeGreaterThan(0);
		const [first] = searches['zh-CN'].find('回滚').steps;
		expect(matches(first!.sentence)).toContain('回滚');
		expect(termsFor('zh-CN', '副本数')).toContain('replica');
	});

	it.each([
		['en', 'rebalance', /--force/],
		['en', 'how do I redistribute tasks?', /--force/],
		['en', 'why is this task on that node', /fewest/],
		['en', 'which node gets a replica', /fewest/],
		['en', 'scheduling', /fewest/],
		['zh-CN', '重新均衡', /--force/],
		['zh-CN', '这个任务为什么在那个节点上', /最少/]
	] as const)('answers a question in other words than the lessons use (%s): %s', (language, typed, answer) => {
		expect(plain(searches[language].find(typed).steps[0]!.sentence)).toMatch(answer);
	});

	it('only lists a debrief first if it matches best', () => {
		const steps = [{ id: '1', title: 'The ferry', text: 'A bind mount names a path on the node that runs the task.' }];
		const debriefs = new Search({ lessons: [{ id: 'incident', title: '', summary: '', steps }], terms: [] });
		const placeFor = (typed: string): number =>
			mergeSteps(searches.en.find(typed).steps, debriefs.find(typed).steps).findIndex(
				({ lesson }) => lesson === 'incident'
			);
		expect(placeFor('why is this task on that node')).toBeGreaterThan(2);
		expect(placeFor('ferry bind mount')).toBe(0);
	});

	it('ranks current lessons above historical ones', () => {
		const history = indexes.en.lessons.map(({ id }) => id).filter((id) => /^(classic|pi|quick-start)-/.test(id));
		const search = new Search(indexes.en, history);
		for (const typed of ['firewall', 'install docker', 'docker login', 'registry', 'token', 'constraint']) {
			const kinds = search.find(typed).steps.map(({ lesson }) => (history.includes(lesson) ? 'h' : 'c'));
			expect(kinds.join(''), typed).toMatch(/^c+h*$/);
		}
	});

	it('returns no results if nothing matches', () => {
		for (const typed of ['', '  ', '?!', 'xylophone', '钢琴']) {
			for (const language of LANGUAGES)
				expect(searches[language].find(typed), typed).toEqual({ terms: [], entries: [], steps: [] });
		}
	});
});

test('forms of a word have the same stem, and other words have another', () => {
	for (const forms of [
		'scale scales scaled scaling',
		'replica replicas',
		'copy copies',
		'run runs running ran',
		'stop stops stopped stopping',
		'address addresses',
		'manage manages managed managing manager managers',
		'elect elects elected election elections',
		'lose loses losing lost loss',
		'deploy deployed deployment',
		'encrypt encrypted encryption',
		'roll rolls rolling rolled'
	]) {
		expect(new Set(forms.split(' ').map(stem)).size, forms).toBe(1);
	}
	const others = 'node network need string status service server swarm task token image'.split(' ');
	expect(new Set(others.map(stem)).size).toBe(others.length);
});
