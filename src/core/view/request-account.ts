// The one account of a request: its outcome and the reason for it. Sentences, diagrams and the Browser tab all read it from here.
import type { Hop, JourneyReport, Party, VisitFailure } from '../trace-events.ts';
import { withoutId } from './explain/names.ts';

export interface RequestAccount {
	/** 'answered' includes error pages for which no other reason is known. 'connected': a plain connection was opened. */
	outcome: 'waiting' | 'connected' | 'answered' | 'failed';
	/** Who sent it, unless that's the learner or a visitor: a container, or a site on the internet. */
	sender: string | undefined;
	/** 'shop.test', 'wrk1:8080' */
	address: string;
	/** 0 unless the answer was HTTP. */
	status: number;
	/** Who wrote the answer, behind all proxies. */
	receiver: Party | undefined;
	/** The machine that was asked, if its routing mesh passed the request to the receiver on another machine. */
	via: string | undefined;
	/** Why it failed, if that's known. */
	reason: VisitFailure | undefined;
	/** The firewall that let a plain connection in. */
	passed: Hop['firewall'];
}

export function accountOf(journey: JourneyReport): RequestAccount {
	const { hops, status, count, failedAt, url, by, from } = journey;
	const first = hops[0]!;
	// The Browser tab shows machines by name, although it sends their addresses.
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

/** Why a request failed. It's undefined if the request succeeded, or if all we know is that the expected answer didn't come. */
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
 * The reason to show for a failed visit. That's its journey's, unless the visitor knows more: what the page had to contain, or which
 * service used to answer before a proxy forgot about it.
 * @param recorded the visit's own `failure`
 */
export function reasonOfVisit(journey: JourneyReport | undefined, recorded: VisitFailure): VisitFailure {
	const reason = journey && reasonOf(journey);
	if (!reason) return recorded;
	const isSymptom = ['no proxy route', 'no server', 'no route', 'unknown name', 'status'].includes(reason.why);
	return isSymptom && ['no task', 'ended', 'unreachable'].includes(recorded.why) ? recorded : reason;
}
