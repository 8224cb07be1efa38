import {
	contentOf,
	DerError,
	elementsOf,
	encode,
	hexOf,
	membersOf,
	oidOf,
	pemBlocks,
	pemOf,
	TAG,
	tryParseDer,
	type Bytes,
	type Element
} from './der.ts';
import { sha256Hex } from '../sha256.ts';
import type { Certificate } from './tls.ts';
import { textOf } from '../../sim/utf8.ts';

/** Parses X.509 certificates (RFC 5280) and private keys, whether they are real or created by the simulated openssl. */
export const OID = {
	rsa: '1.2.840.113549.1.1.1',
	ec: '1.2.840.10045.2.1',
	subjectAltName: '2.5.29.17',
	basicConstraints: '2.5.29.19'
} as const;

/** Maps OIDs to the attribute names used in distinguished names, such as "O=Example; CN=shop". */
export const NAME_PARTS: ReadonlyMap<string, string> = new Map([
	['2.5.4.6', 'C'],
	['2.5.4.8', 'ST'],
	['2.5.4.7', 'L'],
	['2.5.4.10', 'O'],
	['2.5.4.11', 'OU'],
	['2.5.4.3', 'CN'],
	['2.5.4.5', 'serialNumber'],
	['2.5.4.9', 'street'],
	['2.5.4.17', 'postalCode'],
	['0.9.2342.19200300.100.1.25', 'DC'],
	['1.2.840.113549.1.9.1', 'emailAddress']
]);

/** The DER tag of each type of subject alternative name. */
export const ALT_NAME = { email: 0x81, DNS: 0x82, URI: 0x86, IP: 0x87 } as const;

export type Name = readonly (readonly [part: string, value: string])[];

export interface Extension {
	oid: string;
	isCritical: boolean;
	value: Bytes;
}

export interface PublicKey {
	/** The OID of the key algorithm. */
	algorithm: string;
	/** The OID of the elliptic curve, for EC keys. */
	curve?: string;
	/** The encoded key: the modulus and exponent for RSA, or the curve point for EC. */
	bits: Bytes;
}

export interface PrivateKey {
	/** The matching public key. Its `bits` are empty if the file omits them, because we can't derive them. */
	publicKey: PublicKey;
	/** The key in the format of its algorithm (PKCS #1, SEC 1). */
	bytes: Bytes;
}

/** The parsed fields of an X.509 certificate. */
export interface CertificateFields {
	version: number;
	serial: Bytes;
	issuer: Name;
	subject: Name;
	from: number;
	until: number;
	publicKey: PublicKey;
	extensions: readonly Extension[];
	/** The OID of the signature algorithm. */
	signatureAlgorithm: string;
	signature: Bytes;
}

/** Parses a server's PEM file. Returns the first certificate, with the remaining certificates as its chain. */
export function readCertificate(text: string): Certificate | undefined {
	const [first, ...chain] = readCertificates(text);
	return first && { ...first, chain };
}

/** Parses all certificates in a PEM file, skipping malformed ones. */
export function readCertificates(text: string): Certificate[] {
	return pemBlocks(text)
		.filter(({ label }) => label === 'CERTIFICATE')
		.flatMap(({ bytes }) => tryParseDer(() => parseCertificate(bytes)) ?? []);
}

/** Parses the first private key in a PEM file. */
export function readPrivateKey(text: string): PrivateKey | 'encrypted' | undefined {
	const block = pemBlocks(text).find(({ label }) => /^(RSA |EC |ENCRYPTED )?PRIVATE KEY$/.test(label));
	if (!block) return undefined;
	if (block.isEncrypted || block.label.startsWith('ENCRYPTED')) return 'encrypted';
	return tryParseDer(() => {
		if (block.label.startsWith('RSA')) return privateKeyOf({ algorithm: OID.rsa }, block.bytes);
		if (block.label.startsWith('EC')) return privateKeyOf({ algorithm: OID.ec }, block.bytes);
		const [, algorithm, key] = membersOf(elementsOf(block.bytes)[0]);
		return privateKeyOf(algorithmOf(algorithm), contentOf(key, TAG.octets));
	});
}

export function isKeyOf({ publicKey }: PrivateKey, certificate: Certificate): boolean {
	if (publicKey.bits.length === 0) return publicKey.algorithm === certificate.keyAlgorithm;
	return keyIdOf(publicKey) === certificate.keyId;
}

/** Returns a fingerprint of the key, as 16 hexadecimal digits. */
export function keyIdOf({ bits }: PublicKey): string {
	return sha256Hex(hexOf(bits)).slice(0, 16);
}

/**
 * Returns the marker that simulated signatures contain instead of real cryptography. It identifies the signing key, and
 * distinguishes simulated signatures from real ones.
 */
export function signatureMarker(keyId: string): string {
	return keyId + sha256Hex(keyId).slice(0, 16);
}

/** Parses the fields of a DER-encoded certificate. @throws DerError */
export function parseCertificateFields(bytes: Bytes): CertificateFields {
	const [signed, algorithm, signature] = membersOf(elementsOf(bytes)[0]);
	const fields = membersOf(signed);
	const version = fields[0]?.tag === TAG.field ? (fields.shift()!.content[2] ?? 0) + 1 : 1;
	const [serial, , issuer, validity, subject, publicKey, ...rest] = fields;
	const [from, until] = membersOf(validity);
	const extensions = rest.find(({ tag }) => tag === TAG.field + 3);
	return {
		version,
		serial: contentOf(serial, TAG.integer),
		issuer: parseDistinguishedName(issuer),
		subject: parseDistinguishedName(subject),
		from: timeOf(from),
		until: timeOf(until),
		publicKey: publicKeyOf(publicKey),
		extensions: extensions ? extensionsOf(elementsOf(extensions.content)[0]) : [],
		signatureAlgorithm: algorithmOf(algorithm).algorithm,
		signature: contentOf(signature, TAG.bits).slice(1)
	};
}

/** Parses a distinguished name. @throws DerError */
export function parseDistinguishedName(element: Element | undefined): Name {
	return membersOf(element)
		.flatMap((set) => membersOf(set, TAG.set))
		.map((pair) => {
			const [type, value] = membersOf(pair);
			return [NAME_PARTS.get(oidOf(type)) ?? oidOf(type), textOf(value?.content ?? [])];
		});
}

/** Parses a SubjectPublicKeyInfo structure. @throws DerError */
export function publicKeyOf(element: Element | undefined): PublicKey {
	const [algorithm, bits] = membersOf(element);
	return { ...algorithmOf(algorithm), bits: contentOf(bits, TAG.bits).slice(1) };
}

/** Parses a list of X.509 extensions. @throws DerError */
export function extensionsOf(list: Element | undefined): Extension[] {
	return membersOf(list).map((extension) => {
		const parts = membersOf(extension);
		return { oid: oidOf(parts[0]), isCritical: parts.length > 2, value: contentOf(parts.at(-1), TAG.octets) };
	});
}

/** Parses a DER-encoded certificate into the form used in simulated TLS handshakes. @throws DerError */
export function parseCertificate(bytes: Bytes): Certificate {
	const { subject, issuer, from, until, publicKey, extensions, signature, version } = parseCertificateFields(bytes);
	const members = (oid: string): Element[] => {
		const found = extensions.find((extension) => extension.oid === oid);
		return found ? membersOf(elementsOf(found.value)[0]) : [];
	};
	const altNames = (kind: number): Bytes[] =>
		members(OID.subjectAltName).flatMap(({ tag, content }) => (tag === kind ? [content] : []));
	const joined = (name: Name): string => name.map(([part, value]) => `${part}=${value}`).join('; ');
	const mark = hexOf(signature.slice(-16));
	return {
		subject: joined(subject),
		issuer: joined(issuer),
		names: altNames(ALT_NAME.DNS).map((name) => textOf(name)),
		addresses: altNames(ALT_NAME.IP).map((address) => address.join('.')),
		from,
		until,
		isAuthority:
			version === 1 ? joined(subject) === joined(issuer) : members(OID.basicConstraints)[0]?.content[0] === 0xff,
		keyAlgorithm: publicKey.algorithm,
		keyId: keyIdOf(publicKey),
		...(mark === signatureMarker(mark.slice(0, 16)) && { signerKeyId: mark.slice(0, 16) }),
		pem: pemOf('CERTIFICATE', bytes)
	};
}

function privateKeyOf(kind: Omit<PublicKey, 'bits'>, bytes: Bytes): PrivateKey {
	if (kind.algorithm !== OID.rsa && kind.algorithm !== OID.ec) return { publicKey: { ...kind, bits: [] }, bytes };
	const members = membersOf(elementsOf(bytes)[0]);
	if (kind.algorithm === OID.rsa) {
		if (members.length < 9) throw new DerError();
		return { publicKey: { ...kind, bits: encode(TAG.sequence, members[1]!.whole, members[2]!.whole) }, bytes };
	}
	const [curve, point] = [0, 1].map((number) => {
		const field = members.find(({ tag }) => tag === TAG.field + number);
		return field && elementsOf(field.content)[0];
	});
	return { publicKey: { ...kind, ...(curve && { curve: oidOf(curve) }), bits: point?.content.slice(1) ?? [] }, bytes };
}

function algorithmOf(element: Element | undefined): Omit<PublicKey, 'bits'> {
	const [algorithm, parameter] = membersOf(element);
	return { algorithm: oidOf(algorithm), ...(parameter?.tag === TAG.oid && { curve: oidOf(parameter) }) };
}

function timeOf(element: Element | undefined): number {
	const text = textOf(element?.content ?? []);
	const century = element?.tag === TAG.time ? '' : text < '50' ? '20' : '19';
	const ms = Date.parse((century + text).replace(/^(\d{4})(..)(..)(..)(..)(..)Z$/, '$1-$2-$3T$4:$5:$6Z'));
	if (Number.isNaN(ms) || !/^\d{14}Z$/.test(century + text)) throw new DerError();
	return ms;
}
