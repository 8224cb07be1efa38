import type { Rng } from '../sim/rng.ts';

/** Formats a number in base 36, given as 32-bit words with the most significant first. */
function base36(words: readonly number[]): string {
	let value = 0n;
	for (const word of words) value = (value << 32n) | BigInt(word);
	return value.toString(36);
}

/**
 * Generates a 25-character object ID. Takes 17 random bytes with the top bit set, formats them in base 36, and drops
 * the first digit. Source: swarmkit identity/randomid.go.
 */
export function newId(rng: Rng): string {
	const bits = [(rng.next() & 0xff) | 0x80, rng.next(), rng.next(), rng.next(), rng.next()];
	return base36(bits).slice(1, 26);
}

/** Generates the secret part of a join token: 16 random bytes as 25 base-36 digits. */
export function newSecret(rng: Rng): string {
	return base36([rng.next(), rng.next(), rng.next(), rng.next()]).padStart(25, '0');
}

/** Generates a fake certificate digest for a join token: 32 random bytes as 50 base-36 digits. */
export function newDigest(rng: Rng): string {
	return base36(Array.from({ length: 8 }, () => rng.next()))
		.padStart(50, '0')
		.slice(0, 50);
}
