import { expect, test } from 'vitest';
import { placeholderProblem, fillCommand, showCommand, showRun } from '../../../src/core/lesson/script/placeholders.ts';
import { isSameCommand } from '../../../src/core/lesson/script/same-command.ts';
import { numberedMachines } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';

function world(): World {
	return new World({
		version: 1,
		seed: 1,
		era: '28.2',
		cluster: { machines: numberedMachines(1, 1), formed: true, network: '10.0.0.' },
		lesson: '',
		inputs: [],
		end: 0
	});
}

function run(from: World, machine: string, command: string): string {
	let output = '';
	from.run(machine, command, ({ stdout, stderr }) => (output = stdout + stderr));
	from.sim.runUntil(from.sim.now + 30_000);
	return output;
}

test("a command's placeholders are filled with the values that docker prints", () => {
	const w = world();
	const filled = (text: string): string => fillCommand(text, 'mgr1', w.view);
	expect(filled('{{worker-token}}')).toBe(run(w, 'mgr1', 'docker swarm join-token -q worker').trim());
	expect(filled('{{manager-token}}')).toBe(run(w, 'mgr1', 'docker swarm join-token -q manager').trim());
	expect(filled('echo {{unlock-key}}')).toBe('echo {{unlock-key}}');
	run(w, 'mgr1', 'docker swarm update --autolock=true');
	expect(filled('{{unlock-key}}')).toBe(run(w, 'mgr1', 'docker swarm unlock-key -q').trim());
	run(w, 'mgr1', 'docker service create --name web --mode global redis');
	run(w, 'mgr1', 'docker service create --name util --constraint node.role==manager redis');
	expect(filled('{{container util}}')).toBe(run(w, 'mgr1', 'docker ps -q -f name=util').trim());
	expect(filled('{{task util.1}}')).toBe(run(w, 'mgr1', "docker ps -f name=util --format '{{.Names}}'").trim());
	expect(fillCommand('{{task util.1}}', 'wrk1', w.view)).toBe('{{task util.1}}');
});

test('a token is shortened for display but typed in full', () => {
	const w = world();
	const shown = showCommand('docker swarm join --token {{worker-token}} 10.0.0.1:2377', 'wrk1', w.view);
	expect(shown).toMatch(/^docker swarm join --token SWMTKN-1-.{7}….{8} 10\.0\.0\.1:2377$/);
});

test('a command matches with any placeholder values, but not if its other text differs', () => {
	const text = 'docker swarm join \\\n    --token {{worker-token}} \\\n    10.0.0.1:2377';
	expect(isSameCommand('docker swarm join --token SWMTKN-1-a-b 10.0.0.1:2377', text)).toBe(true);
	expect(isSameCommand('docker swarm join --token SWMTKN-1-a-b 10.0.0.2:2377', text)).toBe(false);
});

test('the error for an unknown placeholder lists the valid ones', () => {
	expect(placeholderProblem('docker exec {{task}} sh')).toContain('{{task TASK}}');
	expect(placeholderProblem('echo {{manger-token}}')).toContain('{{manager-token}}');
	expect(placeholderProblem('docker ps --format {{worker-token}}')).toBeUndefined();
	expect(placeholderProblem("docker inspect -f '{{range .A}}{{json .}}{{end}}' {{container web}}")).toBeUndefined();
});

test("a guessed value doesn't replace a command's placeholder", () => {
	expect(showRun('docker logs {{container web}}', 'docker logs web')).toBe('docker logs {{container web}}');
});

test('a command that has run keeps the values that it ran with', () => {
	expect(showRun('docker exec {{container web}} ls', 'docker exec 0123456789ab ls')).toBe(
		'docker exec 0123456789ab ls'
	);
	expect(showRun('echo {{worker-token}}', `echo SWMTKN-1-${'a'.repeat(70)}`)).toBe('echo SWMTKN-1-aaaaaaa…aaaaaaaa');
});
