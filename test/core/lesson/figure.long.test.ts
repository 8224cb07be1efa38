import { describe, expect, it } from 'vitest';
import { screenText } from '../../../src/core/lesson/export/screen-text.ts';
import { parseFigure } from '../../../src/core/lesson/figure/standalone-figure.ts';
import { outcomeOf } from '../../../src/core/lesson/figure/outcome.ts';
import { playFigure } from '../../../src/core/lesson/figure/play-now.ts';
import { scriptOf, shownLines, startSetting } from '../../../src/core/lesson/figure/settings.ts';
import type { LessonError } from '../../../src/core/lesson/lesson-error.ts';
import { Mistakes } from '../../../src/core/lesson/parse/mistakes.ts';
import { readRecording } from '../../../src/core/world/recording.ts';
import { World } from '../../../src/common/eager-world.ts';

const GOOD = `caption: A service.
cluster: { managers: 1, workers: {{n}} }
controls:
  n: { label: Workers, slider: [1, 2], start: 2 }
  init: { label: Init, switch: { off: "", on: --init } }
  cut:
    label: Cut
    button: |
      # fault power off wrk1
      # wait 30s
play: |
  mgr1$ docker service create -d {{init}} --name web --replicas 3 nginx
  # until converged('web')
  mgr1$ docker service ls --format '{{.Replicas}}'
result: {{output}}, {{services.web.on.wrk1}} on wrk1, {{n + 1}} nodes
claims:
  - swarm.quorum
  - { when: cut == 0, that: code == 0 }`;

function mistakesIn(text: string): string[] {
	const found: LessonError[] = [];
	new Mistakes('f', found).recover(() => parseFigure(text, 'f', found));
	return found.map(({ line, problem }) => `${line}: ${problem}`);
}

describe('reading', () => {
	it('fills in the controls, and marks their values', () => {
		const figure = parseFigure(GOOD, 'f');
		const { cluster, play } = scriptOf(figure, startSetting(figure));
		expect(cluster.machines).toHaveLength(3);
		expect(play[0]).toMatchObject({ text: 'docker service create -d --name web --replicas 3 nginx', line: 12 });
		const lines = shownLines(figure.play, figure, { n: 0, init: 1 });
		expect(lines.map((line) => line.filter(({ control }) => control))).toEqual([
			[{ text: '--init', control: 'init' }],
			[]
		]);
	});

	it("accepts a web page's indentation and line endings", () => {
		const pasted = GOOD.replace(/^ +/gm, (blanks) => '\t'.repeat(blanks.length / 2)).replace(/^/gm, '\t\t');
		expect(parseFigure(pasted.replaceAll('\n', '\r\n'), 'f')).toEqual(parseFigure(GOOD, 'f'));
	});

	it.each([
		['caption', 'captoin', '1: unknown key `captoin`. Did you mean `caption`?'],
		['workers: {{n}}', 'workers: {{m}}', "2: there's no switch or slider `m`"],
		['managers: 1', 'managers: 0', '2: a cluster can have 1 to'],
		['[1, 2]', '[2, 1]', '4: `slider` needs rising numbers'],
		['[1, 2]', '[1, 1000000000]', '4: this figure has too many settings'],
		['[1, 2]', '[1, 40]', '3: this figure has too many settings'],
		['[1, 2]', '[0, 2]', '9: '],
		['start: 2', 'start: 9', "4: this slider can't start at `9`. Allowed: 1, 2."],
		['slider', 'slide', '4: unknown key `slide`. Did you mean `slider`?'],
		['  init:', '  nodes:', '5: `nodes` already means something'],
		['  init:', '  in:', '5: `in` already means something'],
		['  init:', '  a: 1\n  init:', '3: this figure has too many controls'],
		['{{init}} ', '', '5: this control changes nothing'],
		['on: --init', `on: "'"`, '12: this command is incomplete'],
		['power off', 'powr off', '9: unknown fault `powr`'],
		['30s', '30', "10: `30` isn't a duration"],
		['30s', '30h', '9: these lines wait for too long'],
		['# until', '# untill', "13: a line can't begin with `# untill`. Did you mean `until`?"],
		["converged('web')", 'services.web.runing > 0', '13: `services` has no field `runing`'],
		['mgr1$ docker service ls', 'wrk2$ docker service ls', "14: there's no machine `wrk2` in this figure"],
		['{{output}}', '{{outptu}}', "15: there's a mistake in the expression `outptu`"],
		['1}} nodes', '1} nodes', '15: this `{{` is never closed'],
		['claims:', 'view: rafts\nclaims:', "16: `view` can't be `rafts`. Did you mean `raft`?"],
		['claims:', 'goal: Win.\nclaims:', '16: a `goal` needs `that`'],
		['swarm.quorum', "files['a'].valid", "17: a figure can't read `files`"],
		['code == 0', 'code = 0', "18: there's a mistake in the expression"]
	])('reports %s as %s once, with its line', (good, bad, message) => {
		expect(mistakesIn(GOOD.replace(good, bad)).map((one) => one.slice(0, message.length))).toEqual([message]);
	});

	it('never crashes on a value of the wrong kind', () => {
		const keys = 'id caption cluster era seed images view show controls setup play speed result goal that claims';
		const values = ['', '3', 'x', '[]', '[~]', '{}', '{ a: ~ }', '{ machines: 3 }', '{ a: { label: A, switch: ~ } }'];
		const texts = keys.split(' ').flatMap((key) =>
			values.map((value) =>
				Object.entries({ caption: 'A', play: 'mgr1$ ls', [key]: value })
					.map((pair) => pair.join(': '))
					.join('\n')
			)
		);
		expect(['', ...texts].filter((text) => mistakesIn(text).length > 0).length).toBeGreaterThan(100);
	});
});

describe('playing', () => {
	it('gives a result, and a recording with the commands in its terminal', () => {
		const figure = parseFigure(GOOD, 'f');
		expect(outcomeOf(figure, playFigure(figure).facts()).result).toBe('3/3, 1 on wrk1, 3 nodes');
		const run = playFigure(figure, { n: 0, init: 1 }, ['cut']);
		expect(outcomeOf(figure, run.facts()).result).toBe('3/3, 0 on wrk1, 2 nodes');
		const again = new World(readRecording(JSON.stringify(run.world.recording())));
		let shown = '';
		again.terminal('mgr1').onOutput((text) => (shown += text));
		again.sim.runUntil(run.world.sim.now);
		expect(again.sim.trace.hash()).toBe(run.world.sim.trace.hash());
		expect(screenText(shown)).toMatch(/create -d --init --name web[^]*\n3\/3\n/);
	});

	it('runs what people type: heredocs, loops, dialogues and comments', () => {
		const figure = parseFigure(
			`caption: A shell.
play: |
  # First, a file.
  mgr1$ cat > a <<EOF
  one!
    two
  EOF
  mgr1$ for i in 1 2; do
    head -n $i a | tail -n 1
  done
  leader$ printf %s \\
    ${'x'.repeat(300)}
  wrk1$ read a; echo "got $a"
  wrk1< it
  # reboot wrk2
  wrk2$ sleep 1000
  wrk2$ nosuch`,
			'f'
		);
		const { outputs, code } = playFigure(figure).facts();
		expect(outputs).toEqual([
			'',
			'one!\n  two',
			'x'.repeat(300),
			'it\ngot it',
			'',
			expect.stringMatching(/^.*nosuch: command not found$/)
		]);
		expect(code).toBe(127);
	});

	it('a result includes short-lived states, such as the fewest replicas during an update', () => {
		const figure = parseFigure(
			`caption: An update.
controls: { order: { label: Order, switch: [stop-first, start-first] } }
setup: mgr1$ docker service create --name web --update-order {{order}} nginx
play: mgr1$ docker service update --force web
result: "{{services.web.fewest}}"`,
			'f'
		);
		const fewest = [0, 1].map((order) => outcomeOf(figure, playFigure(figure, { order }).facts()).result);
		expect(fewest).toEqual(['0', '1']);
	});
});
