import xterm, { type Terminal } from '@xterm/xterm';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { linesFrom } from '../../../src/app/xterm/buffer-lines.ts';
import { SizedWriter } from '../../../src/app/xterm/sized-writer.ts';
import { createWorld } from '../../../src/app/simulation/worker/create-world.ts';
import { History } from '../../../src/app/simulation/worker/history.ts';
import { sizeMark, type TerminalSize } from '../../../src/core/shell/terminal/size-mark.ts';
import { inNoteColour } from '../../../src/core/sim/notes.ts';
import { ClusterView } from '../../../src/core/view/cluster.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import '../../../src/common/eager-world.ts';

const PROMPT = 'root@mgr1 $ ';
const LEFT = '\x1b[D';

function newScreen(size: TerminalSize): { terminal: Terminal; writer: SizedWriter; draw(text: string): Promise<void> } {
	const terminal = new xterm.Terminal({ allowProposedApi: true });
	const writer = new SizedWriter(terminal);
	writer.resize(size);
	return { terminal, writer, draw: (text) => new Promise((done) => writer.write(text, done)) };
}

/** Returns all lines in the terminal's buffer, with wrapped rows joined. */
function linesOf({ buffer: { active } }: Terminal): string[] {
	const rows = Array.from({ length: active.length }, (_, y) => active.getLine(y)!);
	const text = rows.map((row) => (row.isWrapped ? '' : '\n') + row.translateToString()).join('');
	return text
		.trim()
		.split('\n')
		.map((line) => line.trimEnd());
}

const size = fc.record({ columns: fc.integer({ min: 30, max: 130 }), rows: fc.integer({ min: 10, max: 30 }) });
/** A random edit: type `length` letters, move the cursor `back`, resize the terminal to `size`, and insert a letter. */
const edit = fc.record({ length: fc.integer({ min: 20, max: 150 }), back: fc.nat(100), size });

it('commands read the same at any size: while they are typed, and when they are drawn again', async () => {
	let commands = 0;
	const property = fc.property(
		size,
		fc.array(edit, { minLength: 1, maxLength: 3 }),
		size,
		async (first, edits, later) => {
			const cluster = { machines: numberedMachines(1, 0), formed: false, network: DEFAULT_NETWORK };
			const world = createWorld({ version: 1, seed: 1, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
			const machine = world.terminal('mgr1');
			const live = newScreen(first);
			const batches: string[] = [];
			let printed = '';
			machine.onOutput((text) => (printed += text));
			const type = async (keys: Iterable<string>): Promise<void> => {
				for (const key of keys) {
					machine.input(key);
					world.sim.runUntil(world.sim.now + 5);
				}
				batches.push(printed);
				printed = '';
				await live.draw(batches.at(-1)!);
			};
			machine.resize(first.columns, first.rows);
			const wanted: string[] = [];
			for (const [i, { length, back, size }] of edits.entries()) {
				const line = `: ${'0123456789abcdefghijklmnopqrstuvwxyz'.repeat(5).slice(0, length)}`;
				const at = Math.max(2, line.length - back);
				await type([...line, ...Array<string>(line.length - at).fill(LEFT)]);
				live.writer.resize(size);
				machine.resize(size.columns, size.rows);
				await type(i < edits.length - 1 ? 'X\r' : 'X');
				wanted.push(`${PROMPT}${line.slice(0, at)}X${line.slice(at)}`);
				commands++;
			}
			expect(linesOf(live.terminal)).toEqual(wanted);
			for (const parts of [batches, [batches.join('')]]) {
				const again = newScreen(later);
				await Promise.all(parts.map((text) => again.draw(text)));
				expect(linesOf(again.terminal)).toEqual(wanted);
				expect([again.terminal.cols, again.terminal.rows]).toEqual([later.columns, later.rows]);
			}
		}
	);
	await fc.assert(property, { seed: Number(process.env['SEED'] ?? 29), numRuns: Number(process.env['SEEDS'] ?? 40) });
	console.log(`${commands} commands`);
	expect(commands).toBeGreaterThan(0);
});

it('truncated terminal history keeps its last size marker', () => {
	const history = new History(new ClusterView());
	const mark = sizeMark({ columns: 42, rows: 20 });
	history.print('mgr1', 0, sizeMark({ columns: 100, rows: 24 }) + mark);
	for (let t = 1; t <= 400; t++) history.print('mgr1', t, `${'x'.repeat(1000)}\r\n`);
	const text = history.textAt('mgr1', 400);
	expect(text.length).toBeLessThan(300_000);
	expect(text.slice(0, mark.length)).toBe(mark);
});

it('starts the prompt on a new line after a progress line that overflowed its row', async () => {
	const { terminal, draw } = newScreen({ columns: 30, rows: 3 });
	const progress = (text: string): string => `\x1b[1A\x1b[2K\r${text}\r\x1b[1B`;
	await draw('\r\n\r\n' + progress('verify: Waiting 1 seconds to verify that tasks are stable'));
	await draw(`${progress('verify: Service web converged')}\x1b[?2004h${PROMPT}`);
	expect(linesOf(terminal)).toEqual(['verify: Service web converged', PROMPT.trim()]);
});

it('leaves no stray text after the prompt when the terminal gets wider', async () => {
	for (let length = 31; length < 150; length += 20) {
		const { terminal, writer, draw } = newScreen({ columns: 30, rows: 3 });
		await draw(`${'x'.repeat(length)}\r\n`.repeat(4) + PROMPT);
		writer.resize({ columns: 150, rows: 3 });
		await draw('');
		expect(linesFrom(terminal, 0).at(-1)!.text).toBe(PROMPT);
	}
});

it("progress lines don't erase the output above them when the terminal gets wider", async () => {
	const [narrow, wide] = [45, 80].map((columns) => ({ columns, rows: 5 })) as [TerminalSize, TerminalSize];
	const { terminal, writer, draw } = newScreen(narrow);
	const line = (up: number, text: string): string => `\x1b[${up}A\x1b[2K\r${text}\r\x1b[${up}B`;
	await draw(`${sizeMark(narrow)}a\r\nb\r\nc\r\nd\r\n\r\n${line(1, '1/1: running')}\r\n`);
	await draw(line(1, 'verify: Waiting 5 seconds to verify that tasks are stable...'));
	writer.resize(wide);
	await draw(sizeMark(wide) + line(2, '1/1: running'));
	expect(linesOf(terminal).slice(0, 5)).toEqual(['a', 'b', 'c', 'd', '1/1: running']);
});

it('wraps a replayed note for the container, even if a table had widened the terminal', async () => {
	const narrow = { columns: 30, rows: 10 };
	const screen = newScreen(narrow);
	const note = inNoteColour("Swarmlab doesn't simulate plugins.");
	await screen.draw(`${sizeMark(narrow)}ID\r\n${sizeMark({ columns: 100, rows: 10 })}${note}\r\n`);
	expect(linesOf(screen.terminal)).toEqual(['ID', "Swarmlab doesn't simulate", 'plugins.']);
});

/** Runs a command while its terminal goes through `sizes`. Returns its output as drawn live, at once and in pieces. */
async function progressOf(command: string, ...sizes: [columns: number, rows: number][]): Promise<string[][]> {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = createWorld({ version: 1, seed: 1, era: '28.2', cluster, lesson: '', inputs: [], end: 0 });
	const machine = world.terminal('mgr1');
	const live = newScreen({ columns: 80, rows: 24 });
	let printed = '';
	machine.onOutput((text) => (printed += text));
	for (let i = 0, drawn = 0; i < 60; i++) {
		const [columns, rows] = sizes[i % sizes.length]!;
		if (live.writer.resize({ columns, rows })) machine.resize(columns, rows);
		if (i === 0) machine.input(`echo above; ${command}\r`);
		world.sim.runUntil(world.sim.now + 500);
		await live.draw(printed.slice(drawn));
		drawn = printed.length;
	}
	const again = newScreen(live.writer.size);
	await again.draw(printed);
	// A machine can split the progress anywhere outside an escape sequence.
	const split = newScreen(live.writer.size);
	const pieces = printed.match(
		/^[^]*?above\r\n|\x1b\].*?\x07|\x1b\[[\d;?]*[a-z]|\[\+\] Building.*\r\n|[^\x1b\r\n]{1,9}|[^]/gi
	)!;
	await Promise.all(pieces.map((piece) => split.draw(piece)));
	return [live, again, split].map(({ terminal }) => {
		const lines = linesOf(terminal).map((line) => line.replace(/ +\[=*> *\]/, '').replace(/ +/g, ' '));
		return lines.slice(lines.indexOf('above'));
	});
}

it.each([
	['docker service create --name web --replicas 9 nginx', 'verify: Service', Infinity],
	['docker pull nginx', 'Status: Downloaded', Infinity],
	// These two cut their lines to the terminal's width.
	['echo FROM nginx > Dockerfile; docker build .', '[+] Building', 12],
	['echo "services: {a: {image: nginx}}" > compose.yaml; docker compose up -d', ' ✔ Container', 12]
])('the progress of `%s` reads the same in a small or resized terminal', async (command, result, length) => {
	const starts = (lines: string[]): string[] => lines.map((line) => line.slice(0, length));
	const [wanted] = await progressOf(command, [130, 50]);
	expect(wanted!.filter((line) => line.startsWith(result))).toHaveLength(1);
	const small = await progressOf(command, [44, 6]);
	const resized = await progressOf(command, [130, 20], [44, 6], [80, 9]);
	for (const lines of [...small, ...resized]) expect(starts(lines)).toEqual(starts(wanted!));
});
