import { expect, it } from 'vitest';
import { withAsciiPunctuation } from '../../../src/cli/lessons/post/formatting.ts';

it.each([
	['ls –la', 'ls -la'],
	['docker run –it -e "A=b – c" –rm alpine', 'docker run -it -e "A=b – c" --rm alpine'],
	[
		'docker service create –d –name web — replicas 2 -–init nginx',
		'docker service create -d --name web --replicas 2 --init nginx'
	],
	['docker ps –a', 'docker ps -a']
])("restores the right number of hyphens for the options in a post's %j", (written, repaired) => {
	expect(withAsciiPunctuation(written)).toBe(repaired);
});
