import type { FileTree } from '../../sim/fs/files.ts';

/** Directory of the units installed by packages. Files in ADMIN_FOLDER override them. */
export const UNIT_FOLDER = '/lib/systemd/system';
export const ADMIN_FOLDER = '/etc/systemd/system';

export const UNIT_NAMES = ['containerd.service', 'docker.service', 'docker.socket'] as const;
export type UnitName = (typeof UNIT_NAMES)[number];

const targetOf = (name: string): string => (name.endsWith('.socket') ? 'sockets.target' : 'multi-user.target');

/** Returns the path of the symlink that enables a unit. */
export const linkOf = (name: string): string => `${ADMIN_FOLDER}/${targetOf(name)}.wants/${name}`;

/** Additional dockerd flags in a machine's default docker.service. */
export interface DockerdFlags {
	/** TCP port on which the engine serves its API. */
	readonly tcp?: number;
	readonly labels?: readonly string[];
}

export function defaultExecStart({ tcp, labels = [] }: DockerdFlags): string {
	const more = labels.map((label) => ` --label ${JSON.stringify(label)}`).join('');
	return `/usr/bin/dockerd -H fd://${tcp ? ` -H tcp://0.0.0.0:${tcp}` : ''} --containerd=/run/containerd/containerd.sock${more}`;
}

/** Returns the contents of Docker's unit files, omitting the settings for resource limits and cgroups. */
export function unitFiles(shape: DockerdFlags): Record<UnitName, string> {
	const unit = (kind: string, text: string): string =>
		`[Unit]\nDescription=${text}\n\n[Install]\nWantedBy=${targetOf(kind)}\n`;
	return {
		'containerd.service': unit('.service', 'containerd container runtime\n\n[Service]\nExecStart=/usr/bin/containerd'),
		'docker.service': unit(
			'.service',
			`Docker Application Container Engine
Documentation=https://docs.docker.com
After=network-online.target docker.socket containerd.service
Wants=network-online.target containerd.service
Requires=docker.socket
StartLimitBurst=3
StartLimitIntervalSec=60

[Service]
Type=notify
ExecStart=${defaultExecStart(shape)}
ExecReload=/bin/kill -s HUP $MAINPID
RestartSec=2
Restart=always`
		),
		'docker.socket': unit('.socket', 'Docker Socket for the API\n\n[Socket]\nListenStream=/run/docker.sock')
	};
}

/** Returns Docker's unit files and the symlinks that enable them. */
export function unitTree(shape: DockerdFlags): FileTree {
	return Object.fromEntries(
		Object.entries(unitFiles(shape)).flatMap(([name, content]): [string, FileTree[string]][] => [
			[`${UNIT_FOLDER}/${name}`, content],
			[linkOf(name), { target: `${UNIT_FOLDER}/${name}` }]
		])
	);
}
