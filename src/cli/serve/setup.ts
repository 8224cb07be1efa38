import { COMMAND_LIMIT_MS, TIMED_OUT } from '../../core/lesson/run/player.ts';
import type { ClusterShape } from '../../core/world/cluster-shape.ts';
import type { World } from '../../core/world/world.ts';
import { UsageError } from '../usage-error.ts';
import { playStep } from '../play-script.ts';
import type { ScriptStep } from '../script.ts';
import type { Published } from './served-world.ts';

/**
 * Parses a --publish value such as 'swarm:4000=3375'.
 * @throws UsageError
 */
function publishedPort(text: string): Published {
	const match = /^([a-z][a-z0-9-]*):(\d{1,5})(?:=(\d{1,5}))?$/.exec(text);
	if (!match)
		throw new UsageError(
			`can't read --publish ${text}. Write NODE:PORT=LOCAL: swarm:4000=3375 makes port 4000 of the machine swarm available on 127.0.0.1:3375.`
		);
	const [port, outside] = [Number(match[2]), Number(match[3] ?? 0)];
	if (port > 65_535 || outside > 65_535)
		throw new UsageError(`can't read --publish ${text}. The highest port is 65535.`);
	return { machine: match[1]!, port, outside };
}

/**
 * Parses all --publish options. A later option replaces an earlier mapping with the same machine port or local port.
 */
export function publishedPorts(values: readonly string[]): Published[] {
	const clash = (a: Published, b: Published): boolean =>
		(a.machine === b.machine && a.port === b.port) || (a.outside !== 0 && a.outside === b.outside);
	return values
		.map((value) => value.split(',').map(publishedPort))
		.reduce((before, next) => [...before.filter((a) => !next.some((b) => clash(a, b))), ...next], []);
}

/** Returns the cluster that a script defines, if any. */
export function shapeIn(steps: readonly ScriptStep[]): ClusterShape | undefined {
	return steps.flatMap((step) => (step.type === 'cluster' ? [step.shape] : []))[0];
}

/**
 * Runs the setup script, before clients can connect. Its background programs keep running.
 * @param name the script's name, for messages
 * @throws UsageError
 */
export function runSetupScript(world: World, steps: readonly ScriptStep[], name: string): void {
	for (const step of steps) {
		const fail = (problem: string): never => {
			throw new UsageError(`${name}:${step.line}: ${problem}`);
		};
		const { played, problem } = playStep(step, () => world, name);
		if (problem !== undefined) fail(problem);
		if (step.type !== 'command') continue;
		const { code } = played[0]!.result;
		if (code === TIMED_OUT)
			fail(`this command is still running after ${COMMAND_LIMIT_MS / 60_000} virtual minutes: ${step.text}`);
		if (code !== 0) fail(`this command failed with exit code ${code}: ${step.text}`);
	}
}
