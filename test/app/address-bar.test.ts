import { expect, test } from 'vitest';
import { parseAddress, formatAddress } from '../../src/app/panes/browser/address.ts';

const MACHINES = [{ name: 'wrk1', address: '10.0.0.2' }];

test.each([
	['http://wrk1:8081/vote', { machine: 'wrk1', port: 8081, path: '/vote' }],
	['wrk1:8081', { machine: 'wrk1', port: 8081, path: '/' }],
	['10.0.0.2:80/a?b', { machine: 'wrk1', port: 80, path: '/a?b' }],
	['blog.test:8082', { machine: 'mgr1', host: 'blog.test', port: 8082, path: '/' }]
])('the address bar accepts %s', (text, address) => {
	expect(parseAddress(text, MACHINES, 'mgr1')).toEqual({ ...address, isSecure: false });
});

test.each(['wrk1', 'wrk1:8081/a?b', 'blog.test', 'https://blog.test/a', 'https://wrk1:80'])(
	'%s is shown as typed',
	(text) => {
		expect(formatAddress(parseAddress(text, MACHINES, 'mgr1')!)).toBe(text);
	}
);

test.each(['/about', 'two words', 'mailto:1@example.org'])('%s is rejected as an address', (text) => {
	expect(parseAddress(text, MACHINES, 'mgr1')).toBeUndefined();
});
