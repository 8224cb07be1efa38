import { describe, expect, it } from 'vitest';
import type { EraId } from '../../../../src/core/era/era.ts';
import {
	taskInspections,
	volumeInspections,
	type Inspection
} from '../../../../src/app/cluster/faults/task-commands.ts';
import { replicasView, type TaskMark } from '../../../../src/core/view/replicas/replicas.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { RECORDING_VERSION } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';

/** Runs the commands from the task and volume menus, each on the machine that the menu chooses. */

class Swarm {
	readonly world: World;

	constructor(era: EraId, managers: number) {
		const cluster = { machines: numberedMachines(managers, 1), formed: true, network: DEFAULT_NETWORK };
		this.world = new World({ version: RECORDING_VERSION, seed: 4, era, cluster, lesson: '', inputs: [], end: 0 });
	}

	wait(seconds: number): void {
		this.world.sim.runUntil(this.world.sim.now + seconds * 1000);
	}

	/** Runs a command, expects it to succeed within `seconds`, and returns its output. */
	run(machine: string, command: string, seconds = 3): string {
		let printed = `${command} hasn't ended`;
		this.world.run(machine, command, ({ code, stdout, stderr }) => {
			expect(code, `${command}: ${stderr}`).toBe(0);
			printed = stdout + stderr;
		});
		this.wait(seconds);
		return printed;
	}

	create(options: string): void {
		const detach = this.world.view.machine('mgr1').era.startsWith('1.') ? '' : '-d';
		this.run('mgr1', `docker service create ${detach} ${options}`, 60);
	}

	looks(isMeant: (task: TaskMark) => boolean, preferred = 'wrk1'): Inspection[] {
		const { nodeRows, waiting } = replicasView(this.world.view, () => 'worker');
		const task = [...nodeRows.flatMap(({ tasks, history }) => [...tasks, ...history]), ...waiting].find(isMeant)!;
		return taskInspections(this.world.view, task, [preferred]);
	}

	/** Returns each inspection's output, or the reason why it can't be run. */
	answers(looks: Inspection[]): Record<string, string> {
		return Object.fromEntries(
			looks.map((look) => [look.what, 'command' in look ? this.run(look.machine, look.command) : look.obstacle.why])
		);
	}
}

const placesOf = (looks: Inspection[]): string[] =>
	looks.map((look) => ('command' in look ? look.machine : look.obstacle.why));
const WEB = '--name web --constraint node.role==worker nginx';
const isWeb = ({ service }: TaskMark): boolean => service === 'web';

describe.each(['1.12.0-rc1', '1.12.3', '19.03', '29'] as const)('with Docker %s', (era) => {
	it('a failed task shows its error, its logs and its details, and a running one its state', () => {
		const swarm = new Swarm(era, 1);
		swarm.create(`--name job --restart-condition none nginx sh -c 'echo out of luck; exit 3'`);
		expect(swarm.answers(swarm.looks(({ state }) => state === 'failed'))).toEqual({
			error: expect.stringContaining('non-zero exit (3)'),
			logs: expect.stringContaining('out of luck'),
			inspect: expect.stringContaining('"DesiredState": "shutdown"')
		});
		swarm.create('--name web nginx');
		expect(swarm.answers(swarm.looks(isWeb))['state']).toMatch(/web\.1 .*Running/);
	});
});

it('a task without a node shows why it waits, and has no logs', () => {
	const swarm = new Swarm('29', 1);
	swarm.create('--name web --constraint node.labels.db==yes nginx');
	expect(swarm.answers(swarm.looks(isWeb))).toEqual({
		error: expect.stringContaining('no suitable node (scheduling constraints not satisfied on 2 nodes)'),
		logs: 'never started',
		inspect: expect.stringContaining('"State": "pending"')
	});
});

it("commands run on a responsive, idle manager, or else on the task's node", () => {
	const swarm = new Swarm('29', 3);
	const { world } = swarm;
	swarm.create(WEB);
	expect(placesOf(swarm.looks(isWeb, 'mgr3'))).toEqual(['mgr3', 'mgr3', 'mgr3']);
	world.terminal('mgr3').input('sleep 1000\r');
	world.fault('partition mgr1');
	swarm.wait(40);
	const looks = swarm.looks(isWeb, 'mgr1');
	expect(placesOf(looks)).toEqual(['mgr2', 'mgr2', 'mgr2']);
	expect(swarm.answers(looks)['logs']).toContain('nginx');
	world.terminal('mgr2').input('sleep 1000\r');
	swarm.wait(1);
	expect(placesOf(swarm.looks(isWeb))).toEqual(['busy', 'busy', 'busy']);
	// Check immediately, before the leader has noticed that it has lost its majority.
	world.fault('power off mgr3');
	swarm.wait(0.1);
	expect(swarm.answers(swarm.looks(isWeb))).toEqual({
		state: 'no manager',
		logs: expect.stringContaining('nginx'),
		inspect: expect.stringContaining('"Running": true')
	});
	world.fault('power off wrk1');
	swarm.wait(1);
	expect(placesOf(swarm.looks(isWeb))).toEqual(['no manager', 'down', 'down']);
});

it('a volume shows its files and its details', () => {
	const swarm = new Swarm('29', 1);
	swarm.create(`--mount src=site,dst=/usr/share/nginx/html ${WEB}`);
	const [volume] = replicasView(swarm.world.view, () => 'worker').nodeRows.flatMap(({ volumes }) => volumes);
	expect(swarm.answers(volumeInspections(swarm.world.view, volume!))).toEqual({
		files: expect.stringContaining('index.html'),
		inspect: expect.stringContaining('"Name": "site"')
	});
});
