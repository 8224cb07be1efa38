import { readAll } from '../../../sim/stream.ts';
import type { Process } from '../../../sim/process.ts';
import type { Sys } from '../../../sim/sys.ts';
import { linesOf } from '../../common/input.ts';
import { open, OpensslError } from './command.ts';

export type Setting = readonly [name: string, value: string];
/** An OpenSSL configuration, keyed by section name. Settings before the first section are under 'default'. */
export type Config = ReadonlyMap<string, readonly Setting[]>;

/** The parts of Debian's /etc/ssl/openssl.cnf that we use. */
export const SYSTEM_CONFIG: Config = new Map([
	['req', [['x509_extensions', 'v3_ca']]],
	[
		'v3_ca',
		[
			['subjectKeyIdentifier', 'hash'],
			['authorityKeyIdentifier', 'keyid:always,issuer'],
			['basicConstraints', 'critical,CA:true']
		]
	],
	[
		'v3_req',
		[
			['basicConstraints', 'CA:FALSE'],
			['keyUsage', 'nonRepudiation, digitalSignature, keyEncipherment']
		]
	]
]);

/**
 * Parses an OpenSSL configuration file.
 * @throws OpensslError if it is unreadable or invalid.
 */
export function* readConfig(sys: Sys, path: string): Process<Config> {
	let section: Setting[] = [];
	const config = new Map([['default', section]]);
	for (const [i, whole] of linesOf(yield* readAll(open(sys, path))).entries()) {
		const line = whole.replace(/#.*/s, '').trim();
		if (line.startsWith('[') && line.endsWith(']')) {
			const name = line.slice(1, -1).trim();
			config.set(name, (section = config.get(name) ?? []));
		} else if (line.includes('=')) section.push(settingOf(line));
		else if (line !== '') throw new OpensslError(`${sys.argv[1]}: Error on line ${i + 1} of config file "${path}"`);
	}
	return config;
}

export function settingOf(line: string): Setting {
	const [name = '', ...value] = line.split('=');
	return [
		name.trim(),
		value
			.join('=')
			.trim()
			.replace(/^"(.*)"$/s, '$1')
	];
}

export function valueIn(config: Config, section: string, name: string): string | undefined {
	return config.get(section)?.findLast(([other]) => other === name)?.[1];
}
