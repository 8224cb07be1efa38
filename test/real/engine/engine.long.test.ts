// Replays thousands of valid and invalid requests recorded with a real engine 20.10 (API 1.41). Our engine must return the
// same status, content type, headers and body. differences.txt lists the known differences, and REWRITE=1 regenerates it.
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { laboratoryWorld } from '../replay/laboratory-world.ts';
import { answerOf } from './ours.ts';
import { answerLine, parseRequest } from './requests.ts';

const FOLDER = 'test/support/data/real-engine';
/** The scripts run in this order on the same machines, as they did when recorded (real-engine/record.ts). */
const SCRIPTS = ['paths', 'bodies', 'outside', 'containers', 'images', 'networks', 'swarm', 'services'];
/** Time for the machines to boot. */
const START_MS = 3000;

test('responses match those of a real engine', () => {
	const world = laboratoryWorld(1, false);
	world.sim.runUntil(world.sim.now + START_MS);
	let requests = 0;
	const differences: string[] = [];
	for (const script of SCRIPTS) {
		let line = '';
		for (const text of readFileSync(join(FOLDER, `${script}.txt`), 'utf8').split('\n')) {
			if (text === '' || text.startsWith('#')) continue;
			if (!text.startsWith('  ')) {
				line = text;
				continue;
			}
			requests++;
			const real = text.slice(2);
			const ours = answerLine(answerOf(world, parseRequest(line)));
			if (ours !== real) differences.push(`${script}: ${line}\n  real: ${real}\n  ours: ${ours}\n`);
		}
	}
	console.log(`${requests - differences.length} of ${requests} requests answered as by a real 20.10`);
	expect(requests).toBeGreaterThan(2500);
	const file = join(FOLDER, 'differences.txt');
	if (process.env['REWRITE']) writeFileSync(file, differences.join(''));
	expect(differences.join('')).toBe(readFileSync(file, 'utf8'));
});
