// Plays lessons in the lab with the programs of "Ship your app", the client of Docker 29, SSH and a routing mesh that carries traffic:
//   npm run lab -- test/real/lab/checks/shop/play.ts RESULTS.json LESSON…
// `swarmlab real-lessons RESULTS.json` then updates test/real/lessons/README.md.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, openSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { emulateMesh } from '../../mesh.ts';
import { equipper } from './machine.ts';

const [lab = '', results = '', ...lessons] = process.argv.slice(2);
const cache = resolve(process.env['SHOP_CACHE'] ?? 'node_modules/.cache/shop');
const folderOf = (node: string): string => join(process.env['LABDIR']!, lab, node);

mkdirSync(cache, { recursive: true });
execFileSync(join(import.meta.dirname, 'images.sh'), [cache, `unix://${folderOf('mgr1')}/run/docker.sock`], {
	stdio: 'inherit'
});
for (const node of ['mgr1', 'mgr2', 'mgr3', 'wrk1', 'wrk2', 'wrk3']) {
	const equip = equipper(folderOf(node), cache);
	equip();
	setInterval(equip, 500);
}
emulateMesh(join(process.env['LABDIR']!, lab));
const test = spawn(
	process.execPath,
	['src/cli/swarmlab.mjs', 'lesson', 'test', '--real', '--json', '--lab', lab, ...lessons],
	{ stdio: ['ignore', openSync(results, 'w'), 'inherit'] }
);
const [code] = (await once(test, 'close')) as [number];
process.exit(code);
