// Tests small links, codes and files that expand to a huge size. A missing limit shows up as a timeout or as an out-of-memory
// crash.
import { constants, deflateRawSync } from 'node:zlib';
import { zipSync } from 'fflate';
import { expect, it } from 'vitest';
import { importFiles } from '../../src/app/class/teacher/import-files.ts';
import { unpackSession } from '../../src/app/work/links/link-data.ts';
import { readLink, writeLink } from '../../src/app/work/links/link.ts';
import { codesIn, readCode } from '../../src/classroom/progress/code.ts';
import { sandboxRecording } from '../../src/app/tools/sandbox/start-shape.ts';
import { readRecordingFile } from '../../src/app/simulation/session/branched-recording.ts';
import { sha256Hex } from '../../src/core/formats/sha256.ts';

const EMPTY = sandboxRecording({ managers: 1, workers: 0, formed: true, era: '28.2', seed: 7 });

/** Returns about a megabyte of compressed data that inflates to a gigabyte of spaces. */
function gigabyte(): Buffer {
	const block = deflateRawSync(Buffer.alloc(1e6, ' '), { finishFlush: constants.Z_FULL_FLUSH });
	return Buffer.concat([...Array<Buffer>(1000).fill(block), deflateRawSync('')]);
}

const zipOf = (bytes: Uint8Array) => ({ path: 'all.zip', file: new File([Buffer.from(bytes)], 'all.zip') });

it('refuses a link that inflates to 1 GB, and reads one just below the limit', async () => {
	const link = `1/${Buffer.concat([Buffer.from([0x78, 0x9c]), gigabyte()]).toString('base64url')}`;
	await expect(readLink(link)).rejects.toMatchObject({ kind: 'large' });
	expect(await readLink(await writeLink('管'.repeat(1_300_000)))).toHaveLength(1_300_000);
});

it.each([
	['a billion machines', { cluster: [1, 1e9, 1] }, 'cluster.machines'],
	['a billion columns', { i: [[0, 0, 1e9, 24]] }, 'inputs[0].columns']
])('refuses a link with %s', async (_, part, detail) => {
	const data = JSON.stringify({ v: '', seed: 1, era: '28.2', cluster: [1, 0, 1], i: [], e: 0, h: '', t: [0], ...part });
	await expect(unpackSession(data, () => Promise.resolve(undefined))).rejects.toMatchObject({ detail });
});

it('refuses a recording whose branches repeat its inputs too often', () => {
	const inputs = Array.from({ length: 20_000 }, () => ({ t: 0, type: 'step', step: 'a' }));
	const branch = { name: '', moments: [], clicks: {}, same: inputs.length, inputs: [], end: 0 };
	const others = Array.from({ length: 1500 }, (_, i) => ({ ...branch, id: i + 2 }));
	const file = JSON.stringify({ ...EMPTY, version: 2, inputs, branches: { current: { id: 1, name: '' }, others } });
	expect(() => readRecordingFile(file)).toThrow('many branches');
});

it('refuses a progress code whose name would have billions of letters, and finds codes in a long text', () => {
	const content = '000000ffffffff07';
	const digits = '0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
	let code = '';
	for (let rest = BigInt(`0x1${content}${sha256Hex(content).slice(0, 6)}`); rest > 0n; rest /= 62n)
		code = digits[Number(rest % 62n)]! + code;
	expect(() => readCode(`swarmlab-100${code}`, new Map())).toThrow('damaged');
	expect(codesIn('swarmlab-1 '.repeat(90_000))).toHaveLength(90_000);
});

it('refuses a zip file that unpacks to too much, also if its sizes are wrong', async () => {
	const many = Object.fromEntries(Array.from({ length: 60 }, (_, i) => [`${i}.json`, new Uint8Array(900_000)]));
	const refusal = { reports: [], refused: [{ why: 'largeZip' }] };
	expect(await importFiles([zipOf(zipSync(many, { level: 0 }))], new Map())).toMatchObject(refusal);

	// Store the data uncompressed, then patch both headers to claim that it's deflated and unpacks to 1,000 bytes.
	const zip = Buffer.from(zipSync({ 'a.json': gigabyte() }, { level: 0 }));
	for (const method of [8, zip.lastIndexOf('PK\x01\x02') + 10]) {
		zip.writeUInt16LE(8, method);
		zip.writeUInt32LE(1000, method + 14);
	}
	expect(await importFiles([zipOf(zip)], new Map())).toMatchObject(refusal);
});
