import { expect, test } from 'vitest';
import { masked, maskedLine, unmasked } from '../../../src/cli/connect/masks.ts';

const token = (end: string): string => `SWMTKN-1-${'3k9'.repeat(16)}ab-${end.padEnd(25, 'x')}`;
const swarm = {
	workerToken: token('worker'),
	managerToken: token('manager'),
	autolock: true,
	unlockKey: `SWMKEY-1-${'aB+/'.repeat(10)}abc`
};

test('the page can type secrets that it never gets', () => {
	const command = `docker swarm join --token ${swarm.workerToken} 10.0.0.1:2377`;
	const shown = masked(command, swarm);
	expect(shown).toBe('docker swarm join --token SWMTKN-1-•••-worker 10.0.0.1:2377');
	expect(unmasked(shown, swarm)).toBe(command);
	expect(unmasked(masked(swarm.managerToken, swarm), swarm)).toBe(swarm.managerToken);
	expect(unmasked(masked(swarm.unlockKey, swarm), swarm)).toBe(swarm.unlockKey);
	expect(masked(`old ${token('other')}`, undefined)).toBe('old SWMTKN-1-•••');
});

test('command lines are repeated without what they keep secret', () => {
	const lines = {
		'printf s3cret | docker secret create db -': '••• | docker secret create db -',
		"echo 'a|b;s3cret' | sudo docker secret create db -": '••• | sudo docker secret create db -',
		'docker secret create db - <<< s3cret': 'docker secret create db - <<•••',
		'docker login -u me -p s3cret': 'docker login -u me -p •••',
		'docker login --password=s3cret hub': 'docker login --password=••• hub',
		'docker service create -e MYSQL_ROOT_PASSWORD="s3 cret" mysql':
			'docker service create -e MYSQL_ROOT_PASSWORD=••• mysql',
		'docker service scale web=5': 'docker service scale web=5',
		'docker login --password-stdin < file': 'docker login --password-stdin < file'
	};
	for (const [line, shown] of Object.entries(lines)) expect(maskedLine(line).replace(/ +/g, ' ')).toBe(shown);
});
