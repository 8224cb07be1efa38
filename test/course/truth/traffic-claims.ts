// Claims about this step's requests: how many there were, where they went, and how they ended.
import type { HopFailure, Party } from '../../../src/core/trace-events.ts';
import { claim, timeOf, type Claim, type Verdict } from './claim.ts';
import type { Reality } from './reality.ts';

interface Request {
	t: number;
	seq: number;
	/** 'balancer', 'visitor', 'browser', 'command', 'program', or 'docker' for a pull or a push. */
	by: string;
	/** The machine and port that it went to first, such as 'wrk1:8080', and the same as its sender wrote it. */
	addresses: string[];
	status: number;
	failure: HopFailure | undefined;
	isOver: boolean;
	/** True unless a container has sent it straight to another, or to itself. */
	isFromOutside: boolean;
	/** The containers that have answered. */
	answerers: Pick<Party, 'name' | 'machine' | 'taskId'>[];
	services: string[];
}

const withoutIds = (name: string): string => name.replace(/(\.\w{25})+$/, '');

function failureOf({ why, by }: { why: string; by?: unknown }): HopFailure {
	if (why === 'refused') return by ? 'not listening' : 'closed';
	return why === 'no task' ? why : 'no answer';
}

/** The requests that the trace has followed from hop to hop, and those of which only the port has reported. */
function requestsInStep(real: Reality): Request[] {
	const { seq: since } = real.step;
	const followed = real.events('journey').filter(({ seq }) => seq > since);
	const others = real.events('ingress.request').filter(({ seq, isFollowed }) => seq > since && !isFollowed);
	return [
		...followed.map(({ t, seq, by, entry, hops, status, failedAt, count, site, host }) => ({
			...{ t, seq, status, isOver: count > 0, by: entry === 'balancer' ? entry : by },
			addresses: [site, ...[hops[0]!.to?.name, host].map((name) => `${name}:${hops[0]!.port}`)],
			isFromOutside: by !== 'program' && (hops[0]!.to?.kind === 'machine' || hops[0]!.from.kind === 'machine'),
			failure: hops[failedAt ?? -1]?.failure,
			answerers: hops.flatMap(({ to, isAnswered }) =>
				isAnswered && to?.kind === 'container' ? { ...to, name: withoutIds(to.name) } : []
			),
			services: hops.map(({ service }) => service)
		})),
		...others.map(({ t, seq, n, to, address, port }): Request => {
			const reply = real.events('ingress.reply').findLast((one) => one.n === n);
			const pick = real.events('ingress.balance').findLast((one) => one.n === n);
			const fail = real.events('ingress.fail').findLast((one) => one.n === n);
			return {
				...{ t: t + (reply?.ms ?? 0), seq, by: 'docker', status: reply?.status ?? 0 },
				addresses: [`${to}:${port}`, `${address}:${port}`],
				failure: fail && failureOf(fail),
				isFromOutside: true,
				isOver: (reply ?? fail) !== undefined,
				answerers: reply ? [{ name: withoutIds(reply.task), machine: reply.node, taskId: pick?.taskId ?? '' }] : [],
				services: real.events('ingress.accept').flatMap((one) => (one.n === n ? one.service : []))
			};
		})
	].sort((a, b) => a.seq - b.seq);
}

const cache = new WeakMap<readonly string[], Request[]>();

/** Makes a claim about the step's requests. It can't be false if the step began before we listened. */
const aboutRequests = (
	kind: string,
	words: RegExp,
	holds: (all: Request[], ...rest: Parameters<Claim['holds']>) => boolean | undefined
): Claim =>
	claim(kind, words, (real, parts, at): Verdict => {
		if (!cache.has(at.page)) cache.set(at.page, requestsInStep(real));
		const verdict = holds(cache.get(at.page)!, real, parts, at);
		return verdict === false && real.step.t < real.since ? undefined : verdict;
	});

/** The ended requests to a machine's port, without those to a service that has been removed since. */
function counted(all: Request[], real: Reality): Request[] {
	const changes = real.events('service.change').filter(({ what }) => what === 'created' || what === 'removed');
	const latest = new Map(changes.map((one) => [one.service.name, one]));
	const isGone = (service: string, seq: number): boolean =>
		latest.get(service)?.what === 'removed' || (latest.get(service)?.seq ?? 0) > seq;
	return all.filter(
		({ isFromOutside, isOver, services, seq }) => isFromOutside && isOver && !services.some((one) => isGone(one, seq))
	);
}

/**
 * A task's count is for the step, or for the requests since a command. It leaves out the slot's earlier tasks.
 * @param task the task's ID, or '' for a plain container
 */
function hasAnswers(all: Request[], real: Reality, task: string, name: string, machine: string, n: string): boolean {
	const own = counted(all, real).filter(({ answerers }) =>
		answerers.some((one) => (task && one.taskId ? one.taskId === task : one.name === name && one.machine === machine))
	);
	const typed = own.filter(({ by }) => by !== 'visitor' && by !== 'balancer');
	const since = (seq: number): number => typed.filter((one) => one.seq > seq).length;
	return own.length === +n || real.events('command').some(({ seq }) => seq > real.step.seq && since(seq) === +n);
}

const FAILURES: Record<string, HopFailure> = {
	'port closed': 'closed',
	'no running task': 'no task',
	unreachable: 'unreachable',
	'packet lost': 'unreachable',
	'nobody listening': 'not listening',
	'had stopped': 'ended',
	'no common network': 'no common network',
	'unknown name': 'unknown name',
	'error page': 'status',
	'wrong page': 'content',
	'no answer': 'no answer'
};
const FAILURE = Object.keys(FAILURES).join('|');

function hasOutcome({ failure, answerers }: Request, words: string): boolean {
	if (words in FAILURES) return failure === FAILURES[words];
	return words === '' || (!failure && answerers.some(({ name, machine }) => `${name} on ${machine}` === words));
}

const isBy = ({ by }: Request, client: string): boolean =>
	['balancer', 'visitor', 'browser'].includes(client) ? by === client : ['command', 'program', 'docker'].includes(by);

const isAt = ({ t }: Request, clock: string): boolean => t >= timeOf(clock) && t < timeOf(clock) + 100;

/** The wordings of a visit's failure. Their groups are the failure's details. */
const REASONS: Record<string, RegExp> = {
	closed: /^port (\d+) was closed(?: on (\w+))?$/,
	'no task': /^(\S+) had no running task$/,
	unreachable: /^(?:(\w+) couldn't be reached|the firewall on (\w+) .*)$/,
	'not listening': /^(\S+) wasn't listening on port (\d+)$/,
	'unknown name': /^(\S+) couldn't resolve (\S+)$/,
	status: /^(?:port )?(\S+) answered with status (\d+)$/,
	content: /^the page from (?:port )?(\S+) didn't contain "(.*)"$/
};

function hasFailedBecause(real: Reality, site: string, words: string): Verdict {
	const [why, pattern] = Object.entries(REASONS).find(([, one]) => one.test(words)) ?? [];
	if (!pattern) return undefined;
	const details = pattern.exec(words)!.slice(1).filter(Boolean);
	// Without a load balancer, the words name the machine that the visitor has tried, and then the site.
	const visits = real
		.events('visit')
		.filter((one) => site === '' || one.site === site || site.endsWith(`:${one.site}`));
	return visits
		.flatMap(({ failure, reason }) => [failure, reason?.value])
		.some((one) => one?.why === why && details.every((detail) => JSON.stringify(one).includes(detail)));
}

/** Returns true if a picture is about visitors, and none of its strips reports a failure. */
const saysVisitorsAreServed = (page: readonly string[]): boolean =>
	page.includes('Visitors to') &&
	page.some((text) => /^(Working again|All requests succeed|All succeed|\d+ of \d+ failed earlier)/.test(text)) &&
	!page.some((text) => /^(Failing|Requests are hanging|Hanging|\d+ of \d+ (failed$|wrong$|requests? got))/.test(text));

export const TRAFFIC_CLAIMS: Claim[] = [
	aboutRequests('total', /^There ha(?:s|ve) been (\d+) requests?(?:, and (\d+) failed)?$/, (all, real, [n, failed]) => {
		const ended = counted(all, real);
		const failures = ended.filter(({ failure }) => failure).length;
		// Failures from before a service's first answer may be left out.
		const visits = ended.filter(({ by }) => by === 'balancer' || by === 'visitor');
		const hasWorked = ({ seq, addresses: [site] }: Request): boolean =>
			visits.some((one) => !one.failure && one.seq < seq && one.addresses[0] === site);
		const least = visits.filter((one) => one.failure && hasWorked(one)).length;
		return +n - +failed === ended.length - failures && +failed <= failures && +failed >= least;
	}),
	aboutRequests(
		'total',
		/^Requests per task: (\S+)(?: \(\w+\))?\|(\w*)\|(\d+)$/,
		(all, real, [name, machine, n], { task }) =>
			hasAnswers(all, real, real.store?.get('task', task) ? task : '', name, machine, n)
	),
	aboutRequests(
		'total',
		/^(?:×(\d+)|(\d+) answers?|\S+(?: \(\w+\))?, \w+, \w+, (\d+) requests? answered)$/,
		(all, real, [a, b, c], at) =>
			at.task ? hasAnswers(all, real, at.task, /^[^, ]+/.exec(at.label)![0], at.machine, a || b || c) : undefined
	),
	aboutRequests('request', /^([\d:]+\.\d) (\S+:\d+)( ✕)?$/, (all, _, [clock, address, cross]) =>
		all.some((one) => isAt(one, clock) && one.addresses.includes(address) && !one.failure === !cross)
	),
	aboutRequests('request', /^(balancer|visitor) → (\S+)( ✕)?$/, (all, _, [client, site, cross]) =>
		all.some((one) => isBy(one, client) && one.addresses.includes(site) && !one.failure === !cross)
	),
	aboutRequests(
		'request',
		new RegExp(`^(balancer|visitor|browser|curl|wget|client)(?: got (\\d+))?(?:, (${FAILURE}|\\S+ on \\w+))?$`),
		(all, _, [client, status, outcome]) =>
			all.some((one) => isBy(one, client) && (!status || one.status === +status) && hasOutcome(one, outcome))
	),
	aboutRequests(
		'request',
		new RegExp(`^(?:Failed: )?(${FAILURE})$`),
		(all, _, [outcome], { page }) => all.some((one) => hasOutcome(one, outcome)) && !saysVisitorsAreServed(page)
	),
	aboutRequests(
		'request',
		new RegExp(`^Requests: [^|]+\\|([^|]+)\\|(${FAILURE}|\\S+ on \\w+)\\|.*\\|([\\d:.]+)$`),
		(all, _, [address, outcome, clock]) =>
			all.some((one) => one.addresses.includes(address) && isAt(one, clock) && hasOutcome(one, outcome))
	),
	aboutRequests('request', /^(\S+) called (\S+) on (\w+)$/, (_, real, [from, to, machine]) =>
		real
			.events('journey')
			.some(({ hops }) =>
				hops.some((hop) => hop.from.name === from && hop.to?.name === to && hop.to.machine === machine)
			)
	),
	aboutRequests('total', /^(\d+) answered by (\S+\.\d+)$/, (all, real, [n, name]) =>
		real.tasks(name).some((task) => hasAnswers(all, real, task.id, name, real.machineOf(task), n))
	),
	aboutRequests('request', /^(?:[^:]+: )?You sent requests to (\d+) addresses$/, (all, _, [n]) => {
		return new Set(all.map(({ addresses }) => addresses.at(-1))).size >= +n;
	}),
	aboutRequests('request', /^(?:[^:]+: )?You sent (?:a request|(requests)) to (\S+)$/, (all, _, [several, address]) => {
		return all.filter(({ addresses }) => addresses.includes(address)).length > (several ? 1 : 0);
	}),
	aboutRequests(
		'request',
		/^(?:[^:]+: )?Your request to (\S+) (?:was answered by (\S+)|got through|(failed))$/,
		(all, _, [address, task, failed]) =>
			all.some(
				({ addresses, failure, answerers }) =>
					addresses.includes(address) && !failure === !failed && (!task || answerers.some(({ name }) => name === task))
			)
	),
	claim('reason', /^A visitor's request to (?:port )?(\S+) failed because (.+)$/, (real, [site, words]) =>
		hasFailedBecause(real, site, words)
	),
	claim('reason', /^(.+)$/, (real, [words]) => hasFailedBecause(real, '', words)),
	claim('visitors', /^Switched off, so no requests/, (real, _, { site }) => {
		return real.events('visitors').findLast((one) => one.site === site)?.everyMs === 0;
	}),
	claim('visitors', /^Waiting for (?:a service on this port|the first response)$/, (real, _, { site }) => {
		const begun = real.events('visitors').findLast((one) => one.site === site)!;
		return !real.events('visit').some((one) => one.site === site && one.seq > begun.seq && !one.failure);
	})
];
