import { type ImageSource, PATH } from '../../engine/images/source.ts';
import type { ContainerProgram } from '../../engine/runtime/program.ts';
import { installedProgram } from '../../sim/fs/installed-program.ts';
import { ALPINE, layers, PLATFORMS } from '../common/layers.ts';
import { unsimulated } from '../common/unsimulated.ts';
import type { ImageRelease } from './image-from-facts.ts';

export const NETSHOOT = 'nicolaka/netshoot';

/**
 * Tools that netshoot installs, overriding any busybox versions. Source of this list and the next: the image's
 * Dockerfile.
 */
const TOOLS = 'bash column curl dig host htpasswd httpd ip jq nc nslookup openssl ping scp ss ssh tcpdump telnet vim';
const UNSIMULATED_TOOLS =
	'ab bird bridge calicoctl conntrack ctop dhcping drill ethtool file fortio fping git grpcurl http iftop iperf iperf3 ipset ' +
	'iptables iptraf-ng ipvsadm ltrace mtr nft ngrep nmap nping python3 scapy socat speedtest-cli strace swaks tc tcptraceroute ' +
	'termshark tracepath trip tshark websocat';

const zsh: ContainerProgram = {
	name: 'zsh',
	handles: [],
	*main(sys) {
		sys.machine.sim.notes.show("Swarmlab doesn't have zsh, so you get bash instead.");
		return yield* sys.exec(['bash', ...sys.argv.slice(1)]);
	}
};

/** Builds the netshoot image: Alpine with network troubleshooting tools. The image size is an estimate. */
export function netshoot(release: ImageRelease): ImageSource {
	return {
		name: NETSHOOT,
		...release,
		platforms: PLATFORMS,
		layers: layers([...ALPINE], [200, 550, 'RUN /bin/sh -c apk add network tools # buildkit']),
		config: { cmd: ['zsh'], env: [PATH], workingDir: '/root' },
		files: Object.fromEntries(TOOLS.split(' ').map((name) => [`/usr/bin/${name}`, installedProgram(name, 0)])),
		programs: { ...unsimulated(UNSIMULATED_TOOLS), zsh },
		userland: 'busybox'
	};
}
