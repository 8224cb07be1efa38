// Installs a static site generator, and builds a blog with the settings in docs/reference/posts.md.
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join, resolve } from 'node:path';
import { aptInstall } from '../../support/install/apt-install.ts';
import type { Generator } from './generators.ts';
import { sourceOf, TITLES, type Post } from './posts.ts';
import { readRecipe, type Variant } from './recipes.ts';

/** Runs a program and returns its output. Throws if it fails. */
function run(cwd: string, program: string, ...args: string[]): string {
	const env = { ...process.env, PATH: join(cwd, 'node_modules/.bin') + delimiter + process.env.PATH };
	const { status, stdout, stderr, error } = spawnSync(program, args, { cwd, env, encoding: 'utf8' });
	if (status !== 0) throw new Error(`${program} ${args.join(' ')}: ${error?.message ?? stdout + stderr}`);
	return stdout;
}

export const swarmlab = (...args: string[]): string =>
	run('.', process.execPath, resolve('src/cli/swarmlab.mjs'), ...args);

function write(file: string, text: string): void {
	mkdirSync(dirname(file), { recursive: true });
	writeFileSync(file, text);
}

/** Installs a static site generator if necessary, and returns its version. */
export function install({ name, packages, command: [program] }: Generator, folder: string): string {
	if ('apt' in packages) {
		const version = (): string | undefined =>
			/\d+\.\d+\.\d+/.exec(String(spawnSync(program, [program === 'hugo' ? 'version' : '--version']).stdout))?.[0];
		if (!version()) aptInstall(name, [packages.apt]);
		const found = version();
		if (!found) throw new Error(`Install ${name} first. On Debian: apt-get install ${packages.apt.join(' ')}`);
		return found;
	}
	// Hexo only recognizes a folder as a blog if its package.json has the key "hexo".
	const manifest = JSON.stringify({ private: true, hexo: {}, dependencies: packages.npm });
	const installed = join(folder, 'node_modules/.installed');
	if (!existsSync(installed) || readFileSync(installed, 'utf8') !== manifest) {
		write(join(folder, 'package.json'), manifest);
		run(folder, 'npm', 'install', '--no-audit', '--no-fund');
		write(installed, manifest);
	}
	return Object.values(packages.npm)[0]!;
}

/**
 * Builds the blog into FOLDER/VARIANT/out.
 * @param lab the output folder of `swarmlab site`
 */
export function build(generator: Generator, folder: string, variant: Variant, lab: string): void {
	const blog = join(folder, variant);
	const { settings, labFolder } = readRecipe(generator.name, variant);
	rmSync(blog, { recursive: true, force: true });
	cpSync(lab, join(blog, labFolder), { recursive: true });
	if ('npm' in generator.packages) {
		cpSync(join(folder, 'package.json'), join(blog, 'package.json'));
		symlinkSync(join(folder, 'node_modules'), join(blog, 'node_modules'), 'junction');
	}
	for (const [name, text] of Object.entries(generator.files(settings, variant))) write(join(blog, name), `${text}\n`);
	for (const post of Object.keys(TITLES) as Post[])
		write(join(blog, generator.postFile(post)), sourceOf(generator, post, variant));
	run(blog, ...generator.command);
}
