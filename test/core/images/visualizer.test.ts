import { expect, test } from 'vitest';
import { smallSwarm } from './small-swarm.ts';

const SOCKET = '/var/run/docker.sock';
const MOUNT = `--mount type=bind,src=${SOCKET},dst=${SOCKET}`;
const create = (flags: string): string =>
	`docker service create -d --name viz -p 8080:8080 ${flags} dockersamples/visualizer:stable`;

test('the visualizer shows the same tasks as `docker service ps`, and its API leaks environment variables', () => {
	const swarm = smallSwarm({ workers: 2 });
	swarm.run(
		`${create(`${MOUNT} --constraint node.role==manager`)}; docker service create -d --name web -e KEY=hush nginx`,
		60
	);
	swarm.run("docker node update --label-add 'rack=<i>' wrk1");
	for (const replicas of [5, 2]) {
		swarm.run(`docker service scale -d web=${replicas}`, 30);
		const columns = swarm.text('curl -s 127.0.0.1:8080').split('<h2>').slice(1);
		const shown = columns.flatMap((column) =>
			[...column.matchAll(/<b>(.*)<\/b> running/g)].map(([, task]) => `${task} ${column.split('<')[0]}`)
		);
		const listed = swarm.text("docker service ps viz web -f desired-state=running --format '{{.Name}} {{.Node}}'");
		expect(shown.sort()).toEqual(listed.trim().split('\n').sort());
		expect(shown).toHaveLength(replicas + 1);
		expect(columns[1]).toContain('rack=&lt;i&gt;');
	}
	expect(swarm.text('curl -s 127.0.0.1:8080/apis/services')).toContain('KEY=hush');
	expect(swarm.notes()).toBe('');
});

test.each([
	[`${MOUNT} --constraint node.role==worker`, 'This node is not a swarm manager', 'undefined\n'],
	['', 'needs a manager', `undefined\nproblem with request: connect ENOENT ${SOCKET}\n`]
])('with "%s", the visualizer runs but shows nothing', (flags, why, log) => {
	const swarm = smallSwarm({ workers: 1 });
	swarm.run(create(flags), 60);
	expect(swarm.text('curl -s 127.0.0.1:8080')).toContain(why);
	expect(swarm.text('docker service logs --raw viz')).toBe(log);
});
