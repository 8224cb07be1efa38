import { expect, it } from 'vitest';
import { columnsFor, widestTable } from '../../../../src/app/xterm/scrolling/tables.ts';
import { WideRows } from '../../../../src/app/xterm/scrolling/wide-rows.ts';

// Sample terminal content with two tables: the output of `docker ps` and of `docker node ls`.
const SCREEN = `root@pi6 $ docker ps
CONTAINER ID   IMAGE                    COMMAND   NAMES
e83ad20f60c8   hypriot/rpi-whoami       "/bin"    whoami.2.ici9lpba2ale82pcg2h4d1n8u
c56d7ddddcd2   hypriot/rpi-whoami       "/bin"    whoami.1.sensti6zx62fg4589w9gmp4ua
root@pi6 $ docker node ls
ID                          NAME  MEMBERSHIP  STATUS
2haary8nuzorten5mcjqlvhil * pi6   Accepted    Ready
b33k8d0iy0ou2qo1z5v4qcgns   pi1   Accepted    Ready
I'm c56d7ddddcd2, and this line is no row of a table
WARNING: No swap limit support`;

const LINES = SCREEN.split('\n');
const seen = (left: number, width: number, rows = LINES.length): WideRows => new WideRows(LINES, rows, { left, width });

it("keeps each table's identifying column in view, and nothing of other lines", () => {
	const kept = (left: number): string[] => seen(left, 40).pinned.map((part) => part.trimEnd());
	expect(kept(0).join('')).toBe('');
	const containers = ['', 'CONTAINER ID', 'e83ad20f60c8', 'c56d7ddddcd2', ''];
	// After scrolling by 10 characters, the node table's NAME column is still visible, so it isn't pinned yet.
	expect(kept(10)).toEqual([...containers, '', '', '', '', '']);
	expect(kept(30)).toEqual([...containers, 'NAME', 'pi6', 'pi1', '', '']);
});

it('marks clipped rows, and names the hidden columns of the lowest table that has any', () => {
	const names = (rows: WideRows): string[] => rows.hidden.map(({ name }) => name);
	expect(seen(0, 40).clipped).toEqual([1, 2, 3, 5, 6, 7, 8]);
	expect(names(seen(0, 40))).toEqual(['MEMBERSHIP', 'STATUS']);
	expect(names(seen(0, 60))).toEqual(['NAMES']);
	expect(seen(0, 90).clipped).toEqual([]);
	// The header row has scrolled out of view, so a clipped heading alone doesn't make a column count as hidden.
	expect(names(seen(0, 42, 4))).toEqual(['STATUS']);
});

it('reveals every character while scrolling right, and returns to the start', () => {
	const table = LINES.slice(0, 4);
	const longest = Math.max(...table.map((line) => line.length));
	let steps = 0;
	for (let width = 20; width < longest; width++) {
		let left = 0;
		const view = (): WideRows => new WideRows(table, table.length, { left, width });
		while (view().clipped.length > 0) {
			const edge = left + width;
			expect(view().next, `at ${width}`).toBeGreaterThan(left);
			left = view().next;
			const skipped = table.slice(1).map((line) => line.slice(edge, Math.ceil(left) + view().pinned[1]!.length));
			expect(skipped.join('').trim(), `at ${width}`).toBe('');
			steps++;
		}
		for (let i = 0; i < 10; i++) left = view().previous;
		expect(left).toBe(0);
	}
	console.log(`${steps} steps to the right`);
	expect(steps).toBeGreaterThan(0);
});

it("measures the widest table, and doesn't mistake long sentences for tables", () => {
	const error = `Error response from daemon: ${'x'.repeat(300)}`;
	expect(widestTable([error, 'root@mgr1 $ docker ps', ''], 80)).toBe(0);
	const table = [`ID             NAME        IMAGE`, `r1d2kuiu0wv4   web.1       ${'y'.repeat(120)}   `];
	expect(widestTable([error, 'root@mgr1 $ docker ps', ...table, 'root@mgr1 $ ls', 'app'], 80)).toBe(27 + 120);
});

it('lets errors and commands wrap after a wide table', () => {
	const table = ['ID             NAME', `r1d2kuiu0wv4   ${'y'.repeat(120)}`];
	const error = `Error response from daemon: ${'x'.repeat(60)}`;
	const cases = [
		[...table, 'root@mgr1 $ docker login', error],
		[...table, error],
		[error, ...table],
		[...table, `root@mgr1 $ ${'x'.repeat(80)}`],
		[...table, 'root@mgr1 $ top', '字'.repeat(50)]
	];
	expect(cases.map((lines) => widestTable(lines, 80))).toEqual([0, 0, 0, 0, 0]);
});

it('never both wraps a line and cuts it off', () => {
	const table = (width: number): string[] => ['ID   NAME', 'r1   '.padEnd(width, 'y')];
	const command = 'root@mgr1 $ docker service create '.padEnd(90, 'x');
	const list = 'root@mgr1 $ docker service ls';
	expect(columnsFor([...table(110), command, list, ...table(70)], 45)).toBe(110);
	expect(columnsFor([command, list, ...table(70)], 45)).toBe(90);
	expect(columnsFor([...table(110), command], 45)).toBe(45);
	expect(columnsFor([command, list, ...table(40)], 45)).toBe(45);
});
