import { expect, test } from 'vitest';
import { FACTS } from '../../../../src/core/images/catalog/facts.ts';
import { startMachines } from '../../world/started-machines.ts';

const IMAGES = FACTS.images.filter(({ healthcheck, userland }) => healthcheck && userland !== 'none');

test.each(IMAGES)("the health check of $name fails if its program isn't running", ({ name, tags }) => {
	const { run, wait } = startMachines('20.10', { formed: false });
	run(`docker run -d --name one --entrypoint sleep ${name}:${tags.split(/[ =]/)[0]} 9000`);
	wait(600);
	expect(run("docker inspect -f '{{.State.Health.Status}}' one")).toBe('unhealthy\n');
});
