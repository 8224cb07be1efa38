import type { ClusterView, CommandView, SeenEvent } from '../cluster.ts';
import type { VisitorsView } from '../reducers/visitors.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { asJourney, isOutdated } from './request-journey.ts';
import { visitorsState } from './visitors.ts';

/** Matches commands that neither change anything nor send a request to a service. */
const READ_ONLY_COMMAND =
	/^\s*(sudo )?(docker( \w+)? (ls|ps|services|inspect|logs|info|images|version)|cat|ls|cd|pwd|clear|grep|head|tail|wc|sort|jq|sleep|journalctl|ufw status|iptables -[nv]*[SL]\w*|visitors\s*$)(\s[^>]*)?$/;
/** Matches Docker commands with which the learner runs a program inside a container. */
const ENTERS_CONTAINER = /\bdocker\b.*\b(exec|run|attach)\b/;
/** Matches the commands that can only change something through Docker's API. */
const API_COMMAND = /^\s*(sudo )?docker (?!(login|logout|context|save|export|cp)\b)[^>]*$/;
/** The shell's exit code for an unknown program. */
const NOT_FOUND = 127;
/** How long, in virtual ms, the learner's own request takes priority over simulated traffic in the display. */
const OWN_FIRST_MS = 30_000;

/** Returns the learner's last command that could have changed something. */
export const lastAction = ({ commands }: ClusterView): CommandView | undefined => commands.findLast(isAction);

function isAction({ line, code, hasWritten }: CommandView): boolean {
	const parts = line
		.replaceAll('2>&1', '')
		.split(/[;&|\n]+/)
		.filter((part) => !READ_ONLY_COMMAND.test(part));
	// A mistyped command fails before it has asked Docker for a change.
	const isMistyped = Boolean(code) && !hasWritten && parts.every((part) => API_COMMAND.test(part));
	return parts.length > 0 && !isMistyped && !(code === NOT_FOUND && parts.length === 1);
}

/** Returns the learner's last request, or undefined if a later action or change has made it outdated. */
export function currentRequest(view: ClusterView): Extract<SeenEvent, { type: 'journey' }> | undefined {
	const action = lastAction(view);
	const line = action?.line ?? '';
	const startedAt = ({ t, ms }: JourneyView): number => t - ms;
	const isDuring = (t: number): boolean => action !== undefined && (action.code === undefined || t <= action.endedAt);
	// Filter out requests from health checks, certificate authorities and Docker itself.
	const isOwn = (one: JourneyView): boolean =>
		one.by === 'browser' ||
		one.from.kind === 'machine' ||
		(one.from.kind === 'container' &&
			ENTERS_CONTAINER.test(line) &&
			isDuring(startedAt(one)) &&
			(line.includes(one.host) || !/^(localhost|127\.)/.test(one.host)));
	const unfollowed = view.requests.findLast(
		({ isFollowed, client, at }) =>
			!isFollowed && client === action?.machine && isDuring(at) && !/\bdocker\b|\.sh\b/.test(line)
	);
	const request = [...view.journeys.recent.filter(isOwn), ...(unfollowed ? [asJourney(unfollowed)] : [])]
		.sort((a, b) => startedAt(a) - startedAt(b))
		.at(-1);
	if (
		!request ||
		request.seq < Math.max(view.step.seq, view.lastFaultSeq, action?.seq ?? 0) ||
		isOutdated(request, view)
	)
		return undefined;
	const isOvertaken = [...view.visitors.values()].some((site) => {
		const state = visitorsState(site);
		if (state === 'stopped') return false;
		const hasTurned = site.tally.since > request.t && (state === 'served') !== (request.failedAt === undefined);
		return hasTurned || (request.count > 0 && site.toldAt - request.t >= OWN_FIRST_MS);
	});
	return isOvertaken ? undefined : { cause: 0, ...request, type: 'journey' };
}

/** Returns a site whose simulated requests are currently failing, if any. */
export const failingSite = ({ visitors }: ClusterView): VisitorsView | undefined =>
	[...visitors.values()].findLast((site) => ['failing', 'flaky'].includes(visitorsState(site)));
