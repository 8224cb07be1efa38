// Decides which machine runs each of a post's commands.
import { countedWorkers, MANAGER, roleIn } from '../../../post/machine-facts.ts';
import { mentions, sentencesOf } from '../../../post/plain-text.ts';
import { INIT, JOIN, LOGIN, MACHINE_ENV, NEEDS_MANAGER, OTHER_LOGIN } from '../../../post/swarm-commands.ts';
import { proseIn, type Machines } from './machines.ts';
import { asSample, commandsIn, leadOf, quoteCommand, sample, type Piece, type Warn } from './pieces.ts';

type Command = Piece<'command'>;
type Role = NonNullable<Command['role']>;

/** Matches `docker exec NAME docker …`, used by posts that run their nodes with Docker in Docker. */
const NESTED = /^docker exec (?:-[it]+ )?([a-z][\w-]*) ()(docker [^]+)$/;
const SEVERAL = /\b(?:each|every|both|all|workers|nodes|others|managers)\b|每|两|分别|其他|其余/i;
const ON_WORKER = /\b(?:on|from|in|into) (?:(?:a|the|each|that|any|your|one of|all) )*worker|[在到] ?(?:工作|worker)/i;

/** Rewrites commands that stop or restart a VM as commands that stop or start Docker on that machine. */
export function withOutages(pieces: readonly Piece[], warn: Warn): Piece[] {
	const stopped = new Set<string>();
	return pieces.map((piece) => {
		const [, verb, node] =
			/^(?:docker-machine|vagrant|multipass) (stop|halt|kill|start|up) ([a-z][\w-]*)$/.exec(piece.text) ?? [];
		const starts = verb === 'start' || verb === 'up';
		if (piece.type !== 'command' || !node || (starts && !stopped.has(node))) return piece;
		stopped.add(node);
		const text = starts ? 'systemctl start docker' : 'systemctl stop docker.socket docker';
		warn(piece.line, `the lesson runs ${quoteCommand(text)} on ${node} in place of ${quoteCommand(piece.text)}.`);
		return { ...piece, node, text, output: '' };
	});
}

/**
 * Turns login commands such as `ssh` into text, and assigns the commands that follow to that machine. Learners already
 * have a root shell everywhere.
 */
export function withLogins(pieces: readonly Piece[], warn: Warn): Piece[] {
	let current = '';
	let founder: string | undefined;
	return pieces.map((piece) => {
		if (piece.type === 'prose' && /\b(?:back (?:on|to)|on the manager)\b|回到/i.test(piece.text)) current = '';
		if (piece.type !== 'command') return piece;
		const [, host = '', , text] =
			LOGIN.exec(piece.text) ?? NESTED.exec(piece.text) ?? MACHINE_ENV.exec(piece.text) ?? [];
		const node = /your|(?:^|[_-])ip$/i.test(host) ? '' : host;
		if (node && text) return { ...piece, node, text };
		if (INIT.test(piece.text)) founder = current;
		// Posts often omit the logout, so don't assume that a join runs on the machine that created the swarm.
		if (JOIN.test(piece.text) && current === founder) current = '';
		if (NEEDS_MANAGER.test(piece.text) && !MANAGER.test(current)) current = founder ?? current;
		if (node || OTHER_LOGIN.test(piece.text)) current = node;
		else if (!/^(?:sudo (?:-[is]|su)|su)(?: -)?$/.test(piece.text)) return { ...piece, node: piece.node || current };
		warn(piece.line, `${quoteCommand(piece.text)} isn't needed: learners have a root shell on each machine.`);
		return sample(piece.text, piece.line, 'bash');
	});
}

/** Gives each command and file a machine, and adds machines if the post uses some that it doesn't name. */
export class Placement {
	private readonly first: string;
	private readonly joined: Set<string>;
	private readonly left = new Set<string>();
	private readonly isNamed: boolean;

	constructor(
		private readonly pieces: readonly Piece[],
		private readonly machines: Machines,
		private readonly warn: Warn
	) {
		this.first = machines.names[0]!;
		this.isNamed = machines.names.length > 1;
		this.joined = new Set([
			this.first,
			...commandsIn(pieces).flatMap(({ text, node }) => (JOIN.test(text) ? node : []))
		]);
	}

	placed(): Piece[] {
		const placed = this.pieces.map((piece, i) => (piece.type === 'command' ? this.place(piece, i) : piece));
		if (commandsIn(placed).some(({ text }) => INIT.test(text))) this.addJoins(placed);
		return placed.map((piece, i) => {
			if (piece.type !== 'file') return piece;
			const below = commandsIn(placed.slice(i));
			return { ...piece, node: (below.find(({ text }) => text.includes(piece.name)) ?? below[0])?.node ?? this.first };
		});
	}

	private roleOf(name: string): Role {
		return this.machines.managers.includes(name) ? 'manager' : 'worker';
	}

	private withRole(role: Role): string[] {
		return this.machines.names.filter((name) => this.roleOf(name) === role);
	}

	private add(role: Role): string {
		const { names, managers } = this.machines;
		const stem = /^.*\D(?=\d+$)/.exec(this.withRole(role)[0] ?? '')?.[0] ?? (role === 'manager' ? 'mgr' : 'wrk');
		let n = this.withRole(role).length + 1;
		while (names.includes(stem + n)) n++;
		names.push(stem + n);
		if (role === 'manager') managers.push(stem + n);
		return stem + n;
	}

	private place(command: Command, at: number): Piece {
		const { names, managers } = this.machines;
		const { text, terminal = 0 } = command;
		const lead = `${sentencesOf(leadOf(this.pieces, at)).slice(-2).join('')} ${/ #.*/.exec(text)?.[0] ?? ''}`.replace(
			/[`*]|__/g,
			''
		);
		while (names.length < terminal) this.add('worker');
		const known = command.node || [this.first, ...names.slice(1).sort()][terminal - 1];
		const count = names.length;
		const role = JOIN.test(text) ? this.joinRole(command, at, lead) : undefined;
		const node = known ?? (role ? this.newcomer(role, lead) : this.guess(text, lead, at));
		if (node === undefined) {
			this.warn(command.line, `${quoteCommand(text)} is only shown as text: all of the post's ${role!}s have joined.`);
			return asSample(command);
		}
		if (!command.node && node !== this.first)
			this.warn(command.line, `${quoteCommand(text)} seems to be meant for ${node}, so it runs there.`);
		if (text.includes('swarm leave')) this.left.add(node);
		if (!role) return { ...command, node };
		if (!this.left.delete(node)) this.joined.add(node);
		if (role === 'manager' && !managers.includes(node)) managers.push(node);
		if (names.length > count && SEVERAL.test(lead) && this.withRole(role).length === (role === 'manager' ? 2 : 1))
			this.add(role);
		return { ...command, node, role };
	}

	private guess(text: string, lead: string, at: number): string {
		const present = (role: Role): string[] => this.withRole(role).filter((name) => !this.left.has(name));
		const manager = present('manager')[0] ?? this.first;
		const said = this.machines.names.find((name) =>
			new RegExp(`(?:\\b(?:on|from|into) |# ?|[在到] ?)${name}(?![\\w-])`, 'i').test(lead)
		);
		const worker = (): string =>
			present('worker').at(-1) ?? (this.withRole('worker').length > 0 ? manager : this.add('worker'));
		if (INIT.test(text)) return this.first;
		if (text.includes('swarm leave')) {
			if (said) return said;
			if (/ (?:-f|--force)/.test(text) && !ON_WORKER.test(lead)) return present('manager').at(-1) ?? manager;
			const removal = commandsIn(this.pieces.slice(at)).find((one) => one.text.includes('node rm'))?.text ?? '';
			return present('worker').find((name) => mentions(`${lead} ${removal}`, name)) ?? worker();
		}
		// "See the tasks on worker1" doesn't mean that the command runs there.
		if (NEEDS_MANAGER.test(text) || /docker (?:swarm|network create)/.test(text))
			return /\bworker/i.test(lead) && /\b(?:refuses|an error|will fail)\b/.test(lead) && / ls\b/.test(text)
				? (said ?? worker())
				: manager;
		return said ?? (ON_WORKER.test(lead) ? worker() : manager);
	}

	private newcomer(role: Role, lead: string): string | undefined {
		const free = this.machines.names
			.slice(1)
			.filter((name) => !this.joined.has(name) || this.left.has(name))
			.sort();
		return (
			free.find((name) => mentions(lead, name)) ??
			free.find((name) => this.left.has(name) && this.roleOf(name) === role) ??
			free.find((name) => this.roleOf(name) === role) ??
			free.find((name) => this.left.has(name)) ??
			(this.machines.isComplete ? undefined : this.add(role))
		);
	}

	private joinRole({ text, node, output }: Command, at: number, lead: string): Role {
		const above = this.pieces.slice(0, at);
		const printed = above.map((one) => (one.type === 'command' ? one.output : one.text)).join('\n');
		const token = /--token[ =](<[^>]*>|\$\([^)]*\)|\S+)/.exec(text)?.[1] ?? '';
		const offers = [...printed.matchAll(/To add a (\w+) to this swarm, run the following[^]*?--token (\S+)/g)];
		const clues = [
			/joined a swarm as a \w+/.exec(
				output || (this.pieces.slice(at + 1).find(({ type }) => type !== 'prose')?.text ?? '')
			)?.[0],
			// A truncated token may match both the worker and the manager token.
			offers.flatMap(([, role, one]) => (one === token ? role : [])).join(),
			token,
			node,
			lead.match(/worker|(?:as|add|other|additional|more|remaining) (?:a )?manager/gi)?.join(),
			commandsIn(above).findLast((one) => one.text.includes('join-token'))?.text
		];
		return roleIn(clues) ?? 'worker';
	}

	/** Adds the `swarm join` commands that a post only implies, for example with "do the same on the other nodes". */
	private addJoins(placed: Piece[]): void {
		const commands = commandsIn(placed);
		const prose = proseIn(placed);
		const from = commands.slice(commands.findIndex(({ text }) => INIT.test(text)));
		if (from.some(({ text }) => !JOIN.test(text) && /^(?:for|ssh) [^]*swarm join\s/.test(text))) return;
		if (!this.isNamed) {
			const isShown = from.some(({ role }) => role === 'worker');
			const isMeant = /\bjoin|加入/i.test(prose) || from.some(({ text }) => /join-token|node promote|drain/.test(text));
			const count = countedWorkers(prose) ?? (isMeant && !isShown && this.machines.names.length === 1 ? 2 : 0);
			while (this.withRole('worker').length < count) this.add('worker');
		}
		const end = from.findIndex(({ text }) =>
			/service create|stack deploy|swarm leave|node (?:update|promote)/.test(text)
		);
		const early = end < 0 ? from : from.slice(0, end);
		for (const node of this.machines.names
			.filter((name) => !this.joined.has(name))
			.sort()
			.reverse()) {
			const role = this.roleOf(node);
			const above =
				early.findLast((one) => one.role === role) ??
				from.find((one) => one.role === role) ??
				early.findLast(({ text }) => text.includes('join-token') && text.includes(role)) ??
				from[0]!;
			let at = placed.indexOf(above) + 1;
			const next = placed.findIndex((one, i) => i >= at && 'node' in one);
			const isAdded = placed[next]?.line === above.line;
			const between = placed.slice(at, next < 0 ? at : next);
			// Insert the join after the previous command's output, and after any sentence that tells the reader to join.
			if (isAdded) at = next;
			else if (!above.role)
				at +=
					between.findLastIndex(({ type, text }, i) =>
						type === 'code'
							? i === 0 || /swarm join/.test(text)
							: type === 'prose' && (i === 0 || i < between.length - 1) && /\b(?:join|paste)\b|加入/i.test(text)
					) + 1;
			placed.splice(at, 0, { type: 'command', node, role, text: 'docker swarm join', output: '', line: above.line });
			this.warn(above.line, `the post has no command with which ${node} could join, so the lesson adds it.`);
		}
	}
}
