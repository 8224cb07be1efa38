// Claims about volumes. Their contents come from the machines' own reports, and their users from the engines.
import { claim, isSameSet, namesIn, type Claim, type Verdict } from './claim.ts';
import type { Reality } from './reality.ts';

/** The volumes on a machine with their last reports. */
function volumesOn(real: Reality, machine: string) {
	const reports = real.events('volume').filter(({ where }) => where === machine);
	return [...new Map(reports.map((one) => [one.name, one])).values()].filter(({ content }) => content);
}

type Volume = ReturnType<typeof volumesOn>[number];

function has({ content }: Volume, words: string): boolean {
	const [, n, unit, rows] = /(no|\d+) (file|table|post|key|document)s?(?: with (no|\d+) rows?)?/.exec(words) ?? [];
	const hasRows = rows === undefined || content!.rows === (Number(rows) || 0);
	return content!.unit === `${unit}s` && content!.count === (Number(n) || 0) && hasRows;
}

/** A task's container is called `web.1.<ID>`, or `web.<node's ID>.<ID>` if its service is global. */
const usersOf = (real: Reality, { where, name }: Volume): string[] =>
	real
		.liveContainers(where)
		.filter(({ mounts }) => mounts.some(({ Name, Source }) => (Name ?? Source) === name))
		.map((one) => one.name.replace(/(\.\w{25})+$/, ''));

/** @param name the beginning of the name, or '' for an anonymous volume */
function isVolume(real: Reality, machine: string, name: string, content: string, users: string): Verdict {
	return volumesOn(real, machine)
		.filter((one) => (one.kind === 'anonymous' ? one.name.startsWith(name) : one.name === name))
		.some((one) => has(one, content) && isSameSet(usersOf(real, one), users ? namesIn(users) : []));
}

const SENTENCE =
	/^(?:An anonymous volume|The directory (\S+)|The (\S+) volume) on (\w+)(?:, which [^,]*,)? has (.+), and (?:isn't in use|is used by (.+?))\.?$/;

export const VOLUME_CLAIMS: Claim[] = [
	claim(
		'volume',
		/^(\S+) started (?:empty|with an empty \S+) on (\w+), and left (\d+) (\w+?)s? (?:in the old \w+ )?on (\w+)$/,
		(real, [task, machine, n, unit, old]) =>
			real
				.events('volume.empty')
				.some(
					({ left, ...start }) =>
						start.task === task &&
						start.where === machine &&
						left.where === old &&
						(unit === 'row' ? left.content.rows : left.content.count) === Number(n)
				)
	),
	claim('volume', SENTENCE, (real, [path, name, machine, content, users]) =>
		isVolume(real, machine, path || name, content, users)
	),
	claim(
		'volume',
		/^Volumes: ([^|…]+)…?\|(\w+)\|[^|]+\|([^|]+)\|(?:not in use.*|used by (.+))$/,
		(real, [name, machine, content, users]) => isVolume(real, machine, name, content, users)
	),
	// A volume's mark has its name and its contents, and its label tells which volume that is.
	claim('volume', /^(.+)$/, (real, [words], { label }) => {
		const [, path, name = path, machine] = SENTENCE.exec(label) ?? [];
		if (!machine) return undefined;
		const volumes = volumesOn(real, machine).filter((one) => (name ? one.name === name : one.kind === 'anonymous'));
		if (words === (name ?? 'anonymous volume')) return volumes.length > 0;
		if (!/(no|\d+) (file|table|post|key|document)/.test(words)) return undefined;
		return volumes.some((one) => has(one, words) && (usersOf(real, one).length === 0 || !words.endsWith('not in use')));
	})
];
