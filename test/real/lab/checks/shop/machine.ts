// Installs the tools that the "Ship your app" lessons need on the lab's machines: the Docker 29 client, Compose and SSH.
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, existsSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

/**
 * @param folder the machine's folder in the lab
 * @returns a function that installs the tools, unless the machine is off or has received them since its last boot
 */
export function equipper(folder: string, cache: string): () => void {
	const key = join(dirname(folder), 'id_ed25519');
	if (!existsSync(key)) execFileSync('ssh-keygen', ['-q', '-t', 'ed25519', '-N', '', '-C', 'lab', '-f', key]);
	const copy = (from: string, to: string): void =>
		cpSync(from, join(folder, to), { recursive: true, dereference: true });
	return () => {
		const init = readFileSync(join(folder, 'init.pid'), 'utf8').trim();
		if (!existsSync(`/proc/${init}`) || existsSync(join(folder, 'run/sshd'))) return;
		copy(join(cache, 'conda/bin/docker'), 'run/lab/docker');
		copy(join(cache, 'conda/bin/docker-compose'), 'root/.docker/cli-plugins/docker-compose');
		for (const part of ['usr/sbin', 'usr/lib/x86_64-linux-gnu'])
			copy(join(cache, 'sshd', part), `run/lab/sshd/${part}`);
		for (const end of ['', '.pub']) copy(key + end, `root/.ssh/id_ed25519${end}`);
		const { status } = spawnSync('nsenter', ['-t', init, '-m', '-u', '-n', '-p', '-i', 'bash'], {
			input: readFileSync(join(import.meta.dirname, 'machine.sh')),
			stdio: ['pipe', 'inherit', 'inherit']
		});
		if (status !== 0) throw new Error(`can't equip ${folder}`);
	};
}
