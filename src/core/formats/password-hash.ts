import { md5, sha1 } from '@noble/hashes/legacy.js';
import { compareSync, hashSync } from 'bcryptjs';
import { bytesToBase64 } from './base64.ts';
import { spend } from '../sim/process.ts';
import { bytesOf } from '../sim/utf8.ts';

/**
 * Password hashes for htpasswd files. Import this only from lazy modules, to keep its libraries out of the main bundle.
 */
export const SALT_LETTERS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
/**
 * The highest supported bcrypt cost. The hash really runs on the user's computer, and each increment doubles the time.
 */
export const BCRYPT_COST_MAX = 12;
/** The order in which MD5 crypt encodes the bytes of the final digest. */
const ORDER = [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]];

/**
 * Hashes a password with Poul-Henning Kamp's MD5 crypt.
 * @param kind 'apr1' for Apache's variant, or '1' for the original
 */
export function md5Crypt(password: string, givenSalt: string, kind: 'apr1' | '1' = 'apr1'): string {
	const digest = (...parts: number[][]): number[] => [...md5(Uint8Array.from(parts.flat()))];
	const key = bytesOf(password).slice(0, 256);
	const saltText = givenSalt.slice(0, 8);
	const salt = bytesOf(saltText);
	const mixed = digest(key, salt, key);
	const bits: number[] = [];
	for (let left = key.length; left > 0; left >>= 1) bits.push(left & 1 ? 0 : key[0]!);
	const filler = key.map((_, i) => mixed[i % 16]!);
	let hash = digest(key, bytesOf(`$${kind}$`), salt, filler, bits);
	for (let i = 0; i < 1000; i++)
		hash = digest(i % 2 ? key : hash, i % 3 ? salt : [], i % 7 ? key : [], i % 2 ? hash : key);
	spend(2000);
	const letters = ORDER.flatMap((group) => {
		const number = group.reduce((sum, at) => sum * 256 + hash[at]!, 0);
		return Array.from({ length: group.length + 1 }, (_, i) => SALT_LETTERS[(number >> (6 * i)) & 63]!);
	});
	return `$${kind}$${saltText}$${letters.join('')}`;
}

/** Hashes a password with bcrypt. `salt` must be 22 characters from SALT_LETTERS. */
export function bcrypt(password: string, salt: string, cost: number): string {
	spend(100 << cost);
	return hashSync(password, `$2y$${String(cost).padStart(2, '0')}$${salt}`);
}

export function shaHash(password: string): string {
	return `{SHA}${bytesToBase64([...sha1(Uint8Array.from(bytesOf(password)))])}`;
}

/** Checks a password against a hash. Returns undefined if the hash format is invalid or unsupported. */
export function matchesHash(password: string, hash: string): boolean | undefined {
	const [, kind, salt = ''] = hash.split('$');
	if (hash.startsWith('$') && (kind === 'apr1' || kind === '1')) return md5Crypt(password, salt, kind) === hash;
	if (hash.startsWith('{SHA}')) return shaHash(password) === hash;
	const cost = Number(/^\$2[aby]\$(\d\d)\$[./\dA-Za-z]{53}$/.exec(hash)?.[1]);
	if (!(cost >= 4 && cost <= BCRYPT_COST_MAX)) return undefined;
	spend(100 << cost);
	return compareSync(password, hash);
}
