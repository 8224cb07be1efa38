import { expect, test } from 'vitest';
import { viRequestAfter } from '../../../../src/core/shell/terminal/vi-mark.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
const world = new World({ version: RECORDING_VERSION, seed: 1, era: '29', cluster, lesson: '', inputs: [], end: 0 });
const terminal = world.terminal('mgr1');
let printed = '';
terminal.onOutput((text) => (printed += text));
terminal.resize(80, 6);

/** @returns the rows printed since the screen was last cleared, joined with `|` */
function press(keys: string, seconds = 1): string {
	printed = '';
	terminal.input(keys);
	world.sim.runUntil(world.sim.now + 1000 * seconds);
	return printed
		.split('\x1b[H\x1b[J')
		.at(-1)!
		.replace(/\r*\n/g, '|')
		.replace(/\p{Cc}\[\d+m/gu, '');
}

test('less pages through a pipe, searches, and wraps long lines', () => {
	expect(press('seq 30 | less\r')).toBe('1|2|3|4|5|:');
	expect(press(' ')).toBe('6|7|8|9|10|:');
	expect(press('\x1b[A')).toBe('5|6|7|8|9|:');
	expect(press('Gj')).toBe('26|27|28|29|30|(END)');
	expect(press('g/9\rn')).toBe('19|20|21|22|23|:');
	expect(press('/q\r')).toContain('Pattern not found');
	expect(press('q')).toContain('\x1b[?1049l');
	expect(press("printf '%090d\\n' 1 > long; less +G long\r")).toBe(`${'0'.repeat(80)}|0000000001|~|~|~|(END)`);
	press('q');
	expect(press('less long | wc -c\r')).toContain('91|');
});

test("vi opens the page's editor while it's running, except in a container", () => {
	const request = viRequestAfter(press("vi +2 'a; b'\r"), undefined);
	expect(request).toEqual({ machine: 'mgr1', folder: '/root', path: '/root/a; b', line: 2 });
	expect(viRequestAfter(press('x'), request)).toBe(request);
	expect(viRequestAfter(press('\x03'), request)).toBeUndefined();
	const inContainer = press('docker run -it alpine vi a\r', 20);
	expect(inContainer).toContain('Run nano a instead?');
	expect(viRequestAfter(inContainer, undefined)).toBeUndefined();
	press('n\r', 5);
});

test('vi offers nano', () => {
	expect(press('sudo vi +3 notes\r')).toContain('Run nano notes instead? [Y/n]');
	for (const keys of ['\r', 'hello', '\x0f', '\r', '\x18']) press(keys);
	press('vim notes\r');
	expect(press(':q\r')).not.toContain('GNU nano');
	expect(press('cat notes\r')).toContain('hello|');
});

test('top ends with q, and tcpdump with Ctrl+C, also in netshoot', () => {
	expect(press('top\r')).toContain('Tasks:');
	expect(press('q')).toContain('mgr1');
	for (const enter of ['true', 'docker run -it --rm nicolaka/netshoot']) {
		press(`${enter}\r`, 120);
		expect(press('tcpdump\r')).toContain('listening on eth0');
		expect(press('\x03')).toContain('0 packets captured');
	}
	expect(press('seq 9 | less\r')).toBe('1|2|3|4|5|:');
});
