import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/late-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './voting-programs.ts';

const votingCode = new LazyModule<typeof Code>('the voting app');

const OWNERS = ['dockersamples', 'bretfisher'];
/** Each part with its program, the argument that names its code, and the signals that it handles. */
const PARTS = new Map<string, readonly [program: string, code: string, handles: ContainerProgram['handles']]>([
	['vote', ['gunicorn', 'app:app', ['SIGTERM', 'SIGINT', 'SIGQUIT']]],
	['worker', ['dotnet', 'Worker.dll', ['SIGTERM', 'SIGINT']]],
	// Behind tini, Node isn't the first process, so signals end it.
	['result', ['node', 'server.js', ['SIGTERM', 'SIGINT']]]
]);

/** The three images of Docker's sample voting app. All their tags are built from the same source. */
function equip(image: ImageSource): ImageSource {
	const part = image.name.replace(/.*_/, '');
	const [program, code, handles] = PARTS.get(part)!;
	const main = lazyProgram({ name: program, handles }, votingCode, function* (app, world) {
		if (!world.argv.includes(code)) {
			yield* world.stderr.write(`swarmlab does not simulate ${world.argv.join(' ')}\n`);
			return 1;
		}
		return yield* part === 'vote'
			? app.runVote(world)
			: part === 'worker'
				? app.runWorker(world)
				: app.runResult(world);
	});
	return { ...image, programs: { ...image.programs, [program]: main }, also: part === 'worker' ? [] : ['curl'] };
}

export const VOTING: Application<typeof Code> = {
	code: votingCode,
	catalog: {
		names: OWNERS.flatMap((owner) => [...PARTS.keys()].map((part) => `${owner}/examplevotingapp_${part}`)),
		equip
	}
};
