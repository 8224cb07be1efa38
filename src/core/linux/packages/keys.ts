import { DOCKER_KEY } from '../../internet/docker-downloads.ts';
import { Failure, gnuProgram, plainProgram } from '../../programs/common/options.ts';
import type { Files } from '../../sim/fs/files.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Process } from '../../sim/process.ts';
import { readAll } from '../../sim/stream.ts';
import type { Sys } from '../../sim/sys.ts';
import { pathsIn, textAt } from '../systemd/settings-files.ts';

const TRUSTED = '/etc/apt/trusted.gpg';
/** The `_apt` user, which apt uses to verify signatures. */
const APT_USER = { uid: 42, gid: 65534 };

/**
 * True if apt can read Docker's signing key. apt infers a key's format from its file extension, so an ASCII-armoured
 * key in a .gpg file is rejected.
 */
export function trustsDocker(files: Files, signedBy: string | undefined): boolean {
	const paths = signedBy === undefined ? [TRUSTED, ...pathsIn(files, `${TRUSTED}.d`, '')] : [signedBy];
	return paths.some((path) =>
		textAt(files.as(APT_USER), path)?.includes(path.endsWith('.asc') ? DOCKER_KEY : dearmored(DOCKER_KEY))
	);
}

/** Converts an ASCII-armoured key to a fake binary key, which starts with OpenPGP's public key packet tag (0x99). */
function dearmored(text: string): string {
	const [, body] = text.split(/-----(?:BEGIN|END) PGP PUBLIC KEY BLOCK-----/);
	if (body === undefined) throw new Failure('no valid OpenPGP data found.', 2);
	return `\udc99${body.trim()}`;
}

function* input(sys: Sys, name = '-'): Process<string> {
	return name === '-' ? yield* readAll(sys.stdin) : sys.machine.files.read(absolutePath(sys.cwd, name));
}

const dearmor = gnuProgram(
	{
		name: 'gpg',
		short: 'o:q',
		long: { dearmor: 'D', dearmour: 'D', output: 'o', yes: 'Y', batch: 'B', 'no-tty': 'B', quiet: 'q' },
		usageCode: 2,
		help: 'Syntax: gpg --dearmor [-o FILE] [FILE]'
	},
	function* (sys, options) {
		const [name = '-'] = options.operands;
		const key = dearmored(yield* input(sys, name));
		const output = options.value('o') ?? (name === '-' ? name : `${name}.gpg`);
		if (output === '-') yield* sys.stdout.write(key);
		else sys.machine.files.save(absolutePath(sys.cwd, output), key);
		return 0;
	}
);

export const gpg = plainProgram('gpg', function* (sys) {
	if (!sys.argv.some((word) => word.startsWith('--dearmo')))
		throw new Failure('swarmlab only simulates gpg --dearmor', 2);
	return yield* dearmor.run(sys);
});

export const aptKey = plainProgram('apt-key', function* (sys) {
	if (sys.argv[1] !== 'add') throw new Failure('swarmlab only simulates apt-key add', 1);
	yield* sys.stderr.write(
		'Warning: apt-key is deprecated. Manage keyring files in trusted.gpg.d instead (see apt-key(8)).\n'
	);
	sys.machine.files.append(TRUSTED, dearmored(yield* input(sys, sys.argv[2])));
	yield* sys.stdout.write('OK\n');
	return 0;
});
