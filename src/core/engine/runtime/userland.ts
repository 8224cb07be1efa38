import type { Files } from '../../sim/fs/files.ts';
import { programInFile } from '../../sim/fs/installed-program.ts';
import { entryOf } from '../../sim/table.ts';
import type { ImageSource } from '../images/source.ts';

const names = (text: string): ReadonlySet<string> => new Set(text.split(/\s+/));

const ABSENT_IN_BOTH = `column curl dig docker envsubst host htpasswd jq nano openssl redis-cli scp ss ssh sudo tcpdump update-ca-certificates vim`;

/** Commands that we simulate, but that real BusyBox and slim Debian images don't include. */
const ABSENT = {
	busybox: names(`${ABSENT_IN_BOTH} bash tput`),
	debian: names(
		`${ABSENT_IN_BOTH} crontab dos2unix free hexdump httpd ip less nc netstat nslookup ping pkill ps telnet top uptime vi watch wget xxd`
	)
};

/** Commands that real BusyBox and Debian images both include, but that we don't simulate. */
const MISSING_IN_BOTH = `chpasswd chroot cksum comm dmesg expand factor fallocate flock getopt groups gunzip gzip install logger mkfifo
	mknod more mountpoint nice nohup nsenter passwd pidof renice setsid shred split su sync truncate tty umount unlink unshare who zcat`;
const MISSING = {
	busybox:
		names(`${MISSING_IN_BOTH} arp arping bc brctl bunzip2 bzip2 cal crond crontab dc delgroup deluser fuser ifconfig iostat ipcalc
		killall lsof mkpasswd pgrep pstree route strings sysctl time traceroute tree unix2dos unzip usleep whois`),
	debian:
		names(`${MISSING_IN_BOTH} apt-cache apt-mark b2sum base32 csplit dpkg findmnt fmt iconv join ldconfig ldd locale lsblk lscpu
		numfmt perl runuser script userdel usermod`)
};

/** Extra commands that official images ship alongside a program, keyed by that program. */
const COMPANIONS: Readonly<Record<string, { both?: string[]; debian?: string[] }>> = {
	curl: { debian: ['openssl', 'update-ca-certificates'] },
	docker: { both: ['scp', 'ssh', 'update-ca-certificates'] },
	'httpd-foreground': { both: ['htpasswd'], debian: ['openssl'] },
	mariadbd: { debian: ['openssl'] },
	mongod: { debian: ['jq', 'openssl'] },
	mysqld: { debian: ['openssl'] },
	nginx: { both: ['envsubst'], debian: ['openssl'] },
	postgres: { debian: ['openssl'] }
};

/** Maps each package manager to its distribution. */
const PACKAGE_MANAGERS: Readonly<Record<string, Distribution>> = {
	apk: 'alpine',
	apt: 'debian',
	'apt-get': 'debian',
	dnf: 'redhat',
	microdnf: 'redhat',
	yum: 'redhat'
};

type Distribution = 'alpine' | 'debian' | 'redhat';

/** Returns an image's distribution, or undefined if it has no package manager, like plain BusyBox. */
export function distributionOf({ userland, layers, isRedHat = false }: ImageSource): Distribution | undefined {
	if (userland === 'none') return undefined;
	if (userland === 'debian') return isRedHat ? 'redhat' : 'debian';
	return layers[0]?.createdBy.includes('alpine') ? 'alpine' : undefined;
}

/**
 * Returns where a container's standard command comes from, or false if it doesn't have it. 'missing' means that the
 * real image has the command, but we don't simulate it.
 */
export function hasCommand(
	image: ImageSource,
	files: Files,
	name: string
): 'from the image' | 'installed' | 'missing' | false {
	const path = `/usr/bin/${name}`;
	if (!name.includes('/') && name !== '' && files.exists(path) && !files.isDirectory(path)) {
		if (programInFile(files.read(path)) === name) return 'installed';
	}
	const manager = entryOf(PACKAGE_MANAGERS, name);
	if (manager !== undefined) return distributionOf(image) === manager && 'from the image';
	const { userland, also = [], programs, anyTool } = image;
	if (also.includes(name)) return 'from the image';
	if (userland === 'none') return false;
	// Stand-in images report unsupported commands themselves, through `anyTool`.
	if (MISSING[userland].has(name)) return !anyTool && 'missing';
	if (name === 'gosu') return ['postgres', 'mysqld', 'mariadbd', 'mongod'].some((one) => one in programs) && 'missing';
	// Alpine ships httpd in the separate busybox-extras package.
	if (name === 'httpd' && distributionOf(image) === 'alpine') return false;
	if (!ABSENT[userland].has(name)) return 'from the image';
	const isBundled = [...also, ...Object.keys(programs)].some((program) => {
		const { both = [], debian = [] } = entryOf(COMPANIONS, program) ?? {};
		return both.includes(name) || (userland === 'debian' && debian.includes(name));
	});
	return isBundled && 'from the image';
}
