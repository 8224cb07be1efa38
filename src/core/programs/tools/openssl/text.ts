import type { CertificateFields, Name, PublicKey } from '../../../formats/tls/certificate.ts';
import { hexOf, numberOf, type Bytes } from '../../../formats/tls/der.ts';
import { bytesOf } from '../../../sim/utf8.ts';
import { opensslDate } from '../../http/trust.ts';
import { CURVES, rsaNumbers } from '../../../formats/tls/write-key.ts';
import { SIGNATURES } from '../../../formats/tls/write-certificate.ts';
import { notSimulated } from './command.ts';
import { showExtension } from './extensions.ts';
import type { Request } from './signing.ts';

type Signed = Pick<CertificateFields, 'signature' | 'signatureAlgorithm'>;

/** Formats a certificate like `openssl x509 -text`. */
export function certificateText(fields: CertificateFields): string {
	const { version, serial, issuer, from, until, extensions } = fields;
	const number =
		serial.length < 7
			? ` ${numberOf(serial)} (0x${numberOf(serial).toString(16)})`
			: `\n            ${hexOf(serial.slice(serial[0] === 0 ? 1 : 0), ':')}`;
	return `Certificate:
    Data:
        Version: ${version} (0x${version - 1})
        Serial Number:${number}
        Signature Algorithm: ${algorithmName(fields)}
        Issuer: ${nameText(issuer)}
        Validity
            Not Before: ${opensslDate(from)}
            Not After : ${opensslDate(until)}
${subjectText(fields)}${extensions.length > 0 ? '        X509v3 extensions:\n' : ''}${extensions.map((each) => showExtension(each, ' '.repeat(12))).join('')}${signatureText(fields)}`;
}

export function requestText(request: Request & Signed): string {
	const extensions = request.extensions.map((each) => showExtension(each, ' '.repeat(16))).join('');
	return `Certificate Request:
    Data:
        Version: 1 (0x0)
${subjectText(request)}        Attributes:
${extensions === '' ? '            (none)\n' : ''}            Requested Extensions:
${extensions}${signatureText(request)}`;
}

/** Formats a distinguished name, such as 'C = US, CN = shop'. */
export function nameText(name: Name): string {
	const escaped = (value: string): string =>
		value.replace(/[^\0-\x7f]/gu, (character) => `\\${hexOf(bytesOf(character), '\\').toUpperCase()}`);
	return name
		.map(([part, value]) => `${part} = ${/[,+<>;]/.test(value) ? `"${escaped(value)}"` : escaped(value)}`)
		.join(', ');
}

function subjectText({ subject, publicKey }: Request): string {
	return `        Subject: ${nameText(subject)}\n        Subject Public Key Info:\n            Public Key Algorithm: ${keyText(publicKey)}`;
}

function keyText(key: PublicKey): string {
	const indent = ' '.repeat(16);
	const [modulus, exponent = []] = rsaNumbers(key) ?? [];
	if (modulus) {
		const bits = BigInt(`0x0${hexOf(modulus)}`).toString(2).length;
		const end = `${indent}Exponent: ${numberOf(exponent)} (0x${numberOf(exponent).toString(16)})\n`;
		return `rsaEncryption\n${indent}Public-Key: (${bits} bit)\n${indent}Modulus:\n${hexLines(modulus, 15, 20)}${end}`;
	}
	const curve = CURVES.find(({ oid }) => oid === key.curve);
	if (!curve) throw notSimulated('this kind of key');
	const end = `${indent}ASN1 OID: ${curve.name}\n${indent}NIST CURVE: ${curve.nist}\n`;
	return `id-ecPublicKey\n${indent}Public-Key: (${8 * curve.bytes} bit)\n${indent}pub:\n${hexLines(key.bits, 15, 20)}${end}`;
}

function signatureText(signed: Signed): string {
	return `    Signature Algorithm: ${algorithmName(signed)}\n    Signature Value:\n${hexLines(signed.signature, 18, 8)}`;
}

function algorithmName({ signatureAlgorithm }: Signed): string {
	return SIGNATURES.find(({ oid }) => oid === signatureAlgorithm)?.name ?? signatureAlgorithm;
}

function hexLines(bytes: Bytes, perLine: number, indent: number): string {
	const lines: string[] = [];
	for (let at = 0; at < bytes.length; at += perLine)
		lines.push(' '.repeat(indent) + hexOf(bytes.slice(at, at + perLine), ':'));
	return `${lines.join(':\n')}\n`;
}
