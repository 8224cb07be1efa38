import { shellQuote } from '../../formats/shell-quote.ts';
import type { Copy, Steps } from '../copy.ts';
import type { Service } from '../services.ts';
import { likelyPort } from '../sites.ts';
import type { Stage } from '../stage.ts';
import type { Edit } from './edits.ts';

/** A check that fails in production takes the service down. So we only write one for a program that has really run here. */
export function mayGetCheck({ name, image, config }: Service, { setup, sites }: Stage): boolean {
	const isReal = image.knows === 'program' && !setup.standIns.has(name) && !setup.guessed.has(name);
	return isReal && !config.healthcheck && sites.some(({ service }) => service === name);
}

/** Looks for a request that the image's own tools can send. @param copy the swarm after the deployment */
export function* healthCheckFor(service: Service, copy: Copy): Steps<Edit[]> {
	const [task] = copy.running(service.name);
	if (!task || copy.containerOf(task)?.health !== undefined) return [];
	const { volumes, configs, environment } = service.config;
	const url = `http://127.0.0.1:${likelyPort(service, '')}/`;
	// If the page depends on data or on another service, any answer has to do.
	const dependsOnMore = Boolean(volumes?.length || configs?.length || environment?.size);
	const tests = dependsOnMore
		? [`curl -sS -o /dev/null ${url}`]
		: [`curl -fsS -o /dev/null ${url}`, `wget -q -O /dev/null ${url}`];
	for (const test of tests) {
		const line = `docker exec ${task.containerId.slice(0, 12)} sh -c ${shellQuote(test)}`;
		const { code } = yield* copy.run(line, copy.nodeOf(task));
		if (code === 0) return [{ keys: 'healthcheck', set: { test, interval: '5s', start_period: '30s' }, since: 4 }];
	}
	return [];
}
