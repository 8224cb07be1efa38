// Tests kinds of HTTP requests that browsers never send, but other clients do.
import { beforeAll, expect, test } from 'vitest';
import { smallSwarm } from './small-swarm.ts';

const swarm = smallSwarm();
const send = (request: string, port = 80): string => swarm.text(`printf '${request}' | nc -w 1 localhost ${port}`);
const statuses = (text: string): string[] => text.match(/(?<=HTTP\/1\.1 )\d{3}/g) ?? [];
const CHUNKED = 'POST / HTTP/1.1\r\nHost: a\r\nTransfer-Encoding: chunked\r\n\r\n';
const GET = 'GET / HTTP/1.1\r\nHost: a\r\n\r\n';

beforeAll(() => {
	swarm.run('docker run -d -p 80:80 traefik/whoami');
	swarm.run("echo 'server { location / { proxy_pass http://10.0.0.1; } }' > proxy.conf");
	swarm.run('docker run -d -p 81:80 -v /root/proxy.conf:/etc/nginx/conf.d/default.conf nginx', 1);
});

test.each([
	[80, 'Transfer-Encoding: chunked'],
	[81, 'Content-Length: 8']
])('a chunked body arrives at port %i, and so does the next request', (port, header) => {
	const answer = send(`${CHUNKED}3\r\nabc\r\n5;x=y\r\nde好\r\n0\r\nTrailer: 1\r\n\r\n${GET}`, port);
	expect(answer).toContain('abcde好');
	expect(answer).toContain(header);
	expect(statuses(answer)).toEqual(['200', '200']);
});

test("a chunk's size has to be a number", () => {
	expect(statuses(send(`${CHUNKED}xyz\r\n`))).toEqual(['400']);
});

test('curl sends chunks if its header says so', () => {
	expect(swarm.text("curl -s -H 'Transfer-Encoding: chunked' -d hello localhost")).toContain('\n\n5\r\nhello\r\n0\r\n');
});

test('Content-Length counts bytes', () => {
	expect(statuses(send(`POST / HTTP/1.1\r\nHost: a\r\nContent-Length: 6\r\n\r\n你好${GET}`))).toEqual(['200', '200']);
});

test('lines can end without a carriage return', () => {
	expect(statuses(send(GET.replaceAll('\r', '')))).toEqual(['200']);
});
