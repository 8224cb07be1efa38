import type { VisitFailure } from '../../trace-events.ts';
import { appView, type AppViewModel } from '../../view/app/app.ts';
import type { ClusterView } from '../../view/cluster.ts';
import { rolloutView, type Rollout, type RolloutViewModel } from '../../view/rollout/rollout.ts';
import { withoutStack } from '../../view/stacks.ts';
import { World } from '../../world/world.ts';
import { splitWords } from '../../redaction/masks.ts';
import { userValuesIn } from '../user-values.ts';
import type { Run } from '../report.ts';

type Redact = (text: string) => string;

/** Words that Swarm and the drill add to names, and that never need redacting. */
const SAFE_WORDS = 'stack default latest host udp stand in port';

/**
 * Returns a function that redacts diagram labels. If the test run used the user's own values, it masks every word that
 * isn't in the stack file.
 */
function redactorFor({ recording }: Run, stackText: string): Redact {
	if (userValuesIn(recording) === '') return (text) => text;
	const open = new Set(splitWords(`${stackText} ${SAFE_WORDS}`));
	return (text) =>
		text
			.replace(/[\p{L}\p{N}]+/gu, (word) => (open.has(word.toLowerCase()) ? word : '*'))
			.replace(/\*[^\p{L}\p{N}]*\*/gu, '*');
}

function endOf({ recording }: Run): ClusterView {
	const { sim, view } = new World(recording);
	sim.runUntil(recording.end);
	return view;
}

/**
 * Builds the redacted App diagram of the deployed stack. Failures are omitted, because the findings already report
 * them.
 */
export function appPicture(deployment: Run, stackText: string): AppViewModel {
	const view = appView(endOf(deployment));
	const redact = redactorFor(deployment, stackText);
	const all = (texts: readonly string[]): string[] => [...new Set(texts.map(redact))];
	const keys = new Map(view.boxes.map(({ key, kind }, i) => [key, kind === 'outside' ? key : `${kind} ${i}`]));
	return {
		inSwarm: view.inSwarm,
		hasVisitors: true,
		stacks: all(view.stacks),
		unused: [],
		trips: [],
		boxes: view.boxes.map((box) => ({
			...box,
			key: keys.get(box.key)!,
			name: box.short,
			stack: redact(box.stack),
			image: box.image.startsWith('stand-in/') ? '' : redact(box.image),
			error: '',
			settings: [],
			blockedPorts: [],
			updateState: '',
			tasks: box.tasks.map((task) => ({ ...task, name: withoutStack({ name: task.name, stack: box.stack }) })),
			ports: all(box.ports),
			networks: all(box.networks),
			belongings: box.belongings.map(({ volume, isSuspect: _, ...one }) => ({
				...one,
				name: redact(one.name),
				...(volume && {
					volume: { ...volume, name: redact(volume.name), users: all(volume.users), lastUser: redact(volume.lastUser) }
				})
			}))
		})),
		links: view.links
			.filter(({ to }) => to !== '')
			.map(({ from, to, basis, names, passed }, i) => ({
				key: String(i),
				from: keys.get(from)!,
				to: keys.get(to)!,
				basis,
				names: all(names),
				passed,
				failed: 0,
				isFailing: false
			}))
	};
}

/** Builds the redacted Rollout diagram that shows what a test did to a service. */
export function rolloutPicture(run: Run, service: string, stackText: string): RolloutViewModel {
	const cluster = endOf(run);
	const name = [...(cluster.bestStore()?.services.values() ?? [])].find((one) => withoutStack(one) === service)?.name;
	const at = (t: number): Rollout | undefined =>
		rolloutView(cluster, run.recording.end, { service: name, at: t }).rollout;
	let rollout = at(run.recording.end);
	// Go back to the test's first rollout. Any later rollouts come from the drill's own follow-up actions.
	while (rollout?.earlier !== undefined && rollout.earlier >= run.from) rollout = at(rollout.earlier);
	const isOwn = rollout?.service.name === name;
	return {
		isHidden: false,
		services: [],
		rollout:
			rollout && isOwn
				? redactRollout(rollout, service, redactorFor(run, stackText), userValuesIn(run.recording) !== '')
				: undefined
	};
}

function redactRollout(rollout: Rollout, name: string, redact: Redact, hasOwnValues: boolean): Rollout {
	const { service, culprit, update, rows, visitors } = rollout;
	const label = (version: string): string => version.replace(/^[^#]+/, redact);
	const bar = <Bar extends { version: string; error: string }>(one: Bar): Bar => ({
		...one,
		version: label(one.version),
		// Mask the whole error, because it could contain a password that also appears as a word in the stack file.
		error: one.error && hasOwnValues ? '*' : one.error
	});
	const reason = (failure: VisitFailure): VisitFailure => {
		// A numeric port can't be replaced by `*`, so use a failure reason that doesn't include the port.
		if ('port' in failure && redact(String(failure.port)) === '*') return { why: 'no page', who: name };
		const texts = Object.entries(failure).filter(([key]) => ['who', 'to', 'service', 'text'].includes(key));
		return { ...failure, ...Object.fromEntries(texts.map(([key, text]) => [key, redact(String(text))])) };
	};
	return {
		...rollout,
		isLive: false,
		service: { ...service, name },
		culprit: culprit && bar(culprit),
		update: update && { ...update, old: update.old.map(label), wanted: label(update.wanted) },
		rows: rows.map((row) => ({ ...row, bars: row.bars.map(bar) })),
		visitors: [...Map.groupBy(visitors, ({ site }) => redact(site))].flatMap(([site, alike]) =>
			alike.map((row, i) => ({
				...row,
				site: alike.length > 1 ? `${site} (${i + 1})` : site,
				failures: row.failures.map((one) => ({ ...one, failure: reason(one.failure) }))
			}))
		)
	};
}
