// Watches a lesson's invariants. Their conditions are read from the cluster's state. A site is judged by the requests that
// it gets anyway, so that only a change which nobody has tried since needs a request on a copy.
import type { ClusterView, CommandView, SeenEvent } from '../../view/cluster.ts';
import { runningTasks } from '../../view/running.ts';
import { holds } from '../expressions/evaluate.ts';
import { faultOf, type Action, type Invariant, type Lesson, type Step } from '../lesson-types.ts';
import { hasCommand } from '../script/same-command.ts';
import type { Snapshot } from '../snapshot/snapshot.ts';

/** How long an invariant may be false before it counts as broken, in virtual ms. Replacing a task takes less. */
export const GAP_MS = 20_000;

export interface InvariantState {
	/** The virtual time since which the invariant has been false. */
	downAt?: number;
	/** True if it has been false for longer than `GAP_MS`. */
	isBroken?: true;
	/** True if only a request can show whether its site still answers. */
	needsRequest?: true;
}

interface SiteRecord {
	/** The state of the services and containers when the site last answered, or undefined if it has been in doubt since. */
	provedWith: string | undefined;
	/** The result of the newest request that hasn't been looked at yet. */
	news: boolean | undefined;
	/** True if the site has answered on a copy, and that hasn't been looked at yet. */
	isTried?: boolean;
	/** True if the last simulated visitor got no answer. */
	isFailing: boolean;
}

/** Returns the services that an invariant's condition names. */
const servicesOf = ({ that }: Invariant, names: Iterable<string>): string[] =>
	[...names].filter((name) => that.split(/[^\w-]+/).includes(name));

/** Returns true if a visitor got an answer. One who expected other words has still got one. */
export const isAnswered = ({ failure }: Extract<SeenEvent, { type: 'visit' }>): boolean =>
	!failure || failure.why === 'content';

export class InvariantWatch {
	/** True to only doubt a site if a service in its condition has changed. Grading sets it for other versions' attempts. */
	onlyNamedServices = false;
	private readonly sites = new Map<string, SiteRecord>();
	/** One invariant for each site. Sites are watched in all steps, so that an earlier answer counts. */
	private readonly withSites: (Invariant & { site: string })[];
	private readonly downAt = new Map<string, number>();

	constructor(
		{ steps }: Lesson,
		private readonly view: ClusterView
	) {
		const all = steps.flatMap(({ always = [] }) =>
			always.flatMap(({ site, ...one }) => (site ? { ...one, site } : []))
		);
		this.withSites = [...new Map(all.map((one) => [one.site, one])).values()];
		for (const { site } of this.withSites)
			this.sites.set(site, { provedWith: undefined, news: undefined, isFailing: false });
	}

	/** Takes note of the requests to the sites, and of what the learner does beyond the step's solutions. */
	notice(event: SeenEvent, step: Step): void {
		if (event.type === 'visit') {
			const record = this.sites.get(event.site);
			if (record) record.isFailing = !(record.news = isAnswered(event));
		} else if (event.type === 'ingress.reply') {
			const record = this.sites.get(String(this.view.requests.findLast(({ n }) => n === event.n)?.port));
			// An error may only mean that the path was wrong, so it's a reason to check, not a result.
			if (record) record.news = event.status < 400;
		} else if (event.type === 'fault') {
			if (!actionsOf(step).some((one) => faultOf(one) === event.text)) this.doubt();
		} else if (event.type === 'command.end') {
			const command = this.view.commands.findLast(({ id }) => id === event.id);
			if (command && mayBypassSwarm(command, this.view) && !isPlanned(command, step)) this.doubt();
		}
	}

	/** Records that each site has answered on a copy of the cluster. */
	prove(step: Step): void {
		for (const { site = '' } of step.always ?? [])
			if (this.sites.has(site)) Object.assign(this.sites.get(site)!, { news: true, isTried: true });
	}

	/** Returns the state of each of the step's invariants. */
	update(step: Step, now: Snapshot, before: Snapshot): InvariantState[] {
		const time = Math.round(now.clock * 1000);
		const isEarly = this.withSites.length > 0 && this.isTooEarly(now);
		for (const one of this.withSites) {
			const record = this.sites.get(one.site)!;
			if (record.news === false) record.provedWith = undefined;
			else if (record.news && (record.isTried || !isEarly)) record.provedWith = this.fingerprintOf(one, now);
			record.news = undefined;
			record.isTried = false;
		}
		const { always = [] } = step;
		for (const name of this.downAt.keys()) if (!always.some((one) => one.name === name)) this.downAt.delete(name);
		return always.map((one): InvariantState => {
			const record = this.sites.get(one.site ?? '');
			const hasVisitors = (this.view.visitors.get(one.site ?? '')?.everyMs ?? 0) > 0;
			if (!holds(one.that, now, before) || (hasVisitors && record?.isFailing)) {
				const downAt = this.downAt.get(one.name) ?? time;
				this.downAt.set(one.name, downAt);
				return { downAt, ...(time - downAt >= GAP_MS && { isBroken: true }) };
			}
			this.downAt.delete(one.name);
			const watched = this.withSites.find(({ site }) => site === one.site);
			return watched && (!hasVisitors || isEarly) && record!.provedWith !== this.fingerprintOf(watched, now)
				? { needsRequest: true }
				: {};
		});
	}

	/** Returns true if an answer would prove nothing yet, because it may come from a container that's about to stop. */
	isTooEarly({ tasks }: Snapshot): boolean {
		if (this.onlyNamedServices) return false;
		const wanted = new Set(tasks.flatMap(({ id, desired }) => (['shutdown', 'remove'].includes(desired) ? [] : id)));
		return [...runningTasks(this.view)].some((id) => !wanted.has(id));
	}

	/** Describes the services and containers that a site may depend on. It keeps answering while they stay the same. */
	private fingerprintOf(invariant: Invariant, { services, tasks, machines }: Snapshot): string {
		const all = Object.keys(services);
		const names = this.onlyNamedServices ? servicesOf(invariant, all) : all;
		return JSON.stringify([
			names
				.map((name) => services[name]!)
				.map(({ outdated, targets, networks, labels }) => [outdated, targets, networks, labels]),
			tasks.flatMap(({ id, service, running }) => (running && names.includes(service) ? id : [])),
			this.onlyNamedServices ? [] : Object.values(machines).map(({ running }) => running)
		]);
	}

	private doubt(): void {
		for (const record of this.sites.values()) record.provedWith = record.news = undefined;
	}
}

const actionsOf = ({ solutions }: Step): Action[] => solutions.flatMap(({ actions }) => actions);

const isPlanned = ({ line }: CommandView, step: Step): boolean => hasCommand(actionsOf(step), line);

/** Returns true if a command may have changed what no service shows, such as a password in a database or a firewall. */
function mayBypassSwarm({ seq, hasEntered, hasActed }: CommandView, view: ClusterView): boolean {
	const hasSentRequest = (view.requests.at(-1)?.seqs[0] ?? 0) > seq;
	return hasEntered ?? (hasActed === true && !hasSentRequest);
}
