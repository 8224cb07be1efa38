import type { CommandContext } from '../../context.ts';
import type { Service, ServiceSpec } from '../../../api/wire/service.ts';
import type { Process } from '../../../sim/process.ts';

/**
 * Fetches a service. Fills in fields that older engines omit but newer clients always serialise, such as
 * NoNewPrivileges.
 */
export function* fetchService(context: CommandContext, name: string, insertDefaults = false): Process<Service> {
	const service = yield* context.engine.get<Service>(`/services/${name}`, {
		insertDefaults: String(insertDefaults)
	});
	if (context.era.commandLine === 'cobra')
		for (const key of ['Spec', 'PreviousSpec'] as const) if (service[key]) service[key] = completeSpec(service[key]);
	if (context.era.capabilities.noNewPrivileges) {
		for (const spec of [service.Spec, service.PreviousSpec]) if (spec) completePrivileges(spec);
	}
	return service;
}

/**
 * Adds zero values for fields that Docker 1.12 engines omit, as decoding into the client's Go structs would. Source:
 * moby api/types/swarm.
 */
function completeSpec(spec: ServiceSpec): ServiceSpec {
	const { Name, Labels = null, TaskTemplate, ...rest } = spec;
	const complete = { Name, Labels, TaskTemplate: { ...TaskTemplate }, ...rest };
	complete.TaskTemplate.ForceUpdate ??= 0;
	for (const key of ['UpdateConfig', 'RollbackConfig'] as const) {
		const config = complete[key];
		if (config) complete[key] = { ...config, MaxFailureRatio: config.MaxFailureRatio ?? 0, Order: config.Order ?? '' };
	}
	return complete;
}

function completePrivileges(spec: ServiceSpec): void {
	const container = spec.TaskTemplate.ContainerSpec;
	if (!container?.Privileges || 'NoNewPrivileges' in container.Privileges) return;
	container.Privileges = { ...container.Privileges, NoNewPrivileges: false };
}
