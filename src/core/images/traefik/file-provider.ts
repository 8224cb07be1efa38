import { absolutePath } from '../../sim/fs/paths.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { attempt, byName, TraefikError, type DynamicConfiguration, type StaticConfiguration } from './configuration.ts';
import { Decoder, treeOfFile } from './decode.ts';
import type { Instance } from './instance.ts';
import { dynamicSchema } from './schema.ts';
import { readFile } from './static-configuration.ts';

/**
 * How often to poll the files for changes. The real Traefik uses a file watcher, but throttles updates to this
 * interval.
 */
const POLL_MS = 2000;

type Settings = NonNullable<NonNullable<StaticConfiguration['providers']>['file']>;

/** Runs the file provider, which loads a configuration file or directory and reloads it when it changes. */
export function* provideFiles(
	settings: Settings,
	traefik: Instance,
	deliver: (configuration: DynamicConfiguration) => Process<void>
): Process {
	const { sys, log } = traefik;
	const path = absolutePath(sys.cwd, settings.directory || settings.filename || '');
	if (!sys.machine.files.exists(path)) {
		yield* log.write('error', 'Cannot start the provider *file.Provider', {
			error: 'error adding file watcher: no such file or directory'
		});
		return 0;
	}
	for (let last: string | undefined; ; yield* sleep(POLL_MS)) {
		const texts = attempt(() =>
			(settings.directory ? pathsUnder(traefik, path) : [path]).map((each) => [each, readFile(sys, each)] as const)
		);
		const now = texts instanceof TraefikError ? texts.message : JSON.stringify(texts);
		if (now === last) continue;
		const configuration =
			texts instanceof TraefikError ? texts : attempt(() => decodeAll(texts, traefik, Boolean(settings.directory)));
		const message =
			last === undefined
				? 'Error while building configuration (for the first time)'
				: 'Error occurred during watcher callback';
		if (configuration instanceof TraefikError)
			yield* log.write('error', message, { error: configuration.message, providerName: 'file' });
		else yield* deliver(configuration);
		if (settings.watch === false) return 0;
		last = now;
	}
}

function pathsUnder(
	{
		sys: {
			machine: { files }
		}
	}: Instance,
	directory: string
): string[] {
	const paths = [directory];
	for (const path of paths) {
		const isFolder =
			files.exists(path) &&
			files.stat(path, { follow: path === directory }).kind === 'directory' &&
			files.canAccess(path, 'read');
		if (isFolder) paths.push(...files.list(path).map((name) => `${path}/${name}`));
	}
	return paths.filter((path) => /\.(ya?ml|toml)$/i.test(path) && !files.isDirectory(path));
}

/**
 * Decodes and merges configuration files. If several files define the same name, the first definition wins.
 * @throws TraefikError
 */
function decodeAll(
	texts: readonly (readonly [path: string, text: string])[],
	{ sys, version }: Instance,
	isDirectory: boolean
): DynamicConfiguration {
	const { notes } = sys.machine.sim;
	const schema = dynamicSchema(version);
	const all = texts.map(([path, text]) => {
		if (text.includes('{{')) notes.show(`Swarmlab doesn't fill in the Go templates in Traefik's file ${path}.`);
		const one = attempt(() =>
			new Decoder(notes, 'dynamic').decode<DynamicConfiguration>(treeOfFile(path, text, schema), schema)
		);
		if (!(one instanceof TraefikError)) return one;
		throw isDirectory ? new TraefikError(`collecting file configs: ${path}: ${one.message}`) : one;
	});
	const merged = <T>(part: (one: DynamicConfiguration) => Record<string, T> | undefined): Record<string, T> =>
		all.reduceRight((result, one) => Object.assign(result, part(one)), byName<T>());
	return {
		http: {
			routers: merged(({ http }) => http?.routers),
			services: merged(({ http }) => http?.services),
			middlewares: merged(({ http }) => http?.middlewares)
		},
		tls: { certificates: all.flatMap(({ tls }) => tls?.certificates ?? []), stores: merged(({ tls }) => tls?.stores) }
	};
}
