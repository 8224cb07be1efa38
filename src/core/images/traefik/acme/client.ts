import { base64 } from '../../../formats/base64.ts';
import type { PrivateKey } from '../../../formats/tls/certificate.ts';
import { pemOf } from '../../../formats/tls/der.ts';
import { CURVES, newEcKey, newRsaKey } from '../../../formats/tls/write-key.ts';
import { sleep, type Process } from '../../../sim/process.ts';
import type { Rng } from '../../../sim/rng.ts';
import { connectTo } from '../../common/proxy/forward.ts';
import { resolveHost, DOCKER_DNS } from '../../common/proxy/dns.ts';
import { TraefikError, type AcmeSettings } from '../configuration.ts';
import type { Instance } from '../instance.ts';
import type { Authority } from './authority.ts';
import { Problem, type Challenge } from './validation.ts';

const CONNECT_MS = 30_000;
/** The simulated delay of an ACME order, applied once before validation and once before the certificate is issued. */
const ORDER_MS = 2500;

/** Traefik's ACME client. Its methods throw TraefikError, with the messages of the lego library that Traefik uses. */
export class AcmeClient {
	constructor(
		private readonly traefik: Instance,
		private readonly settings: AcmeSettings,
		readonly authority: Authority
	) {}

	/** Checks that the container can reach the certificate authority over the internet. */
	*checkReachable(): Process<void> {
		const { sys } = this.traefik;
		const { directory, host } = this.authority;
		const failed = (why: string): TraefikError =>
			new TraefikError(`get directory at '${directory}': Get "${directory}": dial tcp${why}`);
		const [address] = yield* resolveHost(sys, host);
		if (address === undefined) throw failed(`: lookup ${host} on ${DOCKER_DNS}:53: server misbehaving`);
		const connection = yield* connectTo(sys, { address, port: 443, connectMs: CONNECT_MS, isCheck: true });
		if (typeof connection === 'string')
			throw failed(` ${address}:443: ${connection === 'refused' ? 'connect: connection refused' : 'i/o timeout'}`);
		connection.close();
	}

	register(): string {
		return this.post('new-acct', () => this.authority.register(this.settings.email ?? ''));
	}

	/**
	 * Orders a certificate and solves its challenges. Returns the certificate and key as base64-encoded PEM, the format
	 * of acme.json.
	 */
	*obtain(
		account: string,
		names: readonly string[],
		type: Challenge['type']
	): Process<{ certificate: string; key: string }> {
		yield* sleep(ORDER_MS);
		let problems = '';
		for (const challenge of this.post('new-order', () => this.authority.order(account, names, type))) {
			const problem = yield* this.solve(account, challenge);
			if (problem) problems += `[${challenge.name}] ${problem}\n`;
		}
		if (problems) throw new TraefikError(`error: one or more domains had a problem:\n${problems}`);
		yield* sleep(ORDER_MS);
		const { publicKey, bytes } = newKey(this.traefik.sys.machine.rng, keyTypeOf(this.settings));
		const key = pemOf(`${publicKey.curve ? 'EC' : 'RSA'} PRIVATE KEY`, bytes);
		return { certificate: base64(this.authority.issue(names, publicKey)), key: base64(key) };
	}

	/** Completes one challenge. Returns an error message, or undefined on success. */
	private *solve(account: string, challenge: Challenge): Process<string | undefined> {
		if (challenge.name.startsWith('*')) return `[${challenge.name}] acme: could not determine solvers`;
		const { open } = this.traefik.challenges;
		open.add(challenge);
		yield* sleep((this.settings.tlsChallenge ?? this.settings.httpChallenge)?.delay ?? 0);
		const problem = yield* this.authority.validate(account, challenge);
		open.delete(challenge);
		return problem && `invalid authorization: acme: error: ${problem.status} :: ${problem.message}`;
	}

	private post<Result>(path: string, send: () => Result): Result {
		try {
			return send();
		} catch (error) {
			if (!(error instanceof Problem)) throw error;
			throw new TraefikError(
				`acme: error: ${error.status} :: POST :: https://${this.authority.host}/acme/${path} :: ${error.message}`
			);
		}
	}
}

/** Returns the key type as written in acme.json, such as 'P256' or '4096'. */
export function keyTypeOf({ keyType = '' }: AcmeSettings): string {
	return /^(EC(256|384)|RSA(2048|8192))$/.test(keyType) ? keyType.replace('EC', 'P').replace('RSA', '') : '4096';
}

export function newKey(rng: Rng, type: string): PrivateKey {
	const curve = CURVES.find(({ nist }) => nist.replace('-', '') === type);
	return curve ? newEcKey(rng, curve) : newRsaKey(rng, Number(type));
}
