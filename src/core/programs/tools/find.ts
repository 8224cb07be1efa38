import { FileError } from '../../sim/fs/files.ts';
import { nest } from '../../sim/limits/limits.ts';
import { waitFor, type Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { entryOf } from '../../sim/table.ts';
import { matches } from '../../shell/expansion/pattern.ts';
import { absolute } from '../common/input.ts';
import { Failure, plainProgram } from '../common/options.ts';
import { quoteArguments } from '../../formats/shell-quote.ts';
import { walk, type Entry } from './walk.ts';

type Test = (entry: Entry) => Process<boolean>;

const TYPES: Readonly<Record<string, string>> = { file: 'f', directory: 'd', symlink: 'l', device: 'c', socket: 's' };
const SIZE_UNITS: Readonly<Record<string, number>> = {
	'': 512,
	b: 512,
	c: 1,
	w: 2,
	k: 1 << 10,
	M: 1 << 20,
	G: 1 << 30
};
const UNSIMULATED =
	/^-([HLP]|[ac](min|time|newer)|execdir|f(ls|print\w*|ollow|stype)|i?(regex|lname)|inum|links|ls|newer\w\w|no(user|group|leaf)|ok(dir)?|regextype|samefile|used|xtype|daystart|mount|xdev|group)$/;

/** Imitates GNU find, except that it visits directory entries in name order rather than disk order. */
export const find = plainProgram('find', function* (sys) {
	const args = sys.argv.slice(1);
	const first = args.findIndex((arg) => /^(-.|[(!]$)/.test(arg));
	const starts = first < 0 ? args : args.slice(0, first);
	return yield* new Search(sys, args.slice(starts.length)).run(starts.length > 0 ? starts : ['.']);
});

class Search {
	private at = 0;
	private code = 0;
	private hasAction = false;
	private isContentFirst = false;
	private isPruned = false;
	private isOver = false;
	private readonly depth = { least: 0, most: Infinity };
	/** The commands of `-exec … +` with their collected paths. They run after the search. */
	private readonly batches: { command: string[]; paths: string[] }[] = [];

	constructor(
		private readonly sys: Sys,
		private readonly words: readonly string[]
	) {}

	*run(starts: readonly string[]): Process<number> {
		const { sys, depth } = this;
		const test = this.words.length === 0 ? is(() => true) : this.parseOr();
		if (this.at < this.words.length) throw new Failure("invalid expression; you have too many ')'", 1);
		const search = this;
		const visit = function* (entry: Entry): Process<void> {
			if (entry.depth < depth.least || search.isOver) return;
			if ((yield* test(entry)) && !search.hasAction) yield* sys.stdout.write(`${entry.path}\n`);
		};
		for (const start of starts) {
			yield* walk(sys, start, {
				*enter(entry) {
					search.isPruned = false;
					if (!search.isContentFirst) yield* visit(entry);
					return entry.depth < depth.most && !search.isPruned && !search.isOver;
				},
				...(this.isContentFirst && { leave: visit }),
				fail: (path, error) => this.printError(`‘${path}’: ${error.text}`)
			});
		}
		for (const { command, paths } of this.batches)
			if (paths.length > 0 && !(yield* this.execute([...command, ...paths]))) this.code = 1;
		return this.code;
	}

	private *printError(text: string): Process<void> {
		this.code = 1;
		yield* this.sys.stderr.write(`find: ${text}\n`);
	}

	private *execute(command: readonly string[]): Process<boolean> {
		return (yield* waitFor(this.sys.spawn(quoteArguments(command), {}))) === 0;
	}

	private accept(...words: string[]): boolean {
		const isThere = words.includes(this.words[this.at] ?? '');
		if (isThere) this.at++;
		return isThere;
	}

	private parseOr(): Test {
		const tests = [this.parseAnd()];
		while (this.accept('-o', '-or')) tests.push(this.parseAnd());
		return shortCircuit(true, tests);
	}

	private parseAnd(): Test {
		const tests = [this.parsePrimary()];
		while (![undefined, '-o', '-or', ')'].includes(this.words[this.at])) {
			this.accept('-a', '-and');
			tests.push(this.parsePrimary());
		}
		return shortCircuit(false, tests);
	}

	private parsePrimary(): Test {
		if (this.accept('!', '-not')) {
			const test = nest(() => this.parsePrimary());
			return function* (entry) {
				return !(yield* test(entry));
			};
		}
		if (!this.accept('(')) {
			const word = this.words[this.at++];
			if (word === undefined) throw new Failure(`expected an expression after '${this.words.at(-1)}'`, 1);
			return this.action(word) ?? is(this.condition(word));
		}
		const test = nest(() => this.parseOr());
		if (!this.accept(')'))
			throw new Failure("invalid expression; I was expecting to find a ')' somewhere but did not see one.", 1);
		return test;
	}

	private argument(word: string): string {
		const value = this.words[this.at++];
		if (value === undefined) throw new Failure(`missing argument to \`${word}'`, 1);
		return value;
	}

	/** Parses a numeric argument, where `+3` means more than 3 and `-3` means less than 3. */
	private amount(word: string): { compare(number: number): boolean; sign: string; limit: number; unit: string } {
		const value = this.argument(word);
		const [, sign = '', digits, unit = ''] = /^([-+]?)(\d+)([bcwkMG]?)$/.exec(value) ?? [];
		if (digits === undefined) throw new Failure(`invalid argument \`${value}' to \`${word}'`, 1);
		const limit = Number(digits);
		return {
			compare: (number) => (sign === '+' ? number > limit : sign === '-' ? number < limit : number === limit),
			sign,
			limit,
			unit
		};
	}

	private condition(word: string): (entry: Entry) => boolean {
		const { sys } = this;
		const { files, sim } = sys.machine;
		switch (word) {
			case '-name':
			case '-iname':
			case '-path':
			case '-ipath':
			case '-wholename': {
				const fold = (text: string): string => (word.startsWith('-i') ? text.toLowerCase() : text);
				const pattern = fold(this.argument(word));
				return ({ path }) => matches(fold(/^-i?name$/.test(word) ? nameOf(path) : path), pattern);
			}
			case '-type': {
				const letters = this.argument(word).split(',');
				const wrong = letters.find((letter) => !/^[bcdpfls]$/.test(letter));
				if (wrong !== undefined) throw new Failure(`Unknown argument to -type: ${wrong[0]}`, 1);
				return ({ stat }) => letters.includes(TYPES[stat.kind]!);
			}
			case '-maxdepth':
			case '-mindepth':
				this.depth[word === '-maxdepth' ? 'most' : 'least'] = this.amount(word).limit;
				return () => true;
			case '-size': {
				const { compare, unit } = this.amount(word);
				return ({ stat }) => compare(Math.ceil(stat.size / SIZE_UNITS[unit]!));
			}
			case '-mtime': {
				const { compare } = this.amount(word);
				return ({ stat }) => compare(Math.floor((sim.wallMs - stat.mtimeMs) / 86_400_000));
			}
			case '-mmin': {
				const { compare, sign } = this.amount(word);
				return ({ stat }) => compare((sign === '' ? Math.ceil : Number)((sim.wallMs - stat.mtimeMs) / 60_000));
			}
			case '-newer': {
				const { mtimeMs } = files.stat(absolute(sys, this.argument(word)));
				return ({ stat }) => stat.mtimeMs > mtimeMs;
			}
			case '-uid':
			case '-gid': {
				const { compare } = this.amount(word);
				return ({ stat }) => compare(word === '-uid' ? stat.uid : stat.gid);
			}
			case '-user': {
				const name = this.argument(word);
				const accounts = files.exists('/etc/passwd') ? files.read('/etc/passwd').split('\n') : [];
				const uid = Number(accounts.find((line) => line.startsWith(`${name}:`))?.split(':')[2] ?? name);
				if (Number.isNaN(uid)) throw new Failure(`‘${name}’ is not the name of a known user`, 1);
				return ({ stat }) => stat.uid === uid;
			}
			case '-perm': {
				const [, how, digits] = /^([-/]?)([0-7]+)$/.exec(this.argument(word)) ?? [];
				if (digits === undefined) throw new Failure('swarmlab does not simulate -perm with letters', 1);
				const bits = Number.parseInt(digits, 8);
				return ({ stat: { mode } }) =>
					how === '' ? mode === bits : how === '-' ? (mode & bits) === bits : (mode & bits) !== 0;
			}
			case '-readable':
			case '-writable':
			case '-executable':
				return ({ path }) =>
					files.canAccess(
						absolute(sys, path),
						word === '-readable' ? 'read' : word === '-writable' ? 'write' : 'execute'
					);
			case '-empty':
				return ({ path, stat }) =>
					stat.kind === 'directory'
						? files.list(absolute(sys, path)).length === 0
						: stat.kind === 'file' && stat.size === 0;
			case '-depth':
				this.isContentFirst = true;
				return () => true;
			case '-prune':
				return () => (this.isPruned = true);
			case '-quit':
				this.hasAction = true;
				return () => (this.isOver = true);
			case '-true':
			case '-false':
				return () => word === '-true';
		}
		if (UNSIMULATED.test(word)) throw new Failure(`swarmlab does not simulate ${word}`, 1);
		if (word.startsWith('-')) throw new Failure(`unknown predicate \`${word}'`, 1);
		const hint = files.exists(absolute(sys, word || '?')) && this.words[this.at - 3];
		const unquoted = hint ? `\nfind: possible unquoted pattern after predicate \`${hint}'?` : '';
		throw new Failure(`paths must precede expression: \`${word}'${unquoted}`, 1);
	}

	private action(word: string): Test | undefined {
		if (!['-print', '-print0', '-printf', '-delete', '-exec'].includes(word)) return undefined;
		this.hasAction = true;
		if (word === '-exec') return this.exec();
		if (word === '-delete') {
			this.isContentFirst = true;
			return (entry) => this.remove(entry);
		}
		const { stdout } = this.sys;
		const format = word === '-printf' ? this.argument(word) : word === '-print' ? '%p\n' : '%p\0';
		return function* (entry) {
			yield* stdout.write(formatted(format, entry));
			return true;
		};
	}

	private exec(): Test {
		const rest = this.words.slice(this.at);
		const end = rest.findIndex((word, i) => word === ';' || (word === '+' && rest[i - 1] === '{}'));
		if (end < 1) throw new Failure("missing argument to `-exec'", 1);
		this.at += end + 1;
		const command = rest.slice(0, end);
		if (rest[end] === ';') return ({ path }) => this.execute(command.map((word) => word.split('{}').join(path)));
		const paths: string[] = [];
		this.batches.push({ command: command.slice(0, -1), paths });
		return is(({ path }) => paths.push(path) > 0);
	}

	private *remove({ path, stat }: Entry): Process<boolean> {
		const { files } = this.sys.machine;
		try {
			if (stat.kind !== 'directory') files.unlink(absolute(this.sys, path));
			else if (path !== '.') files.rmdir(absolute(this.sys, path));
			return true;
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			yield* this.printError(`cannot delete ‘${path}’: ${error.text}`);
			return false;
		}
	}
}

function is(condition: (entry: Entry) => boolean): Test {
	return function* (entry) {
		return condition(entry);
	};
}

/** Combines tests, stopping at the first that returns `result`. Pass true for OR, and false for AND. */
function shortCircuit(result: boolean, tests: readonly Test[]): Test {
	return function* (entry) {
		for (const test of tests) if ((yield* test(entry)) === result) return result;
		return !result;
	};
}

function nameOf(path: string): string {
	return path.split('/').findLast(Boolean) ?? '/';
}

function formatted(format: string, { path, stat, depth }: Entry): string {
	const names = path.split('/');
	const values: Readonly<Record<string, string | number>> = {
		'%p': path,
		'%f': nameOf(path),
		'%h': names.length > 1 ? names.slice(0, -1).join('/') : '.',
		'%P': names.slice(names.length - depth).join('/'),
		'%s': stat.size,
		'%m': stat.mode.toString(8),
		'%y': TYPES[stat.kind]!,
		'%d': depth,
		'%U': stat.uid,
		'%G': stat.gid,
		'%l': stat.target ?? '',
		'%T@': (stat.mtimeMs / 1000).toFixed(3).padEnd(21, '0'),
		'%%': '%',
		'\\n': '\n',
		'\\t': '\t',
		'\\0': '\0',
		'\\\\': '\\'
	};
	return format.replace(/%T?.|\\./g, (directive) => {
		const value = entryOf(values, directive);
		if (value === undefined) throw new Failure(`swarmlab does not simulate ${directive} in -printf`, 1);
		return String(value);
	});
}
