import { NFS_PORT, nfsServers, type NfsServer, type Share } from '../../engine/volumes/nfs-client.ts';
import { absolutePath } from '../../sim/fs/paths.ts';
import type { Host } from '../../sim/net/host.ts';
import type { Process } from '../../sim/process.ts';
import type { Scope } from '../../sim/scope.ts';
import type { Sys } from '../../sim/sys.ts';
import {
	choice,
	byPrecedence,
	matchesClient,
	parseExports,
	valueOf,
	type Export,
	type ExportsFile
} from './exports.ts';
import { EXPORTS_FILE, type NfsMachine } from './machine-nfs.ts';

const NOBODY = 65534;
const UNIT = 'nfs-server.service';
const LINK = `/etc/systemd/system/multi-user.target.wants/${UNIT}`;

/**
 * A machine's NFS server and its systemd unit. The unit is active by default, but the port only opens once something is
 * exported.
 */
export class NfsService implements NfsServer {
	private table: readonly Export[] = [];
	private isActive = true;
	private isEnabled = true;
	private listening: Scope | undefined;

	constructor(private readonly machine: NfsMachine) {
		nfsServers.set(machine.host, this);
	}

	get exports(): readonly Export[] {
		return this.table;
	}

	setExports(exports: readonly Export[]): void {
		const { host, runningScope, sim } = this.machine;
		this.table = byPrecedence(exports);
		for (const { options } of exports) {
			const other = options.find((option) => /^(sec=.*krb|refer=|replicas=|mp|mountpoint)/.test(option));
			if (other !== undefined) sim.notes.ignored(`the export option ${other}`);
		}
		if (!this.isActive || exports.length === 0 || this.listening?.isEnded === false) return;
		this.listening = runningScope.child('nfsd');
		this.listening.onEnd(() => (this.table = []));
		// The listener only makes the port reachable. Clients access files by calling `share` directly.
		host.listen(`tcp/${NFS_PORT}`, this.listening, function* () {
			return 0;
		});
	}

	readFile(): ExportsFile {
		const { files } = this.machine;
		if (files.exists(EXPORTS_FILE) && !files.isDirectory(EXPORTS_FILE)) return parseExports(files.read(EXPORTS_FILE));
		return { exports: [], messages: [`can't open ${EXPORTS_FILE} for reading`], isWrong: true };
	}

	share(asked: string, client: Host, version: number): Share | undefined {
		const allowed = this.table.filter((entry) => matchesClient(entry, client));
		// In NFSv4, paths are relative to the export with fsid=0, if there is one.
		const root = version === 4 ? allowed.find((entry) => /^(0|root)$/.test(valueOf(entry, 'fsid') ?? '')) : undefined;
		const path = absolutePath('/', (root?.path ?? '') + absolutePath('/', asked));
		const isInside = (inner: string, outer: string): boolean => outer === '/' || `${inner}/`.startsWith(`${outer}/`);
		const [entry] = allowed.filter((each) => isInside(path, each.path)).sort((a, b) => b.path.length - a.path.length);
		if (!entry) {
			if (version === 4 && allowed.some((each) => isInside(each.path, path)))
				this.machine.sim.notes.show("Swarmlab can't mount a directory above an NFS export. Mount the export itself.");
			return undefined;
		}
		const anonymous = {
			uid: Number(valueOf(entry, 'anonuid') ?? NOBODY),
			gid: Number(valueOf(entry, 'anongid') ?? NOBODY)
		};
		const squashesAll = choice(entry, 'no_all_squash', 'all_squash') === 'all_squash';
		const squashesRoot = choice(entry, 'root_squash', 'no_root_squash') === 'root_squash';
		return {
			files: this.machine.files,
			path,
			isReadOnly: choice(entry, 'ro', 'rw') === 'ro',
			userFor(user) {
				if (squashesAll) return anonymous;
				return squashesRoot ? { ...user, uid: user.uid || anonymous.uid, gid: user.gid || anonymous.gid } : user;
			}
		};
	}

	boot(): void {
		this.isActive = this.isEnabled;
		if (this.isActive) this.setExports(this.readFile().exports);
	}

	/** Runs a `systemctl` or `service` command on this unit. */
	*control(sys: Sys, verb: string): Process<number> {
		const isNow = sys.argv.includes('--now');
		if (verb === 'enable' || verb === 'disable') {
			const line = verb === 'enable' ? `Created symlink ${LINK} → /lib/systemd/system/${UNIT}.` : `Removed "${LINK}".`;
			if (this.isEnabled !== (verb === 'enable')) yield* sys.stderr.write(`${line}\n`);
			this.isEnabled = verb === 'enable';
			return isNow ? yield* this.control(sys, verb === 'enable' ? 'start' : 'stop') : 0;
		}
		if (verb === 'reload' && !this.isActive) {
			yield* sys.stderr.write(`${UNIT} is not active, cannot reload.\n`);
			return 1;
		}
		if (verb === 'stop' || verb === 'restart') {
			this.isActive = false;
			this.listening?.end();
			this.table = [];
		}
		if (verb === 'reload' || verb === 'restart' || (verb === 'start' && this.listening?.isEnded !== false)) {
			this.isActive = true;
			this.setExports(this.readFile().exports);
		}
		if (verb === 'is-enabled') {
			yield* sys.stdout.write(this.isEnabled ? 'enabled\n' : 'disabled\n');
			return this.isEnabled ? 0 : 1;
		}
		if (verb !== 'status' && verb !== 'is-active') return 0;
		yield* sys.stdout.write(verb === 'status' ? this.status() : this.isActive ? 'active\n' : 'inactive\n');
		return this.isActive ? 0 : 3;
	}

	private status(): string {
		return `${this.isActive ? '●' : '○'} ${UNIT} - NFS server and services
     Loaded: loaded (/lib/systemd/system/${UNIT}; ${this.isEnabled ? 'enabled' : 'disabled'}; preset: enabled)
     Active: ${this.isActive ? 'active (exited)' : 'inactive (dead)'}\n`;
	}
}
