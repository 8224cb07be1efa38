import type { Files } from '../../sim/fs/files.ts';
import type { Program, Sys } from '../../sim/sys.ts';
import { Failure, gnuProgram, type Cli } from '../common/options.ts';
import type { Options } from '../../formats/getopt.ts';

/** The settings of a user created by adduser or useradd. */
interface NewUser {
	name: string;
	uid: string | undefined;
	/** Name or ID of the primary group. If undefined, a group named after the user is created. */
	group: string | undefined;
	moreGroups?: string | undefined;
	home: string;
	makesHome: boolean;
	shell: string;
	comment: string;
	isSystem: boolean;
}

/** The errors and defaults of one implementation: BusyBox, Debian's adduser, or shadow's useradd. */
interface Dialect {
	userExists(name: string): Failure;
	groupExists(name: string): Failure;
	idExists(kind: 'uid' | 'gid', id: string): Failure;
	noGroup(name: string): Failure;
	notRoot: Failure;
	/** The first ID to try for a system account, and the direction in which to search for a free ID. */
	system: readonly [first: number, step: 1 | -1];
}

const BUSYBOX: Dialect = {
	userExists: (name) => new Failure(`user '${name}' in use`, 1),
	groupExists: (name) => new Failure(`group '${name}' in use`, 1),
	idExists: (kind, id) => new Failure(`${kind} '${id}' in use`, 1),
	noGroup: (name) => new Failure(`unknown group ${name}`, 1),
	notRoot: new Failure('permission denied (are you root?)', 1),
	system: [100, 1]
};
const DEBIAN: Dialect = {
	userExists: (name) => new Failure(`The user \`${name}' already exists.`, 1),
	groupExists: (name) => new Failure(`The group \`${name}' already exists.`, 1),
	idExists: (kind, id) => new Failure(`The ${kind.toUpperCase()} ${id} is already in use.`, 1),
	noGroup: (name) => new Failure(`The group \`${name}' does not exist.`, 1),
	notRoot: new Failure('Only root may add a user or group to the system.', 1),
	system: [100, 1]
};
const SHADOW: Dialect = {
	userExists: (name) => new Failure(`user '${name}' already exists`, 9),
	groupExists: (name) => new Failure(`group '${name}' already exists`, 9),
	idExists: (kind, id) => new Failure(kind === 'uid' ? `UID ${id} is not unique` : `GID '${id}' already exists`, 4),
	noGroup: (name) => new Failure(`group '${name}' does not exist`, 6),
	notRoot: new Failure('Permission denied.', 1),
	system: [999, -1]
};

/** Edits /etc/passwd and /etc/group. Passwords aren't simulated. */
class Accounts {
	private readonly files: Files;

	constructor(
		{ machine }: Sys,
		private readonly words: Dialect
	) {
		if ((machine.user?.uid ?? 0) !== 0) throw words.notRoot;
		this.files = machine.files;
	}

	addUser({ name, uid: wanted, group, moreGroups = '', home, makesHome, shell, comment, isSystem }: NewUser): void {
		if (this.rows('passwd').some(([other]) => other === name)) throw this.words.userExists(name);
		const uid = this.newId('passwd', wanted, isSystem);
		const isFree = !this.rows('group').some(([, , id]) => id === uid);
		const gid = group === undefined ? this.addGroup(name, isFree ? uid : undefined, isSystem) : this.group(group)[2]!;
		this.files.append('/etc/passwd', `${[name, 'x', uid, gid, comment, home, shell].join(':')}\n`);
		for (const other of moreGroups.split(',')) if (other !== '') this.join(name, other);
		if (!makesHome || this.files.exists(home)) return;
		this.files.mkdir(home, { parents: true });
		this.files.chown(home, { uid: Number(uid), gid: Number(gid) });
	}

	/** Creates a group and returns its GID. */
	addGroup(name: string, wanted: string | undefined, isSystem: boolean): string {
		if (this.rows('group').some(([other]) => other === name)) throw this.words.groupExists(name);
		const gid = this.newId('group', wanted, isSystem);
		this.files.append('/etc/group', `${name}:x:${gid}:\n`);
		return gid;
	}

	join(user: string, group: string): void {
		const [name] = this.group(group);
		const rows = this.rows('group').map((row) =>
			row[0] === name ? [...row.slice(0, 3), row[3] ? `${row[3]},${user}` : user] : row
		);
		this.files.write('/etc/group', rows.map((row) => `${row.join(':')}\n`).join(''));
	}

	private group(term: string): string[] {
		const row = this.rows('group').find(([name, , id]) => name === term || id === term);
		if (!row) throw this.words.noGroup(term);
		return row;
	}

	private newId(table: 'passwd' | 'group', wanted: string | undefined, isSystem: boolean): string {
		const taken = new Set(this.rows(table).map(([, , id]) => id));
		if (wanted !== undefined && !/^\d+$/.test(wanted)) throw new Failure(`invalid number '${wanted}'`, 1);
		if (wanted !== undefined && taken.has(wanted))
			throw this.words.idExists(table === 'passwd' ? 'uid' : 'gid', wanted);
		const [first, step] = isSystem ? this.words.system : [1000, 1];
		let id = first;
		while (taken.has(String(id))) id += step;
		return wanted ?? String(id);
	}

	private rows(table: 'passwd' | 'group'): string[][] {
		const text = this.files.exists(`/etc/${table}`) ? this.files.read(`/etc/${table}`) : '';
		return text.split('\n').flatMap((line) => (line === '' ? [] : [line.split(':')]));
	}
}

function accountProgram(
	cli: Cli,
	dialect: Dialect,
	main: (accounts: Accounts, name: string, options: Options) => void
): Program {
	return gnuProgram(cli, function* (sys, options) {
		const [name, group] = options.operands;
		if (name === undefined) {
			yield* sys.stderr.write(`${cli.help}\n`);
			return 1;
		}
		const accounts = new Accounts(sys, dialect);
		if (group === undefined) main(accounts, name, options);
		else accounts.join(name, group);
		return 0;
	});
}

/** Creates BusyBox's or Debian's `adduser`. They share an option table, although only Debian's really has `--group`. */
export function adduser(isBusybox: boolean): Program {
	const long = {
		home: 'h',
		gecos: 'g',
		comment: 'g',
		shell: 's',
		ingroup: 'G',
		gid: 'G',
		uid: 'u',
		system: 'S',
		group: 'o',
		quiet: 'q'
	};
	const switches = { 'disabled-password': 'D', 'disabled-login': 'D', 'no-create-home': 'H' };
	const cli = {
		name: 'adduser',
		short: 'h:g:s:G:u:k:SDHoq',
		long: { ...long, ...switches },
		help: 'Usage: adduser [OPTIONS] USER [GROUP]'
	};
	return accountProgram(cli, isBusybox ? BUSYBOX : DEBIAN, (accounts, name, options) => {
		const isSystem = options.has('S');
		const home = options.value('h') ?? (isSystem && !isBusybox ? '/nonexistent' : `/home/${name}`);
		const shells = isBusybox ? ['/bin/sh', '/sbin/nologin'] : ['/bin/bash', '/usr/sbin/nologin'];
		accounts.addUser({
			name,
			uid: options.value('u'),
			group: options.value('G') ?? (isSystem && !options.has('o') ? 'nogroup' : undefined),
			home,
			makesHome: !options.has('H') && home !== '/nonexistent',
			shell: options.value('s') ?? shells[Number(isSystem)]!,
			comment: options.value('g') ?? '',
			isSystem
		});
	});
}

export function addgroup(isBusybox: boolean): Program {
	const cli = {
		name: 'addgroup',
		short: 'g:Sq',
		long: { gid: 'g', system: 'S', quiet: 'q' },
		help: 'Usage: addgroup [OPTIONS] [USER] GROUP'
	};
	return accountProgram(cli, isBusybox ? BUSYBOX : DEBIAN, (accounts, name, options) => {
		accounts.addGroup(name, options.value('g'), options.has('S'));
	});
}

export const useradd = accountProgram(
	{
		name: 'useradd',
		short: 'c:d:g:G:s:u:p:lmMNrU',
		// prettier-ignore
		long: {
			comment: 'c', 'home-dir': 'd', gid: 'g', groups: 'G', shell: 's', uid: 'u', password: 'p', 'no-log-init': 'l',
			'create-home': 'm', 'no-create-home': 'M', 'no-user-group': 'N', system: 'r', 'user-group': 'U'
		},
		unsimulated: 'o non-unique k skel K key e expiredate b base-dir',
		usageCode: 2,
		help: 'Usage: useradd [options] LOGIN'
	},
	SHADOW,
	(accounts, name, options) =>
		accounts.addUser({
			name,
			uid: options.value('u'),
			group: options.value('g') ?? (options.has('N') ? 'users' : undefined),
			moreGroups: options.value('G'),
			home: options.value('d') ?? `/home/${name}`,
			makesHome: options.has('m'),
			shell: options.value('s') ?? '/bin/sh',
			comment: options.value('c') ?? '',
			isSystem: options.has('r')
		})
);

export const groupadd = accountProgram(
	{
		name: 'groupadd',
		short: 'g:r',
		long: { gid: 'g', system: 'r' },
		unsimulated: 'f force o non-unique K key',
		usageCode: 2,
		help: 'Usage: groupadd [options] GROUP'
	},
	SHADOW,
	(accounts, name, options) => void accounts.addGroup(name, options.value('g'), options.has('r'))
);
