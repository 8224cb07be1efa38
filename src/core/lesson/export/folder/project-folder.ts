import { commentText, shellQuote } from '../../../formats/shell-quote.ts';
import type { Hidden } from '../../../redaction/hidden.ts';
import type { ClusterShape } from '../../../world/cluster-shape.ts';
import type { Recording } from '../../../world/recording.ts';
import type { World } from '../../../world/world.ts';
import { isMark, upToMark } from '../../run/test-marks.ts';
import { domainOf, settingsOf, variableOf, withPlaceholders } from './settings.ts';
import { setupFunctions } from './setup-functions.ts';
import { laptopOf, setupOf, type Choices, type FolderFile, type Unchecked } from './setup.ts';
import type { ProjectFolderTexts, ReadmeFacts } from './texts.ts';

export interface ProjectFacts extends Choices {
	title: string;
	/** Markdown for the README. */
	notes: string;
	/** The titles of the steps that the learner hasn't passed. */
	openSteps: readonly string[];
}

export interface ProjectFolder {
	files: FolderFile[];
	/** The values that have a placeholder, or would have one if they weren't shown. The script generates the others. */
	hidden: Hidden[];
	unchecked: Unchecked[];
	/** True if the learner has written comments that we can't check. They're dropped, unless the learner keeps them. */
	hasComments: boolean;
}

/** Matches the values that need no quotes in any file. setup.sh accepts the same characters. */
const PLAIN = /^[\w@:/.+=-]*$/;

/**
 * Exports a session as a folder of files and scripts that reproduces the setup on real servers.
 * @param create creates the world to replay in
 */
export function projectFolder(
	whole: Recording,
	create: (beginning: Recording) => World,
	{ title, notes, openSteps, words, ...choices }: ProjectFacts & { words: ProjectFolderTexts }
): ProjectFolder {
	// If the learner is watching a failed test, cut the test's commands off the end of the recording.
	const recording = whole.inputs.some((input) => isMark(input, 'copy')) ? upToMark(whole, 'copy') : whole;
	const { cluster } = recording;
	const { files, lines, credentials, unchecked, uncheckedTexts, hasComments, ...facts } = setupOf(
		recording,
		create({ ...recording, inputs: [], end: 0 }),
		words,
		choices
	);
	const places = [...files, ...lines.map((text) => ({ path: `setup.sh: ${commentText(text)}`, text }))];
	const placeOf = (name: string): string | undefined => places.find(({ text }) => text.includes(`__${name}_`))?.path;
	const used = credentials.all.filter(({ name }) => placeOf(name));
	const remembered = used
		.map(({ name }) => name)
		.filter((name) => lines.some((line) => line.startsWith(`remember ${name} `)));
	const steps = lines.filter((line) => !line.startsWith('remember ') || remembered.includes(line.split(' ')[1]!));
	const laptop = laptopOf(cluster);
	const servers = cluster.machines.filter(
		({ name, docker }) =>
			name !== laptop &&
			(docker !== false ||
				placeOf(`ADDRESS_${variableOf(name)}`) !== undefined ||
				steps.some((line) => line.split(' ')[1] === name))
	);
	// Renumber the passwords, because unused passwords leave gaps.
	const passwords = used.map(({ name }) => name).filter((name) => name.startsWith('PASSWORD_'));
	const entered = used.filter(({ name, isNeeded }) => isNeeded && !remembered.includes(name));
	const isEntered = (name: string): boolean => entered.some((one) => one.name === name);
	const asked = passwords.toSorted((a, b) => Number(isEntered(b)) - Number(isEntered(a)));
	const renumber = (name: string): string => (asked.includes(name) ? `PASSWORD_${asked.indexOf(name) + 1}` : name);
	// A value that had other characters isn't always a password, so it has to be possible to enter it again.
	const verbatim = entered.filter(({ name, value }) => name.startsWith('HASH') || !PLAIN.test(value));
	const labelOf = ({ label }: Hidden): string =>
		withPlaceholders(credentials.redactRepeats(label.trim()), settingsOf(cluster, t));
	const t = words.settings;
	const settings = [
		...servers.map(({ name }) => ({ name: `SSH_${variableOf(name)}`, comment: t.ssh(name) })),
		...settingsOf(cluster, t).filter(({ name }) => placeOf(name)),
		...entered.map((one) => ({
			name: renumber(one.name),
			comment: one.name.startsWith('HASH')
				? t.hash(placeOf(one.name)!)
				: (verbatim.includes(one) ? t.verbatim : '') + t.password(placeOf(one.name)!, labelOf(one))
		}))
	];
	const networks = [cluster.network, ...servers.flatMap((one) => one.public?.replace(/(?<!\d)\d+$/, '') ?? [])];
	const readme = words.readme({
		title,
		notes,
		laptop,
		openSteps,
		...facts,
		unchecked: unchecked.filter(({ id }) => choices.included?.includes(id)).map(({ place }) => place),
		lacksComments: hasComments && !choices.keepsComments,
		servers: servers.map(({ name }) => name),
		needsDocker: servers.every(({ installed }) => installed !== false),
		names: namesOf(cluster),
		toEdit: places.filter(({ text }) => networks.some((network) => text.includes(network))).map(({ path }) => path)
	});
	const ending = [steps.includes('settle') ? 'finish' : `echo 'All steps are done, but your session had no services.'`];
	if (openSteps.length > 0)
		ending.push(`echo "The project wasn't finished, so this setup isn't complete. See README.md."`);
	const script = `#!/usr/bin/env bash
# ${commentText(title)} (README.md)
cd "$(dirname "$0")" && . ./settings.sh && . ./functions.sh || exit
machines='${servers.map(({ name }) => name).join(' ')}'
laptop='${laptop ?? ''}'
settings='${settings.map(({ name }) => name).join(' ')}'
values='${remembered.map(renumber).join(' ')}'
verbatim='${verbatim.map(({ name }) => renumber(name)).join(' ')}'
${facts.missing.files.map((path) => `needs ${shellQuote(path)}\n`).join('')}prepare "$@"

${steps.map((line) => line.replace(/(?<=^remember )\w+/, renumber)).join('\n')}

${ending.join('\n')}
`;
	const folder: FolderFile[] = [
		{ path: 'README.md', text: readme.replace(/\n{3,}/g, '\n\n'), mode: 0o644 },
		{
			path: 'settings.sh',
			text: `# ${t.head}\n${settings.map(({ name, comment }) => `\n# ${commentText(comment)}\n${name}=\n`).join('')}`,
			mode: 0o600
		},
		{ path: 'setup.sh', text: script, mode: 0o755 },
		{ path: 'functions.sh', text: setupFunctions(), mode: 0o644 },
		{ path: '.gitignore', text: '/settings.sh\n/work/\n', mode: 0o644 },
		...files
	];
	const renumbered = (text: string): string => text.replace(/(?<=__)PASSWORD_\d+(?=__|_ESCAPED__)/g, renumber);
	// The values of what's left out are listed too, because the learner may still tick it.
	const hidden = credentials.all.filter(({ name, source }) =>
		placeOf(name) ? !remembered.includes(name) : !source && uncheckedTexts.some((text) => text.includes(`__${name}_`))
	);
	return {
		files: folder.map((file) => ({ ...file, path: renumbered(file.path), text: renumbered(file.text) })),
		hidden: [...hidden, ...credentials.shown.values()].map(({ value, label }) => ({ value, label })),
		unchecked: unchecked.map(({ id, place }) => ({ id, place: renumbered(place) })),
		hasComments
	};
}

function namesOf(cluster: ClusterShape): ReadmeFacts['names'] {
	const { machines } = cluster;
	return [...new Set(machines.flatMap(({ names }) => names ?? []))].map((name) => [
		name.replace(domainOf(cluster)!, 'DOMAIN'),
		machines.filter(({ names }) => names?.includes(name)).map((one) => one.name)
	]);
}
