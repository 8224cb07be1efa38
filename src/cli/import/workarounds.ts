import type { ContainerSpec, Service } from '../../core/api/wire/service.ts';

/** How an imported service behaved in the sandbox. */
export interface Symptoms {
	/** True if some replicas aren't running. */
	isWaiting: boolean;
	/** True if the program failed to start, or exited with an error. */
	hasFailed: boolean;
	/** True if the program exited successfully. */
	hasEnded: boolean;
}

/** Changes that make an imported service start in the sandbox. */
export interface Workaround {
	/** Replaces a redacted command with the image's default command, or with a command that does nothing. */
	command?: 'image' | 'idle';
	/** Disables the health check, which can't pass if the program was replaced or the check was redacted. */
	withoutHealth?: true;
}

const isJob = ({ Spec: { Mode } }: Service): boolean => Boolean(Mode.ReplicatedJob ?? Mode.GlobalJob);
const idleCommand = (service: Service): string[] => (isJob(service) ? ['true'] : ['sleep', 'infinity']);

/** Returns the next workaround to try, or undefined if the service is fine or none is left. */
export function nextWorkaround(
	service: Service,
	tried: Workaround = {},
	symptoms: Symptoms,
	isCommandHidden: boolean
): Workaround | undefined {
	const { ContainerSpec: container, RestartPolicy: restart } = service.Spec.TaskTemplate;
	const mayEnd = isJob(service) || (tried.command === undefined && (restart?.Condition ?? 'any') !== 'any');
	const hasHealth = container?.Healthcheck !== undefined && container.Healthcheck.Test?.[0] !== 'NONE';
	const mayBeUnhealthy = symptoms.isWaiting && !tried.withoutHealth && (hasHealth || tried.command === 'idle');
	// A clean exit may just mean that Docker stopped an unhealthy container, so don't blame the command in that case.
	const isBroken = symptoms.hasFailed || (symptoms.hasEnded && !mayEnd && !mayBeUnhealthy);
	if (isBroken && isCommandHidden && tried.command !== 'idle')
		return { ...tried, command: tried.command === undefined && !isJob(service) ? 'image' : 'idle' };
	return mayBeUnhealthy ? { ...tried, withoutHealth: true } : undefined;
}

export function applyWorkaround(service: Service, { command, withoutHealth }: Workaround = {}): Service {
	const { Spec } = service;
	const container: ContainerSpec = { ...Spec.TaskTemplate.ContainerSpec };
	if (command) {
		delete container.Command;
		delete container.Args;
	}
	if (command === 'idle') container.Command = idleCommand(service);
	if (withoutHealth) container.Healthcheck = { Test: ['NONE'] };
	return { ...service, Spec: { ...Spec, TaskTemplate: { ...Spec.TaskTemplate, ContainerSpec: container } } };
}

export function workaroundNotes(service: Service, { command, withoutHealth }: Workaround): string[] {
	const { Name } = service.Spec;
	const runs = command === 'idle' ? `"${idleCommand(service).join(' ')}"` : "its image's command";
	return [
		...(command
			? [`${Name} runs ${runs} in the sandbox, because its own command has hidden parts and doesn't work there.`]
			: []),
		...(withoutHealth
			? [`${Name} has no health check in the sandbox, because the simulated program doesn't pass it.`]
			: [])
	];
}
