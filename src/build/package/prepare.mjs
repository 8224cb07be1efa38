// npm's `prepare` script. Builds the package when it's packed or installed from git. npm also runs it after `npm ci` in
// a clone, where it only checks the version of Node.js.
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

const { env } = process;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global';
const node = (...words) => execFileSync(process.execPath, words, { stdio: 'inherit' });

/**
 * Works around a problem with global installs from git. npm runs a nested `npm install` in a temporary clone, which
 * inherits `--global` and symlinks the install folder to the clone. Unless we remove that link, the package is deleted
 * with the clone.
 */
function removeLinkToClone() {
	const modules = process.platform === 'win32' ? 'node_modules' : 'lib/node_modules';
	const place = join(env.npm_config_global_prefix, modules, env.npm_package_name);
	if (!existsSync(place) || !lstatSync(place).isSymbolicLink() || realpathSync(place) !== realpathSync('.')) return;
	unlinkSync(place);
	mkdirSync(place);
}

if (parseInt(process.versions.node) < 26) {
	console.error(`Swarmlab needs Node.js 26 or newer, but this is ${process.versions.node}.`);
	process.exit(1);
}

const isGlobalFromGit = isGlobal && basename(process.cwd()).startsWith('git-clone');
// Only the nested `npm install` sets this variable. Skip that run, because the outer npm runs this script again before
// packing.
const isTooEarly = isGlobalFromGit && env._PACOTE_NO_PREPARE_;

// In a clone, npx installs a link to the clone. No build is needed, because the command compiles itself on demand.
const isNpxInClone = env.npm_command === 'exec' && realpathSync(env.npm_config_local_prefix) === realpathSync('.');

if (env.npm_package_resolved && !isTooEarly && !isNpxInClone) {
	if (isGlobalFromGit) removeLinkToClone();
	if (!existsSync('node_modules/tsx')) {
		const here = ['--global=false', '--location=project', '--prefix=.'];
		node(env.npm_execpath, 'ci', ...here, '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund');
	}
	node('--import', 'tsx', 'src/build/package/build.ts');
}
