// Decides whether the requests that belong to a lesson's invariant are failing.
import { isTraefik } from '../app/wiring.ts';
import type { ClusterView } from '../cluster.ts';
import type { JourneyView } from '../reducers/journeys.ts';
import { isShownFailing } from '../requests/visitors.ts';
import { failureOf, portRequests } from './port-requests.ts';
import { addressOf, standingRequests } from './standing-requests.ts';

/** The parts of a lesson's `Invariant` that say where its requests go. */
interface Watched {
	site?: string;
	reads?: { calls?: readonly string[][]; services?: readonly string[] };
}

/** Returns true if requests are failing at a lesson's site, or at a port that its condition says a service serves. */
export function isInvariantInTrouble({ site, reads }: Watched, view: ClusterView): boolean {
	const { calls = [], services: names = [] } = reads ?? {};
	const ports = calls.flatMap(([name, , port]) => (name === 'serves' && port) || []);
	return [...(site ? [site] : []), ...ports].some((one) => isSiteInTrouble(one, names, view));
}

/**
 * Returns true if requests to a site are hanging, or are failing for a reason that's still there.
 * @param names the services in the invariant's condition
 */
function isSiteInTrouble(site: string, names: readonly string[], view: ClusterView): boolean {
	const visitors = view.visitors.get(site);
	if (visitors?.everyMs) {
		const isAnswered = visitors.lastFailure?.failure.why === 'content';
		return visitors.isHanging === true || (isShownFailing(visitors) && !isAnswered);
	}
	const own = portRequests(view).recent.filter((one) =>
		String(one.hops[0]!.port) === site ? isFor(names, one, view) : addressOf(one) === site.replace(/\/.*/, '')
	);
	return standingRequests(own, view).some((one) => isHanging(one) || isUnanswered(one));
}

/**
 * Returns true if a request to an invariant's port was meant for its services. The same number may be open on a
 * container or on a machine outside the swarm, and a proxy serves other sites there.
 */
function isFor(names: readonly string[], { hops }: JourneyView, view: ClusterView): boolean {
	const [owner, next] = new Set(hops.flatMap(({ service }) => service || []));
	if (!hops.some(({ rule, service }) => rule !== undefined && service === owner)) return false;
	const isProxy = [...(view.bestStore()?.services.values() ?? [])].some((one) => one.name === owner && isTraefik(one));
	return !isProxy || next === undefined || names.includes(next);
}

/** Being pending isn't enough, because Docker's own requests to a registry are pending from the moment they're sent. */
const isHanging = ({ count, ms }: JourneyView): boolean => count === 0 && ms > 0;

/**
 * An error page may only mean that the path was wrong, a closed port that the machine was, and a refused certificate that
 * the name was.
 */
function isUnanswered(journey: JourneyView): boolean {
	const failure = failureOf(journey);
	return journey.hops.length > 1 && journey.status === 0 && failure !== undefined && failure !== 'certificate';
}
