import type { Owner } from '../../sim/fs/filesystem.ts';
import type { ImageSource } from './source.ts';

/** Alpine's default users, as 'name:uid:gid:home'. */
const ALPINE =
	'root:0:0:/root bin:1:1:/bin daemon:2:2:/sbin lp:4:7:/var/spool/lpd sync:5:0:/sbin shutdown:6:0:/sbin halt:7:0:/sbin mail:8:12:/var/mail news:9:13:/usr/lib/news uucp:10:14:/var/spool/uucppublic cron:16:16:/var/spool/cron ftp:21:21:/var/lib/ftp sshd:22:22:/dev/null games:35:35:/usr/games ntp:123:123:/var/empty guest:405:100:/dev/null nobody:65534:65534:/';
const BUSYBOX =
	'root:0:0:/root daemon:1:1:/usr/sbin bin:2:2:/bin sys:3:3:/dev sync:4:100:/bin mail:8:8:/var/spool/mail www-data:33:33:/var/www operator:37:37:/var nobody:65534:65534:/home';
const DEBIAN =
	'root:0:0:/root daemon:1:1:/usr/sbin bin:2:2:/bin sys:3:3:/dev sync:4:65534:/bin games:5:60:/usr/games man:6:12:/var/cache/man lp:7:7:/var/spool/lpd mail:8:8:/var/mail news:9:9:/var/spool/news uucp:10:10:/var/spool/uucp proxy:13:13:/bin www-data:33:33:/var/www backup:34:34:/var/backups list:38:38:/var/list irc:39:39:/run/ircd _apt:42:65534:/nonexistent nobody:65534:65534:/nonexistent';
/** Groups without a user of the same name. */
const GROUPS = {
	alpine: 'wheel:10 audio:18 tape:26 video:27 www-data:82 shadow:42 users:100 nogroup:65533',
	busybox: 'adm:4 tty:5 disk:6 wheel:10 utmp:43 staff:50 users:100 nogroup:65534',
	debian: 'adm:4 tty:5 disk:6 kmem:15 sudo:27 audio:29 shadow:42 utmp:43 video:44 staff:50 users:100 nogroup:65534'
};

/**
 * Data directory modes, by user name, for servers that start as root and then switch to that user. Source: their
 * Dockerfiles.
 */
const SERVERS = new Map([
	['redis', 0o755],
	['mongodb', 0o755],
	['postgres', 0o1777],
	['mysql', 0o1777],
	['rabbitmq', 0o1777]
]);

/** Returns the UID and GID that an image runs as, or undefined for root. */
export function imageOwner(source: ImageSource): Owner | undefined {
	const [user = '', group = ''] = (source.config.user ?? '').split(':');
	const row = passwdRow(source, user);
	const uid = Number(row?.[2] ?? user);
	return uid > 0 ? { uid, gid: Number(/^\d+$/.test(group) ? group : (row?.[3] ?? 0)) } : undefined;
}

/** Returns the directories of a public image that its application's user owns. */
export function ownedDirectories(source: ImageSource): { path: string; mode: number; owner: Owner }[] {
	const { volumes = [], workingDir = '' } = source.config;
	const owner = imageOwner(source);
	if (owner)
		return [...volumes, workingDir]
			.filter((path) => !/^\/?$|^\/tmp$/.test(path))
			.map((path) => ({ path, mode: source.volumeMode ?? 0o755, owner }));
	const name = source.accounts?.[0]?.split(':')[0] ?? '';
	const mode = source.volumeMode ?? SERVERS.get(name);
	const row = mode === undefined ? undefined : passwdRow(source, name);
	if (mode === undefined || !row) return [];
	return volumes.map((path) => ({ path, mode, owner: { uid: Number(row[2]), gid: Number(row[3]) } }));
}

function passwdRow(source: ImageSource, user: string): string[] | undefined {
	if (user === '') return undefined;
	const rows = (accountFiles(source)['/etc/passwd'] ?? '').split('\n').map((line) => line.split(':'));
	return rows.find(([name, , uid]) => name === user || uid === user);
}

/** Generates an image's /etc/passwd and /etc/group from its distribution's defaults and its own users. */
export function accountFiles({
	name,
	userland,
	config,
	accounts = []
}: Pick<ImageSource, 'name' | 'userland' | 'config' | 'accounts'>): Record<string, string> {
	if (userland === 'none') return {};
	const base = userland === 'debian' ? 'debian' : name === 'busybox' ? 'busybox' : 'alpine';
	const rows = { alpine: ALPINE, busybox: BUSYBOX, debian: DEBIAN }[base].split(' ').map((row) => row.split(':'));
	const configured = /^[a-z_][\w-]*/.exec(config.user ?? '')?.[0];
	for (const account of configured === undefined ? accounts : [...accounts, configured]) {
		const [user = '', id = '999'] = account.split(':');
		if (!rows.some(([taken]) => taken === user)) rows.push([user, id, id, `/home/${user}`]);
	}
	const shell = (user: string): string =>
		user !== 'root'
			? base === 'debian'
				? '/usr/sbin/nologin'
				: '/sbin/nologin'
			: base === 'debian'
				? '/bin/bash'
				: '/bin/sh';
	const groups = rows
		.filter(([user, uid, gid]) => uid === gid || user === 'mail')
		.map(([user, , gid]) => `${user}:${gid}`);
	return {
		'/etc/passwd': rows
			.map(([user = '', uid, gid, home]) => `${user}:x:${uid}:${gid}:${user}:${home}:${shell(user)}\n`)
			.join(''),
		'/etc/group': [...groups, ...GROUPS[base].split(' ')].map((row) => `${row.replace(':', ':x:')}:\n`).join('')
	};
}
