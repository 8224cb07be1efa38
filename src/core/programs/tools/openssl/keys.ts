import { readPrivateKey, type PrivateKey, type PublicKey } from '../../../formats/tls/certificate.ts';
import { encodeOid, hexOf, pemOf } from '../../../formats/tls/der.ts';
import type { Process } from '../../../sim/process.ts';
import type { Sys } from '../../../sim/sys.ts';
import {
	CURVES,
	encodePublicKey,
	newEcKey,
	newRsaKey,
	privateKeyPem,
	rsaNumbers
} from '../../../formats/tls/write-key.ts';
import { KEY_MODE, load, notSimulated, OpensslError, save, usageError, type Command } from './command.ts';

const CIPHERS = 'aes128 aes192 aes256 aes-128-cbc aes-256-cbc des des3 passout pass passin';

export const genrsa: Command = {
	options: 'out: traditional f4 F4 verbose',
	unsimulated: `${CIPHERS} 3 primes rand`,
	*run(sys, options) {
		const [bits = '2048', extra] = options.operands;
		if (extra !== undefined) throw new OpensslError('Extra arguments given.\ngenrsa: Use -help for summary.');
		if (!/^\d+$/.test(bits)) throw new OpensslError(`genrsa: Can't parse "${bits}" as a number`);
		const key = rsaKey(sys, Number(bits));
		yield* saveKey(
			sys,
			options.value('out'),
			options.has('traditional') ? pemOf('RSA PRIVATE KEY', key.bytes) : privateKeyPem(key)
		);
		return 0;
	}
};

export const genpkey: Command = {
	options: 'algorithm: pkeyopt: out: quiet',
	unsimulated: `${CIPHERS} paramfile genparam text outform`,
	*run(sys, options) {
		if (!options.has('algorithm')) throw usageError('genpkey');
		yield* saveKey(
			sys,
			options.value('out'),
			privateKeyPem(newKey(sys, options.value('algorithm')!, options.values('pkeyopt')))
		);
		return 0;
	}
};

export const ecparam: Command = {
	options: 'name: genkey noout out:',
	unsimulated: 'list_curves in text param_enc check',
	*run(sys, options) {
		const key = ecKey(sys, options.value('name') ?? '');
		const parameters = options.has('noout') ? '' : pemOf('EC PARAMETERS', encodeOid(key.publicKey.curve!));
		yield* saveKey(
			sys,
			options.value('out'),
			parameters + (options.has('genkey') ? pemOf('EC PRIVATE KEY', key.bytes) : '')
		);
		return 0;
	}
};

/** Creates the `pkey`, `rsa` or `ec` subcommand, which prints or converts a key. */
export function pkey(name: 'pkey' | 'rsa' | 'ec'): Command {
	return {
		options: `in: out: noout pubout${name === 'rsa' ? ' modulus' : ''}`,
		unsimulated: `${CIPHERS} check text pubin inform outform traditional`,
		*run(sys, options) {
			const key = yield* loadKey(sys, options.value('in'));
			let text = options.has('modulus') ? modulusLine(key.publicKey) : '';
			if (name !== 'pkey' && !options.has('noout'))
				yield* sys.stderr.write(name === 'rsa' ? 'writing RSA key\n' : 'read EC key\nwriting EC key\n');
			if (!options.has('noout'))
				text += options.has('pubout') ? pemOf('PUBLIC KEY', encodePublicKey(key.publicKey)) : privateKeyPem(key);
			yield* save(sys, options.value('out'), text, options.has('pubout') ? 0o644 : KEY_MODE);
			return 0;
		}
	};
}

/**
 * Reads a private key.
 * @throws OpensslError if it is unreadable, encrypted or of an unsupported type.
 */
export function* loadKey(sys: Sys, path: string | undefined, what = 'private key'): Process<PrivateKey> {
	const key = yield* load(sys, path, what, readPrivateKey);
	if (key === 'encrypted') throw notSimulated('keys with a pass phrase');
	if (key.publicKey.bits.length === 0) throw notSimulated('this kind of key');
	return key;
}

export function saveKey(sys: Sys, path: string | undefined, pem: string): Process<void> {
	return save(sys, path, pem, KEY_MODE);
}

/**
 * Generates a private key.
 * @param kind The algorithm: 'rsa', 'rsa:4096' or 'ec'.
 * @param settings The values of `-pkeyopt`.
 */
export function newKey(sys: Sys, kind: string, settings: readonly string[]): PrivateKey {
	const [algorithm = '', bits] = kind.toLowerCase().split(':');
	const setting = (name: string): string | undefined =>
		settings.find((each) => each.startsWith(`${name}:`))?.slice(name.length + 1);
	if (algorithm === 'rsa') return rsaKey(sys, Number(bits ?? setting('rsa_keygen_bits') ?? 2048));
	if (algorithm === 'ec' && bits === undefined) return ecKey(sys, setting('ec_paramgen_curve') ?? '');
	throw notSimulated(`keys of the kind ${kind}`);
}

export function modulusLine(key: PublicKey): string {
	const modulus = rsaNumbers(key)?.[0];
	return `Modulus=${modulus ? hexOf(modulus).replace(/^0+/, '').toUpperCase() : 'No modulus for this public key type'}\n`;
}

function rsaKey(sys: Sys, bits: number): PrivateKey {
	if (!(bits >= 512)) throw new OpensslError('Error setting RSA length');
	if (bits > 16384) throw notSimulated('keys with more than 16384 bits');
	return newRsaKey(sys.machine.rng, bits);
}

function ecKey(sys: Sys, name: string): PrivateKey {
	const curve = CURVES.find((each) => each.name === name || each.nist === name);
	if (!curve) throw notSimulated(`the curve '${name}'. It has: ${CURVES.map((each) => each.name).join(', ')}`);
	return newEcKey(sys.machine.rng, curve);
}
