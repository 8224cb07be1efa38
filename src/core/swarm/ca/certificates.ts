import { bytesToBase64 } from '../../formats/base64.ts';
import { bytesOfHex, encode, encodeOid, pemOf, TAG, type Bytes } from '../../formats/tls/der.ts';
import { createRng, type Rng } from '../../sim/rng.ts';
import type { NodeRole } from '../objects.ts';
import { rootValidFrom, type Validity } from './validity.ts';

/** Default lifetime of node certificates: 90 days. Source: swarmkit ca/certificates.go. */
export const DEFAULT_EXPIRY_MS = 2160 * 3600_000;
export const MINIMUM_EXPIRY_MS = 3600_000;

/**
 * Returns the minutes until a certificate is renewed. The delay is a random 50–80% of its lifetime, so that nodes don't
 * all renew at once. Source: swarmkit ca/config.go, calculateRandomExpiry.
 */
export function renewalMinutes(validityMinutes: number, rng: Rng): number {
	const earliest = Math.floor(validityMinutes * 0.5);
	const latest = Math.floor(validityMinutes * 0.8);
	return latest > earliest ? earliest + rng.int(latest - earliest) : earliest;
}

/**
 * Hex-encoded DER template of a real SwarmKit root certificate. Uppercase letters are placeholders for dates and random
 * bytes.
 */
const ROOT_CERTIFICATE = [
	// version 3, serial number, ecdsa-with-SHA256, issuer CN=swarm-ca
	`3082016930820110a003020102021451${'S'.repeat(38)}300a06082a8648ce3d04030230133111300f06035504031308737761726d2d6361`,
	// valid from and until, subject CN=swarm-ca
	`301e170d${'B'.repeat(26)}170d${'E'.repeat(26)}30133111300f06035504031308737761726d2d6361`,
	// P-256 public key, key usage, basic constraints, subject key identifier
	`3059301306072a8648ce3d020106082a8648ce3d03010703420004${'K'.repeat(128)}`,
	`a3423040300e0603551d0f0101ff040403020106300f0603551d130101ff040530030101ff301d0603551d0e04160414${'I'.repeat(40)}`,
	// ecdsa-with-SHA256, signature
	`300a06082a8648ce3d0403020347003044022013${'S'.repeat(62)}022075${'S'.repeat(62)}`
].join('');

/** Hex-encoded X.509 extensions: key usage, extended key usage (server and client), and CA:FALSE. */
const NODE_EXTENSIONS =
	'300e0603551d0f0101ff0404030205a0301d0603551d250416301406082b0601050507030106082b06010505070302300c0603551d130101ff04023000';

/** Lifetime of a root certificate: 20 years. Source: swarmkit ca/certificates.go, RootCAExpiration. */
const ROOT_EXPIRY_MS = 630_720_000_000;

/**
 * Generates a well-formed PEM root certificate with a fake key and signature.
 * @param now the current time, in RFC 3339 format
 */
export function newRootCertificate(rng: Rng, now: string): string {
	const minute = rootValidFrom(Date.parse(now));
	const der = ROOT_CERTIFICATE.replace(/B+/, utcTime(minute))
		.replace(/E+/, utcTime(minute + ROOT_EXPIRY_MS))
		.replace(/[SKI]/g, () => rng.int(16).toString(16));
	const lines = bytesToBase64(der.match(/../g)!.map((byte) => Number.parseInt(byte, 16))).match(/.{1,64}/g)!;
	return `-----BEGIN CERTIFICATE-----\n${lines.join('\n')}\n-----END CERTIFICATE-----\n`;
}

/**
 * Generates a PEM node certificate that openssl can parse. It contains the cluster ID, role, node ID and validity
 * period, with a fake signature.
 */
export function nodeCertificate(nodeId: string, role: NodeRole, { fromMs, untilMs }: Validity, clusterId = ''): string {
	const rng = createRng(`certificate ${nodeId} ${fromMs} ${untilMs}`);
	const random = (count: number): Bytes => Array.from({ length: count }, () => rng.int(256));
	const integer = (count: number): Bytes => encode(TAG.integer, [0x51], random(count - 1));
	const sequence = (...parts: Bytes[]): Bytes => encode(TAG.sequence, ...parts);
	const letters = (text: string): Bytes => [...text].map((letter) => letter.charCodeAt(0));
	const name = (oid: string, text: string): Bytes =>
		encode(TAG.set, sequence(encodeOid(oid), encode(TAG.printable, letters(text))));
	const unit = `swarm-${role.toLowerCase()}`;
	const hosts = [unit, nodeId, ...(role === 'MANAGER' ? ['swarm-ca'] : [])].map((host) => encode(0x82, letters(host)));
	const altNames = sequence(encodeOid('2.5.29.17'), encode(TAG.octets, sequence(...hosts)));
	const ecdsa = sequence(encodeOid('1.2.840.10045.4.3.2'));
	const p256 = sequence(encodeOid('1.2.840.10045.2.1'), encodeOid('1.2.840.10045.3.1.7'));
	const fields = sequence(
		encode(TAG.field, encode(TAG.integer, [2])),
		integer(20),
		ecdsa,
		sequence(name('2.5.4.3', 'swarm-ca')),
		sequence(...[fromMs, untilMs].map((ms) => encode(TAG.utcTime, bytesOfHex(utcTime(ms))))),
		sequence(name('2.5.4.10', clusterId), name('2.5.4.11', unit), name('2.5.4.3', nodeId)),
		sequence(p256, encode(TAG.bits, [0, 4], random(64))),
		encode(TAG.field + 3, sequence(bytesOfHex(NODE_EXTENSIONS), altNames))
	);
	return pemOf('CERTIFICATE', sequence(fields, ecdsa, encode(TAG.bits, [0], sequence(integer(32), integer(32)))));
}

/** Formats a time as hex-encoded ASN.1 UTCTime (YYMMDDhhmmssZ). */
function utcTime(ms: number): string {
	const text = `${new Date(ms).toISOString().replace(/\D/g, '').slice(2, 14)}Z`;
	return [...text].map((character) => character.charCodeAt(0).toString(16)).join('');
}
