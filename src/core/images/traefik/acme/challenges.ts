import { goQuote } from '../../../formats/go-quote.ts';
import type { HttpResponse } from '../../../formats/http/server.ts';
import type { Certificate } from '../../../formats/tls/tls.ts';
import type { Process } from '../../../sim/process.ts';
import type { Log } from '../log.ts';
import { hostnameOf, type Request } from '../request.ts';
import { CHALLENGE_PATH, type Challenge } from './validation.ts';

/** The pending ACME challenges of one Traefik instance. They're kept in memory, so other replicas can't answer them. */
export class Challenges {
	readonly open = new Set<Challenge>();

	*respond(request: Request, log: Log): Process<HttpResponse> {
		const [name, token] = [hostnameOf(request), request.path.slice(CHALLENGE_PATH.length)];
		const found = [...this.open].find((each) => each.name === name && each.token === token);
		if (found) return { status: 200, headers: [['Content-Type', 'text/plain; charset=utf-8']], body: found.proof };
		yield* log.write('error', `Cannot retrieve the ACME challenge for ${name} (token ${goQuote(token)})`, {
			providerName: 'acme'
		});
		return { status: 404, headers: [], body: '' };
	}

	certificateFor(name: string): Certificate {
		const found = [...this.open].find((each) => each.name === name && each.type === 'tls-alpn-01');
		const subject = 'CN=ACME Challenge TEMP';
		return { subject, issuer: subject, from: 0, until: 0, names: found ? [name] : [], keyId: found?.proof ?? '' };
	}
}
