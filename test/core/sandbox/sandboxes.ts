import { World } from '../../../src/common/eager-world.ts';
import { TestLog } from '../../../src/core/lesson/report/test-log.ts';
import { playNow } from '../../../src/core/lesson/run/player.ts';
import { WorldMachines } from '../../../src/core/lesson/run/world-machines.ts';
import type { Consequence, Question } from '../../../src/core/sandbox/answer.ts';
import { whatIf } from '../../../src/core/sandbox/what-if.ts';
import { startMachines, type StartedMachines } from '../world/started-machines.ts';

export const sandbox = (managers: number, workers: number): StartedMachines =>
	startMachines('29', { managers, workers });

/** Returns the machine on which a service's first container is running. */
export const hostOf = ({ view }: StartedMachines, service: string): string =>
	[...view.machines.values()].find(({ containers, power }) =>
		[...containers.values()].some(
			({ name, state }) => power === 'on' && state === 'running' && name.startsWith(`${service}.`)
		)
	)!.name;

export const inContainer = (box: StartedMachines, service: string, command: string): string =>
	box.run(`docker exec $(docker ps -q -f name=${service}) ${command}`, hostOf(box, service));

/** Starts a PostgreSQL called `db` with three rows, and returns its machine. */
export function startDatabase(box: StartedMachines, options = ''): string {
	box.run(
		`docker service create -q --name db ${options} -e POSTGRES_PASSWORD=pw --mount src=data,dst=/var/lib/postgresql/data postgres:17`
	);
	box.wait(10);
	inContainer(box, 'db', 'psql -U postgres -c "create table t (n int); insert into t values (1), (2), (3)"');
	box.wait(2);
	return hostOf(box, 'db');
}

export function replayOf({ world }: Pick<StartedMachines, 'world'>): World {
	const recording = world.recording();
	const copy = new World(recording);
	copy.sim.runUntil(recording.end);
	return copy;
}

export const ask = (box: StartedMachines, mishap: Question['mishap'], machine: string): Consequence[] =>
	playNow(whatIf({ machine, mishap }, new WorldMachines(replayOf(box)), new TestLog())).consequences;
