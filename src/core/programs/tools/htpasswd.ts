import { bcrypt, BCRYPT_COST_MAX, matchesHash, md5Crypt, shaHash } from '../../formats/password-hash.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { absolute, LineReader, linesOf } from '../common/input.ts';
import { Failure, gnuProgram } from '../common/options.ts';
import type { Options } from '../../formats/getopt.ts';
import { promptPassword, randomSalt } from './password.ts';

const USAGE = `Usage:
	htpasswd [-cimB25dpsDv] [-C cost] [-r rounds] passwordfile username
	htpasswd -b[cmB25dpsDv] [-C cost] [-r rounds] passwordfile username password

	htpasswd -n[imB25dps] [-C cost] [-r rounds] username
	htpasswd -nb[mB25dps] [-C cost] [-r rounds] username password`;

/** Imitates `htpasswd` of Apache 2.4. */
export const htpasswd = gnuProgram(
	{
		name: 'htpasswd',
		short: 'cnbimBC:sDv',
		unsimulated: '2 5 d p r',
		usageCode: 2,
		stopsAtOperand: true,
		wholeUsage: USAGE,
		help: USAGE
	},
	function* (sys, options) {
		const { files } = sys.machine;
		const words = [...options.operands];
		const path = options.has('n') ? undefined : words.shift();
		const [user, given] = words;
		if (user === undefined || words.length !== (options.has('b') && !options.has('D') ? 2 : 1)) {
			yield* sys.stderr.write(`${USAGE}\n`);
			return 2;
		}
		if (user.includes(':')) throw new Failure("username contains illegal character ':'", 6);
		if (path !== undefined && !options.has('c') && !files.exists(absolute(sys, path)))
			throw new Failure(`cannot modify file ${path}; use '-c' to create it`, 1);
		const lines = path === undefined || options.has('c') ? [] : linesOf(files.read(absolute(sys, path)));
		const at = lines.findIndex((line) => line.startsWith(`${user}:`));
		const say = function* (text: string, code = 0): Process<number> {
			yield* sys.stderr.write(`${text}\n`);
			return code;
		};
		if (at < 0 && (options.has('D') || options.has('v')))
			return yield* say(`User ${user} not found`, options.has('v') ? 6 : 0);
		if (options.has('D')) lines.splice(at, 1);
		else {
			const password = given ?? (yield* readPassword(sys, options));
			if (options.has('v')) {
				const isRight = matchesHash(password, lines[at]!.slice(user.length + 1));
				if (isRight === undefined) throw new Failure('swarmlab does not simulate this kind of hash', 3);
				return yield* isRight ? say(`Password for user ${user} correct.`) : say('password verification failed', 3);
			}
			lines[at < 0 ? lines.length : at] = `${user}:${hashOf(sys, options, password)}`;
		}
		const text = lines.map((line) => `${line}\n`).join('');
		if (path === undefined) {
			yield* sys.stdout.write(`${text}\n`);
			return 0;
		}
		files.save(absolute(sys, path), text);
		return yield* say(`${options.has('D') ? 'Deleting' : at < 0 ? 'Adding' : 'Updating'} password for user ${user}`);
	}
);

function* readPassword(sys: Sys, options: Options): Process<string> {
	if (options.has('i')) return ((yield* new LineReader(sys.stdin).next()) ?? '').replace(/\r?\n$/, '');
	if (options.has('v')) return yield* promptPassword(sys, 'Enter password: ');
	const password = yield* promptPassword(sys, 'New password: ');
	if (password !== (yield* promptPassword(sys, 'Re-type new password: ')))
		throw new Failure('password verification error', 3);
	return password;
}

function hashOf(sys: Sys, options: Options, password: string): string {
	const kind = options.last('mBs') ?? 'm';
	if (kind === 's') return shaHash(password);
	if (kind === 'm') return md5Crypt(password, randomSalt(sys, 8));
	const cost = Number(options.value('C') ?? 5);
	if (!Number.isInteger(cost) || cost < 4 || cost > 17)
		throw new Failure('Unable to encode with bcrypt: Invalid argument', 3);
	if (cost > BCRYPT_COST_MAX) throw new Failure(`swarmlab does not simulate a cost above ${BCRYPT_COST_MAX}`, 3);
	return bcrypt(password, randomSalt(sys, 22), cost);
}
