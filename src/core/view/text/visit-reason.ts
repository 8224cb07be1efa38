import type { FirewallVerdict, VisitFailure } from '../../trace-events.ts';

/** Returns a site's display name. Addresses that start with a bare port, such as '8080/shop', get the prefix "port". */
export const siteName = (site: string): string => (/^\d+(\/|$)/.test(site) ? `port ${site}` : site);

function firewallReason({ machine, action, chain, protocol, port }: FirewallVerdict): string {
	const what =
		protocol === 'esp' ? 'encrypted traffic (ESP)' : `port ${port}${protocol === 'tcp' ? '' : `/${protocol}`}`;
	return `the firewall on ${machine} (${chain}) ${action}s ${what}`;
}

/** Describes why a request failed. The text is English, because terminal output isn't translated. */
export function visitReason(failure: VisitFailure): string {
	switch (failure.why) {
		case 'closed':
			return `port ${failure.port} was closed${failure.machine ? ` on ${failure.machine}` : ''}`;
		case 'no task':
			return `${failure.service} had no running task`;
		case 'unreachable':
			return failure.firewall ? firewallReason(failure.firewall) : `${failure.machine} couldn't be reached`;
		case 'not listening':
			return `${failure.who} wasn't listening on port ${failure.port}`;
		case 'unknown name':
			return `${failure.who} couldn't resolve ${failure.to}`;
		case 'no route':
			return `${failure.who} couldn't reach ${failure.to}`;
		case 'no common network':
			return `${failure.who} and ${failure.to} had no user-defined network in common`;
		case 'no proxy route':
			return `${failure.who} had no route for ${failure.to}`;
		case 'no server':
			return `${failure.who} had no working server for ${failure.to}`;
		case 'overlap':
			return `${failure.who} looked for ${failure.to} on an overlay network`;
		case 'certificate':
			return `the client didn't accept the certificate from ${failure.who}`;
		case 'too large':
			return `large packets got lost between ${failure.from} and ${failure.machine}`;
		case 'refused login':
			return `${failure.to} refused the login from ${failure.who}`;
		case 'status':
			return `${siteName(failure.who)} answered with status ${failure.status}`;
		case 'content':
			return `the page from ${siteName(failure.who)} didn't contain "${failure.text}"`;
		case 'ended':
			return `${failure.who} had stopped`;
		case 'slow':
			return `${siteName(failure.who)} didn't answer in time`;
		case 'no page':
			return `${siteName(failure.who)} didn't send a page`;
	}
}

/** Returns true if a strip still shows failures from an earlier lesson step, which its counts leave out. */
export const hasEarlierFailures = (ticks: readonly { failed: number; isBeforeStep: boolean }[]): boolean =>
	ticks.some(({ failed, isBeforeStep }) => isBeforeStep && failed > 0);
