// Stands in for download.docker.com and, with Pebble, for Let's Encrypt. It runs in the network of the emulated lab's switch.
//   node internet.mjs CACHE LAB_FOLDER
import { spawn } from 'node:child_process';
import { readFile, readFileSync, writeFileSync } from 'node:fs';
import { createServer, request as forward } from 'node:https';
import { join } from 'node:path';

const ADDRESS = '198.18.0.3';
const NAME_SERVER = '198.18.0.2:53';
const PEBBLE_PORT = 14000;
const [cache, folder] = process.argv.slice(2);
const [privateKey, certificate] = ['key.pem', 'cert.pem'].map((name) => join(cache, 'cert', name));
const [key, cert] = [privateKey, certificate].map((path) => readFileSync(path));

const config = join(folder, 'pebble.json');
const addresses = { listenAddress: `${ADDRESS}:${PEBBLE_PORT}`, managementListenAddress: `${ADDRESS}:15000` };
writeFileSync(
	config,
	JSON.stringify({ pebble: { ...addresses, certificate, privateKey, httpPort: 80, tlsPort: 443 } })
);
spawn(join(cache, 'system/usr/bin/pebble'), ['-config', config, '-dnsserver', NAME_SERVER], {
	stdio: 'inherit',
	env: { PEBBLE_VA_NOSLEEP: '1', PEBBLE_WFE_NONCEREJECT: '0' }
});

function sendFile({ url }, response) {
	const path = join(cache, 'www', new URL(url, 'https://lab').pathname);
	readFile(path, (error, bytes) => (error ? response.writeHead(404).end() : response.end(bytes)));
}

function askPebble(request, response) {
	const { method, headers, url } = request;
	const path = url === '/directory' ? '/dir' : url;
	const onward = forward({ host: ADDRESS, port: PEBBLE_PORT, ca: cert, method, headers, path }, (answer) =>
		answer.pipe(response.writeHead(answer.statusCode, answer.headers))
	);
	request.pipe(onward).on('error', () => response.destroy());
}

createServer({ key, cert }, (request, response) =>
	(request.headers.host === 'download.docker.com' ? sendFile : askPebble)(request, response)
).listen(443, ADDRESS);
