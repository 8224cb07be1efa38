import {
	extensionsOf,
	keyIdOf,
	markOf,
	NAME_PARTS,
	nameOf,
	OID,
	publicKeyOf,
	type CertificateFields,
	type Extension,
	type Name,
	type PublicKey
} from '../../../../formats/certificate.ts';
import {
	bytesOfHex,
	elementsOf,
	encode,
	encodeOid,
	membersOf,
	oidOf,
	pemBlocks,
	TAG,
	unlessDamaged,
	type Bytes
} from '../../../../formats/der.ts';
import type { Sys } from '../../../../sim/sys.ts';
import { bytesOf } from '../../../../sim/utf8.ts';
import type { Options } from '../../../../formats/getopt.ts';
import { notSimulated, randomBytes, usageError } from './command.ts';
import { encodeExtensions } from './extensions.ts';
import { encodePublicKey, rsaNumbers } from './keys.ts';

/** Writes certificates (RFC 5280), and reads and writes the requests for them (RFC 2986). */
export interface Request {
	subject: Name;
	publicKey: PublicKey;
	extensions: readonly Extension[];
}

export const SIGNATURES = [
	{ key: OID.rsa, digest: 'sha256', oid: '1.2.840.113549.1.1.11', name: 'sha256WithRSAEncryption' },
	{ key: OID.rsa, digest: 'sha384', oid: '1.2.840.113549.1.1.12', name: 'sha384WithRSAEncryption' },
	{ key: OID.rsa, digest: 'sha512', oid: '1.2.840.113549.1.1.13', name: 'sha512WithRSAEncryption' },
	{ key: OID.ec, digest: 'sha256', oid: '1.2.840.10045.4.3.2', name: 'ecdsa-with-SHA256' },
	{ key: OID.ec, digest: 'sha384', oid: '1.2.840.10045.4.3.3', name: 'ecdsa-with-SHA384' },
	{ key: OID.ec, digest: 'sha512', oid: '1.2.840.10045.4.3.4', name: 'ecdsa-with-SHA512' }
];
const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';
const DAY_MS = 86_400_000;

/** Valid from now on, for as many -days as the options say. @throws OpensslError */
export function issue(sys: Sys, options: Options, request: Request, issuer: Name, signer: PublicKey): Bytes {
	const days = options.value('days') ?? '30';
	if (!/^-?\d+$/.test(days)) throw usageError(sys.argv[1]!, `Can't parse "${days}" as a number`);
	if (Math.abs(Number(days)) > 2_000_000) throw notSimulated('so many days');
	const from = sys.machine.sim.wallMs;
	const given = options.value('set_serial');
	if (given !== undefined && !/^(\d{1,48}|0x[\da-f]{1,40})$/i.test(given)) throw usageError(sys.argv[1]!);
	const serial =
		given === undefined
			? [1 + sys.machine.rng.int(127), ...randomBytes(sys, 19)]
			: bytesOfHex(BigInt(given).toString(16));
	const until = from + Number(days) * DAY_MS;
	return encodeCertificate(sys, { ...request, issuer, serial, from, until }, signer, digestIn(options));
}

export function encodeCertificate(
	sys: Sys,
	{
		subject,
		publicKey,
		extensions,
		issuer,
		serial,
		from,
		until
	}: Request & Pick<CertificateFields, 'issuer' | 'serial' | 'from' | 'until'>,
	signer: PublicKey,
	digest: string
): Bytes {
	const hasExtensions = extensions.length > 0;
	return signed(sys, digest, signer, (algorithm) => [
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

export function encodeRequest(sys: Sys, options: Options, { subject, publicKey, extensions }: Request): Bytes {
	const wanted = encode(TAG.sequence, encodeOid(EXTENSION_REQUEST), encode(TAG.set, encodeExtensions(extensions)));
	return signed(sys, digestIn(options), publicKey, () => [
		encode(TAG.integer, [0]),
		encodeName(subject),
		encodePublicKey(publicKey),
		encode(TAG.field, extensions.length > 0 ? wanted : [])
	]);
}

export function readRequest(
	text: string
): (Request & Pick<CertificateFields, 'signature' | 'signatureAlgorithm'> & { bytes: Bytes }) | undefined {
	const block = pemBlocks(text).find(({ label }) => label.endsWith('CERTIFICATE REQUEST'));
	return (
		block &&
		unlessDamaged(() => {
			const [content, algorithm, signature] = membersOf(elementsOf(block.bytes)[0]);
			const [, subject, publicKey, attributes] = membersOf(content);
			const wanted = membersOf(attributes, TAG.field)
				.map((attribute) => membersOf(attribute))
				.find(([type]) => oidOf(type) === EXTENSION_REQUEST);
			return {
				subject: nameOf(subject),
				publicKey: publicKeyOf(publicKey),
				extensions: wanted ? extensionsOf(membersOf(wanted[1], TAG.set)[0]) : [],
				signatureAlgorithm: oidOf(membersOf(algorithm)[0]),
				signature: signature?.content.slice(1) ?? [],
				bytes: block.bytes
			};
		})
	);
}

function digestIn(options: Options): string {
	return ['sha512', 'sha384'].find((name) => options.has(name)) ?? 'sha256';
}

function signed(sys: Sys, digest: string, signer: PublicKey, fields: (algorithm: Bytes) => Bytes[]): Bytes {
	const kind = SIGNATURES.find((each) => each.key === signer.algorithm && each.digest === digest)!;
	const algorithm = encode(TAG.sequence, encodeOid(kind.oid), signer.algorithm === OID.rsa ? encode(TAG.null) : []);
	const mark = bytesOfHex(markOf(keyIdOf(signer)));
	const size = (rsaNumbers(signer)?.[0]?.length ?? 72) - 1;
	const signature = [...randomBytes(sys, size - mark.length), ...mark];
	return encode(TAG.sequence, encode(TAG.sequence, ...fields(algorithm)), algorithm, encode(TAG.bits, [0], signature));
}

function encodeName(name: Name): Bytes {
	const sets = name.flatMap(([part, value]) => {
		const oid = [...NAME_PARTS].find(([, other]) => other === part)?.[0] ?? part;
		const tag = part === 'C' ? TAG.printable : part === 'emailAddress' || part === 'DC' ? TAG.ascii : TAG.utf8;
		return encode(TAG.set, encode(TAG.sequence, encodeOid(oid), encode(tag, bytesOf(value))));
	});
	return encode(TAG.sequence, sets);
}

function encodeTime(ms: number): Bytes {
	const digits = new Date(Math.max(0, ms)).toISOString().replace(/\D/g, '').slice(0, 14);
	return digits < '2050'
		? encode(TAG.utcTime, bytesOf(`${digits.slice(2)}Z`))
		: encode(TAG.time, bytesOf(`${digits}Z`));
}
