import { hmac } from '@noble/hashes/hmac.js';
import { bytesFromBase64, bytesToBase64 } from '../../../formats/base64.ts';
import { hexOf } from '../../../formats/tls/der.ts';
import { requireMemory } from '../../../sim/limits/limits.ts';
import { md5Crypt } from '../../../formats/password-hash.ts';
import { work, type Process } from '../../../sim/process.ts';
import { readAll } from '../../../sim/stream.ts';
import type { Sys } from '../../../sim/sys.ts';
import { bytesOf, textOf } from '../../../sim/utf8.ts';
import { linesOf } from '../../common/input.ts';
import { readBytes, wrapLines } from '../bytes.ts';
import { digestOf, HASHES, type HashName } from '../checksums.ts';
import { promptPassword, randomSalt } from '../password.ts';
import type { Options } from '../../../formats/getopt.ts';
import { randomBytes } from '../../../formats/tls/write-key.ts';
import { notSimulated, open, OpensslError, save, usageError, type Command } from './command.ts';

export const rand: Command = {
	options: 'hex base64 out:',
	unsimulated: 'rand writerand engine',
	*run(sys, options) {
		const [count = '0', extra] = options.operands;
		if (/\D/.test(count) && extra === undefined) throw usageError('rand', `Can't parse "${count}" as a number`);
		if (options.operands[0] === '0' || extra !== undefined) throw usageError('rand');
		requireMemory(16 * Number(count));
		yield* work(Number(count) / 8);
		const bytes = randomBytes(sys.machine.rng, Number(count));
		const text = options.has('hex')
			? `${hexOf(bytes)}\n`
			: options.has('base64')
				? wrapLines(bytesToBase64(bytes), 64)
				: textOf(bytes);
		yield* save(sys, options.value('out'), text);
		return 0;
	}
};

export const base64: Command = {
	options: 'd e A a base64 in: out:',
	*run(sys, options) {
		const bytes = yield* readBytes(open(sys, options.value('in') ?? '-'));
		const encoded = (): string => (options.has('A') ? bytesToBase64(bytes) : wrapLines(bytesToBase64(bytes), 64));
		yield* save(sys, options.value('out'), options.has('d') ? textOf(bytesFromBase64(textOf(bytes))) : encoded());
		return 0;
	}
};

export const enc: Command = {
	options: base64.options,
	unsimulated: 'aes-128-cbc aes-256-cbc aes-256-ctr aes128 aes256 des3 pbkdf2 salt k pass iter md',
	run(sys, options) {
		if (!options.has('a') && !options.has('base64')) throw notSimulated('enc without -base64');
		return base64.run(sys, options);
	}
};

export const dgst = digestCommand('sha256');

export function digestCommand(usual: HashName): Command {
	return {
		options: `${Object.keys(HASHES).join(' ')} binary hex r c hmac: out:`,
		unsimulated: 'sign verify signature sha224 sha3-256 sha3-512 list mac',
		*run(sys, options) {
			const hash = (options.given.findLast(({ letter }) => letter in HASHES)?.letter ?? usual) as HashName;
			const key = options.value('hmac');
			let text = '';
			for (const path of options.operands.length > 0 ? options.operands : [undefined]) {
				const input = open(sys, path ?? '-');
				const digest =
					key === undefined
						? yield* digestOf(hash, input)
						: [...hmac(HASHES[hash], Uint8Array.from(bytesOf(key)), Uint8Array.from(yield* readBytes(input)))];
				const hex = hexOf(digest, options.has('c') ? ':' : '');
				const name =
					(key !== undefined && path !== undefined ? 'HMAC-' : '') + hash.toUpperCase().replace(/^SHA(?=...)/, 'SHA2-');
				if (options.has('binary')) text += textOf(digest);
				else text += options.has('r') ? `${hex} *${path ?? 'stdin'}\n` : `${name}(${path ?? 'stdin'})= ${hex}\n`;
			}
			yield* save(sys, options.value('out'), text);
			return 0;
		}
	};
}

export const passwd: Command = {
	options: 'apr1 1 salt: stdin in: noverify quiet',
	unsimulated: '5 6 aixmd5 table reverse',
	*run(sys, options) {
		for (const password of yield* passwordsOf(sys, options)) {
			const salt = options.value('salt') ?? randomSalt(sys, 8);
			yield* sys.stdout.write(`${md5Crypt(password, salt, options.has('apr1') ? 'apr1' : '1')}\n`);
		}
		return 0;
	}
};

function* passwordsOf(sys: Sys, options: Options): Process<string[]> {
	if (options.operands.length > 0) return options.operands;
	if (options.has('stdin') || options.has('in')) return linesOf(yield* readAll(open(sys, options.value('in') ?? '-')));
	const password = yield* promptPassword(sys, 'Password: ');
	const isVerified = !options.has('salt') && !options.has('noverify');
	if (isVerified && password !== (yield* promptPassword(sys, 'Verifying - Password: ')))
		throw new OpensslError('Verify failure');
	return [password];
}
