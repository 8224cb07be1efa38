import { isIpAddress } from '../../sim/net/ip-address.ts';
import type { Connection } from '../../sim/net/connection.ts';
import type { Process } from '../../sim/process.ts';

/** The simulated TLS handshake is one line of text in each direction. The data that follows isn't encrypted. */
const CLIENT_HELLO = /^\x16ClientHello (\S+) (\S+)$/;
const SERVER_HELLO = /^\x16ServerHello (.+)$/;

/** The certificate authority of the simulated internet. All clients trust it. */
export const PUBLIC_ISSUER = 'O=Swarmlab; CN=Simulated Internet';
/** The ID of the key that the public certificate authority uses to sign Traefik's certificates. */
const PUBLIC_KEY_ID = 'fbfcd61cf1807f6a';

/**
 * A certificate as presented in a simulated TLS handshake. Certificates parsed from a file also have the optional
 * fields.
 */
export interface Certificate {
	/** The distinguished name, such as 'O=Example; CN=shop.example'. */
	subject: string;
	issuer: string;
	/** The DNS subject alternative names, such as '*.docker.com'. */
	names: readonly string[];
	/** The start of the validity period, in Unix milliseconds. */
	from: number;
	until: number;
	/** The IP subject alternative names. */
	addresses?: readonly string[];
	isAuthority?: boolean;
	keyAlgorithm?: string;
	keyId?: string;
	/** The ID of the signing key. Undefined for real certificates, which are matched to their issuer by name only. */
	signerKeyId?: string;
	pem?: string;
	/** The issuer certificates that the server sends with this certificate. */
	chain?: readonly Certificate[];
}

/** A reason why certificate verification fails, other than a hostname mismatch. */
export type ChainError = 'self-signed' | 'self-signed in chain' | 'unknown issuer' | 'expired' | 'not yet valid';

export interface TlsSession {
	/** The negotiated application protocol, such as 'http/1.1'. */
	protocol: string;
	certificate: Certificate;
}

/** Performs the client side of the handshake. Returns undefined if the server doesn't speak TLS. */
export function* startTls(
	connection: Connection,
	host: string,
	protocols: readonly string[]
): Process<TlsSession | undefined> {
	yield* connection.write(`\x16ClientHello ${host} ${protocols.join(',')}\r\n\r\n`);
	const line = yield* readHello(connection);
	const match = SERVER_HELLO.exec(line);
	return match ? (JSON.parse(match[1]!) as TlsSession) : undefined;
}

/**
 * Performs the server side of the handshake. Returns the negotiated protocol, or undefined if the client doesn't speak
 * TLS.
 */
export function* acceptTls(
	connection: Connection,
	known: readonly string[],
	certificateOf: (host: string, protocol: string) => Certificate
): Process<string | undefined> {
	const match = CLIENT_HELLO.exec(yield* readHello(connection));
	if (!match) return undefined;
	const offered = match[2]!.split(',');
	const protocol = known.find((name) => offered.includes(name)) ?? known.at(-1)!;
	const session: TlsSession = { protocol, certificate: certificateOf(match[1]!, protocol) };
	yield* connection.write(`\x16ServerHello ${JSON.stringify(session)}\r\n\r\n`);
	return protocol;
}

/**
 * Verifies a server certificate's chain, validity period and hostname.
 * @param authorities trusted CA certificates, in addition to the public CA
 */
export function verifyCertificate(
	certificate: Certificate,
	host: string,
	nowMs: number,
	authorities: readonly Certificate[] = []
): ChainError | 'wrong name' | 'trusted' {
	return verifyChain(certificate, nowMs, authorities) ?? (matchingName(certificate, host) ? 'trusted' : 'wrong name');
}

/**
 * Checks that the certificate chains to a trusted CA and is currently valid. Returns the reason for failure, or
 * undefined on success.
 */
export function verifyChain(
	certificate: Certificate,
	nowMs: number,
	authorities: readonly Certificate[]
): ChainError | undefined {
	const path = [certificate];
	for (let last = certificate; !isPublic(last) && !authorities.some(({ pem }) => pem === last.pem);) {
		if (hasSigned(last, last)) return last === certificate ? 'self-signed' : 'self-signed in chain';
		const issuer = [...authorities, ...(certificate.chain ?? [])].find(
			(other) => other.isAuthority && hasSigned(other, last) && !path.includes(other)
		);
		if (!issuer) return 'unknown issuer';
		path.push((last = issuer));
	}
	if (path.some(({ from }) => nowMs < from)) return 'not yet valid';
	return path.some(({ until }) => nowMs > until) ? 'expired' : undefined;
}

/**
 * Returns the name in the certificate that matches `host`, if any. The common name is only checked if there are no
 * alternative names.
 */
export function matchingName(certificate: Certificate, host: string): string | undefined {
	const { names, addresses = [] } = certificate;
	if (names.length + addresses.length === 0) return [commonNameOf(certificate)].find((name) => covers(name, host));
	return isIpAddress(host) ? addresses.find((address) => address === host) : names.find((name) => covers(name, host));
}

export function commonNameOf({ subject }: Pick<Certificate, 'subject'>): string {
	return /(?:^|; )CN=([^;]*)/.exec(subject)?.[1] ?? '';
}

/**
 * Returns the verification error that Go would report for the certificate, or undefined if it is valid. Source:
 * crypto/x509/verify.go.
 */
export function goCertificateError(
	certificate: Certificate,
	host: string,
	nowMs: number,
	authorities: readonly Certificate[] = []
): string | undefined {
	const { names, addresses = [], from, until } = certificate;
	const time = (ms: number): string => `${new Date(ms).toISOString().slice(0, 19)}Z`;
	if (nowMs < from || nowMs > until) {
		const limit = nowMs < from ? `before ${time(from)}` : `after ${time(until)}`;
		return `x509: certificate has expired or is not yet valid: current time ${time(nowMs)} is ${limit}`;
	}
	const valid = isIpAddress(host) ? addresses : names;
	if (valid.some((name) => covers(name, host)))
		return verifyChain(certificate, nowMs, authorities) && 'x509: certificate signed by unknown authority';
	if (valid.length > 0) return `x509: certificate is valid for ${valid.join(', ')}, not ${host}`;
	if (isIpAddress(host)) return `x509: cannot validate certificate for ${host} because it doesn't contain any IP SANs`;
	if (matchingName(certificate, host)) return 'x509: certificate relies on legacy Common Name field, use SANs instead';
	return `x509: certificate is not valid for any names, but wanted to match ${host}`;
}

function isPublic({ issuer, pem, signerKeyId }: Certificate): boolean {
	return issuer === PUBLIC_ISSUER && (pem === undefined || signerKeyId === PUBLIC_KEY_ID);
}

function hasSigned(issuer: Certificate, signed: Certificate): boolean {
	return issuer.subject === signed.issuer && (signed.signerKeyId === undefined || signed.signerKeyId === issuer.keyId);
}

/** Returns true if a certificate name matches `host`. A leading `*` matches exactly one DNS label. */
function covers(name: string, host: string): boolean {
	return [host, host.replace(/^[^.]+\./, '*.')].some((form) => form.toLowerCase() === name.toLowerCase());
}

function* readHello(connection: Connection): Process<string> {
	const text = (yield* connection.read()) ?? '';
	return text.replace(/\r\n\r\n$/, '');
}
