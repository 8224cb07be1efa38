import { FileError, type Files } from '../../sim/fs/files.ts';
import type { Rng } from '../../sim/rng.ts';
import { noteIgnored } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

/** What wp-config.php comes to. */
export interface Config {
	/** 'DB_HOST', 'WP_HOME', and 'table_prefix' for the variable of that name. */
	constants: Map<string, string>;
	/** PHP's, for files that it couldn't read. */
	warnings: string[];
}

export const KEYS = ['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'].flatMap((name) => [`${name}_KEY`, `${name}_SALT`]);
const DEFAULTS = {
	DB_NAME: 'wordpress',
	DB_USER: 'example username',
	DB_PASSWORD: 'example password',
	DB_HOST: 'mysql'
};
/** Constants that we follow, or that change nothing here. */
const KNOWN =
	/^(DB_\w+|\w+_(KEY|SALT)|WP_(HOME|SITEURL|DEBUG)|FORCE_SSL_ADMIN|ABSPATH|table_prefix|FS_METHOD|\w+MEMORY_LIMIT)$/;

const TEXT = String.raw`'(?:[^'\\\n]|\\.)*'|"[^"\\$\n]*"`;
const VALUE = String.raw`(?:!!)?getenv(?:_docker)?\(\s*(${TEXT})\s*(?:,\s*(${TEXT})\s*)?\)|(${TEXT}|true|false|\d+)`;
/** The two kinds of statement that such a file consists of. */
const DEFINITION = new RegExp(
	String.raw`(?:define\(\s*['"](\w+)['"]\s*,|\$(table_prefix)\s*=)\s*(?:${VALUE})\s*\)?\s*;`,
	'g'
);
const EXTRA = 'WORDPRESS_CONFIG_EXTRA';

/** The file that the image's entrypoint writes. Its keys are new for each copy, so replicas need a shared volume or the variables. */
export function dockerConfig(rng: Rng): string {
	const define = (name: string, usual: string): string =>
		`define( '${name}', getenv_docker('WORDPRESS_${name}', '${usual}') );`;
	return [
		'<?php',
		'// getenv_docker reads the file that NAME_FILE names, or else the variable NAME, or else takes the default.',
		...Object.entries(DEFAULTS).map(([name, usual]) => define(name, usual)),
		...KEYS.map((name) => define(name, rng.hex(40))),
		"$table_prefix = getenv_docker('WORDPRESS_TABLE_PREFIX', 'wp_');",
		"define( 'WP_DEBUG', !!getenv_docker('WORDPRESS_DEBUG', '') );",
		"if (str_contains($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '', 'https')) $_SERVER['HTTPS'] = 'on';",
		`eval(getenv_docker('${EXTRA}', ''));`,
		"require_once __DIR__ . '/wp-settings.php';\n"
	].join('\n');
}

/** The file that WordPress's own form writes. */
export function plainConfig(constants: ReadonlyMap<string, string>): string {
	const lines = [...constants].map(([name, value]) => {
		const text = `'${value.replace(/[\\']/g, '\\$&').replace(/[\r\n]/g, '')}'`;
		return name === 'table_prefix' ? `$table_prefix = ${text};` : `define( '${name}', ${text} );`;
	});
	return ['<?php', ...lines, "require_once __DIR__ . '/wp-settings.php';\n"].join('\n');
}

/** We don't run PHP: we only read the definitions, and note the rest. @param files as the web server sees them */
export function readConfig(world: ContainerSys, files: Files, text: string): Config {
	const config: Config = { constants: new Map(), warnings: [] };
	const variable = (name: string): string | undefined => {
		const path = world.env.get(`${name}_FILE`);
		try {
			return path ? files.read(path).replace(/[\r\n]+$/, '') : world.env.get(name);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			config.warnings.push(`file_get_contents(${path}): Failed to open stream: ${error.text}`);
			return '';
		}
	};
	/** @returns the code without its definitions and comments */
	const read = (code: string): string =>
		code
			.replace(/^[ \t]*(\/\/|#|\/?\*).*/gm, '')
			.replace(DEFINITION, (_, constant?: string, prefix?: string, name?: string, usual?: string, plain?: string) => {
				const value = name === undefined ? valueOf(plain!) : (variable(valueOf(name)) ?? valueOf(usual ?? ''));
				const key = constant ?? prefix!;
				// A constant keeps its first value.
				if (prefix || !config.constants.has(key)) config.constants.set(key, value);
				return '';
			});
	const unread = [...read(text).matchAll(/define\(\s*['"](\w+)/g)]
		.map(([, name]) => name!)
		.filter((name) => name !== 'ABSPATH');
	if (text.includes(EXTRA) && read(variable(EXTRA) ?? '').trim() !== '')
		world.machine.sim.notes.show(`Swarmlab doesn't run PHP. In ${EXTRA}, it only follows define() with a plain value.`);
	noteIgnored(world, "WordPress's constant", [
		...unread,
		...[...config.constants.keys()].filter((name) => !KNOWN.test(name))
	]);
	return config;
}

/** Whether PHP takes a constant for true. */
export function isOn({ constants }: Config, name: string): boolean {
	return !['', '0', undefined].includes(constants.get(name));
}

function valueOf(literal: string): string {
	if (literal === 'false') return '';
	return /^['"]/.test(literal) ? literal.slice(1, -1).replace(/\\([\\'])/g, '$1') : literal;
}
