import { FileError, type Files } from '../../../sim/fs/files.ts';
import type { ContainerRecord } from '../record.ts';

export function containerDirectory(id: string): string {
	return `/var/lib/docker/containers/${id}`;
}

/** Creates the host files that `docker inspect` refers to, such as LogPath. */
export function writeContainerDirectory(machine: Files, { id, files, hostConfig, log }: ContainerRecord): void {
	const directory = containerDirectory(id);
	if (machine.exists(`${directory}/hosts`)) return;
	ignoreFileErrors(() => {
		machine.mkdir(directory, { parents: true, mode: 0o710 });
		for (const name of ['hostname', 'hosts', 'resolv.conf'])
			machine.writeLive(
				`${directory}/${name}`,
				() => (files.exists(`/etc/${name}`) ? files.read(`/etc/${name}`) : ''),
				0o644
			);
		if (hostConfig.LogConfig?.Type !== 'json-file') return;
		const empty = (content: string): void => (content === '' ? log.clear() : undefined);
		machine.writeLive(`${directory}/${id}-json.log`, () => log.asJsonLines(), 0o640, empty);
	});
}

export function removeContainerDirectory(machine: Files, id: string): void {
	ignoreFileErrors(() => machine.removeTree(containerDirectory(id)));
}

/** Ignores file errors, so that containers keep working if the user has tampered with /var/lib/docker. */
function ignoreFileErrors(action: () => void): void {
	try {
		action();
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
	}
}
