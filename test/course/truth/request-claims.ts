// Claims about ports, requests and visitors, and the reasons that stay beside the rows after a prediction.
import { taskOf } from '../../../src/core/engine/containers/record.ts';
import type { Hop } from '../../../src/core/trace-events.ts';
import { claim, timeOf, type Claim, type Verdict } from './claim.ts';
import type { Reality } from './reality.ts';

/** A request may take this long before it counts as hanging, in virtual ms. */
const PATIENCE_MS = 1000;
/** Visitors give up after this long, unless a lesson says otherwise. */
const TIMEOUT_MS = 10_000;

function visitsTo(real: Reality, site: string) {
	const begun = real.events('visitors').findLast((one) => one.site === site && one.everyMs > 0)?.seq ?? 0;
	return real.events('visit').filter((one) => one.site === site && one.seq >= begun);
}

/**
 * Returns the fewest and the most failures that the page may count in this step. It may leave out those before the
 * site's first answer, when nothing had been deployed yet.
 */
function failuresInStep(real: Reality, site: string): [number, number] {
	const since = real.events('lesson.step').at(-1)?.seq ?? 0;
	const failed = visitsTo(real, site).filter(({ failure, seq }) => failure && seq > since);
	return [failed.filter(({ tally }) => tally.served > 0).length, failed.length];
}

function isFailureCount(real: Reality, site: string, count: string): boolean {
	const [least, most] = failuresInStep(real, site);
	return Number(count) >= least && Number(count) <= most;
}

/** Only a request's end tells when it began, so this is answered later. */
function hangs(real: Reality, site: string, expected: boolean): Verdict {
	const { now } = real;
	return () => {
		const later = real.events('visit').filter((one) => one.site === site && one.t > now);
		const waited = Math.max(0, ...later.map(({ t, ms }) => now - (t - ms)));
		if (waited > PATIENCE_MS) return expected;
		return later.some(({ t }) => t > now + TIMEOUT_MS) && waited < PATIENCE_MS ? !expected : undefined;
	};
}

/** Returns the task that has answered the learner's last request through the routing mesh. */
function lastAnswerer(real: Reality): string | undefined {
	const own = real.events('journey').filter(({ by }) => by === 'command' || by === 'browser');
	const hops = own.flatMap(({ hops }) => hops).filter(({ rule, isAnswered }) => rule === 'ingress' && isAnswered);
	return /^[^.]+\.\d+/.exec(hops.at(-1)?.to?.name ?? '')?.[0];
}

function hasHop(real: Reality, task: string, matches: (hop: Hop) => boolean): Verdict {
	const hops = real.events('journey').flatMap(({ hops }) => hops);
	if (hops.some((hop) => hop.to?.name.startsWith(task) && matches(hop))) return true;
	return real.earlierTasks.includes(task) ? undefined : false;
}

const hasAnswered = (real: Reality, task: string, machine: string): Verdict =>
	real.events('ingress.reply').some((one) => one.task === task && [one.node, ''].includes(machine)) ||
	hasHop(real, task, ({ to, isAnswered }) => !!isAnswered && [to!.machine, ''].includes(machine));

/** An empty `target` or `mode` stands for any. */
const publishes = (real: Reality, service: string, port: string, target: string, mode = ''): boolean =>
	(real.service(service)?.endpoint?.ports ?? []).some(
		({ publishedPort, targetPort, publishMode }) =>
			publishedPort === +port &&
			(target === '' || targetPort === +target) &&
			(mode === '' || (publishMode === 'HOST') === (mode === 'host mode'))
	);

/** A node that hasn't described itself yet is named by its ID, which doesn't lead to a machine. */
const isOpen = (real: Reality, machine: string, port: string, state: string): Verdict =>
	real.machines.includes(machine)
		? real.isListening(machine, port) === /^(published|open, on this)/.test(state)
		: undefined;

export const REQUEST_CLAIMS: Claim[] = [
	claim('arrow', /^\(a line that comes from nowhere\)$/, () => false),
	// An arrow only leads into a running task or an open port, and a service's port answers nothing by itself.
	claim('arrow', /^\(an arrow that (goes on|ends here)\)$/, (real, [course], { task, label }) => {
		if (task) return real.runsOn(task) !== undefined;
		const [, machine, port] = /^(\w+):(\d+), /.exec(label) ?? [];
		if (!machine || !real.machines.includes(machine)) return undefined;
		const services = real.store?.all('service').map(({ spec }) => spec.annotations.name) ?? [];
		if (!services.some((name) => publishes(real, name, port!, ''))) return undefined;
		return real.isListening(machine, port!) && course === 'goes on';
	}),
	claim('visitors', /^Visitors to (\S+): ([\d:]+)–([\d:]+)\|\d+\|(\d+)\|/, (real, [site, from, to, failed]) => {
		const all = visitsTo(real, site).filter(({ t, failure }) => failure && t >= timeOf(from) && t < timeOf(to));
		return Number(failed) <= all.length && Number(failed) >= all.filter(({ tally }) => tally.served > 0).length;
	}),
	claim('visitors', /^(\d+) requests? failed from ([\d:]+) on/, (real, [failed, from], { site }) => {
		const all = visitsTo(real, site).filter(({ t, failure }) => failure && t >= timeOf(from));
		return all.length >= Number(failed);
	}),
	claim('request', /^Requests: [^|]+\|[^|]+\|(\S+\.\d+) on (\w+)\|/, (real, [name, machine]) =>
		hasAnswered(real, name, machine)
	),
	claim(
		'why',
		/^\w+(?: \(your guess\))?: (\S+): (it was next in turn|the connection to it|it wasn't its turn)/,
		(real, [task, words]) => {
			return (lastAnswerer(real) === task) !== words.includes("wasn't");
		}
	),
	claim('why', /^\w+(?: \(your guess\))?: \d+ of \d+ managers: /, (real) => real.isSplit),
	claim(
		'why',
		/^(\w+)(?: \(your guess\))?: had \d+ tasks? of ([\w-]+)(?!.*also in the tie).*This counts as right$/,
		(real, [machine, service]) =>
			real
				.tasks(service)
				.some((task) => real.machineOf(task) === machine && ['READY', 'RUNNING'].includes(task.desiredState))
	),
	claim('all succeed', /^All requests succeed/, (real, _, { site }) => {
		return site === '' ? undefined : isFailureCount(real, site, '0') && hangs(real, site, false);
	}),
	claim('hanging', /^Requests are hanging/, (real, _, { site }) => (site ? hangs(real, site, true) : undefined)),
	claim('visitors', /^Working again after (\d+) of/, (real, [failed], { site }) => {
		if (site === '') return undefined;
		return isFailureCount(real, site, failed) && !visitsTo(real, site).at(-1)?.failure && hangs(real, site, false);
	}),
	claim(
		'visitors',
		/^(?:Failing .*: |Switched off after )?(\d+) of \d+ requests? (?:failed|got the wrong page)/,
		(real, [failed], { site }) => (site ? isFailureCount(real, site, failed) : undefined)
	),
	claim('port', /^(\w+):(\d+), (published|closed|open.*)/, (real, [machine, port, state]) =>
		isOpen(real, machine, port, state)
	),
	claim('port', /^(?:(\w+):(\d+), not published|No service publishes port (\d+))$/, (real, [machine, a, b]) => {
		const ports = real.store?.all('service').flatMap(({ spec }) => spec.endpoint?.ports ?? []) ?? [];
		const plain = machine ? real.liveContainers(machine).filter((one) => taskOf(one) === '') : [];
		const isBound = plain.flatMap(({ bindings }) => Object.values(bindings).flat()).some((one) => one?.HostPort === a);
		return !ports.some((one) => one.publishedPort === +(a || b)) && !isBound;
	}),
	claim('port', /^Published ports: (\w+)\|(\d+) (published|closed|open[^|]*)\|/, (real, [machine, port, state]) =>
		isOpen(real, machine, port, state)
	),
	claim(
		'port',
		/^Port (\d+) is published on (?:all |(both)|the only)?(\d*).* and leads to port (\d+) of (\S+)$/,
		(real, [port, both, n, target, service]) => {
			const open = real.machines.filter((name) => real.isListening(name, port));
			return publishes(real, service, port, target) && open.length === Number(n || (both ? 2 : 1));
		}
	),
	claim('port', /^(\d+) → ([\w-]+):(\d+)$/, (real, [port, name, target]) => {
		// A crowded list leaves out the stack's name.
		const all = real.store!.all('service').map(({ spec }) => spec.annotations.name);
		return all.some((one) => (one === name || one.endsWith(`_${name}`)) && publishes(real, one, port, target));
	}),
	claim('port', /^No (?:service has published a port|published ports) yet$/, ({ store }) => {
		return !store?.all('service').some(({ endpoint }) => endpoint?.ports?.length);
	}),
	claim('request', /^(\S+) on (\w+) answered (?:your|a visitor's) request/, (real, [name, machine]) =>
		hasAnswered(real, name, machine)
	),
	claim(
		'request',
		/^Answered by (\S+\.\d+)(?: on (\w+))?$/,
		(real, [name, machine]) => real.tasks(name).some(({ id }) => real.runsOn(id)) && hasAnswered(real, name, machine)
	),
	claim(
		'request',
		/^The virtual server on (\w+) picked (\S+)/,
		(real, [machine, name]) =>
			real.events('ingress.balance').some(({ where, task }) => where === machine && task === name) ||
			hasHop(real, name, ({ from }) => from.machine === machine)
	),
	claim('port', /^→ (\S+):(\d+), (routing mesh|host mode)$/, (real, [service, target, mode], { page }) => {
		const port = page.map((text) => /^Port (\d+)$/.exec(text)?.[1]).find(Boolean);
		return port ? publishes(real, service, port, target, mode) : undefined;
	}),
	claim('port', /^(\S+) publishes port (\d+) in (?:the )?(routing mesh|host mode)$/, (real, [service, port, mode]) =>
		publishes(real, service, port, '', mode)
	),
	claim('port', /^(\S+) · port (\d+)$/, (real, [service, port]) => {
		const isTarget = real.service(service)?.endpoint?.ports?.some(({ targetPort }) => targetPort === +port);
		return (
			isTarget ||
			real.events('journey').some(({ hops }) => hops.some((hop) => hop.service === service && hop.port === +port))
		);
	}),
	// The words stand in a column of tasks, once for each machine that has none of its service.
	claim('port', /^no task$/, (real, _, { page }) => {
		const services = new Set(
			page.map((text) => text.replace(/ · port \d+$|\.\d+, .*/, '')).filter((name) => real.service(name))
		);
		const rows = real.machines.flatMap((name) => (real.nodes(name).length > 0 ? real.nodes(name) : [undefined]));
		const emptyRows = [...services].flatMap((name) =>
			rows.filter(
				(node) => node?.status.state === 'DOWN' || !real.replicas(name).some(({ nodeId }) => nodeId === node?.id)
			)
		);
		return services.size > 0 ? page.filter((text) => text === 'no task').length <= emptyRows.length : undefined;
	})
];
