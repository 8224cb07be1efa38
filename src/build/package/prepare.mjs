// npm runs this before it packs the project, also when somebody installs it from its repository. It runs it after `npm ci` as
// well, but a clone of the project needs no built files.
import { execFileSync } from 'node:child_process';
import { existsSync, lstatSync, mkdirSync, realpathSync, unlinkSync } from 'node:fs';
import { basename, join } from 'node:path';

const { env } = process;
const isGlobal = env.npm_config_global === 'true' || env.npm_config_location === 'global';
const node = (...words) => execFileSync(process.execPath, words, { stdio: 'inherit' });

/**
 * To install from git, npm runs a second `npm install` in a temporary clone. That one inherits `--global`, so it installs no
 * tools, and puts a link to the clone where the package belongs. The package would then be deleted along with the clone.
 */
function removeLinkToClone() {
	const modules = process.platform === 'win32' ? 'node_modules' : 'lib/node_modules';
	const place = join(env.npm_config_global_prefix, modules, env.npm_package_name);
	if (!existsSync(place) || !lstatSync(place).isSymbolicLink() || realpathSync(place) !== realpathSync('.')) return;
	unlinkSync(place);
	mkdirSync(place);
}

const isGlobalFromGit = isGlobal && basename(process.cwd()).startsWith('git-clone');
// Only the second npm has this variable. The first one runs this script again, before it packs the clone.
const isTooEarly = isGlobalFromGit && env._PACOTE_NO_PREPARE_;

// In a clone, npx first installs a link to that clone. The command then compiles what it needs by itself.
const isNpxInClone = env.npm_command === 'exec' && realpathSync(env.npm_config_local_prefix) === realpathSync('.');

if (env.npm_package_resolved && !isTooEarly && !isNpxInClone) {
	if (isGlobalFromGit) removeLinkToClone();
	const [major, minor] = process.versions.node.split('.').map(Number);
	if (major < 20 || (major === 20 && minor < 19)) {
		console.error(`Swarmlab needs Node.js 20.19 or newer, but this is ${process.versions.node}.`);
		process.exit(1);
	}
	if (!existsSync('node_modules/tsx')) {
		const here = ['--global=false', '--location=project', '--prefix=.'];
		node(env.npm_execpath, 'ci', ...here, '--include=dev', '--ignore-scripts', '--no-audit', '--no-fund');
	}
	node('--import', 'tsx', 'src/build/package/build.ts');
}
