import type { Mount } from '../../swarm/objects.ts';
import { TaskError } from '../../swarm/agent/controller.ts';

/**
 * Validates a task's mounts before templates are expanded. This runs on the node, so an invalid mount fails the task
 * rather than `service create`.
 *
 * Source: moby daemon/cluster/executor/container/validate.go.
 * @throws TaskError
 */
export function checkMounts(mounts: readonly Mount[]): void {
	for (const { type, source = '', target } of mounts) {
		if (!target.startsWith('/') && type !== 'NPIPE')
			throw new TaskError(`invalid mount target, must be an absolute path: ${target}`);
		if (type === 'BIND' && !source.startsWith('/'))
			throw new TaskError(`invalid bind mount source, must be an absolute path: ${source}`);
		if (type === 'VOLUME' && source.startsWith('/'))
			throw new TaskError(`invalid volume mount source, must not be an absolute path: ${source}`);
		if (type === 'TMPFS' && source !== '') throw new TaskError('invalid tmpfs source, source must be empty');
		if (type === 'NPIPE' && source === '') throw new TaskError('invalid npipe source, source must not be empty');
	}
}
