import { spawnSync } from 'node:child_process';

/** Installs a conda-forge package into its own folder. Returns false if micromamba is missing or fails. */
export function condaInstall(spec: string, folder: string): boolean {
	const args = ['create', '-q', '-y', '-p', folder, '-c', 'conda-forge', spec];
	return spawnSync('micromamba', args, { stdio: ['ignore', 'ignore', 'inherit'] }).status === 0;
}
