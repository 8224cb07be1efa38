import { sha1 } from '@noble/hashes/legacy.js';
import { ALT_NAME, OID, type Extension, type PublicKey } from '../../../formats/tls/certificate.ts';
import {
	elementsOf,
	encode,
	encodeOid,
	hexOf,
	membersOf,
	numberOf,
	oidOf,
	TAG,
	tryParseDer,
	type Bytes,
	type Element
} from '../../../formats/tls/der.ts';
import { isIpAddress } from '../../../sim/net/ip-address.ts';
import { entryOf } from '../../../sim/table.ts';
import { bytesOf, textOf } from '../../../sim/utf8.ts';
import { notSimulated, OpensslError } from './command.ts';
import type { Config, Setting } from './config.ts';

/** The subject's and issuer's public keys for a new certificate. */
export interface Keys {
	subject: PublicKey;
	issuer: PublicKey;
}

/** A type of X.509 extension (RFC 5280, 4.2). */
interface ExtensionType {
	oid: string;
	title: string;
	/** Encodes the comma-separated items of a setting as DER. Returns undefined if they are invalid. */
	write(items: readonly string[], keys: Keys): Bytes | undefined;
	/**
	 * Formats the extension's value for display.
	 * @throws DerError if the value is malformed.
	 */
	show(value: Element | undefined): string;
}

/** The key usage flags and their display names, in bit order. */
const KEY_USAGES = new Map([
	['digitalSignature', 'Digital Signature'],
	['nonRepudiation', 'Non Repudiation'],
	['keyEncipherment', 'Key Encipherment'],
	['dataEncipherment', 'Data Encipherment'],
	['keyAgreement', 'Key Agreement'],
	['keyCertSign', 'Certificate Sign'],
	['cRLSign', 'CRL Sign']
]);
const PURPOSES = [
	{ name: 'serverAuth', oid: '1.3.6.1.5.5.7.3.1', title: 'TLS Web Server Authentication' },
	{ name: 'clientAuth', oid: '1.3.6.1.5.5.7.3.2', title: 'TLS Web Client Authentication' },
	{ name: 'codeSigning', oid: '1.3.6.1.5.5.7.3.3', title: 'Code Signing' },
	{ name: 'emailProtection', oid: '1.3.6.1.5.5.7.3.4', title: 'E-mail Protection' }
];
const KEY_ID = 0x80;

export const EXTENSIONS: Readonly<Record<string, ExtensionType>> = {
	subjectAltName: {
		oid: OID.subjectAltName,
		title: 'Subject Alternative Name',
		write: (items) =>
			sequenceOf(items, (item) => {
				const [, kind = '', value = ''] = /^(\w+)(?:\.\w+)? ?:\s*(\S.*)$/s.exec(item) ?? [];
				const tag = entryOf<number>(ALT_NAME, kind);
				if (kind !== 'IP') return tag === undefined ? undefined : encode(tag, bytesOf(value));
				if (value === '::1') return encode(ALT_NAME.IP, Array<number>(15).fill(0), [1]);
				if (value.includes(':')) throw notSimulated('IPv6 addresses');
				return isIpAddress(value) ? encode(ALT_NAME.IP, value.split('.').map(Number)) : undefined;
			}),
		show: (value) =>
			membersOf(value)
				.map(({ tag, content }) => {
					if (tag !== ALT_NAME.IP)
						return `${Object.entries(ALT_NAME).find(([, other]) => other === tag)?.[0] ?? 'othername'}:${textOf(content)}`;
					const groups = (hexOf(content).match(/.{4}/g) ?? []).map((group) =>
						group.replace(/^0{1,3}/, '').toUpperCase()
					);
					return `IP Address:${content.length === 4 ? content.join('.') : groups.join(':')}`;
				})
				.join(', ')
	},
	basicConstraints: {
		oid: OID.basicConstraints,
		title: 'Basic Constraints',
		write: (items) =>
			sequenceOf(items, (item) => {
				if (/^CA: ?(true|false)$/i.test(item)) return /true/i.test(item) ? encode(TAG.boolean, [0xff]) : [];
				return /^pathlen: ?\d\d?$/.test(item) ? encode(TAG.integer, [Number(item.slice(8))]) : undefined;
			}),
		show(value) {
			const members = membersOf(value);
			const length = members.find(({ tag }) => tag === TAG.integer);
			return `CA:${members[0]?.content[0] === 0xff ? 'TRUE' : 'FALSE'}${length ? `, pathlen:${numberOf(length.content)}` : ''}`;
		}
	},
	keyUsage: {
		oid: '2.5.29.15',
		title: 'Key Usage',
		write(items) {
			const bits = items.map((item) => [...KEY_USAGES.keys()].indexOf(item));
			if (bits.includes(-1)) return undefined;
			return encode(TAG.bits, [7 - Math.max(...bits), bits.reduce((byte, bit) => byte | (0x80 >> bit), 0)]);
		},
		show: (value) => [...KEY_USAGES.values()].filter((_, bit) => (value?.content[1] ?? 0) & (0x80 >> bit)).join(', ')
	},
	extendedKeyUsage: {
		oid: '2.5.29.37',
		title: 'Extended Key Usage',
		write: (items) =>
			sequenceOf(items, (item) => {
				const purpose = PURPOSES.find(({ name }) => name === item);
				return purpose && encodeOid(purpose.oid);
			}),
		show: (value) =>
			membersOf(value)
				.map((member) => PURPOSES.find(({ oid }) => oid === oidOf(member))?.title ?? oidOf(member))
				.join(', ')
	},
	subjectKeyIdentifier: {
		oid: '2.5.29.14',
		title: 'Subject Key Identifier',
		write: (_, { subject }) => encode(TAG.octets, identifierOf(subject)),
		show: (value) => hexOf(value?.content ?? [], ':').toUpperCase()
	},
	authorityKeyIdentifier: {
		oid: '2.5.29.35',
		title: 'Authority Key Identifier',
		write: (_, { issuer }) => encode(TAG.sequence, encode(KEY_ID, identifierOf(issuer))),
		show: (value) => hexOf(membersOf(value).find(({ tag }) => tag === KEY_ID)?.content ?? [], ':').toUpperCase()
	}
};
const UNSIMULATED =
	/^(ns[A-Z]\w+|authorityInfoAccess|certificatePolicies|crlDistributionPoints|issuerAltName|nameConstraints|[\d.]+)$/;

/**
 * Converts configuration settings to X.509 extensions.
 * @throws OpensslError with `errorMessage` if a setting is invalid.
 */
export function extensionsFrom(
	settings: readonly Setting[],
	config: Config,
	keys: Keys,
	errorMessage: string
): Extension[] {
	return settings.map(([name, text]) => {
		if (UNSIMULATED.test(name)) throw notSimulated(`the extension ${name}`);
		const words = text.split(',').map((word) => word.trim());
		const isCritical = words[0] === 'critical';
		const items = words
			.slice(isCritical ? 1 : 0)
			.flatMap((word) =>
				word.startsWith('@') ? (config.get(word.slice(1))?.map((setting) => setting.join(':')) ?? word) : word
			);
		const kind = entryOf(EXTENSIONS, name);
		const value = items.length > 0 ? kind?.write(items, keys) : undefined;
		if (!kind || !value) throw new OpensslError(errorMessage);
		return { oid: kind.oid, isCritical, value };
	});
}

/**
 * Removes duplicate extensions, keeping the last of each type. If there are any extensions, it also adds the key
 * identifiers.
 */
export function finalizeExtensions(extensions: readonly Extension[], keys: Keys, isSelfSigned: boolean): Extension[] {
	const byOid = new Map(extensions.map((extension) => [extension.oid, extension]));
	for (const name of byOid.size === 0
		? []
		: ['subjectKeyIdentifier', ...(isSelfSigned ? [] : ['authorityKeyIdentifier'])]) {
		const { oid, write } = EXTENSIONS[name]!;
		if (!byOid.has(oid)) byOid.set(oid, { oid, isCritical: false, value: write([], keys)! });
	}
	return [...byOid.values()];
}

/** Formats an extension as a title line and a value line. */
export function showExtension({ oid, isCritical, value }: Extension, indent: string): string {
	const kind = Object.values(EXTENSIONS).find((each) => each.oid === oid);
	const text = tryParseDer(() => kind?.show(elementsOf(value)[0])) ?? '(swarmlab does not simulate this extension)';
	return `${indent}${kind ? `X509v3 ${kind.title}` : oid}: ${isCritical ? 'critical' : ''}\n${indent}    ${text}\n`;
}

function sequenceOf(items: readonly string[], write: (item: string) => Bytes | undefined): Bytes | undefined {
	const members = items.map(write);
	return members.every((member) => member !== undefined) ? encode(TAG.sequence, members.flat()) : undefined;
}

function identifierOf({ bits }: PublicKey): Bytes {
	return [...sha1(Uint8Array.from(bits))];
}
