import {
	extensionsOf,
	parseDistinguishedName,
	publicKeyOf,
	type CertificateFields,
	type Extension,
	type Name,
	type PublicKey
} from '../../../formats/tls/certificate.ts';
import {
	bytesOfHex,
	elementsOf,
	encode,
	encodeOid,
	membersOf,
	oidOf,
	pemBlocks,
	TAG,
	tryParseDer,
	type Bytes
} from '../../../formats/tls/der.ts';
import type { Sys } from '../../../sim/sys.ts';
import type { Options } from '../../../formats/getopt.ts';
import { encodePublicKey, randomBytes } from '../../../formats/tls/write-key.ts';
import { encodeCertificate, encodeExtensions, encodeName, signed } from '../../../formats/tls/write-certificate.ts';
import { notSimulated, usageError } from './command.ts';

/** A certificate signing request (RFC 2986). */
export interface Request {
	subject: Name;
	publicKey: PublicKey;
	extensions: readonly Extension[];
}

const EXTENSION_REQUEST = '1.2.840.113549.1.9.14';
const DAY_MS = 86_400_000;

/**
 * Issues a certificate that is valid from now for `-days` days.
 * @throws OpensslError if an option is invalid.
 */
export function issue(sys: Sys, options: Options, request: Request, issuer: Name, signer: PublicKey): Bytes {
	const days = options.value('days') ?? '30';
	if (!/^-?\d+$/.test(days)) throw usageError(sys.argv[1]!, `Can't parse "${days}" as a number`);
	if (Math.abs(Number(days)) > 2_000_000) throw notSimulated('so many days');
	const from = sys.machine.sim.wallMs;
	const given = options.value('set_serial');
	if (given !== undefined && !/^(\d{1,48}|0x[\da-f]{1,40})$/i.test(given)) throw usageError(sys.argv[1]!);
	const serial =
		given === undefined
			? [1 + sys.machine.rng.int(127), ...randomBytes(sys.machine.rng, 19)]
			: bytesOfHex(BigInt(given).toString(16));
	const until = from + Number(days) * DAY_MS;
	return encodeCertificate(sys.machine.rng, { ...request, issuer, serial, from, until }, signer, digestIn(options));
}

export function encodeRequest(sys: Sys, options: Options, { subject, publicKey, extensions }: Request): Bytes {
	const wanted = encode(TAG.sequence, encodeOid(EXTENSION_REQUEST), encode(TAG.set, encodeExtensions(extensions)));
	return signed(sys.machine.rng, digestIn(options), publicKey, () => [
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
		tryParseDer(() => {
			const [content, algorithm, signature] = membersOf(elementsOf(block.bytes)[0]);
			const [, subject, publicKey, attributes] = membersOf(content);
			const wanted = membersOf(attributes, TAG.field)
				.map((attribute) => membersOf(attribute))
				.find(([type]) => oidOf(type) === EXTENSION_REQUEST);
			return {
				subject: parseDistinguishedName(subject),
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
