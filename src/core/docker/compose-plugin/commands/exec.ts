import { minArgs } from '../../command.ts';
import { exec as dockerExec } from '../../commands/container/exec.ts';
import { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import { parseFlags } from '../../flags.ts';
import { containersOf, ofService } from '../containers.ts';
import type { ComposeCommand } from '../session.ts';

/** `docker compose exec` delegates to `docker exec`, using the service's first running container by default. */
export const exec: ComposeCommand = {
	path: 'exec',
	use: '[OPTIONS] SERVICE COMMAND [ARGS...]',
	short: 'Execute a command in a running container',
	flags: [
		{ name: 'detach', short: 'd', type: 'bool', text: 'Detached mode: Run command in the background' },
		{ name: 'env', short: 'e', type: 'list', shownType: 'stringArray', text: 'Set environment variables' },
		{ name: 'index', type: 'int', text: 'Index of the container if service has multiple replicas' },
		{
			name: 'no-tty',
			short: 'T',
			def: 'true',
			type: 'bool',
			text: "Disable pseudo-TTY allocation. By default 'docker compose exec' allocates a TTY."
		},
		{ name: 'privileged', type: 'bool', text: 'Give extended privileges to the process' },
		{ name: 'user', short: 'u', type: 'string', text: 'Run the command as this user' },
		{ name: 'workdir', short: 'w', type: 'string', text: 'Path to workdir directory for this command' },
		{ name: 'no-TTY', type: 'bool', as: 'no-tty', hidden: true, text: '' },
		{
			name: 'interactive',
			short: 'i',
			type: 'bool',
			def: 'true',
			hidden: true,
			text: 'Keep STDIN open even if not attached'
		},
		{ name: 'tty', short: 't', type: 'bool', hidden: true, text: 'Allocate a pseudo-TTY' }
	],
	args: minArgs(2),
	interspersed: false,
	*run(session) {
		const { context, engine, flags, environment } = session;
		const [service = '', ...command] = session.args;
		const index = flags.number('index');
		const project = yield* session.runningProject([]);
		const [container] = ofService(yield* containersOf(engine, project.name), service)
			.filter(({ number, summary }) => summary.State === 'running' && (index <= 0 || number === index))
			.sort((a, b) => a.number - b.number);
		if (!container) throw new CliError(`service "${service}" is not running${index > 0 ? ` container #${index}` : ''}`);
		const variables = flags
			.list('env')
			.map((text) => (environment.has(text) ? `${text}=${environment.get(text)}` : text));
		const hasTerminal = flags.changed('no-tty') ? !flags.bool('no-tty') : context.isTerminal;
		const words = [
			`--tty=${hasTerminal}`,
			...['interactive', 'detach', 'privileged'].map((name) => `--${name}=${flags.bool(name)}`),
			...['user', 'workdir'].map((name) => `--${name}=${flags.string(name)}`),
			...variables.map((text) => `--env=${text}`)
		];
		const { values } = parseFlags(dockerExec.flags, words, false);
		return yield* dockerExec.run!(new CommandContext({ ...context, flags: values, args: [container.id, ...command] }));
	}
};
