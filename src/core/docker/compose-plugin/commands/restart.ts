import { ANY_ARGS } from '../../command.ts';
import { containersOf, ofService } from '../containers.ts';
import { inDependencyOrder, inParallel } from '../parallel.ts';
import { dependenciesOf, dependentsOf, withEnabled, withServices, type Dependency } from '../project/project.ts';
import type { ComposeCommand } from '../session.ts';
import { DependencyWaiter } from '../start.ts';

/** Returns true if a `depends_on` entry has `restart: true`. */
const restartsWithDependency = ([, { restart }]: [string, Dependency]): boolean => restart === true;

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
			flags.bool('no-deps') ? [] : dependentsOf(whole, name).filter(restartsWithDependency)
		);
		const containers = yield* containersOf(engine, project.name);
		const waiter = new DependencyWaiter(session, project, containers);
		const restarts = inDependencyOrder(project, 'dependencies', function* (service) {
			yield* waiter.waitFor(service, dependenciesOf(project, service).filter(restartsWithDependency));
			yield* inParallel(ofService(containers, service), ({ id, name }) =>
				progress.step(
					`Container ${name}`,
					['Restarting', 'Started'],
					engine.post<void>(`/containers/${id}/restart`, { t: timeout })
				)
			);
		});
		yield* progress.withTable('restart', restarts);
		return 0;
	}
};
