// Stands in for Docker Hub and for DNS inside the lab's own network. It has the images of a file from `docker save`.
//   node registry.mjs BUNDLE CERTIFICATE_FOLDER ADDRESS
import { execFileSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:https';
import { dirname, join } from 'node:path';
import { gzipSync } from 'node:zlib';

const MANIFEST = 'application/vnd.docker.distribution.manifest.v2+json';
const BLOB_DELAY_MS = Number(process.env.REG_DELAY_MS ?? 0);
const [bundle, certificates, address] = process.argv.slice(2);

/** @type {Map<string, Buffer>} By digest. */
const blobs = new Map();
/** @type {Map<string, Map<string, Buffer>>} By repository, and then by tag or digest. */
const manifests = new Map();
const digestOf = (bytes) => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

function addBlob(kind, bytes) {
	blobs.set(digestOf(bytes), bytes);
	return { mediaType: `application/vnd.docker.${kind}`, size: bytes.length, digest: digestOf(bytes) };
}

const folder = mkdtempSync(join(dirname(bundle), 'registry-'));
const read = (name) => readFileSync(join(folder, name));
execFileSync('tar', ['-C', folder, '-xf', bundle]);
for (const image of JSON.parse(read('manifest.json'))) {
	const config = addBlob('container.image.v1+json', read(image.Config));
	const layers = image.Layers.map((layer) =>
		addBlob('image.rootfs.diff.tar.gzip', gzipSync(read(layer), { level: 1 }))
	);
	const manifest = Buffer.from(JSON.stringify({ schemaVersion: 2, mediaType: MANIFEST, config, layers }, null, 3));
	for (const [name, tag] of image.RepoTags.map((text) => text.split(':'))) {
		const repository = name.includes('/') ? name : `library/${name}`;
		manifests.set(repository, new Map(manifests.get(repository)).set(tag, manifest).set(digestOf(manifest), manifest));
	}
}
rmSync(folder, { recursive: true });
// This one stands for an image that was never pushed.
manifests.delete('lab/notonwrk3');

function respond(request, response) {
	const send = (status, type, body, more) =>
		response.writeHead(status, { 'Content-Type': type, 'Content-Length': body.length, ...more }).end(body);
	const refuse = (status, code, message) =>
		send(status, 'application/json', JSON.stringify({ errors: [{ code, message }] }));
	response.setHeader('Docker-Distribution-Api-Version', 'registry/2.0');
	const [path] = request.url.split('?');
	const [, repository, kind, reference] = /^\/v2\/(.+)\/(manifests|blobs)\/(.+)$/.exec(path) ?? [];
	if (path === '/v2/') return response.end('{}');
	// Pulling slow/… hangs, so that tasks stay in Preparing.
	if (path.startsWith('/v2/slow/')) return setTimeout(() => response.end(), 60_000);
	if (kind === 'blobs' && blobs.has(reference))
		return setTimeout(() => send(200, 'application/octet-stream', blobs.get(reference)), BLOB_DELAY_MS);
	if (kind !== 'manifests') return refuse(404, 'NOT_FOUND', 'not found');
	if (!manifests.has(repository)) return refuse(401, 'DENIED', 'requested access to the resource is denied');
	const manifest = manifests.get(repository).get(reference);
	if (!manifest) return refuse(404, 'MANIFEST_UNKNOWN', 'manifest unknown');
	send(200, MANIFEST, manifest, { 'Docker-Content-Digest': digestOf(manifest) });
}

const [key, cert] = ['key.pem', 'cert.pem'].map((name) => readFileSync(join(certificates, name)));
// src/cli/real/lab.ts waits for this line.
createServer({ key, cert }, respond).listen(443, address, () => console.log('registry up'));

// Every question comes back with the flags for "no such name".
const dns = createSocket('udp4', (question, sender) => {
	question.writeUInt16BE(0x8183, 2);
	dns.send(question, sender.port, sender.address);
}).bind(53, address);

setTimeout(() => process.exit(0), 4 * 3_600_000);
