import { isKeyOf, readCertificate, readPrivateKey } from '../../formats/tls/certificate.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import { commonNameOf, matchingName, type Certificate } from '../../formats/tls/tls.ts';
import { attempt, TraefikError, type DynamicConfiguration, type KeyPair } from './configuration.ts';
import type { Instance } from './instance.ts';
import { readFile } from './static-configuration.ts';

const YEAR_MS = 365 * 86_400_000;

/** Traefik's TLS certificate store. */
export class Certificates {
	private readonly configured: Certificate[];
	private readonly defaultCertificate: Certificate;

	constructor(
		configurations: readonly DynamicConfiguration[],
		private readonly traefik: Instance
	) {
		const all = configurations.flatMap(({ tls }) => tls ?? []);
		this.configured = all.flatMap(({ certificates = [] }) => certificates.flatMap((pair) => this.load(pair) ?? []));
		const chosen = all.find(({ stores }) => stores?.default?.defaultCertificate)?.stores!.default!.defaultCertificate;
		this.defaultCertificate = (chosen && this.load(chosen)) ?? this.generate();
	}

	/**
	 * Selects the certificate for an SNI name, falling back to the default. Unlike Go's TLS clients, Traefik also matches
	 * the common name.
	 */
	choose(serverName: string): Certificate {
		const namesOf = (certificate: Certificate): Certificate => ({
			...certificate,
			names: [commonNameOf(certificate), ...certificate.names]
		});
		const matching = this.configured.filter((certificate) => matchingName(namesOf(certificate), serverName));
		return (
			matching.find((certificate) => namesOf(certificate).names.includes(serverName)) ??
			matching[0] ??
			this.defaultCertificate
		);
	}

	has(name: string): boolean {
		return this.choose(name) !== this.defaultCertificate;
	}

	private load({ certFile = '', keyFile = '' }: KeyPair): Certificate | undefined {
		// Like Traefik, treat a value that isn't a readable file as inline PEM content.
		const textOf = (name: string): string => {
			const text = attempt(() => readFile(this.traefik.sys, name));
			return text instanceof TraefikError ? name : text;
		};
		const certificate = readCertificate(textOf(certFile));
		const key = readPrivateKey(textOf(keyFile));
		if (certificate && typeof key === 'object' && isKeyOf(key, certificate)) return certificate;
		const problem =
			certificate && key
				? 'private key does not match public key'
				: `failed to find any PEM data in ${certificate ? 'key' : 'certificate'} input`;
		this.traefik.log.add('error', `Unable to parse certificate ${certFile.slice(0, 50)}`, {
			error: `unable to generate TLS certificate: tls: ${problem}`
		});
		return undefined;
	}

	private generate(): Certificate {
		const { hostname, machine } = this.traefik.sys;
		const hex = sha256Hex(hostname);
		const subject = 'CN=TRAEFIK DEFAULT CERT';
		const from = machine.sim.wallMs - 1000;
		return {
			subject,
			issuer: subject,
			names: [`${hex.slice(0, 32)}.${hex.slice(32)}.traefik.default`],
			from,
			until: from + YEAR_MS
		};
	}
}
