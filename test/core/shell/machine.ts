import '../../../src/common/eager-world.ts';
import { Files, type FileTree } from '../../../src/core/sim/fs/files.ts';
import { Net } from '../../../src/core/sim/net/net.ts';
import type { Rng } from '../../../src/core/sim/rng.ts';
import type { Scope } from '../../../src/core/sim/scope.ts';
import { joinBytes } from '../../../src/core/sim/utf8.ts';
import { Sim } from '../../../src/core/sim/sim.ts';
import type { MachineApi, Program } from '../../../src/core/sim/sys.ts';
import { debianTree } from './debian-tree.ts';
import { shellPrograms } from '../../../src/core/programs/table.ts';
import { HeadlessShell, startLoginShell } from '../../../src/core/shell/shell.ts';
import { Tty } from '../../../src/core/shell/terminal/tty.ts';

export const EPOCH_MS = Date.UTC(2026, 10, 5, 10);

/** A machine with nothing but a disk, a shell and a network card. */
export class TestMachine implements MachineApi {
	readonly files: Files;
	readonly rng: Rng;
	readonly scope: Scope;
	private readonly table = new Map<string, Program>();

	constructor(
		readonly sim: Sim,
		readonly net: Net,
		readonly hostname: string,
		readonly address: string,
		programs: readonly Program[] = [],
		tree: FileTree = {}
	) {
		for (const program of [...shellPrograms, ...programs]) this.table.set(program.name, program);
		this.scope = sim.root.child(hostname);
		this.rng = sim.rng.fork(hostname);
		this.files = new Files(sim, { ...debianTree({ hostname, hosts: { [address]: [hostname] } }), ...tree });
		net.attach(hostname, address);
	}

	program(name: string): Program | undefined {
		return this.table.get(name);
	}

	programNames(): string[] {
		return [...this.table.keys()].sort();
	}
}

export function createMachine(
	options: { seed?: number; programs?: readonly Program[]; tree?: FileTree } = {}
): TestMachine {
	const sim = new Sim(options.seed ?? 1, EPOCH_MS);
	return new TestMachine(sim, new Net(sim), 'pi6', '192.168.178.24', options.programs, options.tree);
}

export interface Outcome {
	code: number;
	stdout: string;
	stderr: string;
	/** stdout and stderr, interleaved in the order they were written. */
	both: string;
}

/** Runs command lines in one headless shell, and advances virtual time until each has finished. */
export class Runner {
	readonly shell: HeadlessShell;
	constructor(readonly machine = createMachine()) {
		this.shell = new HeadlessShell(machine, machine.scope);
	}

	run(line: string, limitMs = 3_600_000): Outcome {
		const outcome: Outcome = { code: -1, stdout: '', stderr: '', both: '' };
		const take = (name: 'stdout' | 'stderr') => ({
			*write(text: string) {
				outcome[name] += text;
				outcome.both += text;
			},
			close() {}
		});
		let over = false;
		this.shell.start(line, { stdout: take('stdout'), stderr: take('stderr') }, (code) => {
			outcome.code = code;
			over = true;
		});
		const { sim } = this.machine;
		const end = sim.now + limitMs;
		while (!over && (sim.nextAt() ?? Infinity) <= end) sim.step();
		if (!over) throw new Error(`did not end within ${limitMs} virtual ms: ${line}`);
		for (const name of ['stdout', 'stderr', 'both'] as const) outcome[name] = joinBytes(outcome[name]);
		return outcome;
	}
}

/** A terminal with a login shell that tests can type into. */
export class Terminal {
	readonly tty: Tty;
	/** All output so far, including escape sequences. */
	raw = '';

	constructor(
		readonly machine = createMachine(),
		size = { columns: 80, rows: 24 }
	) {
		this.tty = new Tty(machine.scope, size, (text) => {
			this.raw += text;
		});
		startLoginShell({ machine, scope: machine.scope, tty: this.tty });
		this.settle();
	}

	/** Types the text, advances virtual time by `ms`, and returns the new output. */
	type(text: string, ms = 50): string {
		const before = this.raw.length;
		this.tty.input(text);
		this.settle(ms);
		return this.raw.slice(before);
	}

	settle(ms = 50): void {
		this.machine.sim.runUntil(this.machine.sim.now + ms);
	}
}
