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

/** All that one command has done has a single date, which is the command's start. */
function isDated(real: Reality, age: string, event: { t: number; seq: number }): boolean {
	const isRunning = (command: { id: number; where: string; seq: number }): boolean =>
		command.seq < event.seq &&
		!real
			.events('command.end')
			.some(({ id, where, seq }) => id === command.id && where === command.where && seq < event.seq);
	return isAge(real, age, event) || real.events('command').some((one) => isAge(real, age, one) && isRunning(one));
}

/** Makes a claim that something has happened. `find` returns the events that the words describe. */
const happened = (
	words: string,
	find: (real: Reality, parts: string[]) => readonly { t: number; seq: number }[]
): Claim =>
	claim('action', new RegExp(`${AGE}${words}$`), (real, [age, ...parts]) =>
		find(real, parts).some((event) => isDated(real, age, event))
	);

const faults = (real: Reality, text: string) =>
	real.events('fault').filter((one) => one.text.replace('leader', one.leader ?? '') === text);

const NODE_CHANGES: Record<string, string> = {
	'promoted to manager': 'desired role manager',
	'demoted to worker': 'desired role worker',
	drained: 'availability drain',
	'paused for new tasks': 'availability pause',
	'made available for tasks again': 'availability active'
};

const hasChanged = (real: Reality, age: string, name: string, what: string): boolean =>
	real
		.events('service.change')
		.some((one) => one.service.name === name && one.what === what && isDated(real, age, one));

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
	}),
	happened("You killed (\\S+)'s container", (real, [task]) => faults(real, `kill task ${task}`)),
	happened('You stopped Docker on (\\w+)', (real, [machine]) => faults(real, `stop ${machine}`)),
	happened('You (pause|resume)d (\\w+)', (real, [verb, machine]) => faults(real, `${verb} ${machine}`)),
	happened(
		'The (\\S+) (network|secret|config|volume) was (created|removed)(?: on (\\w+))?',
		(real, [name, kind, what, machine]) =>
			real
				.events('object.change')
				.filter(
					(one) => one.name === name && one.kind === kind && one.what === what && [one.where, ''].includes(machine!)
				)
	),
	happened(`(\\w+) was (${Object.keys(NODE_CHANGES).join('|')})`, (real, [machine, what]) =>
		real.events('node.spec').filter((one) => one.node.hostname === machine && one.what.includes(NODE_CHANGES[what!]!))
	),
	happened('(\\w+) (joined the|left the|created a new) swarm', (real, [machine, what]) =>
		real
			.events('engine.swarm')
			.filter(({ where, state }) => where === machine && state === (what === 'left the' ? 'inactive' : 'active'))
	),
	happened('(\\S+) was updated to (\\S+)', (real, [name, image]) =>
		real
			.events('service.change')
			.filter(({ service, what }) => service.name === name && what === 'updated' && service.image.includes(image!))
	),
	happened('(\\S+) was rolled back (?:to its previous settings|after one of its new tasks failed)', (real, [name]) =>
		real.events('service.change').filter(({ service, what }) => service.name === name && what === 'rolled back')
	),
	happened('The image (\\S+) was created on (\\w+)', (real, [image, machine]) =>
		real
			.events('image.list')
			.filter(
				({ where, images }) => where === machine && images.some((one) => `${one.repository}:${one.tag}` === image)
			)
	),
	happened('(\\w+) (pushed|pulled) the image (\\S+)', (real, [machine, how, name]) =>
		real
			.events('image.transfer')
			.filter(
				(one) => one.where === machine && one.how === how && `${one.image.repository}:${one.image.tag}`.endsWith(name!)
			)
	),
	happened('The firewall on (\\w+) was changed', (real, [machine]) =>
		real.events('net.firewall').filter(({ where }) => where === machine)
	),
	happened('Visitors (started|stopped) coming to (?:port )?(\\S+)', (real, [what, site]) =>
		real.events('visitors').filter((one) => one.site === site && one.everyMs > 0 === (what === 'started'))
	),
	claim('split', /^The network is working normally again$/, (real) => !real.isSplit)
];
