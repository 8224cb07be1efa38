import { FileError, type Files } from '../../sim/fs/files.ts';
import type { Rng } from '../../sim/rng.ts';
import { noteIgnored } from '../common/ignored.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';

/** The result of evaluating wp-config.php. */
export interface Config {
	/** The defined constants, such as 'DB_HOST' and 'WP_HOME'. The $table_prefix variable is stored as 'table_prefix'. */
	constants: Map<string, string>;
	/** PHP warnings about files that couldn't be read. */
	warnings: string[];
}

export const KEYS = ['AUTH', 'SECURE_AUTH', 'LOGGED_IN', 'NONCE'].flatMap((name) => [`${name}_KEY`, `${name}_SALT`]);
const DEFAULTS = {
	DB_NAME: 'wordpress',
	DB_USER: 'example username',
	DB_PASSWORD: 'example password',
	DB_HOST: 'mysql'
};
/** Constants that are simulated or have no visible effect. */
const KNOWN =
	/^(DB_\w+|\w+_(KEY|SALT)|WP_(HOME|SITEURL|DEBUG)|FORCE_SSL_ADMIN|ABSPATH|table_prefix|FS_METHOD|\w+MEMORY_LIMIT)$/;

const TEXT = String.raw`'(?:[^'\\\n]|\\.)*'|"[^"\\$\n]*"`;
const VALUE = String.raw`(?:!!)?getenv(?:_docker)?\(\s*(${TEXT})\s*(?:,\s*(${TEXT})\s*)?\)|(${TEXT}|true|false|\d+)`;
/** Matches the two supported PHP statements: a `define()` call and an assignment to $table_prefix. */
const DEFINITION = new RegExp(
	String.raw`(?:define\(\s*['"](\w+)['"]\s*,|\$(table_prefix)\s*=)\s*(?:${VALUE})\s*(?:\)\s*)?;`,
	'g'
);
const EXTRA = 'WORDPRESS_CONFIG_EXTRA';

/**
 * Generates the wp-config.php that the entrypoint writes. Its auth keys are random, so replicas only share logins if
 * they share the file or get the keys from the environment.
 */
export function dockerConfig(rng: Rng): string {
	const define = (name: string, fallback: string): string =>
		`define( '${name}', getenv_docker('WORDPRESS_${name}', '${fallback}') );`;
	return [
		'<?php',
		'// getenv_docker reads the file that NAME_FILE names, or else the variable NAME, or else takes the default.',
		...Object.entries(DEFAULTS).map(([name, fallback]) => define(name, fallback)),
		...KEYS.map((name) => define(name, rng.hex(40))),
		"$table_prefix = getenv_docker('WORDPRESS_TABLE_PREFIX', 'wp_');",
		"define( 'WP_DEBUG', !!getenv_docker('WORDPRESS_DEBUG', '') );",
		"if (str_contains($_SERVER['HTTP_X_FORWARDED_PROTO'] ?? '', 'https')) $_SERVER['HTTPS'] = 'on';",
		`eval(getenv_docker('${EXTRA}', ''));`,
		"require_once __DIR__ . '/wp-settings.php';\n"
	].join('\n');
}

/** Generates the wp-config.php that WordPress's setup form writes. */
export function plainConfig(constants: ReadonlyMap<string, string>): string {
	const lines = [...constants].map(([name, value]) => {
		const text = `'${value.replace(/[\\']/g, '\\$&').replace(/[\r\n]/g, '')}'`;
		return name === 'table_prefix' ? `$table_prefix = ${text};` : `define( '${name}', ${text} );`;
	});
	return ['<?php', ...lines, "require_once __DIR__ . '/wp-settings.php';\n"].join('\n');
}

/**
 * Extracts the constants from wp-config.php without running PHP, and warns about any that aren't simulated.
 * @param files the file system, accessed as the web server's user
 */
export function readConfig(sys: ContainerSys, files: Files, text: string): Config {
	const config: Config = { constants: new Map(), warnings: [] };
	const variable = (name: string): string | undefined => {
		const path = sys.env.get(`${name}_FILE`);
		try {
			return path ? files.read(path).replace(/(?<![\r\n])[\r\n]+$/, '') : sys.env.get(name);
		} catch (error) {
			if (!(error instanceof FileError)) throw error;
			config.warnings.push(`file_get_contents(${path}): Failed to open stream: ${error.text}`);
			return '';
		}
	};
	/** Records the definitions in `code`, and returns the remaining code without comments. */
	const read = (code: string): string =>
		code
			.replace(/^[ \t]*(\/\/|#|\/?\*).*/gm, '')
			.replace(
				DEFINITION,
				(_, constant?: string, prefix?: string, name?: string, fallback?: string, plain?: string) => {
					const value = name === undefined ? valueOf(plain!) : (variable(valueOf(name)) ?? valueOf(fallback ?? ''));
					const key = constant ?? prefix!;
					// PHP constants can't be redefined, so the first definition wins.
					if (prefix || !config.constants.has(key)) config.constants.set(key, value);
					return '';
				}
			);
	const unread = [...read(text).matchAll(/define\(\s*['"](\w+)/g)]
		.map(([, name]) => name!)
		.filter((name) => name !== 'ABSPATH');
	if (text.includes(EXTRA) && read(variable(EXTRA) ?? '').trim() !== '')
		sys.machine.sim.notes.show(`Swarmlab doesn't run PHP. In ${EXTRA}, it only follows define() with a plain value.`);
	noteIgnored(sys, "WordPress's constant", [
		...unread,
		...[...config.constants.keys()].filter((name) => !KNOWN.test(name))
	]);
	return config;
}

/** Returns true if a constant is truthy in PHP. */
export function isOn({ constants }: Config, name: string): boolean {
	return !['', '0', undefined].includes(constants.get(name));
}

function valueOf(literal: string): string {
	if (literal === 'false') return '';
	return /^['"]/.test(literal) ? literal.slice(1, -1).replace(/\\([\\'])/g, '$1') : literal;
}
