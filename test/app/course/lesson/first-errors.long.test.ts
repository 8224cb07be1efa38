import { expect, it } from 'vitest';
import { firstErrors } from '../../../../src/app/course/lesson/incident/errors.ts';
import { Story } from '../../../core/view/story.ts';

const CREATE = 'docker service create -d --name app --replicas 2';

it.each([
	[`${CREATE} alpine sh -c 'echo Error: no key; echo See the manual; exit 1'`, /^app\.\d Error: no key$/],
	[`${CREATE} registry:5004/none:v1`, /^app\.\d .*not found/],
	[`${CREATE} --mount type=bind,src=/none,dst=/x nginx`, /^app\.\d .*source path does not exist/],
	['wrk1$ docker node ls', /^ This node is not a swarm manager/],
	['wrk1$ echo { > /etc/docker/daemon.json; systemctl restart docker', /^ unable to configure the Docker daemon/]
])('a debrief has one error for: %s', (line, expected) => {
	const { retained: kept } = Story.swarm(1, 1).do(line, 60).world.sim.trace;
	const errors = firstErrors(kept, 0, Infinity).map(({ task, text }) => `${task} ${text}`);
	expect(errors).toEqual([expect.stringMatching(expected)]);
});

it("a service's error is from the machine where it's failing now", () => {
	const { world } = Story.swarm(1, 1)
		.do(`${CREATE} --constraint node.role==worker registry:5004/none:v1`, 10)
		.do(
			'docker service update -d --update-parallelism 0 --constraint-rm node.role==worker --constraint-add node.role==manager app',
			20
		);
	expect(firstErrors(world.sim.trace.retained, 0, Infinity)).toMatchObject([{ machine: 'mgr1' }]);
});

it('a debrief has no error for a service that was only updated', () => {
	const { world } = Story.swarm(1, 1).do(`${CREATE} nginx`, 60).do('docker service update -d --force app', 60);
	expect(firstErrors(world.sim.trace.retained, 0, Infinity)).toEqual([]);
});
