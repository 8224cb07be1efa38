// Parses the author's hints, such as `data-swarmlab="on worker1; fails"` above a block, or `# swarmlab: on worker1`
// inside it.
import { isIpAddress } from '../core/sim/net/ip-address.ts';
import { isMachineName } from './machine-facts.ts';
import { POST_LIMITS } from './post-limits.ts';
import type { HintProblem } from './post-types.ts';

export interface BlockHints {
	skip?: true;
	run?: true;
	fails?: true;
	/** True if the block is setup for the next block. */
	setup?: true;
	on?: string[];
	file?: string;
}

const COMMENT = /^[ \t]*(?:#|\/\/) ?swarmlab[:：](.*)\n?/gim;
const FLAGS = ['skip', 'run', 'fails', 'setup'] as const;

export const splitHintComments = (code: string): { hints: string[]; code: string } => ({
	hints: [...code.matchAll(COMMENT)].map(([, hint]) => hint!),
	code: code.replace(COMMENT, '')
});

/** Parses hints, and accumulates them until the next code block. */
export class HintReader {
	readonly problems: HintProblem[] = [];
	/** IP addresses by machine name, from the `machines` hint. */
	readonly machines = new Map<string, string | undefined>();
	private pending: BlockHints = {};
	private unused: HintProblem[] = [];

	/** Parses a hint string. Returns the commands after `setup:`, or '' if there are none. */
	read(text: string, part: number): string {
		const setup = /(?:^|[;\n])[ \t]*setup[:：]/.exec(text);
		for (const written of text.slice(0, setup?.index).split(/[;；\n]/)) {
			const hint = written.trim();
			const kind = hint && this.readOne(hint);
			if (kind) this.problems.push({ part, kind, hint });
			else if (hint && !hint.startsWith('machines')) this.unused.push({ part, kind: 'no-block', hint });
		}
		const commands = setup ? text.slice(setup.index + setup[0].length).trim() : '';
		if (setup && !commands) this.problems.push({ part, kind: 'value', hint: 'setup:' });
		if (!text.trim()) this.problems.push({ part, kind: 'unknown', hint: '' });
		return commands;
	}

	/** Returns the accumulated hints for the current block, and clears them. */
	take(): BlockHints {
		const hints = this.pending;
		this.pending = {};
		this.unused = [];
		return hints;
	}

	/** Returns all invalid and unused hints. Call this at the end of the post. */
	finish(): HintProblem[] {
		return [...this.problems, ...this.unused];
	}

	private readOne(hint: string): HintProblem['kind'] | undefined {
		const [word, ...values] = hint.split(/[\s,，]+/);
		const flag = FLAGS.find((one) => one === word);
		if (word === 'machines') return this.readMachines(values);
		if (flag && values.length === 0) this.pending[flag] = true;
		else if (word === 'file' && values.length === 1 && /[^/]$/.test(values[0]!)) this.pending.file = values[0]!;
		else if (word === 'on' && areNames(values)) this.pending.on = values;
		else return flag || word === 'file' || word === 'on' ? 'value' : 'unknown';
		return undefined;
	}

	private readMachines(values: readonly string[]): 'value' | undefined {
		const pairs = values.map((value) => value.split(/=(.*)/));
		const addresses = pairs.flatMap(([, address]) => address ?? []);
		if (!areNames(pairs.map(([name]) => name!)) || !addresses.every(isIpAddress) || !areDistinct(addresses))
			return 'value';
		for (const [name, address] of pairs) this.machines.set(name!, address);
		return undefined;
	}
}

const areDistinct = (values: readonly string[]): boolean => new Set(values).size === values.length;

const areNames = (names: readonly string[]): boolean =>
	names.length > 0 && names.length <= POST_LIMITS.machines && areDistinct(names) && names.every(isMachineName);
