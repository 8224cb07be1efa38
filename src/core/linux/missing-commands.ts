import type { Era } from '../era/era.ts';
import { MACHINES_EXIST } from '../sim/machine-notes.ts';

interface CommandAdvice {
	/** Matches the start of the command line. */
	pattern: RegExp;
	advice: string;
}

/** Common server commands that we don't simulate. Running one of them is handled by programs/missing.ts. */
export const MISSING_ON_MACHINES: ReadonlySet<string> = new Set(
	`ab adduser ansible ansible-playbook arp at b2sum base32 bc blkid brctl bridge btop bunzip2 bzip2 cal certbot chattr
	chpasswd chronyc chroot cksum comm conntrack containerd csplit ctr dockerd ed emacs ethtool expand
	factor fallocate fdisk file firewall-cmd flock fmt fuser gcc getopt git gpg groupadd groups gunzip gzip hey htop
	iconv ifconfig install iostat iperf iperf3 ip6tables ipvsadm join last ldd locale logger logrotate
	lsb_release lsblk lscpu lsns lsof make man mkcert mkfifo mkfs mkfs.ext4 mknod mkswap more mtr ncat newgrp nft nice nmap
	gpasswd ipset newgrp nohup nsenter numfmt passwd patch perl pip pip3 pr pstree pwgen python python3 renice route rsync runc screen script
	setsid sftp shred socat split ssh-add ssh-agent ssh-copy-id ssh-keygen ssh-keyscan strace strings stress stress-ng su
	swapoff swapon sync sysctl tc tmux tracepath traceroute tree truncate tty unlink unshare unzip
	useradd userdel usermod uuidgen vmstat w whereis who wrk xz yq zcat zip`.split(/\s+/)
);

const COMPOSE = /^docker(-| )compose\b/;

/** Suggested alternatives for unsupported commands that learners often try. */
const COMMAND_ADVICE: readonly CommandAdvice[] = [
	{
		pattern: /^(kubectl|helm|k9s|k3s|minikube|kubeadm|oc)( |$)/,
		advice: "Swarmlab's cluster runs Docker Swarm, not Kubernetes. Try: docker node ls, docker service ls"
	},
	{
		pattern: /^(vim?|nvim|emacs|pico|joe|micro|mcedit|ed|code|gedit)( |$)/,
		advice: 'Swarmlab has two editors. In the terminal, use: nano FILE. On the page, open the Files tab.'
	},
	{ pattern: /^(more|most|bat|batcat)( |$)/, advice: 'Swarmlab has one pager. To read a file, use: less FILE' },
	{ pattern: /^(htop|btop)( |$)/, advice: "Swarmlab can show you what's running with: ps aux, docker stats" },
	{
		pattern: /^((git|gh)( .*)? (clone|pull|fetch|checkout|submodule)|apt\S* .*install( .*)? git)( |$)/,
		advice:
			"Swarmlab has no git, and can't reach the real internet. Clone the repository on your computer, and drop its folder on this terminal."
	},
	{
		pattern: /^(man|info)( |$)/,
		advice: 'Swarmlab has no manual pages. Add --help to a command instead, for example: docker service --help'
	},
	{
		pattern: /^(ip6tables|ipset|nft|firewall-cmd|(systemctl .*|service) firewalld\S*)( |$)/,
		advice: "Swarmlab's machines have a firewall for IPv4. Try: ufw status, iptables -S"
	},
	{
		pattern:
			/^(\/etc\/init\.d\/\S+|invoke-rc\.d|update-rc\.d|rc-service|rc-update|chkconfig|initctl|runlevel|dockerd)( |$)/,
		advice: "Swarmlab's machines run Docker with systemd. Use systemctl, for example: systemctl restart docker"
	},
	{
		pattern: /^nmap( |$)/,
		advice:
			"Swarmlab has no nmap. List a machine's ports with ss -tuln, and try them from another one with: nc -zv -w 1 ADDRESS PORT…"
	},
	{
		pattern: /^(tracepath6?|traceroute6?|tcptraceroute|mtr)( |$)/,
		advice:
			"Swarmlab can't trace routes. To see the next hop, use: ip route get ADDRESS. To try a packet size, use: ping -M do -s BYTES HOST"
	},
	{
		pattern: /^(ethtool|brctl|bridge)( |$)/,
		advice: "Swarmlab's machines show their interfaces and bridges with: ip link, docker network ls"
	},
	{ pattern: /^(lsof|fuser)( |$)/, advice: "Swarmlab's machines show which program has which port with: ss -tulnp" },
	{ pattern: /^(ncat|socat|iperf3?)( |$)/, advice: 'Swarmlab can test a connection with: nc -zv HOST PORT, ping HOST' },
	{
		pattern: /^(arp|conntrack|tshark|ipvsadm)( |$)/,
		advice: 'Swarmlab can show you where packets go with: tcpdump -ni any'
	},
	{ pattern: /^(ab|hey|wrk)( |$)/, advice: 'Swarmlab can send a stream of requests with: visitors PORT' },
	{
		pattern: /^(iostat|vmstat|lsblk|lscpu|pstree)( |$)/,
		advice: "Swarmlab's machines show their resources with: df -h, free -m, nproc, ps aux, docker stats"
	},
	{
		pattern: /^(chronyc|ntpdate|ntpq|hwclock)( |$)/,
		advice: "Swarmlab's machines show and set their clocks with: timedatectl, date"
	},
	{
		pattern: /^ssh-(add|agent|copy-id|keygen|keyscan)( |$)/,
		advice: "Swarmlab's machines already have each other's keys. Try: ssh MACHINE"
	},
	{
		pattern: /^(docker-machine|vagrant|multipass|terraform|az|doctl|gcloud|hcloud)( |$)/,
		advice: MACHINES_EXIST
	},
	{
		pattern: /^(yum|yum-config-manager|dnf|rpm|amazon-linux-extras|[gs]etenforce)( |$)/,
		advice:
			"Swarmlab doesn't have Red Hat's tools or SELinux. If docker version works, skip this step. Otherwise, follow the steps for Debian."
	},
	{
		pattern: /^(newgrp|gpasswd|groupadd|useradd|adduser|su)( |$)/,
		advice: "Swarmlab's machines only have the user root, who can already use Docker."
	},
	{
		pattern: /^(ifconfig|route)( |$)/,
		advice: "Swarmlab's machines show their addresses and routes with: ip addr, ip route"
	},
	{
		pattern: /^(aptitude|zypper|pacman|brew|snap|pip3?|npm)( |$)/,
		advice:
			"Swarmlab can only install programs that it simulates. On the machines, they're already there: curl, jq, openssl and many others."
	}
];

const HELP =
	'Swarmlab has more: docker --help lists the docker commands, fault lists what you can break, and visitors sends requests to a port.';

/**
 * Returns a suggested alternative if an unsupported command has failed. The `help` command also gets advice when it
 * succeeds.
 * @param code the command's exit code
 * @param capabilities the docker client's capabilities
 */
export function adviceAbout(
	words: readonly string[],
	code: number,
	capabilities: Era['capabilities']
): string | undefined {
	if (code === 0) return words.length === 1 && words[0] === 'help' ? HELP : undefined;
	const line = words.slice(words[0] === 'sudo' ? 1 : 0).join(' ');
	if (!COMPOSE.test(line)) return COMMAND_ADVICE.find(({ pattern: begins }) => begins.test(line))?.advice;
	if (capabilities.composePlugin) return undefined;
	const instead =
		capabilities.compose.newest > 0
			? 'To run a Compose file on the swarm, use: docker stack deploy -c FILE NAME'
			: 'To run an image on the swarm, use: docker service create IMAGE';
	return `Swarmlab doesn't have Compose in this version of Docker. ${instead}`;
}
