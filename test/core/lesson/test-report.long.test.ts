// Tests what a failed test says about itself, in lessons that have no notes.
import { describe, expect, it } from 'vitest';
import { htmlToText } from '../../../src/cli/lessons/lint.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { reportHtml, worded } from '../../../src/common/test-report.ts';
import { variantOf } from '../../../src/core/lesson/incident/variant.ts';
import { checksOf } from '../../../src/core/lesson/lesson-types.ts';
import { parseLesson } from '../../../src/core/lesson/parse/parse.ts';
import { deedsOf } from '../../../src/core/lesson/report/deeds.ts';
import type { Sighting, TestReport } from '../../../src/core/lesson/report/test-report.ts';
import { programsIn } from '../../../src/core/lesson/script/command-effects.ts';
import type { Language } from '../../../src/core/locale/languages.ts';
import { loadLanguages, textsIn } from '../../../src/languages/all.ts';
import { trials } from '../../../src/languages/en/trials.ts';
import { incidents } from '../../course/incidents/incidents.ts';

await loadLanguages();

const fence = (name: string, ...lines: string[]): string => ['```' + name, ...lines, '```'].join('\n');
const HEAD = `---
format: 1
title: T
summary: S
source: https://example.org
era: "29"
cluster: { managers: 1, workers: 2 }
---

## A {#a}
`;
const CREATE = 'docker service create -q --name web -p 8080:80 --constraint node.hostname==wrk1 nginx';

function reportAfter(...blocks: string[]): TestReport {
	const text = [HEAD, fence('console', `mgr1$ ${CREATE}`), ...blocks].join('\n\n');
	const play = new LessonPlay(parseLesson(text, 'a', 'en', 'a.md', { chapter: 'a' }));
	play.enter(0);
	play.attempt({ actions: [{ type: 'command', node: 'mgr1', text: CREATE }] });
	expect(play.untilDone('here')).toBe(false);
	return play.failure!.report;
}

const reportOf = (that: string, ...test: string[]): TestReport =>
	reportAfter(
		fence('check', 'goal: G', 'that: has(services.web)'),
		fence('check', 'goal: G', 'test: |', ...test.map((line) => `  ${line}`), `that: "${that}"`, 'within: 0s')
	);

const textOf = (report: TestReport, language: Language = 'en', note = ''): string =>
	htmlToText(reportHtml(report, note, textsIn(language)));

describe('a failed test', () => {
	it("doesn't say that there's no leader if it's only the wrong one", () => {
		expect(
			reportOf("swarm.leader in ['wrk1', 'wrk2']", '# fault partition mgr1 wrk1 | wrk2', '# wait 1s').state
		).toBeUndefined();
	});

	it('lists its deeds with their times, and stops its summary at the failure', () => {
		const report = reportOf(
			"!test.output.contains('oops')",
			'# fault power off wrk2',
			'# wait 20s',
			'# fault power on wrk2',
			'# fault power off wrk1',
			'mgr1$ for i in 1 2 3; do curl -s -m 2 127.0.0.1:8080 || echo oops; done',
			'mgr1$ docker service scale -d web=6'
		);
		expect(report.deeds.map(({ kind }) => kind).join(' ')).toBe('powerOff wait powerOn powerOff request scale');
		expect(report.deeds[1]!.to - report.deeds[1]!.from).toBe(20_000);
		expect(report.at).toBe(report.deeds[4]!.to);
		expect(textOf(report, 'en', 'A note.')).toBe(
			'The test cut the power to wrk2 and wrk1, one at a time. All 3 requests from mgr1 failed. A note.'
		);
		expect(textOf(report, 'zh-CN')).toBe(
			'测试轮流切断了 wrk2 和 wrk1 的电源。从 mgr1 发出的 3 个请求全都没能打开页面。'
		);
	});

	it("doesn't guess the status of an encrypted answer", () => {
		const tls = '-e REGISTRY_HTTP_TLS_CERTIFICATE=/run/secrets/crt -e REGISTRY_HTTP_TLS_KEY=/run/secrets/key';
		const report = reportOf(
			"!test.output.contains('status 404')",
			'mgr1$ openssl req -x509 -newkey rsa:2048 -nodes -keyout key -out crt -subj /CN=a',
			'mgr1$ docker secret create key key && docker secret create crt crt',
			`mgr1$ docker service create -q --name tls -p 5000:5000 --secret key --secret crt ${tls} registry:3`,
			"mgr1$ curl -sk -o /dev/null -w 'status %{http_code}' https://127.0.0.1:5000/missing"
		);
		expect(textOf(report)).toContain('The requests from mgr1 were answered, but not as expected.');
	});

	it("counts the visitors' requests", () => {
		const report = reportOf('test.failed == 0', 'mgr1$ visitors 8080 --every 1s', '# reboot wrk1', '# wait 30s');
		expect(textOf(report)).toMatch(/^The test rebooted wrk1\. \d+ of \d+ requests from visitors failed\.$/);
	});

	it('names the command that failed, with its machine and its error', () => {
		const report = reportOf('test.code == 0', 'mgr1$ docker service scale -d web=6', 'wrk2$ docker node ls');
		expect(textOf(report)).toMatch(
			/^The test scaled web to 6 replicas\. docker node ls failed on wrk2 with Error response from daemon: This node is not a swarm manager/
		);
	});

	it('names the machines on which a port was open', () => {
		const scan = 'mgr1$ for n in wrk1 wrk2; do nc -z -w 1 $n 8080 && echo exposed; done';
		expect(textOf(reportOf("!test.output.contains('exposed')", scan))).toBe(
			'Seen from mgr1, port 8080 was open on wrk1 and wrk2.'
		);
	});

	it('tells whose request has failed, although a local one takes no time', () => {
		const curl = (options: string, path: string): string => `wrk1$ curl ${options} 127.0.0.1:8080/${path}`;
		const report = reportOf('test.code == 0', curl('-s', 'a'), curl('-fs', 'b'), curl('-s', 'c'));
		expect(textOf(report)).toBe('The request from wrk1 got status 404.');
	});

	it('tells an error status from an unexpected page, and shows no pattern', () => {
		const wants = "test.output.contains('Teapot')";
		expect(textOf(reportOf(wants, 'mgr1$ curl -s 127.0.0.1:8080/tea'))).toBe('The request from mgr1 got status 404.');
		expect(textOf(reportOf(wants, 'mgr1$ curl -s 127.0.0.1:8080'))).toBe(
			'The requests from mgr1 were answered, but not as expected.'
		);
	});

	it("leaves a vague sighting to the lesson's note", () => {
		const report = reportOf("test.output.contains('Teapot')", 'mgr1$ hostname');
		expect(textOf(report)).toBe("A check on mgr1 didn't give the expected result.");
		expect(textOf(report, 'en', 'A note.')).toBe('A note.');
	});

	it('says how the cluster stood at the end, and never that waiting helps', () => {
		const report = reportOf('services.web.running == 1', '# fault power off wrk1', '# wait 60s');
		expect(textOf(report)).toBe('The test cut the power to wrk1. At the end, web had no replica running.');
		expect(textOf(reportOf("member('wrk1')", '# fault power off wrk1'))).toMatch(
			/At the end, wrk1 wasn't a ready node\.$/
		);
	});

	it("reports an invariant's site that didn't answer", () => {
		const always = fence('always', 'name: a', 'say: S', 'broken: B', 'that: has(services.web)', 'site: 9090');
		const report = reportAfter(always, fence('check', 'goal: G', 'that: has(services.web)'));
		expect(textOf(report)).toMatch(/^The test sent visitors to 9090\. All \d+ requests from visitors failed\.$/);
	});
});

/** One of each sighting that an incident's report can have. */
const SIGHTINGS: Sighting[] = [
	{ kind: 'visitors', failed: 1, total: 2, isOngoing: true },
	{ kind: 'fewVisitors', served: 0 },
	{ kind: 'requests', machine: 'a', total: 2, unanswered: 1, errors: 1, statuses: [500] },
	{ kind: 'statuses', machine: 'a', statuses: [200] },
	{ kind: 'answers', machine: 'a' },
	{ kind: 'failed', machine: 'a' },
	{ kind: 'timedOut', machine: 'a' },
	{ kind: 'succeeded' },
	{ kind: 'output', machines: ['a'] }
];

it("doesn't word an incident's deeds or sightings with one of its spoilers", () => {
	let count = 0;
	const spoiled = incidents().flatMap(({ id, languages }) => {
		const lesson = languages.find(({ language }) => language === 'en')!;
		return lesson.incident!.causes.flatMap(({ spoilers }, seed) => {
			const actions = checksOf(variantOf(lesson, seed).steps[0]!).flatMap(({ test = [] }) => test);
			const deeds = actions.flatMap((action) => {
				const ran = (action.type === 'command' ? programsIn(action.text) : []).map((program) => ({
					...program,
					...{ machine: 'a', container: '', files: [], code: 0, started: 0, ended: 0, docker: true }
				}));
				const result = { code: 0, stdout: '', stderr: '' };
				return deedsOf([{ action, result, from: 0, to: 1, leader: 'a', programs: ran, statuses: [] }], true);
			});
			count += deeds.length;
			const texts = deeds.flatMap((deed) => [textOf({ deeds: [deed], seen: [], at: 1 }), worded(deed, trials.deeds)]);
			const all = [...texts, textOf({ deeds: [], seen: SIGHTINGS, at: 1 })].join(' ').toLowerCase();
			return spoilers.filter((word) => all.includes(word.toLowerCase())).map((word) => `${id}: ${word}`);
		});
	});
	console.log(`${count} deeds of incidents' tests`);
	expect(count).toBeGreaterThan(0);
	expect(spoiled).toEqual([]);
});
