import { CookieJar } from '../../programs/http/cookies.ts';
import { KeptConnections } from '../../programs/http/kept-connections.ts';
import { parseUrl } from '../../programs/http/url.ts';
import type { Net } from '../../sim/net/net.ts';
import type { Process } from '../../sim/process.ts';
import { WebClient, failedPage, type OpenConnection } from './web-client.ts';
import type { PageRequest, PageResult } from './page.ts';

/** Reserved domains (RFC 2606, 6761 and 8375) and domains commonly used on home networks. */
const LOCAL_DOMAINS = /\.(test|example|localhost|local|lan|internal|home\.arpa)$|(^|\.)example\.(com|net|org)$/;

/** The most sites that the browser keeps a connection to. */
const MAX_CONNECTIONS = 32;

/**
 * The learner's simulated web browser. Names such as `blog.test` resolve to the cluster, as if they were in the hosts
 * file.
 *
 * It doesn't run scripts, load images or cache responses.
 */
export class Browser {
	private readonly client: WebClient;
	private readonly cookies: CookieJar;
	private readonly kept: KeptConnections<OpenConnection>;
	private readonly logins = new Map<string, string>();

	constructor(net: Net, network: string) {
		this.cookies = new CookieJar(net.sim);
		this.kept = new KeptConnections(net.sim, MAX_CONNECTIONS);
		// The diagrams identify this host by the name 'browser'.
		this.client = new WebClient(net, network, 'browser');
	}

	*open({ url: text, method, body, connection }: PageRequest): Process<PageResult> {
		const { client, cookies, logins, kept } = this;
		const url = parseUrl(text.trim());
		if (!url) return failedPage(text, 'no address', 0);
		if (url.user !== undefined) logins.set(url.origin, url.user);
		if (connection === 'new') kept.close();
		return yield* client.load(url, method === 'POST' ? body : undefined, {
			cookies,
			logins,
			...(connection && { kept }),
			machineOf: ({ host, port }) => (LOCAL_DOMAINS.test(host) ? client.pickEntryNode(port, 0) : undefined)
		});
	}
}
