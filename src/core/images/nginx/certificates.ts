import { isKeyOf, readCertificate, readPrivateKey } from '../../formats/tls/certificate.ts';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Certificate } from '../../formats/tls/tls.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import type { Settings } from './settings.ts';
import { ConfigError } from './syntax.ts';

/**
 * Loads a server block's TLS certificate, if one is configured. The error messages match nginx with OpenSSL 3.0.
 * @throws ConfigError
 */
export function loadCertificate(sys: ContainerSys, settings: Settings, directory: string): Certificate | undefined {
	const [certificateName, keyName] = [settings.value('ssl_certificate'), settings.value('ssl_certificate_key')];
	if (certificateName === undefined) return undefined;
	if (keyName === undefined)
		throw new ConfigError(`no "ssl_certificate_key" is defined for certificate "${certificateName}"`);
	const [certificatePath, keyPath] = [absolutePath(directory, certificateName), absolutePath(directory, keyName)];
	const certificate = readCertificate(readPem(sys, 'certificate', certificatePath));
	if (!certificate) {
		throw new ConfigError(
			`cannot load certificate "${certificatePath}": PEM_read_bio_X509_AUX() failed (SSL: error:0480006C:PEM routines::no start line:Expecting: TRUSTED CERTIFICATE)`
		);
	}
	const key = readPrivateKey(readPem(sys, 'certificate key', keyPath));
	if (key === 'encrypted')
		throw new ConfigError(`swarmlab does not simulate keys with a pass phrase, such as "${keyPath}"`);
	if (!key) {
		throw new ConfigError(
			`cannot load certificate key "${keyPath}": PEM_read_bio_PrivateKey() failed (SSL: error:1E08010C:DECODER routines::unsupported:No supported data to decode. Input type: PEM)`
		);
	}
	if (!isKeyOf(key, certificate)) {
		throw new ConfigError(
			`SSL_CTX_use_PrivateKey("${keyPath}") failed (SSL: error:05800074:x509 certificate routines::key values mismatch)`
		);
	}
	return certificate;
}

function readPem(sys: ContainerSys, what: string, path: string): string {
	try {
		return sys.machine.files.read(path);
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		if (error.code === 'EISDIR') return '';
		const [code, last] =
			error.code === 'EACCES'
				? ['8000000D', '10080002:BIO routines::system lib']
				: ['80000002', '10000080:BIO routines::no such file'];
		throw new ConfigError(
			`cannot load ${what} "${path}": BIO_new_file() failed (SSL: error:${code}:system library::${error.text}:calling fopen(${path}, r) error:${last})`
		);
	}
}
