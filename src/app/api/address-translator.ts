// Translates IP addresses for lessons that were released with their machines in one network and later moved to another.
// Blog posts and saved clusters may use either network, so the addresses in commands from the page API are translated
// to those of the running cluster.
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterShape } from '../../core/world/cluster-shape.ts';

/**
 * Matches the first three bytes of an IP address, if the last byte or a shell variable follows. A subnet such as
 * 10.0.0.1/24 doesn't match.
 */
const ADDRESS = /(?<![\w.])((?:\d{1,3}\.){3})(?=(\d{1,3})(?!\.?\d|\/\d\d?\b)(:\d)?|[${])/g;
/** Matches commands in which 10.0.0.x without a port is an address in the ingress network, not a machine's address. */
const OVERLAY_COMMAND = /\bdocker +(network|service +inspect|(container +)?exec)\b/;

export class AddressTranslator {
	private readonly network: string;
	/** The network prefix to translate from, or undefined if the lesson's machines have never moved. */
	private readonly otherNetwork: string | undefined;
	private readonly hosts: readonly number[];
	/** The text typed through the API since the last control key, by machine name. */
	private readonly typed = new Map<string, string>();

	constructor(cluster: ClusterShape | undefined, lesson: Pick<Lesson, 'cluster' | 'formerNetwork'> | undefined) {
		this.network = cluster?.network ?? '';
		this.hosts = cluster?.machines.map(({ host }) => host) ?? [];
		const networks = lesson?.formerNetwork ? [lesson.cluster.network, lesson.formerNetwork] : [];
		this.otherNetwork = networks.includes(this.network) ? networks.find((one) => one !== this.network) : undefined;
	}

	command(text: string): string {
		const { otherNetwork, network } = this;
		// Don't translate a command that already uses the running cluster's addresses.
		if (!otherNetwork || this.replaceNetwork(text, network, otherNetwork) !== text) return text;
		return text.replace(/(?:\\\n|[^;&\n])+/g, (part) =>
			this.replaceNetwork(part, otherNetwork, network, otherNetwork === '10.0.0.' && OVERLAY_COMMAND.test(part))
		);
	}

	/** Translates the addresses in a command's output back to the network that the caller used. */
	output(text: string): string {
		return this.otherNetwork ? this.replaceNetwork(text, this.network, this.otherNetwork) : text;
	}

	/**
	 * Translates the addresses in typed text. If an address is split across calls, the part that was already typed is
	 * corrected with Backspace.
	 */
	keys(machine: string, text: string): string {
		return text.replace(/(\P{Cc}+)|\p{Cc}/gu, (key, printable: string | undefined) => {
			const before = this.typed.get(machine) ?? '';
			this.typed.set(machine, printable ? before + printable : '');
			if (!printable) return key;
			const [shown, wanted] = [this.command(before), this.command(before + printable)];
			let same = 0;
			while (same < shown.length && shown[same] === wanted[same]) same++;
			return '\x7f'.repeat(shown.length - same) + wanted.slice(same);
		});
	}

	private replaceNetwork(text: string, from: string, to: string, needsPort = false): string {
		return text.replace(ADDRESS, (network, _, host?: string, port?: string) =>
			network === from && (!host || this.hosts.includes(Number(host))) && (port || !needsPort) ? to : network
		);
	}
}
