// The mount units that systemd generates from /etc/fstab. Source: systemd.mount(5).
import { FileError } from '../../sim/fs/files.ts';
import { Deferred, type Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { NfsMachine } from './machine-nfs.ts';
import { mount, pendingEntries, readFstab, type FstabEntry } from './mount.ts';

/** Mount jobs in progress, keyed by the machine's running scope and then by mount point. */
const jobs = new WeakMap<Scope, Map<string, Deferred<boolean>>>();

export function* mountAtBoot(machine: NfsMachine): Process<void> {
	for (const entry of pendingEntries(machine)) {
		const isOptional = entry.device.includes(':') || entry.options.some((option) => /^(nofail|_netdev)$/.test(option));
		if (!(yield* start(machine, entry)) && !isOptional)
			machine.sim.notes.show(
				`Swarmlab boots without ${entry.place}. If a line of /etc/fstab fails on a real machine and doesn't say nofail, the machine stops in emergency mode.`
			);
	}
}

/** Implements `RequiresMountsFor=`. Mounts every fstab entry at or above `path`, even those marked noauto. */
export function* mountFor(machine: NfsMachine, path: string): Process<boolean> {
	for (const entry of readFstab(machine))
		if (`${path}/`.startsWith(`${entry.place}/`) && !(yield* start(machine, entry))) return false;
	return true;
}

/**
 * Starts or joins the mount job for an entry, and waits for its result. The job continues even if the caller is killed.
 */
function* start(machine: NfsMachine, entry: FstabEntry): Process<boolean> {
	const { files, runningScope } = machine;
	if (files.mountTable().some(([path]) => path === entry.place)) return true;
	const running = jobs.get(runningScope) ?? new Map<string, Deferred<boolean>>();
	jobs.set(runningScope, running);
	const job = running.get(entry.place) ?? new Deferred<boolean>();
	if (!running.has(entry.place)) {
		running.set(entry.place, job);
		const work = function* (): Process<number> {
			job.resolve(yield* mountAndLog(machine, entry));
			running.delete(entry.place);
			return 0;
		};
		runningScope.spawn(work(), { name: `mount ${entry.place}` });
	}
	return yield* job.wait();
}

function* mountAndLog(machine: NfsMachine, entry: FstabEntry): Process<boolean> {
	const { files } = machine;
	const unit = `${entry.place.slice(1).replaceAll('-', '\\x2d').replaceAll('/', '-')}.mount`;
	const title = `${unit} - ${entry.place}`;
	const log = (message: string, severity = 6, identifier = 'systemd'): void =>
		machine.unit.journal.write({ severity, identifier, pid: identifier === 'mount' ? 412 : 1, unit, message });
	log(`Mounting ${title}...`);
	try {
		files.mkdir(entry.place, { parents: true });
	} catch (error) {
		// Ignore the error, because `mount` reports an invalid mount point below.
		if (!(error instanceof FileError)) throw error;
	}
	const problem = yield* mount(machine, entry);
	if (problem === undefined) {
		log(`Mounted ${title}.`);
		return true;
	}
	log(problem, 6, 'mount');
	log(`${unit}: Mount process exited, code=exited, status=32/n/a`, 5);
	log(`${unit}: Failed with result 'exit-code'.`, 4);
	log(`Failed to mount ${title}.`, 3);
	return false;
}
