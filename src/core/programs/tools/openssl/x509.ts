import { parseCertificateFields, keyIdOf, type CertificateFields } from '../../../formats/tls/certificate.ts';
import { hexOf, pemBlocks, pemOf, tryParseDer, type Bytes } from '../../../formats/tls/der.ts';
import type { Process } from '../../../sim/process.ts';
import type { Sys } from '../../../sim/sys.ts';
import { entryOf } from '../../../sim/table.ts';
import { opensslDate } from '../../http/trust.ts';
import { HASHES, type HashName } from '../checksums.ts';
import type { Options } from '../../../formats/getopt.ts';
import { encodePublicKey } from '../../../formats/tls/write-key.ts';
import { load, notSimulated, OpensslError, save, usageError, type Command } from './command.ts';
import { readConfig, valueIn, type Config } from './config.ts';
import { finalizeExtensions, EXTENSIONS, extensionsFrom, showExtension } from './extensions.ts';
import { loadKey, modulusLine } from './keys.ts';
import { issue, readRequest } from './signing.ts';
import { certificateText, nameText } from './text.ts';

/** `openssl x509` prints a certificate, or signs a request with `-req`. */
export const x509: Command = {
	options: `in: out: noout text subject issuer dates startdate enddate serial fingerprint modulus pubkey ext: checkend: req days:
		signkey: key: CA: CAkey: CAcreateserial CAserial: set_serial: extfile: extensions: copy_extensions: md5 sha1 sha256 sha384 sha512`,
	unsimulated:
		'inform outform passin nameopt certopt hash subject_hash issuer_hash purpose checkhost checkip x509toreq new subj email trustout',
	*run(sys, options) {
		if (options.operands.length > 0) throw usageError('x509');
		if (!options.has('req') && ['signkey', 'key', 'CA'].some((name) => options.has(name)))
			throw notSimulated('signing without -req');
		const bytes = options.has('req')
			? yield* sign(sys, options)
			: yield* load(sys, options.value('in'), 'certificate', firstCertificate);
		const fields = parseCertificateFields(bytes);
		const shown = options.given.map(({ letter, value }) => show(letter, value, fields, bytes, options)).join('');
		if (options.has('ext') && fields.extensions.length === 0) yield* sys.stderr.write('No extensions in certificate\n');
		if (options.has('checkend')) {
			const expires = fields.until < sys.machine.sim.wallMs + 1000 * Number(options.value('checkend'));
			yield* save(sys, options.value('out'), `${shown}Certificate will ${expires ? '' : 'not '}expire\n`);
			return expires ? 1 : 0;
		}
		yield* save(sys, options.value('out'), shown + (options.has('noout') ? '' : pemOf('CERTIFICATE', bytes)));
		return 0;
	}
};

export function firstCertificate(text: string): Bytes | undefined {
	const bytes = pemBlocks(text).find(({ label }) => label === 'CERTIFICATE')?.bytes;
	return bytes && tryParseDer(() => parseCertificateFields(bytes)) && bytes;
}

function show(option: string, value: string, fields: CertificateFields, bytes: Bytes, options: Options): string {
	const [start, end] = [`notBefore=${opensslDate(fields.from)}\n`, `notAfter=${opensslDate(fields.until)}\n`];
	switch (option) {
		case 'text':
			return certificateText(fields);
		case 'subject':
		case 'issuer':
			return `${option}=${nameText(fields[option])}\n`;
		case 'dates':
			return start + end;
		case 'startdate':
			return start;
		case 'enddate':
			return end;
		case 'serial':
			return `serial=${serialText(fields)}\n`;
		case 'modulus':
			return modulusLine(fields.publicKey);
		case 'pubkey':
			return pemOf('PUBLIC KEY', encodePublicKey(fields.publicKey));
		case 'fingerprint': {
			const hash = options.given.findLast(({ letter }) => letter in HASHES)?.letter as HashName | undefined;
			return `${hash ?? 'SHA1'} Fingerprint=${hexOf([...HASHES[hash ?? 'sha1'](Uint8Array.from(bytes))], ':').toUpperCase()}\n`;
		}
		case 'ext': {
			const oids = value.split(',').map((name) => entryOf(EXTENSIONS, name.trim())?.oid);
			const found = fields.extensions.filter(({ oid }) => oids.includes(oid));
			return found.map((extension) => showExtension(extension, '')).join('');
		}
		default:
			return '';
	}
}

function serialText({ serial }: CertificateFields): string {
	return hexOf(serial)
		.replace(/^00(?=.)/, '')
		.toUpperCase();
}

function* sign(sys: Sys, options: Options): Process<Bytes> {
	const authority = options.value('CA');
	const keyPath =
		authority === undefined
			? (options.value('signkey') ?? options.value('key'))
			: (options.value('CAkey') ?? authority);
	if (keyPath === undefined)
		throw new OpensslError('We need a private key to sign with, use -key or -CAkey or -CA with private key');
	const config: Config = options.has('extfile')
		? yield* readConfig(sys, options.value('extfile')!)
		: new Map([['default', []]]);
	const section =
		(options.has('extfile') ? options.value('extensions') : undefined) ??
		valueIn(config, 'default', 'extensions') ??
		'default';
	const errorMessage = `Error checking extension section ${section}`;
	if (!config.has(section)) throw new OpensslError(errorMessage);
	const request = yield* load(sys, options.value('in'), 'certificate request input', readRequest);
	yield* sys.stderr.write(`Certificate request self-signature ok\nsubject=${nameText(request.subject)}\n`);
	const issuer =
		authority === undefined
			? undefined
			: parseCertificateFields(yield* load(sys, authority, 'CA certificate', firstCertificate));
	const signer = (yield* loadKey(sys, keyPath, issuer ? 'CA private key' : 'private key')).publicKey;
	if (issuer && keyIdOf(issuer.publicKey) !== keyIdOf(signer))
		throw new OpensslError('CA certificate and CA private key do not match');
	const keys = { subject: issuer ? request.publicKey : signer, issuer: signer };
	// Like openssl, ignore the request's extensions unless `-copy_extensions` says to copy them.
	const copied = options.value('copy_extensions')?.startsWith('copy') ? request.extensions : [];
	const extensions = finalizeExtensions(
		[...copied, ...extensionsFrom(config.get(section)!, config, keys, errorMessage)],
		keys,
		!issuer
	);
	const bytes = issue(
		sys,
		options,
		{ ...request, publicKey: keys.subject, extensions },
		(issuer ?? request).subject,
		signer
	);
	if (authority !== undefined && options.has('CAcreateserial'))
		yield* save(
			sys,
			options.value('CAserial') ?? `${authority.replace(/\.[^./]*$/, '')}.srl`,
			`${serialText(parseCertificateFields(bytes))}\n`
		);
	return bytes;
}
