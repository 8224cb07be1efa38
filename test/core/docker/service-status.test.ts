import { expect, test } from 'vitest';
import { startMachines } from '../world/started-machines.ts';

test.each(['19.03', '28.2'] as const)(
	'service ls of Docker %s counts replicas, whether the client or the engine does the counting',
	(era) => {
		const { run, wait } = startMachines(era, { workers: 2 });
		run('docker service create -d --name web --replicas 4 redis');
		run('docker service create -d --name agent --mode global redis');
		wait(30);
		expect(run("docker service ls --format '{{.Name}} {{.Replicas}}'")).toBe('agent 3/3\nweb 4/4\n');
		run('docker service scale -d web=2');
		wait(10);
		expect(run("docker service ls --format '{{.Name}} {{.Replicas}}'")).toBe('agent 3/3\nweb 2/2\n');
	}
);
