import { minArgs, type Command } from '../../command.ts';
import type { CommandContext } from '../../context.ts';
import { CliError } from '../../errors.ts';
import type { Process } from '../../../sim/process.ts';
import { checkDetachKeys, DetachedError, attachStreams } from './attach-io.ts';
import { resize } from './run.ts';
import { watchExit } from './wait-request.ts';
import { inspectContainer } from '../../inspect-container.ts';

/** Marks the checkpoint flags. Clients after 19.03 only offer them if the engine is in experimental mode. */
const CHECKPOINTS = { since: '19.03', until: '19.03', leftOut: true } as const;

export const start: Command = {
	path: 'container start',
	also: ['start'],
	aliases: ['container start', 'start'],
	use: '[OPTIONS] CONTAINER [CONTAINER...]',
	short: 'Start one or more stopped containers',
	flags: [
		{ name: 'attach', short: 'a', type: 'bool', text: 'Attach STDOUT/STDERR and forward signals' },
		{ name: 'checkpoint', type: 'string', ...CHECKPOINTS, text: 'Restore from this checkpoint' },
		{ name: 'checkpoint-dir', type: 'string', ...CHECKPOINTS, text: 'Use a custom checkpoint storage directory' },
		{ name: 'detach-keys', type: 'string', text: 'Override the key sequence for detaching a container' },
		{ name: 'interactive', short: 'i', type: 'bool', text: "Attach container's STDIN" }
	],
	args: minArgs(1),
	completes: 'container',
	*run(context) {
		checkDetachKeys(context);
		const { flags, engine } = context;
		if (flags.bool('attach') || flags.bool('interactive')) {
			if (context.args.length > 1) throw new CliError('you cannot start and attach multiple containers at once');
			return yield* startAttached(context);
		}
		const failed: string[] = [];
		for (const name of context.args) {
			try {
				yield* engine.post(`/containers/${name}/start`);
				yield* context.printLine(name);
			} catch (error) {
				if (!(error instanceof CliError)) throw error;
				yield* context.warn(error.message);
				failed.push(name);
			}
		}
		if (failed.length === 0) return 0;
		throw new CliError(`Error: failed to start containers: ${failed.join(', ')}`);
	}
};

function* startAttached(context: CommandContext): Process<number> {
	const { flags, engine } = context;
	const container = yield* inspectContainer(engine, context.args[0]!);
	const input = flags.bool('interactive') && container.Config.OpenStdin;
	const response = yield* engine.request('POST', `/containers/${container.Id}/attach`, {
		query: { stream: '1', stdin: input ? '1' : undefined, stdout: '1', stderr: '1' },
		headers: { Connection: 'Upgrade', Upgrade: 'tcp' }
	});
	const waiting = yield* watchExit(context, container.Id, 'next-exit');
	try {
		yield* engine.post(`/containers/${container.Id}/start`);
		if (container.Config.Tty) yield* resize(context, container.Id);
		if (response.stream)
			yield* attachStreams(context, response.stream, { input, tty: container.Config.Tty, interrupted: 'stops' });
		// Like client 28.2.2, exit successfully after Ctrl-C, without signalling the container.
		if (context.interrupts.wasInterrupted) return 0;
		return (yield* waiting.result()).StatusCode;
	} catch (error) {
		if (error instanceof DetachedError) return 0;
		throw error;
	} finally {
		waiting.stop();
	}
}
