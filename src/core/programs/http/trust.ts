import { SHORT_MONTHS } from '../../formats/calendar.ts';
import { readCertificates } from '../../formats/tls/certificate.ts';
import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import type { Certificate, ChainError } from '../../formats/tls/tls.ts';
import { openInput } from '../common/input.ts';

/** The system CA bundle. It only holds CAs added by the user, because the simulated internet's CA is always trusted. */
export const SYSTEM_BUNDLE = '/etc/ssl/certs/ca-certificates.crt';

/** Returns the CA certificates in a file, or an empty list if it can't be read. */
export function* authoritiesIn(sys: Sys, path: string): Process<Certificate[]> {
	try {
		return readCertificates(yield* readAll(openInput(sys, path)));
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		return [];
	}
}

/** OpenSSL's error code, message and TLS alert for each kind of verification failure. */
export const VERIFY_ERRORS: Readonly<Record<ChainError, { code: number; text: string; alert: string }>> = {
	'not yet valid': { code: 9, text: 'certificate is not yet valid', alert: 'bad certificate (554)' },
	expired: { code: 10, text: 'certificate has expired', alert: 'certificate expired (557)' },
	'self-signed': { code: 18, text: 'self-signed certificate', alert: 'unknown CA (560)' },
	'self-signed in chain': { code: 19, text: 'self-signed certificate in certificate chain', alert: 'unknown CA (560)' },
	'unknown issuer': { code: 20, text: 'unable to get local issuer certificate', alert: 'unknown CA (560)' }
};

/** Formats a time like OpenSSL, for example 'Dec 13 19:18:23 2026 GMT'. */
export function opensslDate(ms: number): string {
	const at = new Date(ms);
	const time = at.toISOString().slice(11, 19);
	return `${SHORT_MONTHS[at.getUTCMonth()]} ${String(at.getUTCDate()).padStart(2)} ${time} ${at.getUTCFullYear()} GMT`;
}
