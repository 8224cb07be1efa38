// Facts about a service's settings. Where the learner has to find a setting, it's only named once they've changed it.
import { isPuzzle } from '../../puzzle.ts';
import type { ServiceFacts } from '../../snapshot/snapshot.ts';
import type { GoalAttempt } from '../attempt.ts';
import { cardsOf, isLiteral } from '../cards.ts';
import type { Want } from '../false-parts.ts';
import type { GoalFact, Repair } from '../goal-fact.ts';
import { isChanged, needing, textFor, valueAt, valueFor } from './wants.ts';

type Row = readonly [initial: string | number, option: string, unit?: string];

/** For each setting, Docker's default, and the option of `docker service update` with its unit. */
export const SCALARS = {
	image: ['', '--image'],
	mode: ['replicated', ''],
	hostname: ['', '--hostname'],
	stopSignal: ['', '--stop-signal'],
	logDriver: ['', '--log-driver'],
	healthcheck: ['', '--health-cmd'],
	order: ['stop-first', '--update-order'],
	onFailure: ['pause', '--update-failure-action'],
	restart: ['any', '--restart-condition'],
	parallelism: [1, '--update-parallelism'],
	rollbackParallelism: [1, '--rollback-parallelism'],
	maxPerNode: [0, '--replicas-max-per-node'],
	maxAttempts: [0, '--restart-max-attempts'],
	delay: [0, '--update-delay', 's'],
	monitor: [5, '--update-monitor', 's'],
	grace: [10, '--stop-grace-period', 's'],
	'reserved.memory': [0, '--reserve-memory', 'M'],
	'reserved.cpus': [0, '--reserve-cpu'],
	'limit.memory': [0, '--limit-memory', 'M'],
	'limit.cpus': [0, '--limit-cpu']
} satisfies Record<string, Row>;

/** For each list, the options that add and remove an item, without `-add` and `-rm`. */
export const LISTS = {
	ports: '--publish',
	networks: '--network',
	secrets: '--secret',
	configs: '--config',
	constraints: '--constraint',
	spread: '--placement-pref',
	mounts: '--mount',
	env: '--env'
};

/** Each language has a table with the same keys, so the compiler reports a setting without words. */
export type ScalarSetting = keyof typeof SCALARS;
export type ListSetting = keyof typeof LISTS;

/** The lists whose items can be given to those options as they are. */
const PLAIN_LISTS: readonly string[] = ['networks', 'secrets', 'configs', 'constraints'];

/** Returns `{ repair }` if the step shows its solution anyway. A stack's service is repaired in its file. */
export function repairOf({ secrecy, now, lesson }: GoalAttempt, service: string, repair: Repair): { repair?: Repair } {
	if (secrecy !== 'shown') return {};
	if (now.services[service]!.stack !== '') return { repair: { by: 'file' } };
	// Docker 1.12 lacks many of the options.
	const isTooOld = lesson.era.startsWith('1.') && 'text' in repair && repair.text.includes(' update ');
	return { repair: isTooOld ? { by: 'recreating' } : repair };
}

function updating(service: string, option: string, value: string | undefined): Repair {
	if (value === undefined) return { by: 'option', text: `docker service update ${option}` };
	const word = isLiteral(value) ? value : `'${value.replaceAll("'", "'\\''")}'`;
	return { by: 'command', text: `docker service update ${option} ${word} ${service}` };
}

/** Explains a false test of a setting of an existing service. */
export function settingFact(attempt: GoalAttempt, service: string, keys: string[], want?: Want): GoalFact | undefined {
	const fact = factAbout(attempt, service, keys, want);
	return fact && isKnown(attempt, service, keys) ? fact : undefined;
}

/** Returns true if the learner knows of a setting, because a card has it or they've changed it. */
export function isKnown(attempt: GoalAttempt, service: string, keys: readonly string[]): boolean {
	const { secrecy, step, now, before } = attempt;
	const path = keys[0] === 'reserved' || keys[0] === 'limit' ? keys : keys.slice(0, 1);
	const name = keys[0] === 'targets' || keys[0] === 'publish' ? 'ports' : path.join('.');
	const [initial, option] = SCALARS[name as ScalarSetting] ?? [undefined, LISTS[name as ListSetting]];
	const cards = cardsOf(step).filter(({ options }) => option in options || `${option}-add` in options);
	// If only a turn makes the step secret, it hides no more than its own cards have.
	const isHidden =
		isPuzzle(step) || cards.length > 0 || step.blocks.some(({ type, turn }) => turn && type === 'change');
	if (secrecy === 'shown' || (secrecy === 'puzzle' && !isHidden)) return true;
	if (cards.some(({ isOnPage, options }) => isOnPage && options['--name']?.[0] === service)) return true;
	if (service in before.services) return isChanged(attempt, ['services', service, ...path]);
	// A new service has "changed" in every setting, also in those that the learner has never heard of.
	const has = valueAt(now.services[service], path);
	return typeof has === 'object' ? name === 'ports' || Object.keys(has!).length > 0 : has !== initial;
}

function factAbout(attempt: GoalAttempt, service: string, keys: string[], want?: Want): GoalFact | undefined {
	const facts = attempt.now.services[service]!;
	const mayTell = attempt.secrecy === 'shown';
	const [field = '', key] = keys;
	const has = valueAt(facts, keys);
	if (Object.hasOwn(SCALARS, keys.join('.'))) {
		const setting = keys.join('.') as ScalarSetting;
		const [, option, unit = '']: Row = SCALARS[setting];
		const needs = valueFor(want);
		const value = needs?.bound === 'exactly' ? `${needs.value}${unit}` : undefined;
		const repair = repairOf(attempt, service, option ? updating(service, option, value) : { by: 'recreating' });
		if (typeof has !== 'string' && typeof has !== 'number') return undefined;
		return { kind: 'setting', service, setting, has, ...needing(mayTell, needs), ...repair };
	}
	if (field === 'publish' && facts.publish.length > 0 && want?.op !== '!=')
		return { kind: 'publishMode', service, isHost: facts.publish.includes('host') };
	if (field === 'publish') return listFact(attempt, service, 'ports', undefined);
	if (field === 'targets' && key !== undefined) {
		if (typeof has !== 'number') return listFact(attempt, service, 'ports', { op: 'has', value: Number(key) });
		const needs = needing(mayTell, want?.op === '==' ? Number(want.value) : undefined);
		return {
			kind: 'target',
			service,
			port: Number(key),
			has,
			...needs,
			...repairOf(attempt, service, { by: 'recreating' })
		};
	}
	if (field === 'env' && key !== undefined) {
		if (typeof has !== 'string') return listFact(attempt, service, 'env', { op: 'has', value: key });
		const needs = textFor(want);
		const repair = repairOf(attempt, service, updating(service, '--env-add', needs && `${key}=${needs}`));
		return { kind: 'variable', service, name: key, has, ...needing(mayTell, needs), ...repair };
	}
	return Object.hasOwn(LISTS, field) ? listFact(attempt, service, field as ListSetting, want) : undefined;
}

function listFact(attempt: GoalAttempt, service: string, setting: ListSetting, want: Want | undefined): GoalFact {
	const isThere = want?.op === 'lacks';
	if (!isThere && (want?.op !== 'has' || attempt.secrecy !== 'shown')) {
		const has = itemsOf(attempt.now.services[service]!, setting);
		// The step's cards don't show how to create a service from an earlier step again.
		const isOlder = service in attempt.before.services;
		const change: Repair =
			has.length > 0
				? { by: 'option', text: 'docker service update' }
				: updating(service, `${LISTS[setting]}-add`, undefined);
		const { repair } = repairOf(attempt, service, isOlder ? change : { by: 'recreating' });
		return { kind: 'settings', service, setting, has, ...(repair && { repair }) };
	}
	const item = String(want.value);
	const isPlain = PLAIN_LISTS.includes(setting) || (setting === 'env' && isThere);
	const value = isPlain ? item : setting === 'ports' && !isThere ? mappingFor(attempt, item) : undefined;
	const repair = updating(service, `${LISTS[setting]}-${isThere ? 'rm' : 'add'}`, value);
	return { kind: 'item', service, setting, item, isThere, ...repairOf(attempt, service, repair) };
}

function itemsOf({ env = {}, mounts = [], ...service }: ServiceFacts, setting: ListSetting): string[] {
	if (setting === 'env') return Object.keys(env);
	if (setting === 'mounts') return mounts.map(({ source, target }) => (source ? `${source}:${target}` : target));
	return (service[setting] ?? []).map(String);
}

/** Returns the pair of ports, such as `8080:80`, with which the lesson's commands publish a port. */
const mappingFor = ({ lesson }: GoalAttempt, port: string): string | undefined =>
	lesson.steps
		.flatMap(cardsOf)
		.flatMap(({ options }) => options['--publish'] ?? options['--publish-add'] ?? [])
		.find((pair) => pair.startsWith(`${port}:`));
