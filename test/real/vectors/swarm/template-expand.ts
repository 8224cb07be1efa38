import { expandContainerSpec } from '../../../../src/core/swarm/placeholders.ts';
import { toTask, type Sparse } from './normalise.ts';
import { each } from '../vector.ts';

interface TemplateVector {
	id: string;
	nodeDescription: { hostname: string; platform: { architecture: string; os: string } };
	task: Sparse;
	expect: { hostname?: string; env?: string[]; mounts?: { source: string; target: string }[] };
}

/** Compares the container spec after its placeholders have been filled in. */
export const templateExpand = each<TemplateVector>(({ nodeDescription, task: raw, expect }) => {
	const task = toTask(raw);
	const { hostname, env, mounts } = expandContainerSpec(task.spec.container!, task, nodeDescription);
	return [
		expect,
		{
			...(hostname === undefined ? {} : { hostname }),
			...(env === undefined ? {} : { env }),
			...(mounts === undefined ? {} : { mounts: mounts.map(({ source, target }) => ({ source, target })) })
		}
	];
});
