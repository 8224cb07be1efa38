import type { ImageSource } from '../../engine/images/source.ts';
import { lazyProgram } from '../../engine/runtime/lazy-program.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { LazyModule } from '../../sim/lazy.ts';
import type { Application } from '../application.ts';
import type * as Code from './voting-programs.ts';

const votingModule = new LazyModule<typeof Code>('the voting app');

const OWNERS = ['dockersamples', 'bretfisher'];
/**
 * For each service of the voting app: its executable, the argument that names the app, and the signals that it handles.
 */
const SERVICES = new Map<string, readonly [program: string, code: string, handles: ContainerProgram['handles']]>([
	['vote', ['gunicorn', 'app:app', ['SIGTERM', 'SIGINT', 'SIGQUIT']]],
	['worker', ['dotnet', 'Worker.dll', ['SIGTERM', 'SIGINT']]],
	// Node runs under tini instead of as PID 1, so these signals terminate it.
	['result', ['node', 'server.js', ['SIGTERM', 'SIGINT']]]
]);

/** Adds the program to one of the voting app's three images. All tags behave the same. */
function equip(image: ImageSource): ImageSource {
	const part = image.name.replace(/^.*_/, '');
	const [program, code, handles] = SERVICES.get(part)!;
	const main = lazyProgram({ name: program, handles }, votingModule, function* (app, sys) {
		if (!sys.argv.includes(code)) {
			yield* sys.stderr.write(`swarmlab does not simulate ${sys.argv.join(' ')}\n`);
			return 1;
		}
		return yield* part === 'vote' ? app.runVote(sys) : part === 'worker' ? app.runWorker(sys) : app.runResult(sys);
	});
	return { ...image, programs: { ...image.programs, [program]: main }, also: part === 'worker' ? [] : ['curl'] };
}

export const VOTING: Application<typeof Code> = {
	code: votingModule,
	catalog: {
		names: OWNERS.flatMap((owner) => [...SERVICES.keys()].map((part) => `${owner}/examplevotingapp_${part}`)),
		equip
	}
};
