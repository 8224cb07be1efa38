import { expect, test } from 'vitest';
import { createWorld } from '../../../../src/cli/create-world.ts';

test.each([
	['docker service create --name web --oom-score-adj 100 nginx', 100],
	['docker service create --name web nginx && docker service update --oom-score-adj -500 web', -500],
	['docker run -d --oom-score-adj 100 nginx', 100],
	['docker service create --name web nginx', 0]
])('`%s` gives the container an OomScoreAdj of %i, with a note unless that is 0', (command, score) => {
	const world = createWorld({ cluster: '1m0w', era: '28.2' });
	expect(world.run(command).code).toBe(0);
	expect(world.run("docker inspect -f '{{.HostConfig.OomScoreAdj}}' $(docker ps -q)").stdout).toBe(`${score}\n`);
	expect(world.notes().some((note) => note.includes('--oom-score-adj'))).toBe(score !== 0);
});
