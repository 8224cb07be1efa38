import { absolutePath } from '../../../sim/fs/paths.ts';
import { goQuote } from '../../../formats/go-quote.ts';
import { isMap, type Yaml, type YamlMap } from '../../compose/yaml/read.ts';
import { CliError } from '../../errors.ts';
import { checkConsistency, checkResources } from './consistency.ts';
import { projectOf, readEnvFiles } from './defaults.ts';
import { directoryOf, type Disk } from './disk.ts';
import { readDotenv } from './dotenv.ts';
import { isRemote, mapOf } from './long-forms.ts';
import { dependenciesOf, withEnabled, withServices, type Project } from './project.ts';
import { parseFile, readFiles, type LoadOptions } from './read-files.ts';
import { shapeAt, type Shape } from './shape.ts';
import { FILE } from './shapes.ts';
import { interpolate } from './variables.ts';

/**
 * The command-line options and environment for loading a project. An empty string or list means that the option wasn't
 * set.
 */
export interface ProjectOptions {
	readonly files: readonly string[];
	readonly name: string;
	readonly directory: string;
	readonly envFiles: readonly string[];
	readonly profiles: readonly string[];
	readonly cwd: string;
	readonly environment: ReadonlyMap<string, string>;
	readonly disk: Disk;
	warn(text: string): void;
}

/**
 * Finds and loads the project's files. Source: compose-go cli and loader.
 * @param services the services to select, along with their dependencies. If empty, all services in active profiles are
 * selected.
 * @param readsEnvFiles false for commands that don't create containers
 * @throws CliError
 */
export function loadProject(options: ProjectOptions, services: readonly string[], readsEnvFiles: boolean): Project {
	const { disk, warn } = options;
	const environment = environmentOf(options);
	const files = filesOf(options, environment);
	const directory = directoryFor(options, files);
	addDotenv(environment, directory, options);
	const reading: LoadOptions = { disk, directory, warn, lookup: (name) => environment.get(name) };
	const name = nameOf(options.name || environment.get('COMPOSE_PROJECT_NAME'), files, reading);
	environment.set('COMPOSE_PROJECT_NAME', name);
	const content = readFiles(files, reading);
	if (Object.keys(content).length === 0) throw new CliError('empty compose file');
	if (name === '') throw new CliError('project name must not be empty');
	checkResources(content);
	const whole = projectOf(content, { name, directory, files, environment });
	const profiles = options.profiles.length > 0 ? options.profiles : listIn(environment, 'COMPOSE_PROFILES');
	checkConsistency(withProfiles(whole, profiles));
	// Naming a service on the command line activates its profiles.
	const implied = services.flatMap((service) => whole.services.get(service)?.profiles ?? []);
	const project = withServices(withProfiles(whole, [...profiles, ...implied]), services, dependenciesOf);
	if (implied.length > 0) checkConsistency(project);
	if (readsEnvFiles) for (const service of project.services.values()) readEnvFiles(service, reading);
	return project;
}

/**
 * Returns the shell's variables merged with `.env`. This runs before the Compose files are located, because `.env` can
 * set COMPOSE_FILE. @throws CliError
 */
export function environmentOf(options: ProjectOptions): Map<string, string> {
	const environment = new Map([['PWD', options.cwd], ...options.environment]);
	addDotenv(environment, directoryFor(options, options.files), options);
	return environment;
}

function addDotenv(environment: Map<string, string>, directory: string, options: ProjectOptions): void {
	const { disk, warn } = options;
	const given = options.envFiles.length > 0 ? options.envFiles : listIn(options.environment, 'COMPOSE_ENV_FILES');
	const usual = isOn(options.environment.get('COMPOSE_DISABLE_ENV_FILE')) ? [] : [absolutePath(directory, '.env')];
	const found = new Map<string, string>();
	for (const file of given.length > 0 ? given : usual.filter((path) => disk.has(path))) {
		const path = absolutePath(options.cwd, file);
		if (!disk.has(path)) throw new CliError(`couldn't find env file: ${path}`);
		readDotenv(path, disk.read(path), found, { lookup: (name) => environment.get(name), warn });
	}
	for (const [name, value] of found) if (!environment.has(name)) environment.set(name, value);
}

export function isOn(value: string | undefined): boolean {
	return /^(1|t|true|y)$/i.test(value?.trim() ?? '');
}

function listIn(environment: ReadonlyMap<string, string>, name: string, separator = ','): string[] {
	const items = (environment.get(name) ?? '').split(separator);
	return items.map((item) => item.trim()).filter((item) => item !== '');
}

function directoryFor({ directory, cwd }: ProjectOptions, files: readonly string[]): string {
	const first = files.find((file) => file !== '-');
	return directory !== '' || first === undefined ? absolutePath(cwd, directory) : directoryOf(absolutePath(cwd, first));
}

const NAMES = ['compose.yaml', 'compose.yml', 'docker-compose.yml', 'docker-compose.yaml'];
const OVERRIDES = [
	'compose.override.yml',
	'compose.override.yaml',
	'docker-compose.override.yml',
	'docker-compose.override.yaml'
];

function filesOf(options: ProjectOptions, environment: ReadonlyMap<string, string>): string[] {
	const { disk, cwd } = options;
	const separator = environment.get('COMPOSE_PATH_SEPARATOR') || ':';
	const given = options.files.length > 0 ? options.files : listIn(environment, 'COMPOSE_FILE', separator);
	if (given.length > 0) return given.map((file) => (file === '-' ? file : existing(file, options)));
	for (let directory = absolutePath(cwd, options.directory); ; directory = directoryOf(directory)) {
		const firstOf = (names: readonly string[], kind: string): string[] => {
			const found = names.map((name) => absolutePath(directory, name)).filter((path) => disk.has(path));
			if (found.length > 1) {
				options.warn(`Found multiple ${kind} files with supported names: ${found.join(', ')}`);
				options.warn(`Using ${found[0]!}`);
			}
			return found.slice(0, 1);
		};
		const main = firstOf(NAMES, 'config');
		if (main.length > 0) return [...main, ...firstOf(OVERRIDES, 'override')];
		if (directory === '/') throw new CliError('no configuration file provided: not found');
	}
}

function existing(file: string, { cwd, disk }: ProjectOptions): string {
	if (isRemote(file)) throw new CliError('swarmlab does not simulate Compose files from Git or from a registry');
	const path = absolutePath(cwd, file);
	try {
		disk.read(path);
		return path;
	} catch (error) {
		if (error instanceof CliError) throw new CliError(`compose file ${goQuote(path)} is invalid: ${error.message}`);
		throw error;
	}
}

/** Chooses the project name: the explicit name if set, then the files' `name` key, then the directory name. */
function nameOf(given: string | undefined, files: readonly string[], reading: LoadOptions): string {
	const tidy = (name: string): string =>
		name
			.toLowerCase()
			.replace(/[^a-z0-9_-]/g, '')
			.replace(/^[_-]+/, '');
	if (given) {
		if (tidy(given) === given) return given;
		throw new CliError(
			`invalid project name ${goQuote(given)}: must consist only of lowercase alphanumeric characters, hyphens, and underscores as well as start with a letter or number`
		);
	}
	const written = files.map((file) => parseFile(file, reading.disk)['name']).filter((name) => typeof name === 'string');
	const { name } = interpolate(mapOf({ name: written.at(-1) ?? '' }), reading);
	return tidy(name as string) || tidy(reading.directory.split('/').pop()!);
}

function withProfiles(project: Project, active: readonly string[]): Project {
	return withEnabled(
		project,
		(_, { profiles = [] }) =>
			profiles.length === 0 || active.includes('*') || profiles.some((one) => active.includes(one))
	);
}

/** Returns the keys used in the project that we don't simulate, such as `post_start` or `build.ssh`. */
export function unsupportedKeys(project: Project): string[] {
	const inside = (shape: Shape, value: Yaml, path: readonly string[]): string[] => {
		if (shape.leftOut) return [path.join('.')];
		if (Array.isArray(value)) return value.flatMap((item) => inside(shape.items ?? {}, item, path));
		if (!isMap(value)) return [];
		return Object.entries(value).flatMap(([key, item]) =>
			inside(shapeAt(shape, key) ?? {}, item, shape.fields ? [...path, key] : path)
		);
	};
	return (['services', 'networks'] as const).flatMap((section) =>
		[...project[section].values()].flatMap((one) => inside(FILE.fields![section]!.entries!, one as YamlMap, []))
	);
}
