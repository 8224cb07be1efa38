import type { ContainerInspect } from '../api/wire/container.ts';
import type { EngineClient } from './engine-client.ts';
import { CliError } from './errors.ts';
import type { Process } from '../sim/process.ts';

export function* inspectContainer(engine: EngineClient, name: string): Process<ContainerInspect> {
	const container = yield* engine.get<ContainerInspect | undefined>(`/containers/${name}/json`);
	// Early versions of standalone Swarm send an empty body for unknown containers, which Go's JSON decoder reports as
	// EOF.
	if (container === undefined) throw new CliError('EOF');
	return container;
}
