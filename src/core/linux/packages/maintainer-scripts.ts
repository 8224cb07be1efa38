import type { Era } from '../../era/era.ts';
import type { Process } from '../../sim/process.ts';
import type { Sys } from '../../sim/sys.ts';
import type { LinuxMachine } from '../linux-machine.ts';
import { UNIT_FOLDER, unitFiles } from '../systemd/unit-files.ts';
import type { Catalog } from './catalog.ts';

/** Simulates the maintainer scripts that run when a Docker package is installed, upgraded or removed. */
export function* configureDocker(sys: Sys, machine: LinuxMachine, name: string, catalog: Catalog): Process<void> {
	const era = catalog.eraIn(name);
	if (name === 'docker-ce-cli' || name === 'docker.io') machine.useClient(era);
	if (name !== 'docker-ce' && name !== 'docker.io') return;
	const { files, hasDaemon } = machine;
	const systemctl = (...words: string[]): Process<number> =>
		machine.systemd.run(Object.assign(Object.create(sys) as Sys, { argv: ['systemctl', ...words] }));
	const units = Object.entries(unitFiles(machine.shape));
	if (!era) {
		yield* systemctl('disable', '--now', '--quiet', ...units.map(([unit]) => unit));
		for (const [unit] of units) if (files.exists(`${UNIT_FOLDER}/${unit}`)) files.unlink(`${UNIT_FOLDER}/${unit}`);
		machine.useEngine(undefined);
		yield* systemctl('daemon-reload');
		return;
	}
	machine.useEngine(files.exists('/var/lib/docker') ? withOldStore(era, machine.era) : era);
	for (const folder of ['/etc/docker', UNIT_FOLDER, '/var/lib']) files.mkdir(folder, { parents: true });
	files.mkdir('/var/lib/docker', { parents: true, mode: 0o710 });
	files.mkdir('/var/lib/docker/containers', { parents: true, mode: 0o710 });
	files.mkdir('/var/lib/docker/volumes', { parents: true, mode: 0o701 });
	// Overwrite the package's unit files, discarding local edits. Drop-ins are preserved.
	for (const [unit, text] of units) files.write(`${UNIT_FOLDER}/${unit}`, text);
	yield* hasDaemon ? systemctl('daemon-reload') : systemctl('enable', ...units.map(([unit]) => unit));
	// Like deb-systemd-invoke(1p), only restart the unit if it's running or enabled.
	if (machine.engine.isUp || (yield* systemctl('is-enabled', '--quiet', 'docker')) === 0)
		yield* systemctl('restart', 'docker');
}

/**
 * Keeps the previous storage driver after an upgrade, as Docker does when it finds overlay2 data. Source: Docker's
 * manual, "containerd image store".
 */
function withOldStore(era: Era, before: Era): Era {
	if (before.capabilities.containerdStore) return era;
	return { ...era, storage: before.storage, capabilities: { ...era.capabilities, containerdStore: false } };
}
