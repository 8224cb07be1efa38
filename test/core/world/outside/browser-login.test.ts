import { expect, test } from 'vitest';
import { withLogin } from '../../../../src/app/panes/browser/address.ts';
import type { PageResult } from '../../../../src/core/world/world.ts';
import { Story } from '../../view/story.ts';

test('the browser asks for a password until it is right, and only sends it to that origin', () => {
	const password = 'p@ss/w:rd $& 100%41 茶';
	const story = Story.swarm(1, 0)
		.do(`docker run --rm httpd htpasswd -Bbn ada '${password}' > users`)
		.do(
			'docker run -d -p 5000:5000 -v /root/users:/users -e REGISTRY_AUTH=htpasswd -e REGISTRY_AUTH_HTPASSWD_REALM=r -e REGISTRY_AUTH_HTPASSWD_PATH=/users registry:3'
		);
	const open = (url: string): PageResult | undefined => {
		let page: PageResult | undefined;
		story.world.browse({ url, method: 'GET', body: '' }, (result) => (page = result));
		story.do('', 1);
		return page;
	};
	const url = 'http://a.test:5000/v2/';
	expect(open(url)).toMatchObject({ status: 401, wantsLogin: true });
	expect(open(withLogin(url, 'ada', 'wrong'))).toMatchObject({ status: 401, wantsLogin: true });
	expect(open(withLogin(url, 'ada', password))).toMatchObject({ status: 200, url });
	expect(open(`${url}_catalog`)?.status).toBe(200);
	expect(open('http://b.test:5000/v2/')?.status).toBe(401);
});
