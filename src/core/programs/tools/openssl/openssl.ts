import type { Program } from '../../../sim/sys.ts';
import { entryOf } from '../../../sim/table.ts';
import { notSimulated, OpensslError, parseArguments, type Command } from './command.ts';
import { base64, dgst, digestCommand, enc, passwd, rand } from './data.ts';
import { ecparam, genpkey, genrsa, pkey } from './keys.ts';
import { req } from './req.ts';
import { client, verify } from './verify.ts';
import { x509 } from './x509.ts';

const VERSION = 'OpenSSL 3.0.16 11 Feb 2025';

const COMMANDS: Readonly<Record<string, Command>> = {
	base64,
	dgst,
	ec: pkey('ec'),
	ecparam,
	enc,
	genpkey,
	genrsa,
	md5: digestCommand('md5'),
	passwd,
	pkey: pkey('pkey'),
	rand,
	req,
	rsa: pkey('rsa'),
	s_client: client,
	sha1: digestCommand('sha1'),
	sha256: digestCommand('sha256'),
	sha512: digestCommand('sha512'),
	verify,
	version: {
		options: 'v',
		unsimulated: 'a b d e m f o p r c',
		*run(sys) {
			yield* sys.stdout.write(`${VERSION} (Library: ${VERSION})\n`);
			return 0;
		}
	},
	x509
};
const UNSIMULATED =
	/^(asn1parse|ca|ciphers|cm[ps]|crl|crl2pkcs7|dhparam|dsa|dsaparam|engine|errstr|gendsa|help|info|kdf|list|mac|ocsp|pkcs(7|8|12)|pkeyparam|pkeyutl|prime|rehash|rsautl|s_server|s_time|smime|speed|storeutl|ts|sha[\d-]+|(aes|des|camellia|aria)[\w-]*)$/;

/** Imitates OpenSSL 3.0. */
export const openssl: Program = {
	name: 'openssl',
	*run(sys) {
		const [name = 'help', ...words] = sys.argv.slice(1);
		try {
			const command = entryOf(COMMANDS, name);
			if (command) return yield* command.run(sys, parseArguments(name, command, words));
			if (UNSIMULATED.test(name)) throw notSimulated(`${name}. It has: ${Object.keys(COMMANDS).join(', ')}`);
			throw new OpensslError(`Invalid command '${name}'; type "help" for a list.`);
		} catch (error) {
			if (!(error instanceof OpensslError)) throw error;
			yield* sys.stderr.write(`${error.message}\n`);
			return 1;
		}
	}
};
