import type { Files } from '../../sim/fs/files.ts';
import { pathsIn, textAt } from './settings-files.ts';
import { ADMIN_FOLDER, UNIT_FOLDER } from './unit-files.ts';

export interface UnitFile {
	path: string;
	text: string;
}

/**
 * A parsed unit, including its drop-ins. Source: systemd.unit(5), systemd.syntax(7), and `systemd-analyze verify` 252.
 */
export interface UnitDefinition {
	state: 'loaded' | 'not-found' | 'masked' | 'bad-setting';
	/** The unit's file, then its drop-ins. */
	files: readonly UnitFile[];
	/** The values assigned to each key. An empty assignment resets the list. */
	settings: ReadonlyMap<string, readonly string[]>;
	/** Problems found while parsing, to be written to the journal. */
	warnings: readonly string[];
}

/** The unit settings that we simulate, by section. */
export const SUPPORTED_KEYS = {
	Unit: ['Description', 'Documentation', 'Requires', 'RequiresMountsFor'],
	Service: ['Environment', 'EnvironmentFile', 'ExecStart', 'Restart', 'RestartSec']
};

/** Returns a unit's file followed by its drop-ins. Files in /etc override files with the same name in /lib. */
export function filesOf(files: Files, name: string): UnitFile[] {
	const main = [ADMIN_FOLDER, UNIT_FOLDER]
		.map((folder) => `${folder}/${name}`)
		.find((path) => files.exists(path) && !files.isDirectory(path));
	if (main === undefined) return [];
	const paths = [UNIT_FOLDER, ADMIN_FOLDER].flatMap((folder) => pathsIn(files, `${folder}/${name}.d`, '.conf'));
	const byName = new Map(paths.map((path) => [path.slice(path.lastIndexOf('/')), path]));
	return [main, ...[...byName.keys()].sort().map((each) => byName.get(each)!)].map((path) => ({
		path,
		text: textAt(files, path) ?? ''
	}));
}

export function parseUnit(name: string, files: readonly UnitFile[]): UnitDefinition {
	const settings = new Map<string, string[]>();
	if (!files[0]?.text) return { state: files[0] ? 'masked' : 'not-found', files, settings, warnings: [] };
	const isService = name.endsWith('.service');
	const warnings = files.flatMap((file) =>
		readInto(settings, file, ['Unit', isService ? 'Service' : 'Socket', 'Install'])
	);
	const commands = settings.get('ExecStart')?.length ?? 0;
	if (!isService || commands === 1) return { state: 'loaded', files, settings, warnings };
	const fault =
		commands === 0
			? 'no ExecStart=, ExecStop=, or SuccessAction='
			: 'more than one ExecStart= setting, which is only allowed for Type=oneshot services';
	return {
		state: 'bad-setting',
		files,
		settings,
		warnings: [...warnings, `${name}: Service has ${fault}. Refusing.`]
	};
}

/** Parses a unit file into `settings`, and returns any warnings. */
function readInto(settings: Map<string, string[]>, { path, text }: UnitFile, sections: readonly string[]): string[] {
	const warnings: string[] = [];
	let section: string | undefined;
	for (const [number, line] of logicalLines(text)) {
		const warn = (what: string): void => void warnings.push(`${path}:${number}: ${what}`);
		const equals = line.indexOf('=');
		const [key, value] = [line.slice(0, equals).trim(), line.slice(equals + 1).trim()];
		if (/^\[.*\]$/.test(line)) {
			section = line.slice(1, -1);
			if (!sections.includes(section)) warn(`Unknown section '${section}'. Ignoring.`);
		} else if (section === undefined) warn('Assignment outside of section. Ignoring.');
		else if (!sections.includes(section)) continue;
		else if (equals < 0) warn("Missing '=', ignoring line.");
		else if (isMisplaced(key, section)) warn(`Unknown key '${key}' in section [${section}], ignoring.`);
		else if (value !== '')
			settings
				.set(key, settings.get(key) ?? [])
				.get(key)!
				.push(value);
		// An empty assignment resets a setting, except for dependencies, which systemd doesn't allow to be reset.
		else if (!key.startsWith('Requires')) settings.delete(key);
	}
	return warnings;
}

/** True if a supported key is in the wrong section or has the wrong case. */
function isMisplaced(key: string, section: string): boolean {
	return Object.entries(SUPPORTED_KEYS).some(([home, keys]) =>
		keys.some((each) => each.toLowerCase() === key.toLowerCase() && (each !== key || home !== section))
	);
}

/** Yields a unit file's lines, skipping comments and joining backslash continuations. */
function* logicalLines(text: string): Iterable<[number: number, line: string]> {
	let pending = '';
	for (const [i, raw] of `${text}\n`.split(/\r\n?|\n/).entries()) {
		if (/^\s*[#;]/.test(raw)) continue;
		const line = pending + raw;
		pending = raw.endsWith('\\') ? `${line.slice(0, -1)} ` : '';
		if (pending === '' && line.trim() !== '') yield [i + 1, line.trim()];
	}
}

/** Splits text at unquoted whitespace, and removes the quotes. */
export function splitQuoted(text: string): string[] {
	return (text.match(/(?:"[^"]*"|'[^']*'|\S)+/g) ?? []).map((word) => word.replace(/"([^"]*)"|'([^']*)'/g, '$1$2'));
}

/** Returns the items of a space-separated list setting. */
export function listOf({ settings }: UnitDefinition, key: string): string[] {
	return (settings.get(key) ?? []).flatMap(splitQuoted);
}
