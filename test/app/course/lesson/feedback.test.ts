import { describe, expect, it } from 'vitest';
import { sourcesOf, suppliesOf } from '../../../../src/app/cluster/pictures/mask/sources.ts';
import { issueFor, MAX_URL_LENGTH } from '../../../../src/app/course/lesson/feedback/issue.ts';
import { withoutValues } from '../../../../src/app/course/lesson/feedback/without-values.ts';
import { parseLesson } from '../../../../src/core/lesson/parse/parse.ts';
import { ClusterView } from '../../../../src/core/view/cluster.ts';
import { code } from '../../../../src/core/view/text/code.ts';
import type { InputAction } from '../../../../src/core/world/recording.ts';
import { feedback as en } from '../../../../src/languages/en/feedback.ts';
import { quote } from '../../../../src/languages/narration/problem-text.ts';
import { feedback as zh } from '../../../../src/languages/zh-CN/feedback.ts';
import { IS_FULL } from '../../../support/tiers.ts';
import { PASSWORDS, PLACES } from '../../cluster/pictures/spellings.ts';

describe('the issue', () => {
	const report = { repository: 'https://github.com/ada/lab', id: 'a/b', facts: ['Step: A & B', 'Version: 1'] };

	it('only has parameters that anybody may set, and fences what the page said', () => {
		const url = new URL(issueFor({ ...report, said: 'Ask @ada about ``` and #1' }, en.issue).url);
		expect(url.pathname).toBe('/ada/lab/issues/new');
		expect([...url.searchParams.keys()]).toEqual(['title', 'body']);
		expect(url.searchParams.get('body')).toContain(
			'- Step: A & B\n- Version: 1\n\nThe page said:\n\n````text\nAsk @ada about ``` and #1\n````\n'
		);
	});

	it('keeps the end of a text that would make its address too long', () => {
		const { url, details } = issueFor({ ...report, said: `${'目标😀'.repeat(2000)}还没有完成` }, zh.issue);
		expect(url.length).toBeLessThanOrEqual(MAX_URL_LENGTH);
		expect(url.length).toBeGreaterThan(MAX_URL_LENGTH * 0.8);
		expect(details).toMatch(/\n….*还没有完成$/);
		expect(new URL(url).searchParams.get('body')).toContain(details.split('\n').at(-1));
	});
});

describe('what the page said', () => {
	const text = '---\nformat: 1\ntitle: T\nsummary: s\n---\n\n## Begin {#begin}\n\nSet the image and the secret.\n';
	const lesson = parseLesson(text, 'one', 'en', 'en.md', { chapter: '' });

	function shown(said: string, commands: string[], ...actions: InputAction[]): string {
		const sources = {
			...sourcesOf(new ClusterView(), [], suppliesOf(lesson)),
			names: new Set(['web', 'wrk1']),
			commands
		};
		const recording = { cluster: lesson.cluster, inputs: actions.map((action) => ({ ...action, t: 0 })) };
		return withoutValues(said, sources, recording, lesson).replaceAll('••••••', '#');
	}

	it('has no password from a command that it quotes', () => {
		const places = IS_FULL ? PLACES : PLACES.filter((_, i) => i % 8 === 0);
		const leaks = places.flatMap((place) =>
			PASSWORDS.flatMap(([typed, ...parts]) => {
				const line = place.replaceAll('¤', () => typed);
				const said = shown(`This began with ${line}, or ${line.replace(/\s+/g, ' ').slice(0, -1)}…`, [line]);
				return parts.some((part) => said.includes(part)) ? said : [];
			})
		);
		console.log(`${places.length} places, ${PASSWORDS.length} passwords`);
		expect(leaks).toEqual([]);
	});

	it('has no part of a password wherever a message has shortened its command', () => {
		for (let padding = 0; padding < 150; padding++) {
			const options = `--name web -e DB_PASSWORD=Xk82mQ7vLp3Zr9w --constraint node.role==${'w'.repeat(padding % 40)}`;
			const line = `docker service create ${'-d '.repeat(padding / 3)}${options} nginx`;
			for (const format of [quote, code]) {
				const said = shown(`This began with ${format(line).slice(1, -1)}.`, [line]);
				expect(said).toMatch(/^This began with docker service create/);
				expect(said).not.toMatch(/=X|Xk|82m|Q7v|Lp3|Zr9|9w/);
			}
		}
	});

	it("hides a password that's also a word of the lesson", () => {
		expect(shown('PASS is secret.', ['docker run -e PASS=secret nginx'])).toBe('PASS is #.');
	});

	it('hides what was typed, saved or sent outside a command', () => {
		const place = { machine: 'mgr1', path: '/root/stack.yaml' };
		const inputs: InputAction[] = [
			{ type: 'file', ...place, text: 'image: "winter"' },
			{ type: 'edit', ...place, at: 11, remove: 0, insert: 'dy-win' },
			...[...'opensesame\r'].map((data): InputAction => ({ type: 'key', machine: 'mgr1', data })),
			{ type: 'run', machine: 'mgr1', command: 'passwd', typed: ['芝麻开门'], n: 1 }
		];
		expect(shown('The image is windy-winter, not opensesame or 芝麻开门.', [], ...inputs)).toBe(
			'The image is #, not # or #.'
		);
	});

	it("keeps Docker's words, and the cluster's names", () => {
		const line = 'docker node update --availability pause wrk1';
		expect(shown(`web has 2 of 3 replicas since ${line}.`, [line])).toBe(`web has 2 of 3 replicas since ${line}.`);
	});
});
