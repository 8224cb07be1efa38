import { bytesToBase64, fromBase64 } from '../../../formats/base64.ts';
import { readCertificate } from '../../../formats/tls/certificate.ts';
import { sleep, type Process } from '../../../sim/process.ts';
import { ContainerNet } from '../../../engine/runtime/container-net.ts';
import { attempt, TraefikError, type AcmeSettings, type DynamicConfiguration } from '../configuration.ts';
import type { Instance } from '../instance.ts';
import type { Fields } from '../log.ts';
import type { Routing } from '../routing.ts';
import { authorityAt, PRODUCTION } from './authority.ts';
import { AcmeClient, keyTypeOf, newKey } from './client.ts';
import { namesOf, domainsFor } from './domains.ts';
import { Store, type StoredData } from './store.ts';

const DAY_MS = 86_400_000;
const RENEW_MS = 30 * DAY_MS;

type Deliver = (providerName: string, configuration: DynamicConfiguration) => Process<void>;

/** Creates the configured certificate resolvers. A resolver whose storage file is unusable is logged and skipped. */
export function createResolvers(traefik: Instance, deliver: Deliver): Resolver[] {
	const { configuration, sys, log, version } = traefik;
	const stores = new Map<string, Store>();
	return Object.entries(configuration.certificatesResolvers ?? {}).flatMap(([name, { acme }]) => {
		if (!acme) return [];
		const { storage = 'acme.json' } = acme;
		const resolver = attempt(() => {
			if (!stores.has(storage)) stores.set(storage, new Store(sys, storage));
			return new Resolver(name, acme, stores.get(storage)!, traefik, deliver);
		});
		if (resolver instanceof Resolver) return [resolver];
		const error = `unable to get ACME account: ${resolver.message}`;
		if (version.isV2)
			log.add('error', `The ACME resolver "${name}" is skipped from the resolvers list because`, { error });
		else log.add('error', 'The ACME resolve is skipped from the resolvers list', { error, resolver: name });
		delete configuration.certificatesResolvers![name];
		return [];
	});
}

/**
 * Obtains certificates for the routers that select it with `certResolver`. Source: Traefik pkg/provider/acme; recorded
 * in test/support/data/acme.
 */
export class Resolver {
	private readonly stored: StoredData;
	private readonly client: AcmeClient | undefined;
	private readonly fields: { providerName: string; acmeCA: string };
	/** Domain names with a certificate order in progress. */
	private readonly pending = new Set<string>();

	constructor(
		private readonly name: string,
		private readonly settings: AcmeSettings,
		private readonly store: Store,
		private readonly traefik: Instance,
		private readonly deliver: Deliver
	) {
		this.fields = { providerName: `${name}.acme`, acmeCA: settings.caServer || PRODUCTION };
		this.stored = store.load(name);
		this.client = this.newClient();
		// Reset the account if the CA server has changed. Like Traefik, keep existing certificates, even those from the
		// staging server.
		if (this.client && this.stored.Account && this.account.split('/')[2] !== this.client.authority.host) {
			traefik.log.add('info', 'Account URI does not match the current CAServer. The account will be reset.', {
				providerName: this.fields.providerName
			});
			this.stored.Account = null;
		}
	}

	/** Publishes the stored certificates, and then checks daily whether any need renewal. */
	*run(): Process {
		const { log, sys } = this.traefik;
		if (this.stored.Certificates) yield* this.publish();
		for (;;) {
			yield* log.write('info', 'Testing certificate renew...', this.fields);
			if (!this.client) return 0;
			for (const { domain, certificate } of this.stored.Certificates ?? []) {
				if ((readCertificate(fromBase64(certificate))?.until ?? 0) > sys.machine.sim.wallMs + RENEW_MS) continue;
				const shown = `{Main:${domain.main} SANs:[${domain.sans?.join(' ') ?? ''}]}`;
				yield* log.write('info', `Renewing ACME certificate: ${shown}`, this.fields);
				yield* this.order(namesOf(domain), `Error renewing ACME certificate: ${shown}`, {});
			}
			yield* sleep(DAY_MS);
		}
	}

	/**
	 * Returns an order for each certificate that the routers lack. Called on configuration changes, which are the only
	 * time that Traefik retries a failed order.
	 */
	ordersFor({ routers, certificates }: Routing): Process[] {
		const storedNames = (this.stored.Certificates ?? []).flatMap(({ domain }) => namesOf(domain));
		const isCovered = (name: string): boolean =>
			storedNames.includes(name) || this.pending.has(name) || certificates.has(name);
		return [...routers.values()].flatMap(({ name: routerName, settings: router }) => {
			if (!this.client || router.tls?.certResolver !== this.name) return [];
			return domainsFor(router).flatMap((domains) => {
				if (domains.every(isCovered)) return [];
				for (const name of domains) this.pending.add(name);
				const { isV2 } = this.traefik.version;
				const failure = `Unable to obtain ACME certificate for domains${isV2 ? ` "${domains.join()}"` : ''}`;
				const fields = {
					'ACME CA': this.fields.acmeCA,
					routerName,
					rule: router.rule ?? '',
					...(!isV2 && { domains })
				};
				return [this.order(domains, failure, fields)];
			});
		});
	}

	private get account(): string {
		const uri = this.stored.Account?.Registration?.uri;
		return typeof uri === 'string' ? uri : '';
	}

	/** Creates the ACME client, or returns undefined if this setup isn't simulated. */
	private newClient(): AcmeClient | undefined {
		const { net: own, sim } = this.traefik.sys.machine;
		const net = own instanceof ContainerNet ? own.outside : own;
		const { dnsChallenge, tlsChallenge, httpChallenge } = this.settings;
		if (!net.all().some(({ publicAddress, isOutside }) => publicAddress && !isOutside)) {
			sim.notes.show(
				"Swarmlab doesn't simulate Let's Encrypt (ACME) for machines without a public address, so Traefik shows its default certificate unless you give it one of your own. You can try it in the chapter “Go live”."
			);
			return undefined;
		}
		if (dnsChallenge && !tlsChallenge && !httpChallenge) return undefined;
		const authority = authorityAt(net, this.fields.acmeCA);
		if (!authority) sim.notes.ignored(`Traefik's setting caServer=${this.fields.acmeCA}`);
		return authority && new AcmeClient(this.traefik, this.settings, authority);
	}

	private *order(names: readonly string[], failure: string, fields: Fields): Process {
		const { tlsChallenge, httpChallenge } = this.settings;
		let stage = 'cannot get ACME client';
		try {
			yield* this.client!.checkReachable();
			if (!this.stored.Account) this.register();
			yield* this.traefik.log.flush();
			if (!tlsChallenge && !httpChallenge?.entryPoint)
				throw new TraefikError('ACME challenge not specified, please select TLS or HTTP or DNS Challenge');
			stage = `unable to generate a certificate for the domains [${names.join(' ')}]:`;
			const pair = yield* this.client!.obtain(this.account, names, tlsChallenge ? 'tls-alpn-01' : 'http-01');
			const others = this.stored.Certificates?.filter(({ domain }) => namesOf(domain).join() !== names.join()) ?? [];
			const domain = { main: names[0]!, ...(names.length > 1 && { sans: names.slice(1) }) };
			this.stored.Certificates = [...others, { domain, ...pair, Store: 'default' }];
			this.save();
			yield* this.publish();
		} catch (error) {
			if (!(error instanceof TraefikError)) throw error;
			yield* this.traefik.log.write('error', failure, {
				error: `${stage} ${error.message}`,
				...this.fields,
				...fields
			});
		} finally {
			for (const name of names) this.pending.delete(name);
		}
		return 0;
	}

	private register(): void {
		const { log, sys } = this.traefik;
		log.add('info', 'Register...', { providerName: this.fields.providerName });
		this.stored.Account = {
			Email: this.settings.email ?? '',
			Registration: { body: { status: 'valid' }, uri: this.client!.register() },
			PrivateKey: bytesToBase64(newKey(sys.machine.rng, '4096').bytes),
			KeyType: keyTypeOf(this.settings)
		};
		this.save();
	}

	private save(): void {
		const outcome = attempt(() => this.store.save(this.name, this.stored));
		if (outcome instanceof TraefikError)
			this.traefik.log.add('error', '', { error: outcome.message, providerName: 'acme' });
	}

	private publish(): Process<void> {
		const certificates = this.stored.Certificates!.map(({ certificate, key }) => ({
			certFile: fromBase64(certificate),
			keyFile: fromBase64(key)
		}));
		return this.deliver(this.fields.providerName, { tls: { certificates } });
	}
}
