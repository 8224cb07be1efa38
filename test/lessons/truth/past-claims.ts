// Claims about what has happened. In a diagram they're dated, and in the line they must be the latest of their kind.
import { claim, namesIn, type Claim } from './claim.ts';
import type { Reality } from './reality.ts';

const AGE = String.raw`^(?:(Just now|\d+ (?:second|minute)s? ago): )?`;

/** "Just now" lasts for ten seconds. After that, ages are rounded down to ten seconds or a minute. The clock ticks once a second. */
function isAge(real: Reality, age: string, { t }: { t: number }): boolean {
	const [unit, step] = age.includes('minute') ? [60_000, 60_000] : [1000, 10_000];
	const least = (parseInt(age) || 0) * unit;
	return age === '' || (real.now - t >= least && real.now - t < least + step + 1000);
}

const hasChanged = (real: Reality, age: string, name: string, what: string): boolean =>
	real.events('service.change').some((one) => one.service.name === name && one.what === what && isAge(real, age, one));

const FAULTS: Record<string, string> = {
	'split the network': 'partition',
	'repaired the network': 'heal',
	'repaired everything': 'repair'
};

export const PAST_CLAIMS: Claim[] = [
	claim('action', new RegExp(`${AGE}You (${Object.keys(FAULTS).join('|')})$`), (real, [age, what]) => {
		const fault = real.events('fault').findLast(({ text }) => text.startsWith(FAULTS[what]!));
		return fault !== undefined && isAge(real, age, fault) && real.isSplit === what.startsWith('split');
	}),
	claim(
		'action',
		new RegExp(`${AGE}You (?:cut the power to (\\w+)|turned (\\w+) back on)$`),
		(real, [age, off, on]) => {
			const fault = real
				.events('fault')
				.findLast(({ text, leader }) => text.includes(off || on) || leader === (off || on) || text === 'repair');
			return fault !== undefined && isAge(real, age, fault) && real.world.machine(off || on).isOn === (on !== '');
		}
	),
	claim('action', new RegExp(`${AGE}The (\\S+) service was (created|removed)$`), (real, [age, name, what]) => {
		return hasChanged(real, age, name, what) && (real.service(name) !== undefined) === (what === 'created');
	}),
	claim('action', new RegExp(`${AGE}The (\\S+) settings were updated$`), (real, [age, name]) =>
		hasChanged(real, age, name, 'updated')
	),
	claim('action', new RegExp(`${AGE}The [\\w, ]+ settings? of (\\S+) (?:was|were) changed$`), (real, [age, name]) =>
		hasChanged(real, age, name, 'updated')
	),
	claim(
		'action',
		new RegExp(`${AGE}((?:\\S+, )*\\S+ and \\S+) were (created|removed|updated|scaled)$`),
		(real, [age, names, what]) => namesIn(names).every((name) => hasChanged(real, age, name, what))
	),
	claim('action', new RegExp(`${AGE}The container (\\S+) was started on (\\w+)$`), (real, [, name, machine]) =>
		real.events('container').some((one) => one.name === name && one.where === machine && one.state === 'running')
	),
	claim('action', new RegExp(`${AGE}(\\S+) was scaled from \\d+ to (\\d+) replicas?$`), (real, [age, name, to]) => {
		return (
			['scaled', 'updated'].some((what) => hasChanged(real, age, name, what)) &&
			real.service(name)?.spec.replicated?.replicas === Number(to)
		);
	}),
	claim('action', new RegExp(`${AGE}Your command on (\\w+) is still waiting$`), (real, [, machine]) => {
		const { id } = real.events('command').findLast(({ where }) => where === machine) ?? {};
		return !real.events('command.end').some((end) => end.where === machine && end.id === id);
	})
];
