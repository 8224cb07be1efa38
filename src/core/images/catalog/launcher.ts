import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LAUNCHED } from '../common/databases/startup.ts';

/** Minimal init programs, which just run the command in their arguments. */
const INITS = ['tini', 'dumb-init', 'catatonit'];
/** Programs whose entrypoint script accepts a subcommand without the program's name in front. */
const ACCEPT_SUBCOMMANDS = ['docker', 'dockerd', 'minio', 'registry', 'traefik', 'telegraf', 'kong', 'gitlab'];

/** Returns true if `word` names an init or an entrypoint script, which only launches another program. */
export function isLauncher(word: string): boolean {
	const name = word.slice(word.lastIndexOf('/') + 1);
	return INITS.includes(name) || /entrypoint/.test(name);
}

/**
 * Creates a generic entrypoint script or init. It runs its arguments as a command, and prepends `program` if they look
 * like that program's arguments.
 */
export function launcher(name: string, program: string): ContainerProgram {
	return {
		name,
		handles: [],
		*main(sys) {
			let argv = sys.argv.slice(1);
			if (INITS.includes(name)) {
				const at = argv.indexOf('--');
				argv = at >= 0 ? argv.slice(at + 1) : argv.filter((word, i) => !word.startsWith('-') || i > 0);
			}
			const first = argv[0] ?? '';
			const isProgram = sys.machine.program(first.slice(first.lastIndexOf('/') + 1)) !== undefined;
			// In the `docker` image, subcommands go to the docker CLI. Only options go to dockerd.
			if (program === 'dockerd' && !isProgram && /^\w/.test(first))
				return yield* sys.exec(['docker', first.replace(/^docker-/, ''), ...argv.slice(1)]);
			const isArgument =
				first === '' || first.startsWith('-') || /\.ya?ml$/.test(first) || ACCEPT_SUBCOMMANDS.includes(program);
			if (!isProgram && isArgument) argv = [program, ...argv];
			if (!INITS.includes(name)) sys.memory.set(LAUNCHED, argv[0]);
			return yield* sys.exec(argv);
		}
	};
}
