import { build, type BuildEnvironmentOptions, type LibraryOptions } from 'vite';
import { notePackages } from './licenses.ts';

/** A file and everything that it imports, as one script. */
export async function bundled(
	entry: string,
	{ lib, ...options }: Omit<BuildEnvironmentOptions, 'lib'> & { lib?: Omit<LibraryOptions, 'entry'> }
): Promise<string> {
	const built = await build({
		configFile: false,
		logLevel: 'error',
		publicDir: false,
		// A script for Node only runs during the build.
		plugins: lib ? [notePackages()] : [],
		ssr: { noExternal: true },
		build: {
			write: false,
			...options,
			...(lib ? { lib: { ...lib, entry } } : { ssr: entry, rolldownOptions: { output: { codeSplitting: false } } })
		}
	});
	const [output] = [built].flat();
	if (!output || !('output' in output)) throw new Error(`${entry} can't be bundled`);
	return output.output[0].code;
}
