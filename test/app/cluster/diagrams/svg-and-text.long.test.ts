// Tests that each diagram's SVG and its text alternative show the same elements.
import { render } from 'svelte/server';
import { describe, expect, it } from 'vitest';
import IngressDiagram from '../../../../src/app/cluster/diagrams/ingress/IngressDiagram.svelte';
import RaftDiagram from '../../../../src/app/cluster/diagrams/raft/RaftDiagram.svelte';
import ReplicasDiagram from '../../../../src/app/cluster/diagrams/replicas/ReplicasDiagram.svelte';
import { ingressText } from '../../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../../src/core/view/ingress/ingress.ts';
import { raftView } from '../../../../src/core/view/raft/raft.ts';
import { replicasView } from '../../../../src/core/view/replicas/replicas.ts';
import { replicasText } from '../../../../src/languages/narration/replicas-text.ts';
import { raftText } from '../../../../src/languages/narration/text-alternative.ts';
import { CASES, viewOf } from '../../../support/cases/cases.ts';
import { LARGE_CASES } from '../../../support/cases/large.ts';

const LANGUAGES = ['en', 'zh-CN'] as const;
const SIZES = ['focus', 'phone', 'peek'] as const;
const all = (html: string, attribute: string): string[] =>
	[...html.matchAll(new RegExp(` ${attribute}="([^"]*)"`, 'g'))].map((m) => m[1]!);
const unescape = (text: string): string =>
	text.replaceAll('&quot;', '"').replaceAll('&lt;', '<').replaceAll('&gt;', '>').replaceAll('&amp;', '&');
const given = { speed: 1, playing: false, onfocus: () => {}, onmenu: () => {} };
const cases = (diagram: 'raft' | 'replicas' | 'ingress') => CASES.filter(({ diagrams }) => diagrams.includes(diagram));

describe.each(LANGUAGES)('in %s', (language) => {
	it('Raft: as many managers, entries and messages as the text alternative has rows, with the same roles and terms', () => {
		let marks = 0;
		for (const one of cases('raft')) {
			const cluster = viewOf(one.build());
			// Limit the Raft log to three entries, which always fit in the diagram.
			const view = raftView(cluster, () => 'manager', { count: 3 });
			const alternative = raftText(view, language);
			const { body } = render(RaftDiagram, {
				props: { ...given, view, now: cluster.now, size: 'focus', language, log: true }
			});
			if (view.managers.length === 0) {
				expect(body).not.toContain('data-role');
				continue;
			}
			const drawn = all(body, 'data-mark');
			const rows = alternative.tables[0]!.rows;
			expect(
				[...body.matchAll(/data-mark="manager (\w+)"[^>]*data-term="(\d+)"/g)]
					.map(([, name, term]) => [name, term])
					.sort(),
				one.name
			).toEqual(rows.map(({ key, cells }) => [key, cells[2]]));
			for (const { cells } of rows) expect(body, one.name).toContain(cells[1]!);
			const entries = view.log.rows.flatMap((row) =>
				row.cells.map((cell) => `entry ${row.machine} ${cell.index} ${cell.state}`)
			);
			expect(
				drawn.filter((mark) => mark.startsWith('entry ')),
				one.name
			).toEqual(entries);
			expect(
				all(body, 'data-reachable').filter((reachable) => reachable === 'true'),
				one.name
			).toHaveLength(view.quorum.reachable);
			expect(unescape(body), one.name).toContain(alternative.sentence);
			marks += drawn.length;
		}
		console.log(`${marks} marks in ${cases('raft').length} Raft cases`);
		expect(marks).toBeGreaterThan(50);
	});

	it('replicas: a box for each row of the text alternative that has not ended, in the same state', () => {
		let marks = 0;
		const examples = [...cases('replicas'), ...LARGE_CASES];
		for (const one of examples) {
			const cluster = viewOf(one.build());
			const view = replicasView(cluster, () => 'worker');
			const alternative = replicasText(view, language);
			for (const size of SIZES) {
				const { body } = render(ReplicasDiagram, { props: { ...given, view, now: cluster.now, size, language } });
				// A task that was just stopped stays in view for three seconds.
				const ended = view.nodeRows.flatMap(({ history }) => history);
				const folded = new Set(
					ended.filter(({ state, since }) => state !== 'shutdown' || cluster.now - since >= 3000).map(({ id }) => id)
				);
				const rows =
					view.nodeRows.some(({ tasks, history }) => tasks.length + history.length > 0) || view.waiting.length > 0
						? alternative.tables[0]!.rows
						: [];
				const wanted = rows.map(({ key }) => key).filter((key) => !folded.has(key) && !key.startsWith('ghost '));
				expect(all(body, 'data-task').sort(), `${one.name}, ${size}`).toEqual(wanted.sort());
				expect(
					all(body, 'data-mark').filter((mark) => mark.startsWith('node ')),
					one.name
				).toHaveLength(view.nodeRows.length);
				expect(unescape(body), one.name).toContain(alternative.sentence);
				marks += wanted.length;
			}
		}
		console.log(`${marks} tasks in ${examples.length} cases`);
		expect(marks).toBeGreaterThan(6000);
	});

	it("ingress: draws a tab on every node whose port is open in the text alternative, and the request's hops", () => {
		let tabs = 0;
		for (const one of cases('ingress')) {
			const cluster = viewOf(one.build());
			const view = ingressView(cluster, () => 'worker');
			const alternative = ingressText(view, language);
			const { body } = render(IngressDiagram, { props: { ...given, view, now: cluster.now, size: 'focus', language } });
			if (view.ports.length === 0) {
				expect(body).not.toContain('data-port');
				continue;
			}
			// The rows have the port that's shown, and the panel lists them all.
			for (const { port, service } of view.ports) expect(body, one.name).toContain(`>${port} → ${service}`);
			const shown = view.ports.filter(({ port }) =>
				view.stages.some((stage) => stage.kind === 'port' && stage.port === port)
			);
			const open = shown.flatMap(({ nodes }) => nodes).filter(({ state }) => state === 'open' || state === 'host');
			expect(all(body, 'data-port'), one.name).toHaveLength(open.length);
			expect(all(body, 'data-hop'), one.name).toHaveLength(view.flight?.path.length ?? 0);
			expect(unescape(body), one.name).toContain(alternative.sentence);
			tabs += open.length;
		}
		console.log(`${tabs} open ports in ${cases('ingress').length} cases`);
		expect(tabs).toBeGreaterThan(20);
	});

	it('no coordinate is missing in any case at any size', () => {
		let pictures = 0;
		for (const one of CASES) {
			const cluster = viewOf(one.build());
			for (const size of SIZES) {
				const common = { ...given, now: cluster.now, size, language };
				for (const { body } of [
					render(RaftDiagram, { props: { ...common, view: raftView(cluster, () => 'manager') } }),
					render(ReplicasDiagram, { props: { ...common, view: replicasView(cluster, () => 'worker') } }),
					render(IngressDiagram, { props: { ...common, view: ingressView(cluster, () => 'worker') } })
				]) {
					expect(body, `${one.name}, ${size}`).not.toMatch(/NaN|undefined|Infinity/);
					expect(body, `${one.name}, ${size}`).not.toMatch(/(?:width|height|r)="-/);
					pictures++;
				}
			}
		}
		console.log(`${pictures} pictures`);
		expect(pictures).toBeGreaterThan(100);
	});
});
