import { noteIgnored } from '../ignored.ts';
import type { ContainerSys } from '../../../engine/runtime/program.ts';
import { splitStatements, type Dialect } from '../sql/tokens.ts';

const SCRIPTS = '/docker-entrypoint-initdb.d';

/**
 * Runs the SQL files in /docker-entrypoint-initdb.d, and returns the lines to log. Other scripts and failing statements
 * are skipped with a warning.
 * @param run executes one statement, and returns an error message if it fails
 */
export function runInitScripts(
	sys: ContainerSys,
	dialect: Dialect,
	run: (statement: string) => string | undefined
): string[] {
	const { files, sim } = sys.machine;
	noteInitScripts(sys, (path) => !path.endsWith('.sql'));
	return scriptsOf(sys).flatMap((path) => {
		if (!path.endsWith('.sql')) return [`swarmlab does not simulate ${path}`];
		const { statements, rest } = splitStatements(files.read(path), dialect);
		const failures = [...statements, rest].flatMap((statement) => run(statement) ?? []);
		if (failures.length > 0)
			sim.notes.show(
				`Swarmlab couldn't run all of ${path}, and went on without those statements. The container's log has them.`
			);
		return [`running ${path}`, ...failures];
	});
}

export function noteInitScripts(sys: ContainerSys, isLeftOut: (path: string) => boolean = () => true): void {
	noteIgnored(sys, 'the init script', scriptsOf(sys).filter(isLeftOut));
}

function scriptsOf({ machine: { files } }: ContainerSys): string[] {
	return files.isDirectory(SCRIPTS) ? files.list(SCRIPTS).map((name) => `${SCRIPTS}/${name}`) : [];
}
