import { isIpAddress } from '../../sim/net/ip-address.ts';
import type { Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import { commonNameOf, verifyChain, matchingName, startTls, type Certificate } from '../../formats/tls/tls.ts';
import { CurlError, type CurlOptions } from './curl-options.ts';
import { authoritiesIn, opensslDate, SYSTEM_BUNDLE, VERIFY_ERRORS } from './trust.ts';
import type { Url } from './url.ts';

/** Prints a line of `curl -v` output. The marks `{` and `}` denote binary data received and sent. */
type VerboseLog = (mark: '*' | '{' | '}', text: string) => Process<void>;

const WRONG_VERSION = 'OpenSSL/3.0.16: error:0A00010B:SSL routines::wrong version number';

const MORE_DETAILS = `
More details here: https://curl.se/docs/sslcerts.html

curl failed to verify the legitimacy of the server and therefore could not
establish a secure connection to it. To learn more about this situation and
how to fix it, please visit the web page mentioned above.`;

/** The TLS 1.3 handshake messages, with their sizes in bytes. Source: curl 7.88.1 with -v. */
const HANDSHAKE: readonly (readonly ['IN' | 'OUT', string, number])[] = [
	['IN', 'TLS handshake, Server hello (2)', 122],
	['IN', 'TLS handshake, Encrypted Extensions (8)', 15],
	['IN', 'TLS handshake, Certificate (11)', 2577],
	['IN', 'TLS handshake, CERT verify (15)', 264],
	['IN', 'TLS handshake, Finished (20)', 52],
	['OUT', 'TLS change cipher, Change cipher spec (1)', 1],
	['OUT', 'TLS handshake, Finished (20)', 52]
];

/** Performs the TLS handshake and logs it like `curl -v`. Returns true if HTTP/2 was negotiated. */
export function* tlsHandshake(
	sys: Sys,
	options: CurlOptions,
	connection: Connection,
	url: Url,
	log: VerboseLog,
	showsBytes: boolean
): Process<boolean> {
	const bytes = function* (way: 'IN' | 'OUT', count: number): Process<void> {
		if (showsBytes) yield* log(way === 'IN' ? '{' : '}', `[${count} bytes data]`);
	};
	const fail = function* (code: number, text: string): Process<never> {
		connection.close();
		yield* log('*', text);
		throw new CurlError(code, code === 60 ? text + MORE_DETAILS : text);
	};
	const isChecked = !options.has('insecure');
	const protocols = options.has('http1.1') || options.has('http1.0') ? ['http/1.1'] : ['h2', 'http/1.1'];
	const file =
		options.value('cacert') ?? sys.env.get('CURL_CA_BUNDLE') ?? sys.env.get('SSL_CERT_FILE') ?? SYSTEM_BUNDLE;
	const authorities = yield* authoritiesIn(sys, file);
	if (isChecked && file !== SYSTEM_BUNDLE && authorities.length === 0)
		yield* fail(77, `error setting certificate file: ${file}`);
	yield* log('*', `ALPN: offers ${protocols.join(',')}`);
	yield* bytes('OUT', 5);
	yield* log('*', 'TLSv1.3 (OUT), TLS handshake, Client hello (1):');
	yield* bytes('OUT', 512);
	for (const line of isChecked ? [` CAfile: ${file}`, ' CApath: /etc/ssl/certs'] : []) yield* log('*', line);
	const session = yield* startTls(connection, url.host, protocols);
	yield* bytes('IN', 5);
	if (!session) return yield* fail(35, WRONG_VERSION);
	const { certificate } = session;
	const distrust = verifyChain(certificate, sys.machine.sim.wallMs, authorities);
	const problem = distrust && VERIFY_ERRORS[distrust];
	for (const [way, what, count] of HANDSHAKE) {
		yield* log('*', `TLSv1.3 (${way}), ${what}:`);
		yield* bytes(way, count);
		if (!isChecked || !problem || !what.includes('Certificate')) continue;
		yield* log('*', `TLSv1.3 (OUT), TLS alert, ${problem.alert}:`);
		yield* bytes('OUT', 2);
		yield* fail(60, `SSL certificate problem: ${problem.text}`);
	}
	yield* log('*', 'SSL connection using TLSv1.3 / TLS_AES_256_GCM_SHA384');
	yield* log('*', `ALPN: server accepted ${session.protocol}`);
	yield* log('*', 'Server certificate:');
	yield* log('*', ` subject: ${certificate.subject}`);
	yield* log('*', ` start date: ${opensslDate(certificate.from)}`);
	yield* log('*', ` expire date: ${opensslDate(certificate.until)}`);
	if (isChecked) {
		const { line, error } = checkName(certificate, url.host);
		if (line !== undefined) yield* log('*', line);
		if (error !== undefined) yield* fail(60, `SSL: ${error} target host name '${url.host}'`);
	}
	yield* log('*', ` issuer: ${certificate.issuer}`);
	yield* log(
		'*',
		` SSL certificate verify ${problem ? `result: ${problem.text} (${problem.code}), continuing anyway` : 'ok'}.`
	);
	const isHttp2 = session.protocol === 'h2';
	yield* log('*', isHttp2 ? 'using HTTP/2' : 'using HTTP/1.1');
	return isHttp2;
}

function checkName(certificate: Certificate, host: string): { line?: string; error?: string } {
	const name = matchingName(certificate, host);
	if (certificate.names.length + (certificate.addresses?.length ?? 0) === 0) {
		if (name !== undefined) return { line: ` common name: ${name} (matched)` };
		return { error: `certificate subject name '${commonNameOf(certificate)}' does not match` };
	}
	if (name !== undefined)
		return {
			line: ` subjectAltName: host "${host}" matched cert's ${isIpAddress(host) ? 'IP address!' : `"${name}"`}`
		};
	return { line: ` subjectAltName does not match ${host}`, error: 'no alternative certificate subject name matches' };
}
