import { NAME_PARTS, type Name, type PrivateKey } from '../../../formats/tls/certificate.ts';
import { pemOf } from '../../../formats/tls/der.ts';
import type { Process } from '../../../sim/process.ts';
import { readAll } from '../../../sim/stream.ts';
import type { Sys } from '../../../sim/sys.ts';
import { promptLine } from '../password.ts';
import type { Options } from '../../../formats/getopt.ts';
import { privateKeyPem } from '../../../formats/tls/write-key.ts';
import { load, notSimulated, open, OpensslError, save, usageError, type Command } from './command.ts';
import { readConfig, settingOf, SYSTEM_CONFIG, valueIn, type Config } from './config.ts';
import { finalizeExtensions, extensionsFrom } from './extensions.ts';
import { loadKey, modulusLine, newKey, saveKey } from './keys.ts';
import { encodeRequest, issue, readRequest } from './signing.ts';
import { nameText, requestText } from './text.ts';

/** The subject fields that `req` prompts for without `-subj`, with Debian's defaults. */
const QUESTIONS = [
	['C', 'countryName', 'Country Name (2 letter code)', 'AU'],
	['ST', 'stateOrProvinceName', 'State or Province Name (full name)', 'Some-State'],
	['L', 'localityName', 'Locality Name (eg, city)', ''],
	['O', 'organizationName', 'Organization Name (eg, company)', 'Internet Widgits Pty Ltd'],
	['OU', 'organizationalUnitName', 'Organizational Unit Name (eg, section)', ''],
	['CN', 'commonName', 'Common Name (e.g. server FQDN or YOUR name)', ''],
	['emailAddress', 'emailAddress', 'Email Address', '']
] as const;
const INTRODUCTION = `You are about to be asked to enter information that will be incorporated
into your certificate request.
What you are about to enter is what is called a Distinguished Name or a DN.
There are quite a few fields but you can leave some blank
For some fields there will be a default value,
If you enter '.', the field will be left blank.
-----
`;
const FAILED = 'Error making certificate request';

/** `openssl req` creates a certificate signing request, or a self-signed certificate with `-x509`. */
export const req: Command = {
	options: `new x509 newkey: pkeyopt: key: keyout: out: in: nodes noenc subj: days: addext: config: extensions: reqexts: set_serial:
		sha256 sha384 sha512 batch utf8 quiet noout text subject modulus`,
	unsimulated:
		'CA CAkey passin passout verify pubkey inform outform keyform nameopt copy_extensions section sha1 md5 rand verbose',
	*run(sys, options) {
		if (options.operands.length > 0) throw usageError('req');
		const isCertificate = options.has('x509');
		const existing =
			options.has('in') || !(isCertificate || options.has('new') || options.has('newkey'))
				? yield* loadRequest(sys, options.value('in'))
				: undefined;
		if (existing && !isCertificate) {
			const text =
				(options.has('text') ? requestText(existing) : '') +
				(options.has('subject') ? `subject=${nameText(existing.subject)}\n` : '') +
				(options.has('modulus') ? modulusLine(existing.publicKey) : '');
			yield* save(
				sys,
				options.value('out'),
				text + (options.has('noout') ? '' : pemOf('CERTIFICATE REQUEST', existing.bytes))
			);
			return 0;
		}
		if (['text', 'subject', 'modulus', 'noout'].some((name) => options.has(name)))
			throw notSimulated('showing what req has just made');
		const config = options.has('config') ? yield* readConfig(sys, options.value('config')!) : SYSTEM_CONFIG;
		if (!isCertificate && options.has('days'))
			yield* sys.stderr.write('Ignoring -days without -x509; not generating a certificate\n');
		const { publicKey } = yield* keyFor(sys, options, config);
		const subject = existing?.subject ?? (yield* subjectFor(sys, options, config));
		const keys = { subject: publicKey, issuer: publicKey };
		const section = isCertificate
			? (options.value('extensions') ?? valueIn(config, 'req', 'x509_extensions'))
			: (options.value('reqexts') ?? valueIn(config, 'req', 'req_extensions'));
		const errorMessage = `Error checking ${isCertificate ? 'x509' : 'request'} extension section ${section}`;
		const settings = section === undefined ? [] : config.get(section);
		if (!settings) throw new OpensslError(errorMessage);
		const extensions = [
			...extensionsFrom(settings, config, keys, errorMessage),
			...extensionsFrom(
				options.values('addext').map(settingOf),
				config,
				keys,
				'Error checking extensions defined using -addext'
			)
		];
		const pem = isCertificate
			? pemOf(
					'CERTIFICATE',
					issue(
						sys,
						options,
						{ subject, publicKey, extensions: finalizeExtensions(extensions, keys, true) },
						subject,
						publicKey
					)
				)
			: pemOf('CERTIFICATE REQUEST', encodeRequest(sys, options, { subject, publicKey, extensions }));
		// If -out and -keyout are the same file, keep the key and append to it.
		const path = options.value('out');
		const before =
			path !== undefined && path === options.value('keyout')
				? yield* load(sys, path, 'private key', (text) => text)
				: '';
		yield* save(sys, path, before + pem);
		return 0;
	}
};

function* loadRequest(sys: Sys, path = '-'): Process<NonNullable<ReturnType<typeof readRequest>>> {
	const request = readRequest(yield* readAll(open(sys, path)));
	if (!request) throw new OpensslError('Unable to load X509 request');
	return request;
}

function* keyFor(sys: Sys, options: Options, config: Config): Process<PrivateKey> {
	if (options.has('key')) return yield* loadKey(sys, options.value('key'));
	if (!options.has('nodes') && !options.has('noenc') && valueIn(config, 'req', 'encrypt_key') !== 'no')
		throw notSimulated('keys with a pass phrase. Add -nodes for a key without one');
	const kind = options.value('newkey') ?? `rsa:${valueIn(config, 'req', 'default_bits') ?? 2048}`;
	const key = newKey(sys, kind, options.values('pkeyopt'));
	if (!options.has('quiet'))
		yield* sys.stderr.write(`${kind.startsWith('rsa') ? progressLine(sys) + progressLine(sys) : ''}-----\n`);
	const usual = config === SYSTEM_CONFIG ? 'privkey.pem' : valueIn(config, 'req', 'default_keyfile');
	yield* saveKey(sys, options.value('keyout') ?? usual, privateKeyPem(key));
	return key;
}

/** Returns the dots and pluses that openssl prints while it searches for a prime. */
function progressLine({ machine: { rng } }: Sys): string {
	const tries = Array.from({ length: 4 + rng.int(12) }, () => `${'.'.repeat(1 + rng.int(9))}+`);
	return `${tries.join('')}${'+'.repeat(64)}\n`;
}

function* subjectFor(sys: Sys, options: Options, config: Config): Process<Name> {
	const given = options.value('subj');
	if (given !== undefined) return validateName(yield* parseSubject(sys, given));
	const settings = config.get(valueIn(config, 'req', 'distinguished_name') ?? '') ?? [];
	if (valueIn(config, 'req', 'prompt') === 'no')
		return validateName(settings.flatMap(([name, value]) => nameAttribute(name.replace(/^\d+\./, ''), value)));
	const questions =
		config === SYSTEM_CONFIG
			? QUESTIONS.map(([part, , question, usual]) => ({ part, question, usual }))
			: settings.flatMap(([name, question]) => {
					const usual = settings.find(([other]) => other === `${name}_default`)?.[1] ?? '';
					return nameAttribute(name.replace(/^\d+\./, ''), '').map(([part]) => ({ part, question, usual }));
				});
	const ask = function* (question: string): Process<string> {
		const answer = options.has('batch') ? '' : yield* promptLine(sys, question);
		if (answer === undefined) throw new OpensslError(FAILED);
		return answer;
	};
	if (!options.has('batch')) yield* sys.stderr.write(INTRODUCTION);
	const name: [string, string][] = [];
	for (const { part, question, usual } of questions) {
		const answer = (yield* ask(`${question} [${usual}]:`)) || usual;
		if (answer !== '' && answer !== '.') name.push([part, answer]);
	}
	if (name.length === 0) throw new OpensslError(`Error: No objects specified in config file\n${FAILED}`);
	if (!options.has('x509') && !options.has('batch') && config === SYSTEM_CONFIG) {
		yield* sys.stderr.write(
			"\nPlease enter the following 'extra' attributes\nto be sent with your certificate request\n"
		);
		for (const question of ['A challenge password []:', 'An optional company name []:']) yield* ask(question);
	}
	return validateName(name);
}

/** Parses a subject such as '/C=US/CN=shop'. */
function* parseSubject(sys: Sys, text: string): Process<Name> {
	if (!text.startsWith('/'))
		throw new OpensslError(
			'req: subject name is expected to be in the format /type0=value0/type1=value1/type2=... where characters may be ' +
				`escaped by \\. This name is not in that format: '${text}'`
		);
	const name: Name[number][] = [];
	for (const piece of text
		.slice(1)
		.split(/(?<!\\)\//)
		.filter(Boolean)) {
		const [part = '', value] = piece.replace(/\\(.)/g, '$1').split(/=(.*)/s);
		if (value === undefined)
			throw new OpensslError(`req: Missing '=' after RDN type string '${part}' in subject name string`);
		const known = nameAttribute(part, value);
		if (known.length === 0) yield* sys.stderr.write(`req warning: Skipping unknown subject name attribute "${part}"\n`);
		else if (value === '')
			yield* sys.stderr.write(`req warning: No value provided for subject name attribute "${part}", skipped\n`);
		else name.push(...known);
	}
	return name;
}

/**
 * Returns a name with one attribute, given as 'CN' or 'commonName'. The result is empty if the attribute is unknown.
 */
function nameAttribute(given: string, value: string): Name {
	const part = QUESTIONS.find(([, long]) => long === given)?.[0] ?? given;
	return [...NAME_PARTS.values()].includes(part) ? [[part, value]] : [];
}

function validateName(name: Name): Name {
	const isWrong = ([part, { length }]: Name[number]): boolean =>
		part === 'C' ? length !== 2 : part === 'CN' && length > 64;
	const wrong = name.find(isWrong);
	if (wrong) throw new OpensslError(`req: Error adding subject name attribute "/${wrong.join('=')}"`);
	return name;
}
