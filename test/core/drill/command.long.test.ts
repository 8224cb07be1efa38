import { expect, it } from 'vitest';
import { lastDrill } from '../../../src/core/drill/command.ts';
import { emptySwarm, DEFAULT_DRILL_CLUSTER } from '../../../src/core/drill/input.ts';
import { appPicture, rolloutPicture } from '../../../src/core/drill/output/pictures.ts';
import { findingsOf } from '../../../src/core/drill/report.ts';
import { DEFAULT_ERA } from '../../../src/core/era/era.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World, type RunResult } from '../../../src/common/eager-world.ts';

const redis = (constraint = ''): string =>
	`services:\n  db:\n    image: redis:8-alpine\n    volumes: [data:/data]\n    deploy: {placement: {constraints: [${constraint}]}}\nvolumes: {data: }\n`;

function swarm(formed = true) {
	const world = new World(
		emptySwarm(DEFAULT_ERA, { ...DEFAULT_DRILL_CLUSTER, formed, machines: numberedMachines(1, 2) })
	);
	function run(line: string, stack?: string): RunResult {
		let result: RunResult | undefined;
		if (stack !== undefined) world.writeFile('mgr1', 'c.yaml', stack);
		world.run('mgr1', line, (ended) => (result = ended));
		while (!result) world.sim.step();
		return result;
	}
	function drill(stack: string) {
		expect(run('swarmlab drill c.yaml', stack).stderr).toBe('');
		const { report } = lastDrill(world.sim)!;
		return { report, left: findingsOf(report).filter(({ kind }) => kind === 'data-left-behind') };
	}
	return { world, run, drill };
}

it.each(['mgr1', 'wrk1', 'wrk2'])('knows that the data is on %s', (home) => {
	const { run, drill } = swarm();
	const other = home === 'wrk1' ? 'wrk2' : 'wrk1';
	run('docker stack deploy -c c.yaml shop; sleep 20', redis(`node.hostname == ${home}`));
	expect(drill(redis())).toMatchObject({
		left: [{ level: 'error', detail: home }],
		report: { swarm: { managers: 1 } }
	});
	expect(drill(redis(`node.hostname == ${other}`)).left).toMatchObject([{ level: 'error', node: other, detail: home }]);
	const byLabel = redis('node.labels.db == yes');
	expect(drill(byLabel)).toMatchObject({ left: [], report: { fileFindings: [{ cause: 'missing', node: home }] } });
	run(`docker node update --label-add db=yes ${other}`);
	expect(drill(byLabel).left).toMatchObject([{ level: 'warning', node: other, detail: home }]);
});

it("uses the swarm's networks, secrets and configs, or a default swarm if the machine isn't in one", () => {
	const { run, drill } = swarm();
	run(
		'docker network create -d overlay n; echo x | docker secret create s -; echo "echo oops; exit 7" | docker config create c -'
	);
	const stack = `services:\n  a: {image: alpine, command: sh /c, networks: [n], secrets: [s], configs: [c]}
networks: {n: {external: true}}\nsecrets: {s: {external: true}}\nconfigs: {c: {external: true}}\n`;
	expect(findingsOf(drill(stack).report)).toMatchObject([{ cause: 'exits', count: 7 }]);
	expect(swarm(false).drill(redis()).report.swarm).toMatchObject({ managers: 3, workers: 2 });
});

it('patches a file unless it has changed, and gives the same result on replay', () => {
	const { world, run } = swarm();
	const stack = 'services:\n  web:\n    image: nginx:1.28-alpine\n    ports: ["80:80"]\n';
	expect(run('swarmlab drill --diff c.yaml', stack).stdout).toMatch(/^--- a\/c.yaml\n[^]*\n\+ +order: start-first/);
	expect(run('(sleep 1; echo "# mine" >> c.yaml) & swarmlab drill --fix c.yaml').code).toBe(2);
	expect(world.readFile('mgr1', 'c.yaml')).toBe(`${stack}# mine\n`);
	expect(run('swarmlab drill --fix c.yaml', stack).code).toBe(0);
	expect(world.readFile('mgr1', 'c.yaml')).toContain('start-first');
	world.sim.runUntil(world.sim.now + 1);
	const again = new World(world.recording());
	again.sim.runUntil(world.sim.now);
	expect(again.sim.trace.hash()).toBe(world.sim.trace.hash());
});

it('keeps the values of .env out of all diagrams', () => {
	const { run, drill } = swarm();
	run("printf 'TAG=1.28-alpine\\nPORT=48213\\nNAME=hunter2\\n' > .env");
	const stack = `services:
  web:
    image: nginx:\${TAG}
    ports: ["\${PORT}:80"]
    environment: {API: "http://\${NAME}:80"}
    volumes: [files:/files]
    secrets: [key]
  api:
    image: nginx:\${TAG}
    networks: {default: {aliases: ["\${NAME}"]}}
    healthcheck: {test: "echo \${NAME}; curl -fs -o /dev/null localhost", interval: 2s}
networks: {default: {name: "net-\${NAME}"}}
volumes: {files: {name: "v\${NAME}"}}
secrets: {key: {name: "\${NAME}", external: true}}
`;
	const { runs } = drill(stack).report;
	const app = appPicture(runs[0]!, stack);
	const rollouts = runs.flatMap((one) => (one.service ? rolloutPicture(one, one.service, stack).rollout! : []));
	expect(app.boxes.find(({ name }) => name === 'web')).toMatchObject({ image: 'nginx:*', ports: ['*'] });
	expect(
		rollouts
			.map(({ service }) => service.name)
			.sort()
			.join()
	).toBe('api,api,api,web,web,web');
	const { visits } = runs.find(({ service }) => service === 'web')!;
	expect(visits.failed).toBeGreaterThan(0);
	expect(rollouts.find(({ service }) => service.name === 'web')!.visitors).toMatchObject([{ failed: visits.failed }]);
	expect(JSON.stringify([app, rollouts])).not.toMatch(/hunter2|\b48213\b|alpine/);
});
