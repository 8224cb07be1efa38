/** Matches random IDs, tokens and keys. */
export const ID =
	/SWMTKN-1-[0-9a-z]{50}-[0-9a-z]{25}|SWMKEY-1-[A-Za-z0-9+/]{43}|\b[0-9a-f]{64}\b|(?<![\w-])[0-9a-z]{25}(?![\w-])|\b(?=[0-9a-z]*\d)(?=[0-9a-z]*[a-z])[0-9a-z]{12}\b|\b\d{12}\b/g;

/** Matches names such as "happy_turing", which Docker generates for unnamed containers and services. */
export const MADE_UP_NAME = /(?<![\w-])[a-z]{3,14}_[a-z]{3,14}(?![\w-])/g;

/** The example join token from Docker's documentation. It belongs to no swarm, so replays use it unchanged. */
const NOBODYS = 'SWMTKN-1-49nj1cmql0jkz5s954yi3oex3nedyz0fb0xx14ie39trti4wxv';

/** The location of a task's container, if the simulation scheduled it on a different machine than the real swarm did. */
export interface Elsewhere {
	machine: string;
	id: string;
}

/** Maps the real swarm's IDs to the simulation's. It learns the pairs by comparing both outputs of each command. */
export class IdMap {
	private readonly ours = new Map<string, string>();
	private readonly names = new Map<string, string>();
	/** Maps a real container's ID to its service, if the simulation scheduled that task on a different machine. */
	private readonly strangers = new Map<string, string>();

	/**
	 * Learns ID pairs from real and simulated output lines that only differ in their IDs. IDs in the remaining lines are
	 * paired in order, if both outputs have equally many.
	 * @param skeleton removes everything random from a line
	 */
	learn(real: string, ours: string, skeleton: (line: string) => string): void {
		const theirs = real.split('\n');
		const mine = ours.split('\n').map((line) => ({ line, skeleton: skeleton(line) }));
		const rest: string[] = [];
		for (const line of theirs) {
			const wanted = skeleton(line);
			const at = mine.findIndex((one) => one.skeleton === wanted);
			if (at < 0) rest.push(line);
			else this.pair(line, mine.splice(at, 1)[0]!.line);
		}
		this.pair(rest.join('\n'), mine.map(({ line }) => line).join('\n'));
		for (const line of rest) this.remember(line);
	}

	private pair(real: string, ours: string): void {
		const theirs = real.match(ID) ?? [];
		const mine = ours.match(ID) ?? [];
		if (theirs.length === mine.length) {
			theirs.forEach((id, i) => {
				if (id.length !== mine[i]!.length) return;
				this.ours.set(id, mine[i]!);
				if (id.length === 25 || id.length === 64) this.ours.set(id.slice(0, 12), mine[i]!.slice(0, 12));
			});
		}
		const theirNames = real.match(MADE_UP_NAME) ?? [];
		const myNames = ours.match(MADE_UP_NAME) ?? [];
		if (theirNames.length === myNames.length) theirNames.forEach((name, i) => this.names.set(name, myNames[i]!));
	}

	/** Remembers a container in the recorded `docker ps` that isn't in ours. */
	private remember(line: string): void {
		const [, id, service] = /^([0-9a-f]{12}) .* ([\w-]+)\.\w+\.[0-9a-z]{25}$/.exec(line) ?? [];
		if (id !== undefined) this.strangers.set(id, service!);
	}

	/** Replaces the real IDs in a recorded command with the simulation's. Returns undefined if an ID is unknown. */
	translate(command: string, containerOf: (service: string) => Elsewhere | undefined): Translated | undefined {
		let isKnown = true;
		let machine: string | undefined;
		const text = command
			.replace(ID, (id) => {
				const stranger = this.strangers.get(id);
				const elsewhere = stranger === undefined ? undefined : containerOf(stranger);
				if (elsewhere) machine = elsewhere.machine;
				const ours = elsewhere?.id ?? this.ours.get(id);
				if (ours === undefined && !id.startsWith(NOBODYS)) isKnown = false;
				return ours ?? id;
			})
			.replace(MADE_UP_NAME, (name) => this.names.get(name) ?? name);
		return isKnown ? { text, machine } : undefined;
	}
}

interface Translated {
	text: string;
	/** The machine to run the command on, if its container is on a different one than in the real swarm. */
	machine: string | undefined;
}
