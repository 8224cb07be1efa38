import { commentText, shellQuote } from '../../../formats/shell-quote.ts';
import { namesIn } from '../../../redaction/names.ts';
import { hasPrivateKey } from '../../../redaction/setup/has-password.ts';
import { baseName } from '../../../redaction/setup/scan.ts';
import { joinsAtStart, type ClusterShape } from '../../../world/cluster-shape.ts';
import type { Recording } from '../../../world/recording.ts';
import type { World } from '../../../world/world.ts';
import { shortPath } from '../../files/file-names.ts';
import { Credentials, type Source } from './credentials.ts';
import { FolderPaths } from './folder-paths.ts';
import { historyOf, keyOf } from './history.ts';
import { isUnusedCompose, isUsed, planOf, type Action } from './plan.ts';
import { isConfidential, ownerOnly } from './private-files.ts';
import { settingsOf, withPlaceholders } from './settings.ts';
import { commandLines, swarmSetupLines, typedText, type Generalize } from './setup-lines.ts';
import { shorten } from './shorten.ts';
import type { ProjectFolderTexts, ReadmeFacts } from './texts.ts';
import { withoutUnusedImages } from './unused-images.ts';
import { withoutUnusedSecrets } from './unused-secrets.ts';

export interface FolderFile {
	path: string;
	text: string;
	/** Permission bits. */
	mode: number;
}

export const laptopOf = ({ machines }: ClusterShape): string | undefined =>
	machines.find(({ outside }) => outside)?.name;

/** What the learner has chosen to leave in. */
export interface Choices {
	/** Values that get no placeholder. */
	shown?: readonly string[];
	/** Unchecked files and commands, by their `id`. */
	included?: readonly string[];
	/** True to keep the comments that we can't check. */
	keepsComments?: boolean;
}

/** A file or a command that we can't check for passwords. It's left out, unless the learner includes it. */
export interface Unchecked {
	/** Stays the same, whichever values are shown. */
	id: string;
	/** The file's path in the folder, or the command. */
	place: string;
}

interface Setup extends Pick<ReadmeFacts, 'leftOut' | 'unused' | 'privateFiles' | 'missing'> {
	unchecked: Unchecked[];
	/** The redacted texts of the unchecked files and commands. */
	uncheckedTexts: string[];
	/** True if the learner has written comments that we can't check. */
	hasComments: boolean;
	files: FolderFile[];
	lines: string[];
	credentials: Credentials;
}

/**
 * Returns the learner's files and the lines of setup.sh. Simulated addresses, tokens and passwords are replaced with
 * placeholders.
 */
export function setupOf(
	recording: Recording,
	world: World,
	words: ProjectFolderTexts,
	{ shown = [], included = [], keepsComments = false }: Choices
): Setup {
	const { cluster } = recording;
	const managerTokens = new Set([world.view.bestStore()?.swarm?.managerToken]);
	world.sim.trace.listen(({ type }) => {
		if (type === 'command.end') managerTokens.add(world.view.bestStore()?.swarm?.managerToken);
	});
	const history = historyOf(recording, world);
	const credentials = new Credentials(history, {
		names: namesIn(world.view),
		supplied: cluster.files?.map(({ text }) => text) ?? [],
		shown,
		keepsComments
	});
	const settings = settingsOf(cluster, words.settings);
	const withoutTokens = (text: string): string =>
		text
			.replace(/SWMTKN-[\w-]+/g, (token) => (managerTokens.has(token) ? '__MANAGER_TOKEN__' : '__WORKER_TOKEN__'))
			.replace(/SWMKEY-[\w+/-]+/g, 'YOUR_UNLOCK_KEY');
	const generalize: Generalize = (source, machine) => {
		const redacted =
			typeof source === 'string'
				? credentials.redactRepeats(withoutTokens(source))
				: credentials.redact({ ...source, text: withoutTokens(source.text) });
		const general = withPlaceholders(redacted, settings);
		// Map the laptop's home folder to `work`, so that the script doesn't overwrite files in the learner's real home
		// folder.
		return machine === laptopOf(cluster)
			? general.replace(
					/(?<=^|[\s=<>"])(?:~|\/root|\$HOME)(?=\/(?!\.docker|\.ssh|\.config)|\s|$)(?<!\bssh [^<\n]{0,500})/g,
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
	const services = [...(world.view.bestStore()?.services.values() ?? [])];
	const shortened = shorten(
		withoutUnusedImages(plan, [
			...services.map(({ image }) => image),
			...plan.flatMap((one) =>
				one.type === 'copy'
					? (one.file.text!.match(/(?<=^FROM )\S+/gm) ?? [])
					: one.changes.flatMap(({ name, args }) =>
							/^docker (run|service)/.test(name) ? args.map((word) => word.replace(/^--image=/, '')) : []
						)
			)
		])
	);
	const { actions, unused: secrets } = withoutUnusedSecrets(
		shortened,
		services.flatMap(({ settings }) => (settings ? [...settings.value.secrets, ...settings.value.configs] : []))
	);
	const hide = (text: string): string => credentials.redactRepeats(withoutTokens(text));
	const paths = new FolderPaths(hide);
	const privateFiles = new Set<string>();
	const copied = actions.flatMap((one) => (one.type === 'copy' ? [one.file] : []));
	const sourcesOf = (action: Action): Source[] =>
		action.type === 'copy'
			? [{ path: action.file.path, text: withoutTokens(action.file.text!) }]
			: [...action.definitions, action.typed].map((one) => ({ text: withoutTokens(typedText(one, cluster)) }));
	credentials.collect(actions.flatMap(sourcesOf).filter(({ text }) => !hasPrivateKey(text)));
	const isChecked = (action: Action): boolean => sourcesOf(action).every((one) => credentials.isChecked(one));
	const unused = { files: [] as string[], secrets: secrets.map(hide) };
	const unchecked = new Map<string, Unchecked>();
	const missing = { files: [] as string[], commands: 0 };
	const uncheckedTexts: string[] = [];
	let hasComments = false;
	/** Notes what we can't check of an action, and returns true if the action goes into the folder. */
	const goesIn = (action: Action, id: string, place: () => string): boolean => {
		hasComments ||= sourcesOf(action).some((one) => credentials.hasComments(one));
		if (isChecked(action)) return true;
		uncheckedTexts.push(...sourcesOf(action).map((one) => generalize(one, '')));
		unchecked.set(id, { id, place: place() });
		return included.includes(id);
	};
	const commandOf = (action: Action): string => generalize(sourcesOf(action).at(-1)!, '');
	const findFile = (machine: string, path: string): string | undefined => {
		const named = copied.filter((file) => baseName(file.path) === baseName(path));
		const inFolder = named.filter((file) => file.path.endsWith(path.replace(/^[.~]?\/?/, '/')));
		const fitting = inFolder.length > 0 ? inFolder : named;
		return (fitting.find((file) => file.machine === machine) ?? fitting[0])?.text;
	};
	let manager = cluster.machines.find(joinsAtStart)?.name ?? '';
	for (const [i, action] of actions.entries()) {
		if (action.type === 'copy') {
			const { machine, path: target } = action.file;
			const isAsGiven = cluster.files?.some(({ text }) => text === action.file.text);
			if (isAsGiven && isUnusedCompose(action.file, actions)) {
				if (!action.wasDeleted) unused.files.push(`${machine}:${hide(shortPath(target))}`);
				continue;
			}
			if (action.wasDeleted) {
				if (!isUsed(action.file, actions)) continue;
				cleanUp.push(`run ${machine} ${shellQuote(`rm -f -- ${shellQuote(generalize(shortPath(target), ''))}`)}`);
			}
			const path = paths.of(action.file);
			const text = generalize({ path: target, text: action.file.text! }, machine);
			const mode = isConfidential(text) ? ownerOnly(action.file.mode) : action.file.mode;
			if (isConfidential(text)) privateFiles.add(`${machine}:${generalize(shortPath(target), '')}`);
			if (hasPrivateKey(text)) leftOut.add(path);
			else if (goesIn(action, keyOf(action.file), () => path))
				// The script has to read each file, whatever mode it gets on its machine.
				files.set(path, { path, text, mode: (mode | 0o600) & 0o755 });
			else if (!missing.files.includes(path)) missing.files.push(path);
			waiting.set(
				`copy ${machine} ${shellQuote(path)} ${shellQuote(generalize(shortPath(target), ''))}${mode === 0o644 ? '' : ` ${mode.toString(8)}`}`,
				{ target, text }
			);
		} else if (hasPrivateKey(action.typed.text))
			leftOut.add(
				isChecked(action) ? commentText(commandOf(action).split(/\n|-----|\{/)[0]!) : `${action.typed.machine}: …`
			);
		else if (!goesIn(action, `command ${i}`, () => `setup.sh: ${commentText(commandOf(action))}`)) {
			lines.push(`left_out ${action.typed.machine}`);
			missing.commands++;
		} else {
			// If scp sends a file that is still waiting for its password, copy the file now anyway, or scp would fail.
			const sent = action.changes.flatMap((one) => (one.name === 'scp' ? one.files : []));
			for (const [line, { target }] of waiting)
				if (sent.some((path) => `${target}/`.startsWith(`${path}/`))) lines.push(line);
			manager = action.changes.findLast(({ name }) => name === 'docker swarm init')?.machine ?? manager;
			const added = commandLines(action, {
				manager,
				cluster,
				credentials: credentials.all,
				generalize,
				findFile: (path) => findFile(action.typed.machine, path)
			});
			lines.push(...added);
			for (const line of added) {
				const [, machine, path] = /^(?:create|make)_private (\S+) (.*)/s.exec(line) ?? [];
				if (path) privateFiles.add(`${machine!}:${path}`);
			}
		}
		const toCome = actions.slice(i + 1).filter((one) => one.type === 'command');
		const awaited = credentials.all
			.filter(({ source }) => toCome.some(({ typed }) => typed === source))
			.map(({ name }) => `__${name}_`);
		if (toCome.some(({ changes }) => changes.some(({ name }) => name === 'docker swarm init')))
			awaited.push('_TOKEN__');
		for (const [line, { text }] of waiting) {
			if (awaited.some((placeholder) => text.includes(placeholder))) continue;
			lines.push(line);
			waiting.delete(line);
		}
	}
	return {
		files: [...files.values()],
		lines: [...lines, ...cleanUp],
		leftOut: [...leftOut],
		unused,
		unchecked: [...unchecked.values()],
		uncheckedTexts,
		missing,
		hasComments,
		privateFiles: [...privateFiles],
		credentials
	};
}
