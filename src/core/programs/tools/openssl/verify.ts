import { parseCertificate, readCertificates, type Name } from '../../../formats/tls/certificate.ts';
import { pemOf } from '../../../formats/tls/der.ts';
import { NetError } from '../../../sim/net/connection.ts';
import type { Process } from '../../../sim/process.ts';
import type { Sys } from '../../../sim/sys.ts';
import { verifyChain, startTls, type Certificate } from '../../../formats/tls/tls.ts';
import { CONNECT_ERRORS, openConnection } from '../../http/http-get.ts';
import { resolve, RESOLVER_ERRORS } from '../../network/resolve.ts';
import { authoritiesIn, SYSTEM_BUNDLE, VERIFY_ERRORS } from '../../http/trust.ts';
import type { Options } from '../../../formats/getopt.ts';
import { encodeCertificate } from '../../../formats/tls/write-certificate.ts';
import { load, notSimulated, OpensslError, type Command } from './command.ts';
import { settingOf } from './config.ts';
import { extensionsFrom } from './extensions.ts';
import { newKey } from './keys.ts';
import { nameText } from './text.ts';
import { firstCertificate } from './x509.ts';

/** `openssl verify` checks certificate files against the trusted CAs. */
export const verify: Command = {
	options: 'CAfile: untrusted: verbose',
	unsimulated: 'CApath purpose verify_hostname show_chain partial_chain trusted crl_check attime',
	*run(sys, options) {
		const authorities = yield* trusted(sys, options);
		const chain = options.has('untrusted') ? yield* authoritiesIn(sys, options.value('untrusted')!) : [];
		let code = 0;
		for (const path of options.operands.length > 0 ? options.operands : [undefined]) {
			const certificate = parseCertificate(yield* load(sys, path, 'certificate file', firstCertificate));
			const distrust = verifyChain({ ...certificate, chain }, sys.machine.sim.wallMs, authorities);
			if (!distrust) {
				yield* sys.stdout.write(`${path ?? 'stdin'}: OK\n`);
				continue;
			}
			const { code: number, text } = VERIFY_ERRORS[distrust];
			const subject = nameText(nameIn(certificate.subject));
			yield* sys.stderr.write(
				`${subject}\nerror ${number} at 0 depth lookup: ${text}\nerror ${path ?? 'stdin'}: verification failed\n`
			);
			code = 2;
		}
		return code;
	}
};

/** `openssl s_client`. Only the TLS handshake is simulated. */
export const client: Command = {
	options: 'connect: servername: showcerts CAfile: tls1_3',
	unsimulated:
		'quiet brief starttls cert key tls1 tls1_1 tls1_2 alpn cipher status verify_hostname verify_return_error crlf ign_eof noservername',
	*run(sys, options) {
		const [host = '', port = '4433'] = (options.value('connect') ?? options.operands[0] ?? 'localhost').split(':');
		const authorities = yield* trusted(sys, options);
		const to = yield* resolve(sys, host);
		if (typeof to === 'string') throw new OpensslError(`BIO_lookup_ex: ${RESOLVER_ERRORS[to]}\nconnect:errno=0`);
		let certificate: Certificate | undefined;
		try {
			const connection = yield* openConnection(sys, { port: Number(port) }, to, 130_000);
			yield* sys.stdout.write('CONNECTED(00000003)\n');
			certificate = (yield* startTls(connection, options.value('servername') ?? host, ['http/1.1']))?.certificate;
			connection.close();
		} catch (error) {
			if (!(error instanceof NetError)) throw error;
			throw new OpensslError(
				`BIO_connect:${CONNECT_ERRORS[error.kind]}\nconnect:errno=${error.kind === 'refused' ? 111 : 110}`
			);
		}
		if (!certificate) throw new OpensslError('error:0A00010B:SSL routines:ssl3_get_record:wrong version number');
		const distrust = verifyChain(certificate, sys.machine.sim.wallMs, authorities);
		const { code, text } = distrust ? VERIFY_ERRORS[distrust] : { code: 0, text: 'ok' };
		const [subject, issuer] = [certificate.subject, certificate.issuer].map((name) => nameText(nameIn(name)));
		const pem = certificate.pem ?? synthesizePem(sys, certificate);
		const chain = [{ ...certificate, pem }, ...(certificate.chain ?? [])].map(
			(each, i) =>
				` ${i} s:${nameText(nameIn(each.subject))}\n   i:${nameText(nameIn(each.issuer))}\n${options.has('showcerts') ? each.pem : ''}`
		);
		yield* sys.stderr.write(
			`depth=0 ${subject}\n${distrust ? `verify error:num=${code}:${text}\n` : ''}verify return:1\n`
		);
		yield* sys.stdout.write(
			`---\nCertificate chain\n${chain.join('')}---\nServer certificate\n${options.has('showcerts') ? '' : pem}subject=${subject}\nissuer=${issuer}\n` +
				`---\nNew, TLSv1.3, Cipher is TLS_AES_256_GCM_SHA384\nVerify return code: ${code} (${text})\n---\n`
		);
		if (sys.terminal(0) || (sys.stdin.poll() ?? '').trim().length > 4)
			throw notSimulated('talking to the server after the handshake');
		yield* sys.stderr.write('DONE\n');
		return 0;
	}
};

function* trusted(sys: Sys, options: Options): Process<Certificate[]> {
	const path = options.value('CAfile');
	const own = path === undefined ? [] : yield* load(sys, path, 'trusted certificates', readCertificates);
	return [...own, ...(yield* authoritiesIn(sys, SYSTEM_BUNDLE))];
}

function nameIn(joined: string): Name {
	return joined.split('; ').flatMap((pair): Name => (pair.includes('=') ? [settingOf(pair)] : []));
}

/** Generates a PEM file for a simulated server certificate that has only metadata. */
function synthesizePem(sys: Sys, { subject, issuer, names, from, until }: Certificate): string {
	const { publicKey } = newKey(sys, 'rsa', []);
	const settings =
		names.length === 0 ? [] : [['subjectAltName', names.map((name) => `DNS:${name}`).join(',')] as const];
	const extensions = extensionsFrom(
		settings,
		new Map(),
		{ subject: publicKey, issuer: publicKey },
		'Error in the certificate'
	);
	const fields = { subject: nameIn(subject), issuer: nameIn(issuer), from, until, publicKey, extensions, serial: [1] };
	return pemOf('CERTIFICATE', encodeCertificate(sys.machine.rng, fields, publicKey, 'sha256'));
}
