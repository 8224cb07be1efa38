import { expect, test } from 'vitest';
import { deployedStack } from '../../../src/core/drill/deployed-stack.ts';
import { Story } from '../view/story.ts';

const STACK = 'services: {web: {image: "nginx:${TAG}", env_file: conf/web.env}}';

test('returns the last deployed file as it is now, with the files and variables that it uses', () => {
	const story = Story.swarm(1, 0);
	const after = (line: string) => deployedStack(story.do(line, 15).world.sim);
	expect(after(`mkdir -p app/conf; echo A=1 > app/conf/web.env; echo '${STACK}' > app/a.yaml`)).toBeUndefined();
	after('OTHER=x TAG=alpine docker stack deploy -d -c app/a.yaml a');
	expect(after(`echo '# later' >> app/a.yaml; echo x > b.yaml; docker stack deploy -c b.yaml b`)).toEqual({
		name: 'a.yaml',
		text: `${STACK}\n# later\n`,
		beside: [{ name: 'conf/web.env', text: 'A=1\n' }],
		variables: [['TAG', 'alpine']],
		overrides: []
	});
	expect(after('rm app/a.yaml')?.text).toBe(`${STACK}\n`);
	const piped = 'services: {a: {image: nginx}}';
	expect(after(`echo '${piped}' | tee c.yaml | docker stack deploy -d -c - -c c.yaml c`)).toMatchObject({
		name: 'compose.yaml',
		text: `${piped}\n`,
		overrides: ['c.yaml']
	});
});
