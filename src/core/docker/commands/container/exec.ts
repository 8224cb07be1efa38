import { minArgs, type Command } from '../../command.ts';
import { CliError } from '../../errors.ts';
import type { ExecCreateRequest, ExecInspect } from '../../../api/wire/container.ts';
import { readEnvFiles } from '../env-file.ts';
import { checkDetachKeys, attachStreams } from './attach-io.ts';
import { consoleSize } from './create-request.ts';
import { resize } from './run.ts';
import { inspectContainer } from '../../inspect-container.ts';

export const exec: Command = {
	path: 'container exec',
	also: ['exec'],
	aliases: ['container exec', 'exec'],
	use: '[OPTIONS] CONTAINER COMMAND [ARG...]',
	short: 'Execute a command in a running container',
	was: { '20.10': { short: 'Run a command in a running container' } },
	flags: [
		{ name: 'detach', short: 'd', type: 'bool', text: 'Detached mode: run command in the background' },
		{ name: 'detach-keys', type: 'string', text: 'Override the key sequence for detaching a container' },
		{ name: 'env', short: 'e', type: 'list', api: '1.25', text: 'Set environment variables' },
		{ name: 'env-file', type: 'list', since: '20.10', api: '1.25', text: 'Read in a file of environment variables' },
		{ name: 'interactive', short: 'i', type: 'bool', text: 'Keep STDIN open even if not attached' },
		{ name: 'privileged', type: 'bool', text: 'Give extended privileges to the command' },
		{ name: 'tty', short: 't', type: 'bool', text: 'Allocate a pseudo-TTY' },
		{
			name: 'user',
			short: 'u',
			type: 'string',
			text: 'Username or UID (format: "<name|uid>[:<group|gid>]")',
			was: { '20.10': { text: 'Username or UID (format: <name|uid>[:<group|gid>])' } }
		},
		{ name: 'workdir', short: 'w', type: 'string', api: '1.35', text: 'Working directory inside the container' }
	],
	args: minArgs(2),
	interspersed: false,
	completes: 'container',
	*run(context) {
		checkDetachKeys(context);
		const { flags, args, engine } = context;
		const container = args[0]!;
		const detached = flags.bool('detach');
		const tty = flags.bool('tty');
		const input = flags.bool('interactive') && !detached;
		if (tty && input && !context.sys.terminal(0)) throw new CliError('the input device is not a TTY');
		// Check that the container exists. Docker 1.12 clients skip this request.
		if (context.era.commandLine === 'cobra') yield* inspectContainer(engine, container);
		const env = [...(yield* readEnvFiles(context, flags.list('env-file'))), ...flags.list('env')];
		const request: ExecCreateRequest = {
			User: flags.string('user'),
			Privileged: flags.bool('privileged'),
			Tty: tty,
			...(tty ? { ConsoleSize: consoleSize(context) } : {}),
			AttachStdin: input,
			AttachStderr: !detached,
			AttachStdout: !detached,
			Detach: detached,
			DetachKeys: flags.string('detach-keys'),
			Env: env.length > 0 ? env : null,
			WorkingDir: flags.string('workdir'),
			Cmd: args.slice(1)
		};
		const { Id: id } = yield* engine.post<{ Id: string }>(`/containers/${container}/exec`, {}, request);
		if (detached) {
			yield* engine.post(`/exec/${id}/start`, {}, { Detach: true, Tty: tty });
			return 0;
		}
		const response = yield* engine.request('POST', `/exec/${id}/start`, {
			body: { Detach: false, Tty: tty, ...(tty ? { ConsoleSize: consoleSize(context) } : {}) },
			headers: { Connection: 'Upgrade', Upgrade: 'tcp' }
		});
		if (tty) yield* resize(context, id, `/exec/${id}/resize`);
		if (response.stream) {
			yield* attachStreams(context, response.stream, { input, tty, interrupted: 'stops' });
			// Since Docker 28, an interrupted `exec` exits successfully.
			if (context.interrupts.wasInterrupted) return 0;
		}
		const state = yield* engine.get<ExecInspect>(`/exec/${id}/json`);
		return state.ExitCode ?? 0;
	}
};
