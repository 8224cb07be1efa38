import type { World } from '../../src/core/world/world.ts';

/** The timeout for a command, in virtual ms. */
const PATIENCE_MS = 3000;

/** Runs a command, advancing virtual time. Returns its output, or undefined if it fails or times out. */
export function ask(world: World, machine: string, command: string): string | undefined {
	let answer: string | undefined;
	let isDone = false;
	world.run(machine, command, ({ code, stdout }) => {
		isDone = true;
		if (code === 0) answer = stdout;
	});
	const until = world.sim.now + PATIENCE_MS;
	while (!isDone) {
		const next = world.sim.nextAt();
		if (next === undefined || next > until) break;
		world.sim.step();
	}
	return answer;
}

/** Parses a table that Docker has printed into one object per row, keyed by column heading. */
export function rowsOf(table: string): Record<string, string>[] {
	const [head = '', ...lines] = table.split('\n').filter((line) => line.trim() !== '');
	const columns = [...head.matchAll(/\S+(?: \S+)*/g)].map((match) => ({ name: match[0], from: match.index }));
	return lines.map((line) =>
		Object.fromEntries(columns.map(({ name, from }, i) => [name, line.slice(from, columns[i + 1]?.from).trim()]))
	);
}
