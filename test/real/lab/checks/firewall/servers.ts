// Sets up three lab machines like rented Debian servers, and a fourth as an outsider on their public network.
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { singleQuoted } from '../../../../../src/core/formats/shell-quote.ts';

export interface Server {
	machine: string;
	/** The host part of all of the server's IP addresses. */
	host: number;
	publicInterface: string;
	privateInterface: string;
	sshPort: number;
}

export const SERVERS: readonly [Server, Server, Server] = [
	{ machine: 'mgr1', host: 1, publicInterface: 'eth0', privateInterface: 'eth1', sshPort: 22 },
	{ machine: 'mgr2', host: 2, publicInterface: 'ens3', privateInterface: 'ens10', sshPort: 2222 },
	{ machine: 'mgr3', host: 3, publicInterface: 'enp1s0', privateInterface: 'eth0', sshPort: 22022 }
];
export const STRANGER = 'wrk3';

const name = process.argv[2] ?? '';
const homeOf = (machine: string): string => join(process.env['LABDIR']!, name, machine, 'root');
const namespaceOf = (machine: string): string => `rl-${name}-${machine}`;

function lab(...words: string[]): void {
	const env = { ...process.env, DOCKERD_OPTS: '--experimental --ip6tables' };
	execFileSync(resolve('test/real/lab/lab.sh'), [name, ...words], { env, stdio: 'inherit' });
}

/** Runs a script inside a machine's namespaces. */
export function attempt(machine: string, script: string): { isOk: boolean; output: string } {
	const words = [name, 'sh', machine, `exec bash -ec ${singleQuoted(script)} 2>&1`];
	const { status, stdout } = spawnSync(resolve('test/real/lab/lab.sh'), words, { encoding: 'utf8', timeout: 300_000 });
	return { isOk: status === 0, output: stdout.trim() };
}

/** Like `attempt`, but throws if the script fails. */
export function run(machine: string, script: string): string {
	const { isOk, output } = attempt(machine, script);
	if (!isOk) throw new Error(`${machine}$ ${script}\n${output}`);
	return output;
}

export function upload(machine: string, file: string, text: string): void {
	writeFileSync(join(homeOf(machine), file), text, { mode: 0o755 });
}

/** A script that overlays /etc, /usr and /var, so that packages installed on a lab machine don't affect the host. */
const OWN_SYSTEM = `
for folder in etc usr var; do
	layer=/root/system/$folder
	mkdir -p $layer/{upper,work,merged}
	mount -t overlay overlay -o lowerdir=/$folder,upperdir=$layer/upper,workdir=$layer/work $layer/merged
	for own in /etc/{docker,hosts,resolv.conf} /var/lib/docker; do
		[[ $own != /$folder/* ]] || mount --rbind $own $layer/merged/\${own#/*/}
	done
	mount --rbind $layer/merged /$folder
done`;

/** A script that installs sshd and removes ufw. It points apt at a local folder, from which ufw can be installed again. */
const INSTALL = `
dpkg --purge ufw
rm -rf /etc/apt/sources.list.d/*
cp -r packages /var/packages
echo 'deb [trusted=yes] file:/var/packages ./' >/etc/apt/sources.list
dpkg -x packages/openssh-server*.deb sshd
cp sshd/usr/sbin/sshd /usr/sbin
id sshd || useradd -r sshd
usermod -p '*' root
mkdir -p .ssh
cp packages/key .ssh/id_ed25519
cp packages/key.pub .ssh/authorized_keys`;

const DOWNLOAD = `
apt-get install -y -qq --no-install-recommends --no-upgrade nmap socat openssh-client libwrap0 procps python3 ucf
apt-get download -qq ufw openssh-server
apt-cache show --no-all-versions ufw | sed "s|^Filename:.*|Filename: $(echo ./ufw*.deb)|" >Packages
ssh-keygen -q -t ed25519 -N '' -f key`;

export function rentServers(): void {
	const packages = join(homeOf(STRANGER), 'packages');
	mkdirSync(packages);
	execFileSync('bash', ['-ec', DOWNLOAD], { cwd: packages, stdio: 'pipe' });
	lab('poweroff', 'wrk1', 'wrk2');
	run(
		STRANGER,
		`ip link add internet up type bridge
		ip addr add 203.0.113.99/24 dev internet
		ip addr add 2001:db8::99/64 dev internet nodad
		socat TCP6-LISTEN:7000,fork,reuseaddr 'EXEC:echo internet' &>/dev/null &`
	);
	const sshConfig = SERVERS.map(({ host, sshPort }) => `Host srv${host}\nHostName 10.0.0.${host}\nPort ${sshPort}\n`);
	for (const server of SERVERS) {
		const { machine, host, publicInterface, privateInterface, sshPort } = server;
		run(
			machine,
			`ip link set eth0 down; ip link set eth0 name ${privateInterface}; ip link set ${privateInterface} up`
		);
		const cable = `link add to${host} up master internet type veth peer name ${publicInterface} netns ${namespaceOf(machine)}`;
		execFileSync('ip', ['-n', namespaceOf(STRANGER), ...cable.split(' ')]);
		execFileSync('cp', ['-r', packages, homeOf(machine)]);
		run(
			machine,
			`ip link set ${publicInterface} up
			ip addr add 203.0.113.${host}/24 dev ${publicInterface}
			ip addr add 2001:db8::${host}/64 dev ${publicInterface} nodad
			ip route add default via 203.0.113.99
			sysctl net.ipv6.conf.all.forwarding=1
			${OWN_SYSTEM}
			${INSTALL}
			printf 'Port ${sshPort}\nHostKey /root/.ssh/id_ed25519\n' >/etc/ssh/sshd_config`
		);
		upload(machine, '.ssh/config', `StrictHostKeyChecking no\nLogLevel ERROR\n${sshConfig.join('')}`);
		reboot(server);
	}
}

/** Simulates a reboot: power-cycles the machine, flushes its firewall rules, and starts ufw (if enabled), sshd and Docker. */
export function reboot({ machine }: Server): void {
	lab('poweroff', machine);
	lab('boot', machine);
	run(
		machine,
		`${OWN_SYSTEM}
		for tool in iptables ip6tables; do
			printf '*nat\nCOMMIT\n*filter\n:INPUT ACCEPT\n:FORWARD ACCEPT\nCOMMIT\n' | $tool-restore
		done
		[ ! -e /etc/systemd/system/multi-user.target.wants/ufw.service ] || /lib/ufw/ufw-init start
		mkdir /run/sshd
		/usr/sbin/sshd`
	);
	lab('dstart', machine);
	lab('dwait', machine);
}
