import type { Rng } from '../../sim/rng.ts';
import { bytesOf } from '../../sim/utf8.ts';
import {
	keyIdOf,
	signatureMarker,
	NAME_PARTS,
	OID,
	type CertificateFields,
	type Extension,
	type Name,
	type PublicKey
} from './certificate.ts';
import { bytesOfHex, encode, encodeOid, TAG, type Bytes } from './der.ts';
import { encodePublicKey, randomBytes, rsaNumbers } from './write-key.ts';

export const SIGNATURES = [
	{ key: OID.rsa, digest: 'sha256', oid: '1.2.840.113549.1.1.11', name: 'sha256WithRSAEncryption' },
	{ key: OID.rsa, digest: 'sha384', oid: '1.2.840.113549.1.1.12', name: 'sha384WithRSAEncryption' },
	{ key: OID.rsa, digest: 'sha512', oid: '1.2.840.113549.1.1.13', name: 'sha512WithRSAEncryption' },
	{ key: OID.ec, digest: 'sha256', oid: '1.2.840.10045.4.3.2', name: 'ecdsa-with-SHA256' },
	{ key: OID.ec, digest: 'sha384', oid: '1.2.840.10045.4.3.3', name: 'ecdsa-with-SHA384' },
	{ key: OID.ec, digest: 'sha512', oid: '1.2.840.10045.4.3.4', name: 'ecdsa-with-SHA512' }
];

/** Encodes an X.509 certificate (RFC 5280) as DER, with a simulated signature. */
export function encodeCertificate(
	rng: Rng,
	{
		subject,
		publicKey,
		extensions,
		issuer,
		serial,
		from,
		until
	}: Omit<CertificateFields, 'version' | 'signature' | 'signatureAlgorithm'>,
	signer: PublicKey,
	digest: string
): Bytes {
	const hasExtensions = extensions.length > 0;
	return signed(rng, digest, signer, (algorithm) => [
		hasExtensions ? encode(TAG.field, encode(TAG.integer, [2])) : [],
		encode(TAG.integer, serial[0]! < 0x80 ? [] : [0], serial),
		algorithm,
		encodeName(issuer),
		encode(TAG.sequence, encodeTime(from), encodeTime(until)),
		encodeName(subject),
		encodePublicKey(publicKey),
		hasExtensions ? encode(TAG.field + 3, encodeExtensions(extensions)) : []
	]);
}

export function signed(rng: Rng, digest: string, signer: PublicKey, fields: (algorithm: Bytes) => Bytes[]): Bytes {
	const kind = SIGNATURES.find((each) => each.key === signer.algorithm && each.digest === digest)!;
	const algorithm = encode(TAG.sequence, encodeOid(kind.oid), signer.algorithm === OID.rsa ? encode(TAG.null) : []);
	const mark = bytesOfHex(signatureMarker(keyIdOf(signer)));
	const size = (rsaNumbers(signer)?.[0]?.length ?? 72) - 1;
	const signature = [...randomBytes(rng, size - mark.length), ...mark];
	return encode(TAG.sequence, encode(TAG.sequence, ...fields(algorithm)), algorithm, encode(TAG.bits, [0], signature));
}

export function encodeName(name: Name): Bytes {
	const sets = name.flatMap(([part, value]) => {
		const oid = [...NAME_PARTS].find(([, other]) => other === part)?.[0] ?? part;
		const tag = part === 'C' ? TAG.printable : part === 'emailAddress' || part === 'DC' ? TAG.ascii : TAG.utf8;
		return encode(TAG.set, encode(TAG.sequence, encodeOid(oid), encode(tag, bytesOf(value))));
	});
	return encode(TAG.sequence, sets);
}

export function encodeExtensions(extensions: readonly Extension[]): Bytes {
	const one = ({ oid, isCritical, value }: Extension): Bytes =>
		encode(TAG.sequence, encodeOid(oid), isCritical ? encode(TAG.boolean, [0xff]) : [], encode(TAG.octets, value));
	return encode(TAG.sequence, extensions.flatMap(one));
}

function encodeTime(ms: number): Bytes {
	const digits = new Date(Math.max(0, ms)).toISOString().replace(/\D/g, '').slice(0, 14);
	return digits < '2050'
		? encode(TAG.utcTime, bytesOf(`${digits.slice(2)}Z`))
		: encode(TAG.time, bytesOf(`${digits}Z`));
}
