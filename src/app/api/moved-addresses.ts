// Some lessons have been released with their machines in two networks, and posts that drive them can use either. A reader's
// saved cluster can be in either, too. So the addresses in a program's commands are translated to those of the running cluster.
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { ClusterShape } from '../../core/world/cluster-shape.ts';

/** The first three bytes of an address, before its last byte or a variable for it. A subnet such as 10.0.0.1/24 doesn't match. */
const ADDRESS = /(?<![\w.])((?:\d{1,3}\.){3})(?=(\d{1,3})(?!\.?\d|\/\d\d?\b)(:\d)?|[${])/g;
/** 10.0.0.x is also the range of the ingress network, which is what these commands mean by an address without a port. */
const ABOUT_OVERLAYS = /\bdocker +(network|service +inspect|(container +)?exec)\b/;

export class MovedAddresses {
	private readonly network: string;
	/** The lesson's network that the cluster isn't in; undefined if the lesson has never moved. */
	private readonly other: string | undefined;
	private readonly hosts: readonly number[];
	/** What a program has typed on each machine since the last control key. */
	private readonly typed = new Map<string, string>();

	constructor(cluster: ClusterShape | undefined, lesson: Pick<Lesson, 'cluster' | 'formerNetwork'> | undefined) {
		this.network = cluster?.network ?? '';
		this.hosts = cluster?.machines.map(({ host }) => host) ?? [];
		const networks = lesson?.formerNetwork ? [lesson.cluster.network, lesson.formerNetwork] : [];
		this.other = networks.includes(this.network) ? networks.find((one) => one !== this.network) : undefined;
	}

	command(text: string): string {
		const { other, network } = this;
		// A command with the cluster's own addresses means something else by the other ones.
		if (!other || this.replaced(text, network, other) !== text) return text;
		return text.replace(/(?:\\\n|[^;&\n])+/g, (part) =>
			this.replaced(part, other, network, other === '10.0.0.' && ABOUT_OVERLAYS.test(part))
		);
	}

	/** Translates the addresses in a command's output back to the network that the caller used. */
	output(text: string): string {
		return this.other ? this.replaced(text, this.network, this.other) : text;
	}

	/** Translates keys. If an address arrives in pieces, its beginning is taken back with Backspace. */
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

	private replaced(text: string, from: string, to: string, needsPort = false): string {
		return text.replace(ADDRESS, (network, _, host?: string, port?: string) =>
			network === from && (!host || this.hosts.includes(Number(host))) && (port || !needsPort) ? to : network
		);
	}
}
