// Summarises a request's outcome and its reason. Explanations, diagrams and the Browser tab all use this summary, so
// that they agree.
import type { Hop, JourneyReport, Party, VisitFailure } from '../../trace-events.ts';
import { withoutId } from '../text/names.ts';

export interface RequestSummary {
	/**
	 * 'answered' includes HTTP errors with no known underlying cause. 'connected' means that a non-HTTP connection was
	 * opened.
	 */
	outcome: 'waiting' | 'connected' | 'answered' | 'failed';
	/** The container or internet host that sent the request. Undefined for the learner and simulated visitors. */
	sender: string | undefined;
	/** The requested address, such as 'shop.test' or 'wrk1:8080'. */
	address: string;
	/** The HTTP status, or 0 if there was no HTTP response. */
	status: number;
	/** The server that produced the response, behind any proxies. */
	receiver: Party | undefined;
	/** The entry node, if the routing mesh forwarded the request to another machine. */
	via: string | undefined;
	/** Why the request failed, if that's known. */
	reason: VisitFailure | undefined;
	/** The firewall verdict that allowed the connection, if any. */
	passed: Hop['firewall'];
}

export function summarizeRequest(journey: JourneyReport): RequestSummary {
	const { hops, status, count, failedAt, url, by, from } = journey;
	const first = hops[0]!;
	// The Browser tab connects to IP addresses but displays machine names, so use the name here too.
	const host = by === 'browser' && /^[\d.]+$/.test(journey.host) ? first.name : journey.host;
	const last = answeringHop(journey);
	const found = reasonOf(journey);
	const reason = found?.why === 'status' ? undefined : found;
	const hasFailed = failedAt !== undefined && found?.why !== 'status';
	return {
		outcome: count === 0 ? 'waiting' : hasFailed ? 'failed' : url === '' && status === 0 ? 'connected' : 'answered',
		address: first.port === 0 || (url !== '' && [80, 443].includes(first.port)) ? host : `${host}:${first.port}`,
		sender:
			from.kind === 'container' || (from.kind === 'outside' && by === 'command') ? withoutId(from.name) : undefined,
		status,
		receiver: last.to && { ...last.to, name: withoutId(last.to.name) },
		via: last.rule === 'ingress' && last.from.machine !== last.to?.machine ? last.from.machine : undefined,
		reason,
		passed: first.firewall?.action === 'pass' ? first.firewall : undefined
	};
}

const answeringHop = ({ hops, status }: JourneyReport): Hop =>
	hops.findLast((hop) => hop.isAnswered && hop.status === status) ?? hops[0]!;

/** Returns why a request failed, or undefined if it succeeded or no specific reason is known. */
export function reasonOf(journey: JourneyReport): VisitFailure | undefined {
	const { hops, failedAt, status, host, isLeftToLogs, idleService } = journey;
	const hop = hops[failedAt ?? -1];
	if (!hop) return undefined;
	const { failure: why, port, firewall, from } = hop;
	const [sender, receiver] = [withoutId(from.name), withoutId(hop.to?.name ?? '')];
	const machine = hop.to?.machine ?? '';
	if (isLeftToLogs) return { why: 'status', who: sender, status };
	switch (why) {
		case 'closed':
			return idleService ? { why: 'no task', service: idleService } : { why, port, machine };
		case 'no task':
			return { why, service: hop.service };
		case 'unreachable':
			return { why, machine, ...(firewall && firewall.action !== 'pass' && { firewall }) };
		case 'not listening':
			return { why, who: receiver, port };
		case 'too large':
			return { why, from: from.machine, machine };
		case 'unknown name':
		case 'no route':
		case 'overlap':
			return { why, who: sender, to: hop.name };
		case 'no common network':
			return { why, who: sender, to: hop.service };
		case 'no proxy route':
		case 'no server':
			return { why, who: receiver, to: host };
		case 'refused login':
			return { why, who: sender, to: receiver, status };
		case 'status':
			return { why, who: receiver, status };
		case 'certificate':
		case 'ended':
			return { why, who: receiver };
		default:
			return undefined;
	}
}

/**
 * Returns the reason to show for a failed simulated request. Prefers the reason derived from its path, unless that's
 * only a symptom, such as a proxy losing the route to a stopped service.
 * @param recorded the failure in the request's trace event
 */
export function reasonOfVisit(journey: JourneyReport | undefined, recorded: VisitFailure): VisitFailure {
	const reason = journey && reasonOf(journey);
	if (!reason) return recorded;
	const isSymptom = ['no proxy route', 'no server', 'no route', 'unknown name', 'status'].includes(reason.why);
	return isSymptom && ['no task', 'ended', 'unreachable'].includes(recorded.why) ? recorded : reason;
}
