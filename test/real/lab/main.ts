// Plays lessons on six real Docker engines:
//   npm run lab -- [LESSON…]
// … or runs another program there. It gets the lab's name as its first argument:
//   npm run lab -- PROGRAM.ts [ARGUMENT…]
// They run on this computer, in network namespaces (test/real/lab). That takes root, and Debian's docker.io, which the lab installs.
// With --vm as the first argument, they run on an emulated kernel, which has IPVS and systemd (test/real/lab/vm).
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { providePrograms } from '../../support/install/apt-install.ts';
import { provideDockerClient } from '../../support/install/docker-client.ts';
import { emulateMesh } from './mesh.ts';

const folder = resolve(process.env['SWARMLAB_LAB'] ?? 'test/real/lab/lab.sh', '..');
const words = process.argv.slice(2);
const mode = words[0] === '--vm' ? words.shift()! : '--no-swarm';
const program = words[0]?.endsWith('.ts') ? words.shift() : undefined;
/** The lab's name is unique, so that several labs can run at once. */
const name = `t${process.pid}`;

const works = (program: string, ...argv: string[]): boolean =>
	spawnSync(program, argv, { stdio: 'ignore' }).status === 0;

function whyNot(): string {
	if (!existsSync(join(folder, 'start'))) return `${folder}/start is missing`;
	if (process.getuid?.() !== 0) return 'only root can start the lab';
	if (!works('unshare', '--mount', '--net', '--pid', '--fork', 'true'))
		return 'this computer has no namespaces for the lab';
	if (!providePrograms({ dockerd: 'docker.io' }) || !provideDockerClient())
		return "Debian's package docker.io isn't available";
	return '';
}

/** @returns the exit code, which is neither a pass nor a difference */
function notTested(why: string): number {
	console.error(`Not tested on real Docker: ${why}.`);
	return 3;
}

const problem = whyNot();
if (problem !== '') process.exit(notTested(problem));
const home = mkdtempSync(join(tmpdir(), 'swarmlab-lab-'));
const env = { ...process.env, LABDIR: home };
const run = async (program: string, ...argv: string[]): Promise<number> =>
	((await once(spawn(program, argv, { stdio: 'inherit', env }), 'close'))[0] as number | null) ?? 1;
// Ctrl-C and `timeout` end the children; the lab still has to be taken down.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => {});
const lessons = words.length > 0 ? words : ['lessons/deep-dive-services'];
const argv = program
	? ['--import', 'tsx', program, name, ...words]
	: ['src/cli/swarmlab.mjs', 'lesson', 'test', '--real', '--lab', name, ...lessons];
let code: number;
try {
	if ((await run(join(folder, 'start'), name, mode)) === 0) {
		// Lessons have visitors. A program decides for itself, because the mesh's rules would disturb a firewall's.
		if (!program && mode !== '--vm') emulateMesh(join(home, name));
		code = await run(process.execPath, ...argv);
	} else code = notTested("the lab's engines didn't start on this computer");
} finally {
	await run(join(folder, 'lab.sh'), name, 'down');
	rmSync(home, { recursive: true, force: true });
}
process.exit(code);
