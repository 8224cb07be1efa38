import type { Rng } from '../../sim/rng.ts';
import { OID, type PrivateKey, type PublicKey } from './certificate.ts';
import { elementsOf, encode, encodeOid, membersOf, pemOf, TAG, tryParseDer, type Bytes } from './der.ts';

/** Generated keys have the structure of real keys, but contain random numbers. They can't encrypt or sign anything. */
export const CURVES = [
	{ name: 'prime256v1', nist: 'P-256', oid: '1.2.840.10045.3.1.7', bytes: 32 },
	{ name: 'secp384r1', nist: 'P-384', oid: '1.3.132.0.34', bytes: 48 }
];

export function randomBytes(rng: Rng, count: number): number[] {
	return Array.from({ length: count }, () => rng.int(256));
}

export function newRsaKey(rng: Rng, bits: number): PrivateKey {
	const number = (size: number): Bytes =>
		encode(TAG.integer, [0, 0xc0 | rng.int(64)], randomBytes(rng, Math.ceil(size / 8) - 2), [0x01]);
	const publicPart = [number(bits), encode(TAG.integer, [1, 0, 1])];
	const privatePart = [bits, ...Array<number>(5).fill(bits / 2)].map(number);
	return {
		publicKey: { algorithm: OID.rsa, bits: encode(TAG.sequence, ...publicPart) },
		bytes: encode(TAG.sequence, encode(TAG.integer, [0]), ...publicPart, ...privatePart)
	};
}

export function newEcKey(rng: Rng, curve: (typeof CURVES)[number]): PrivateKey {
	const point = [4, ...randomBytes(rng, 2 * curve.bytes)];
	return {
		publicKey: { algorithm: OID.ec, curve: curve.oid, bits: point },
		bytes: encode(
			TAG.sequence,
			encode(TAG.integer, [1]),
			encode(TAG.octets, randomBytes(rng, curve.bytes)),
			encode(TAG.field, encodeOid(curve.oid)),
			encode(TAG.field + 1, encode(TAG.bits, [0], point))
		)
	};
}

/** Encodes a private key as PEM, in the PKCS #8 format. */
export function privateKeyPem({ publicKey, bytes }: PrivateKey): string {
	return pemOf(
		'PRIVATE KEY',
		encode(TAG.sequence, encode(TAG.integer, [0]), encodeAlgorithm(publicKey), encode(TAG.octets, bytes))
	);
}

export function encodePublicKey(key: PublicKey): Bytes {
	return encode(TAG.sequence, encodeAlgorithm(key), encode(TAG.bits, [0], key.bits));
}

function encodeAlgorithm({ algorithm, curve }: PublicKey): Bytes {
	return encode(TAG.sequence, encodeOid(algorithm), curve === undefined ? encode(TAG.null) : encodeOid(curve));
}

/** Returns an RSA key's modulus (with its leading zero byte) and exponent, or undefined if it isn't a valid RSA key. */
export function rsaNumbers({ algorithm, bits }: PublicKey): Bytes[] | undefined {
	const numbers =
		algorithm === OID.rsa ? tryParseDer(() => membersOf(elementsOf(bits)[0]).map(({ content }) => content)) : undefined;
	return numbers?.length === 2 ? numbers : undefined;
}
