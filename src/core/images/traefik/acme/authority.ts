import { bytesToBase64 } from '../../../formats/base64.ts';
import { ALT_NAME, OID, type PublicKey } from '../../../formats/tls/certificate.ts';
import { encode, pemOf, TAG } from '../../../formats/tls/der.ts';
import { commonNameOf, PUBLIC_ISSUER } from '../../../formats/tls/tls.ts';
import { encodeCertificate } from '../../../formats/tls/write-certificate.ts';
import { randomBytes } from '../../../formats/tls/write-key.ts';
import type { Net } from '../../../sim/net/net.ts';
import type { Process } from '../../../sim/process.ts';
import type { Rng } from '../../../sim/rng.ts';
import { mayBePublic } from '../../../sim/net/uplink.ts';
import { bytesOf } from '../../../sim/utf8.ts';
import { RateLimit } from './rate-limit.ts';
import { Problem, Validator, type Challenge } from './validation.ts';

export const PRODUCTION = 'https://acme-v02.api.letsencrypt.org/directory';
const STAGING = 'https://acme-staging-v02.api.letsencrypt.org/directory';
const VALIDATOR = { name: 'letsencrypt', address: '192.0.2.80' };
const HOUR_MS = 3_600_000;
const VALIDITY_MS = 90 * 24 * HOUR_MS;
const NAMES_MAX = 100;

const authorities = new WeakMap<Net, Authority[]>();

/**
 * Returns the certificate authority for an ACME directory URL. Authorities are shared by the whole simulation, so their
 * rate limits outlive containers.
 * @param net the network that connects the machines
 */
export function authorityAt(net: Net, directory: string): Authority | undefined {
	if (!authorities.has(net)) {
		net.attach(VALIDATOR.name, VALIDATOR.address, { isOutside: true });
		authorities.set(net, [new Authority(net, PRODUCTION), new Authority(net, STAGING)]);
	}
	return authorities.get(net)!.find((authority) => authority.directory === directory);
}

/**
 * Simulates Let's Encrypt's production or staging server. Staging has higher rate limits, but issues untrusted
 * certificates.
 */
export class Authority {
	readonly host: string;
	private readonly rng: Rng;
	private readonly duplicates: RateLimit;
	private readonly failures: RateLimit;

	constructor(
		private readonly net: Net,
		readonly directory: string
	) {
		const isStaging = directory === STAGING;
		this.host = directory.split('/')[2]!;
		this.rng = net.sim.rng.fork(directory);
		this.duplicates = new RateLimit(isStaging ? 30_000 : 5, 168, 'new-certificates-per-exact-set-of-identifiers');
		this.failures = new RateLimit(isStaging ? 200 : 5, 1, 'authorization-failures-per-identifier-per-account');
	}

	/**
	 * Registers an account and returns its URL.
	 * @throws Problem if the email address is invalid
	 */
	register(email: string): string {
		if (email !== '' && !/^[^@\s]+@[^@\s]+$/.test(email))
			throw new Problem(400, 'invalidContact', 'Error validating contact(s) :: unable to parse email address');
		const fault = email && domainError(email.split('@')[1]!);
		if (fault)
			throw new Problem(
				400,
				'invalidContact',
				`Error validating contact(s) :: contact email has invalid domain: ${fault}`
			);
		return `https://${this.host}/acme/acct/${1e9 + this.rng.int(1e9)}`;
	}

	/**
	 * Creates a certificate order, and returns one challenge per name.
	 * @throws Problem if a name is invalid or a rate limit is exceeded
	 */
	order(account: string, names: readonly string[], type: Challenge['type']): Challenge[] {
		const { duplicates, failures } = this;
		const { wallMs } = this.net.sim;
		if (names.length === 0) throw new Problem(400, 'malformed', 'NewOrder request did not specify any identifiers');
		if (names.length > NAMES_MAX)
			throw new Problem(400, 'malformed', `Order cannot contain more than ${NAMES_MAX} identifiers`);
		for (const name of names) {
			const fault = domainError(name.replace(/^\*\./, ''));
			if (fault)
				throw new Problem(
					400,
					'rejectedIdentifier',
					`Invalid identifiers requested :: Cannot issue for "${name}": ${fault}`
				);
			failures.check(`${account} ${name}`, wallMs, `failed authorizations (${failures.count}) for "${name}"`);
		}
		duplicates.check(
			setOf(names),
			wallMs,
			`certificates (${duplicates.count}) already issued for this exact set of identifiers`
		);
		return names.map((name) => {
			const token = this.token();
			return { type, name, token, proof: `${token}.${this.token()}` };
		});
	}

	*validate(account: string, challenge: Challenge): Process<Problem | undefined> {
		try {
			yield* new Validator(this.net, VALIDATOR.name).check(challenge);
			return undefined;
		} catch (error) {
			if (!(error instanceof Problem)) throw error;
			this.failures.spend(`${account} ${challenge.name}`, this.net.sim.wallMs);
			return error;
		}
	}

	/** Issues a certificate in PEM format. It's backdated by one hour to allow for clock skew. */
	issue(names: readonly string[], publicKey: PublicKey): string {
		const { wallMs } = this.net.sim;
		this.duplicates.spend(setOf(names), wallMs);
		const issuer = (this.directory === STAGING ? '(STAGING) ' : '') + commonNameOf({ subject: PUBLIC_ISSUER });
		const altNames = encode(TAG.sequence, ...[...names].sort().map((name) => encode(ALT_NAME.DNS, bytesOf(name))));
		const fields = {
			subject: [['CN', names[0]!]],
			issuer: [
				['O', 'Swarmlab'],
				['CN', issuer]
			],
			serial: [5, ...randomBytes(this.rng, 17)],
			from: wallMs - HOUR_MS,
			until: wallMs - HOUR_MS + VALIDITY_MS - 1000,
			publicKey,
			extensions: [{ oid: OID.subjectAltName, isCritical: false, value: altNames }]
		} as const;
		// The signing key must not change, because formats/tls/tls.ts recognises the issuer by this key's ID.
		const signer = { algorithm: OID.ec, bits: bytesOf(issuer) };
		return pemOf('CERTIFICATE', encodeCertificate(this.rng, fields, signer, 'sha384'));
	}

	private token(): string {
		return bytesToBase64(randomBytes(this.rng, 32)).replaceAll('+', '-').replaceAll('/', '_').replace('=', '');
	}
}

const setOf = (names: readonly string[]): string => [...names].sort().join();

function domainError(name: string): string | undefined {
	if (/[^a-z\d.-]/i.test(name)) return 'Domain name contains an invalid character';
	if (name.length > 253) return 'Domain name is longer than 253 bytes';
	if (!name.includes('.')) return 'Domain name needs at least one dot';
	return mayBePublic(name) ? undefined : 'Domain name does not end with a valid public suffix (TLD)';
}
