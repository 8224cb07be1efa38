import { load } from 'js-yaml';
import { FileError } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import { requireMemory, nest } from '../../sim/limits/limits.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

/** Registry settings, keyed by lower-case dotted path, such as 'http.tls.key'. */
export type Settings = ReadonlyMap<string, string>;

/** Thrown for a configuration that prevents the registry from starting. */
export class SettingsError extends Error {
	override name = 'SettingsError';
}

const SECTIONS =
	/^(version|log|loglevel|storage|auth|middleware|reporting|http|notifications|redis|health|catalog|proxy|compatibility|validation|policy)(\.|$)/;
/** Settings that are simulated or have no visible effect. */
const SIMULATED =
	/^(version$|log\.(level$|fields|accesslog\.disabled$)|health\.storagedriver|storage\.(cache|delete|filesystem|maintenance\.uploadpurging)|auth\.htpasswd|http\.(addr|secret|headers\..*|http2\..*|tls\.(certificate|key))$)/;

/**
 * Reads the configuration file and applies environment overrides, such as REGISTRY_HTTP_ADDR for http.addr. Source:
 * distribution configuration/parser.go.
 * @throws SettingsError
 */
export function readSettings(sys: ContainerSys, path: string): Settings {
	const settings = new Map<string, string>();
	const put = (key: string, value: unknown): void => {
		// Enforce the memory limit, because YAML aliases can expand a short file into a huge one.
		requireMemory(1000 * settings.size);
		if (typeof value !== 'object' || value === null || Array.isArray(value)) settings.set(key, textOf(value));
		else
			for (const [name, inner] of Object.entries(value))
				nest(() => put(`${key}${key && '.'}${name.toLowerCase()}`, inner));
	};
	put('', parsed(sys, path));
	if (settings.get('version') !== '0.1')
		throw new SettingsError(`error parsing ${path}: unsupported version: "${settings.get('version') ?? ''}"`);
	for (const [name, value] of sys.env) {
		const key = name.slice('REGISTRY_'.length).toLowerCase().replaceAll('_', '.');
		if (!name.startsWith('REGISTRY_') || key === 'version') continue;
		// For these keys, the value selects a driver, as in REGISTRY_AUTH=htpasswd.
		if (key === 'auth' || key === 'storage') settings.set(`${key}.${value}`, '');
		else settings.set(key, value);
	}
	for (const key of settings.keys())
		if (SECTIONS.test(key) && !SIMULATED.test(key))
			sys.machine.sim.notes.ignored(
				`the registry's setting ${key
					.split('.')
					.slice(0, key.startsWith('http.tls') ? 3 : 2)
					.join('.')}`
			);
	return settings;
}

function parsed({ machine, cwd }: ContainerSys, path: string): unknown {
	let text: string;
	try {
		text = machine.files.read(absolutePath(cwd, path));
	} catch (error) {
		throw error instanceof FileError ? new SettingsError(`open ${path}: ${error.text.toLowerCase()}`) : error;
	}
	try {
		return text.trim() === '' ? {} : load(text);
	} catch (error) {
		const [why] = String(error instanceof Error ? error.message : error).split('\n');
		throw new SettingsError(`error parsing ${path}: yaml: ${why!}`);
	}
}

function textOf(value: unknown): string {
	const items: readonly unknown[] = Array.isArray(value) ? value : [value];
	return items.filter((item) => ['string', 'number', 'boolean'].includes(typeof item)).join(', ');
}
