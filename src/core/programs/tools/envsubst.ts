import { requireMemory } from '../../sim/limits/limits.ts';
import { eachLine } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';

const REFERENCE = /\$(?:([A-Za-z_]\w*)|\{([A-Za-z_]\w*)\})/g;

/** Imitates GNU envsubst. It replaces `$NAME` and `${NAME}`, but leaves `${NAME:-default}` unchanged. */
export const envsubst = gnuProgram(
	{ name: 'envsubst', short: 'v', long: { variables: 'v' }, help: 'Usage: envsubst [OPTION] [SHELL-FORMAT]' },
	function* (sys, options) {
		const [format, extra] = options.operands;
		if (extra !== undefined) throw new Failure('too many arguments', 1);
		const names =
			format === undefined ? undefined : [...format.matchAll(REFERENCE)].map((found) => (found[1] ?? found[2])!);
		if (options.has('v')) {
			if (!names) throw new Failure('missing arguments', 1);
			yield* sys.stdout.write(names.map((name) => `${name}\n`).join(''));
			return 0;
		}
		const wanted = names && new Set(names);
		return yield* eachLine(sys, [], (line) => {
			let size = line.length;
			const replaced = line.replace(REFERENCE, (whole, bare: string | undefined, braced: string) => {
				const name = bare ?? braced;
				const value = wanted && !wanted.has(name) ? whole : (sys.env.get(name) ?? '');
				requireMemory((size += value.length));
				return value;
			});
			return sys.stdout.write(replaced);
		});
	}
);
