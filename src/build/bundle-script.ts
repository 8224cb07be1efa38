import { build, type BuildEnvironmentOptions, type LibraryOptions } from 'vite';
import { recordPackages } from './licenses.ts';

/** Bundles `entry` and all its imports into one script, and returns the code. */
export async function bundleScript(
	entry: string,
	{ lib, ...options }: Omit<BuildEnvironmentOptions, 'lib'> & { lib: Omit<LibraryOptions, 'entry'> }
): Promise<string> {
	const built = await build({
		configFile: false,
		logLevel: 'error',
		publicDir: false,
		plugins: [recordPackages()],
		build: { write: false, ...options, lib: { ...lib, entry } }
	});
	const [output] = [built].flat();
	if (!output || !('output' in output)) throw new Error(`${entry} can't be bundled`);
	return output.output[0].code;
}
