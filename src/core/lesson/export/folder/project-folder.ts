import { commentText, shellQuote } from '../../../formats/shell-quote.ts';
import type { ClusterShape } from '../../../world/cluster-shape.ts';
import type { Recording } from '../../../world/recording.ts';
import type { World } from '../../../world/world.ts';
import { shortPath } from '../../files/file-names.ts';
import { isMark, upToMark } from '../../run/test-marks.ts';
import { Credentials, hasPrivateKey } from './credentials.ts';
import { historyOf, type FileVersion } from './history.ts';
import { isUnusedCompose, isUsed, planOf } from './plan.ts';
import { domainOf, settingsOf, variableOf, withPlaceholders } from './settings.ts';
import { setupFunctions } from './setup-functions.ts';
import { commandLines, swarmSetupLines } from './setup-lines.ts';
import { shorten } from './shorten.ts';
import { withoutUnusedImages } from './unused-images.ts';
import type { ProjectFolderTexts, ReadmeFacts } from './texts.ts';

export interface FolderFile {
	path: string;
	text: string;
	isExecutable?: boolean;
}

interface FolderOptions {
	title: string;
	/** Markdown for the README. */
	notes: string;
	words: ProjectFolderTexts;
}

const pathInFolder = ({ machine, path }: FileVersion): string =>
	`files/${machine}/${shortPath(path).replace(/^\//, '@')}`;
const laptopOf = ({ machines }: ClusterShape): string | undefined => machines.find(({ outside }) => outside)?.name;

/**
 * Exports a session as a folder of files and scripts that reproduces the setup on real servers.
 * @param create creates the world to replay in
 */
export function projectFolder(
	whole: Recording,
	create: (beginning: Recording) => World,
	{ title, notes, words }: FolderOptions
): FolderFile[] {
	// If the learner is watching a failed test, cut the test's commands off the end of the recording.
	const recording = whole.inputs.some((input) => isMark(input, 'copy')) ? upToMark(whole, 'copy') : whole;
	const { cluster } = recording;
	const { files, lines, leftOut, credentials } = setupOf(
		recording,
		create({ ...recording, inputs: [], end: 0 }),
		words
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
	const t = words.settings;
	const settings = [
		...servers.map(({ name }) => ({ name: `SSH_${variableOf(name)}`, comment: t.ssh(name) })),
		...settingsOf(cluster, t).filter(({ name }) => placeOf(name)),
		...used
			.filter(({ name }) => !remembered.includes(name))
			.map(({ name }) => ({ name, comment: t[name.startsWith('HASH') ? 'hash' : 'password'](placeOf(name)!) }))
	];
	const networks = [cluster.network, ...servers.flatMap((one) => one.public?.replace(/\d+$/, '') ?? [])];
	const readme = words.readme({
		title,
		notes,
		laptop,
		leftOut,
		servers: servers.map(({ name }) => name),
		needsDocker: servers.every(({ installed }) => installed !== false),
		names: namesOf(cluster),
		toEdit: places.filter(({ text }) => networks.some((network) => text.includes(network))).map(({ path }) => path)
	});
	const script = `#!/usr/bin/env bash
# ${commentText(title)} (README.md)
cd "$(dirname "$0")" && . ./settings.sh && . ./functions.sh || exit
machines='${servers.map(({ name }) => name).join(' ')}'
laptop='${laptop ?? ''}'
settings='${settings.map(({ name }) => name).join(' ')}'
values='${remembered.join(' ')}'
prepare "$@"

${steps.join('\n')}

finish
`;
	const folder: FolderFile[] = [
		{ path: 'README.md', text: readme.replace(/\n{3,}/g, '\n\n') },
		{
			path: 'settings.sh',
			text: `# ${t.head}\n${settings.map(({ name, comment }) => `\n# ${commentText(comment)}\n${name}=\n`).join('')}`
		},
		{ path: 'setup.sh', text: script, isExecutable: true },
		{ path: 'functions.sh', text: setupFunctions() },
		{ path: '.gitignore', text: '/settings.sh\n/work/\n' },
		...files
	];
	// Renumber the passwords, because unused passwords leave gaps.
	const asked = [...settings.map(({ name }) => name), ...remembered].filter((name) => name.startsWith('PASSWORD_'));
	const renumber = (name: string): string => (asked.includes(name) ? `PASSWORD_${asked.indexOf(name) + 1}` : name);
	return folder.map((file) => ({ ...file, text: file.text.replace(/(?<=\b|__)PASSWORD_\d+/g, renumber) }));
}

/**
 * Returns the learner's files and the lines of setup.sh. Simulated addresses, tokens and passwords are replaced with
 * placeholders.
 */
function setupOf(
	recording: Recording,
	world: World,
	words: ProjectFolderTexts
): { files: FolderFile[]; lines: string[]; leftOut: string[]; credentials: Credentials } {
	const { cluster } = recording;
	const managerTokens = new Set([world.view.bestStore()?.swarm?.managerToken]);
	world.sim.trace.listen(({ type }) => {
		if (type === 'command.end') managerTokens.add(world.view.bestStore()?.swarm?.managerToken);
	});
	const history = historyOf(recording, world);
	const credentials = new Credentials(history);
	const settings = settingsOf(cluster, words.settings);
	const generalize = (text: string, machine: string): string => {
		const withoutTokens = text
			.replace(/SWMTKN-[\w-]+/g, (token) => (managerTokens.has(token) ? '__MANAGER_TOKEN__' : '__WORKER_TOKEN__'))
			.replace(/SWMKEY-[\w+/-]+/g, 'YOUR_UNLOCK_KEY');
		const general = withPlaceholders(credentials.redact(withoutTokens), settings);
		// Map the laptop's home folder to `work`, so that the script doesn't overwrite files in the learner's real home
		// folder.
		return machine === laptopOf(cluster)
			? general.replace(
					/(?<=^|[\s=<>"])(?<!\bssh [^<\n]*)(?:~|\/root|\$HOME)(?=\/(?!\.docker|\.ssh|\.config)|\s|$)/g,
					'__WORK__'
				)
			: general;
	};

	const files = new Map<string, FolderFile>();
	const leftOut = new Set<string>();
	const cleanUp: string[] = [];
	const lines = swarmSetupLines(cluster);
	/** Files that can't be copied until a password or token exists, keyed by their `copy` line in setup.sh. */
	const waiting = new Map<string, { target: string; text: string }>();
	const plan = planOf(history, credentials.all);
	const actions = shorten(
		withoutUnusedImages(plan, [
			...[...(world.view.bestStore()?.services.values() ?? [])].map(({ image }) => image),
			...plan.flatMap((one) =>
				one.type === 'copy'
					? (one.file.text!.match(/(?<=^FROM )\S+/gm) ?? [])
					: one.changes.flatMap(({ name, args }) =>
							/^docker (run|service)/.test(name) ? args.map((word) => word.replace(/^--image=/, '')) : []
						)
			)
		])
	);
	for (const [i, action] of actions.entries()) {
		if (action.type === 'copy') {
			const { machine, path: target, mode } = action.file;
			const isAsGiven = cluster.files?.some(({ text }) => text === action.file.text);
			if (isAsGiven && isUnusedCompose(action.file, actions)) continue;
			if (action.wasDeleted) {
				if (!isUsed(action.file, actions)) continue;
				cleanUp.push(`run ${machine} ${shellQuote(`rm -f ${shellQuote(shortPath(target))}`)}`);
			}
			const path = pathInFolder(action.file);
			const text = generalize(action.file.text!, machine);
			if (hasPrivateKey(text)) leftOut.add(path);
			else files.set(path, { path, text, isExecutable: (mode & 0o100) !== 0 });
			waiting.set(
				`copy ${machine} ${shellQuote(path)} ${shellQuote(generalize(shortPath(target), ''))}${mode === 0o644 ? '' : ` ${mode.toString(8)}`}`,
				{ target, text }
			);
		} else if (hasPrivateKey(action.typed.text))
			leftOut.add(commentText(generalize(action.typed.text.split(/\n|-----|\{/)[0]!, '')));
		else {
			// If scp sends a file that is still waiting for its password, copy the file now anyway, or scp would fail.
			const sent = action.changes.flatMap((one) => (one.name === 'scp' ? one.files : []));
			for (const [line, { target }] of waiting)
				if (sent.some((path) => `${target}/`.startsWith(`${path}/`))) lines.push(line);
			lines.push(...commandLines(action, { cluster, credentials: credentials.all, generalize }));
		}
		const toCome = actions.slice(i + 1).filter((one) => one.type === 'command');
		const missing = credentials.all
			.filter(({ source }) => toCome.some(({ typed }) => typed === source))
			.map(({ name }) => `__${name}_`);
		if (toCome.some(({ changes }) => changes.some(({ name }) => name === 'docker swarm init')))
			missing.push('_TOKEN__');
		for (const [line, { text }] of waiting) {
			if (missing.some((placeholder) => text.includes(placeholder))) continue;
			lines.push(line);
			waiting.delete(line);
		}
	}
	return { files: [...files.values()], lines: [...lines, ...cleanUp], leftOut: [...leftOut], credentials };
}

function namesOf(cluster: ClusterShape): ReadmeFacts['names'] {
	const { machines } = cluster;
	return [...new Set(machines.flatMap(({ names }) => names ?? []))].map((name) => [
		name.replace(domainOf(cluster)!, 'DOMAIN'),
		machines.filter(({ names }) => names?.includes(name)).map((one) => one.name)
	]);
}
