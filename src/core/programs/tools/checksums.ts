import { md5, sha1 } from '@noble/hashes/legacy.js';
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import { hexOf } from '../../formats/tls/der.ts';
import { joinPath } from '../../sim/fs/paths.ts';
import { work, type Process } from '../../sim/process.ts';
import type { ReadEnd } from '../../sim/stream.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { bytesOf } from '../../sim/utf8.ts';
import { printFileError, linesOf, openInput, readFiles } from '../common/input.ts';
import { Failure, gnuProgram, quoteNameIfNeeded } from '../common/options.ts';
import type { Options } from '../../formats/getopt.ts';

export const HASHES = { md5, sha1, sha256, sha384, sha512 };
export type HashName = keyof typeof HASHES;

export function* digestOf(name: HashName, input: ReadEnd): Process<number[]> {
	const hash = HASHES[name].create();
	for (let chunk = yield* input.read(); chunk !== undefined; chunk = yield* input.read()) {
		yield* work(chunk.length / 32);
		hash.update(Uint8Array.from(bytesOf(chunk)));
	}
	return [...hash.digest()];
}

/** Creates a checksum program such as md5sum or sha256sum. */
export function checksumProgram(hash: HashName): Program {
	return gnuProgram(
		{
			name: `${hash}sum`,
			short: 'cbts',
			long: {
				check: 'c',
				binary: 'b',
				text: 't',
				quiet: 'q',
				status: 's',
				tag: 'T',
				strict: '!',
				'ignore-missing': 'm'
			},
			unsimulated: 'z w zero warn',
			help: `Usage: ${hash}sum [OPTION]... [FILE]...`
		},
		function* (sys, options) {
			let code = 0;
			for (const path of options.operands.length > 0 ? options.operands : ['-']) {
				if (options.has('c')) {
					code = Math.max(code, yield* check(sys, options, hash, path));
					continue;
				}
				const sum = yield* sumOf(sys, hash, path);
				if (sum === undefined) code = 1;
				else if (options.has('T')) yield* sys.stdout.write(`${hash.toUpperCase()} (${path}) = ${sum}\n`);
				else yield* sys.stdout.write(`${sum} ${options.last('bt') === 'b' ? '*' : ' '}${path}\n`);
			}
			return code;
		}
	);
}

function* sumOf(sys: Sys, hash: HashName, path: string): Process<string | undefined> {
	try {
		return hexOf(yield* digestOf(hash, openInput(sys, path)));
	} catch (error) {
		yield* printFileError(sys, path, error);
		return undefined;
	}
}

function* check(sys: Sys, options: Options, hash: HashName, list: string): Process<number> {
	const { text, code } = yield* readFiles(sys, [list]);
	if (code !== 0) return code;
	const lines = linesOf(text).filter((line) => line !== '' && !line.startsWith('#'));
	const entries = lines.flatMap((line) => {
		const [, sum, path] = /^([\da-f]+) [ *]?(.+?)\r?$/is.exec(line) ?? [];
		return sum?.length === 2 * HASHES[hash].outputLen ? [{ sum: sum.toLowerCase(), path: path! }] : [];
	});
	if (entries.length === 0)
		throw new Failure(
			`${quoteNameIfNeeded(list === '-' ? 'standard input' : list)}: no properly formatted checksum lines found`,
			1
		);
	let unread = 0;
	let wrong = 0;
	for (const { sum, path } of entries) {
		if (options.has('m') && !sys.machine.files.exists(joinPath(sys.cwd, path))) continue;
		const found = yield* sumOf(sys, hash, path);
		if (found === undefined) unread++;
		else if (found !== sum) wrong++;
		const verdict = found === sum ? 'OK' : found === undefined ? 'FAILED open or read' : 'FAILED';
		if (!options.has('s') && !(options.has('q') && found === sum)) yield* sys.stdout.write(`${path}: ${verdict}\n`);
	}
	const odd = lines.length - entries.length;
	for (const [count, one, many] of [
		[odd, 'line is improperly formatted', 'lines are improperly formatted'],
		[unread, 'listed file could not be read', 'listed files could not be read'],
		[wrong, 'computed checksum did NOT match', 'computed checksums did NOT match']
	] as const) {
		if (count > 0 && !options.has('s'))
			yield* sys.stderr.write(`${hash}sum: WARNING: ${count} ${count === 1 ? one : many}\n`);
	}
	return unread + wrong + (options.has('!') ? odd : 0) > 0 ? 1 : 0;
}
