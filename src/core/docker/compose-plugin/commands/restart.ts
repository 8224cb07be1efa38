import { ANY_ARGS } from '../../command.ts';
import { containersOf, ofService } from '../containers.ts';
import { inOrder, inParallel } from '../parallel.ts';
import { dependenciesOf, dependentsOf, withEnabled, withServices, type Dependency } from '../project/project.ts';
import type { ComposeCommand } from '../session.ts';
import { Waiter } from '../start.ts';

/** Returns true if a `depends_on` entry has `restart: true`. */
const isTied = ([, { restart }]: [string, Dependency]): boolean => restart === true;

/** `docker compose restart` restarts the existing containers. It doesn't apply changes to the Compose files. */
export const restart: ComposeCommand = {
	path: 'restart',
	use: '[OPTIONS] [SERVICE...]',
	short: 'Restart service containers',
	flags: [
		{ name: 'no-deps', type: 'bool', text: "Don't restart dependent services" },
		{ name: 'timeout', short: 't', type: 'int', text: 'Specify a shutdown timeout in seconds' }
	],
	args: ANY_ARGS,
	*run(session) {
		const { engine, flags, args, progress, timeout } = session;
		const named = yield* session.runningProject(args);
		const whole = withEnabled(named, (name, { profiles }) => named.services.has(name) || !profiles);
		const project = withServices(whole, args, (_, name) =>
			flags.bool('no-deps') ? [] : dependentsOf(whole, name).filter(isTied)
		);
		const containers = yield* containersOf(engine, project.name);
		const waiter = new Waiter(session, project, containers);
		const restarts = inOrder(project, 'dependencies', function* (service) {
			yield* waiter.waitFor(service, dependenciesOf(project, service).filter(isTied));
			yield* inParallel(ofService(containers, service), ({ id, name }) =>
				progress.step(
					`Container ${name}`,
					['Restarting', 'Started'],
					engine.post<void>(`/containers/${id}/restart`, { t: timeout })
				)
			);
		});
		yield* progress.during('restart', restarts);
		return 0;
	}
};
