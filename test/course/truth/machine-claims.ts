// Claims about machines, nodes and Raft. "Ready" and "Down" are the managers' opinion, and the rest is about the machine.
import { claim, isSameSet, namesIn, type Claim } from './claim.ts';
import { majorityOf, type Reality } from './reality.ts';

const spare = (real: Reality, reachable = real.reachable): number => reachable - majorityOf(real.voters.length);

/** A manager that's back only counts once the others have heard from it, which may take this long, in virtual ms. */
const RETURN_MS = 10_000;

/** Makes a claim about the number of reachable managers. Just after a repair, and until a manager has caught up with the leader's term, it may be too low. It's never too high. */
const aboutReach = (words: RegExp, holds: (n: number, spare: number, parts: string[], all: number) => boolean): Claim =>
	claim('quorum', words, (real, parts) => {
		const isReturning = real
			.events('fault')
			.some(({ t, text }) => real.now - t < RETURN_MS && /^(heal|repair|power on|resume|start)/.test(text));
		const least = isReturning ? 0 : Math.min(real.reachable, real.inLeadersTerm);
		const counts = Array.from({ length: real.reachable - least + 1 }, (_, missing) => real.reachable - missing);
		return counts.some((n) => holds(n, spare(real, n), parts, real.voters.length));
	});

const isCutOff = (real: Reality, name: string): boolean =>
	real.machines.some((other) => other !== name && real.world.net.isCut(name, other));

/** Checks one of the words that describe a machine. */
function isSo(real: Reality, name: string, word: string): boolean | undefined {
	const nodes = real.nodes(name);
	const raft = real.manager(name)?.raft;
	const [, term] = /^term (\d+)$/.exec(word) ?? [];
	const [, leader] = /^Follower of (\S+)$/.exec(word) ?? [];
	const [, key, value] = /^(\S+)=(\S*)$/.exec(word) ?? [];
	if (term) return raft && raft.term === Number(term);
	if (leader) return raft?.leaderMachine === leader;
	if (key) return nodes.some(({ spec }) => spec.annotations.labels?.[key] === value);
	const plain = word.toLowerCase().replace(/^but /, '');
	switch (plain) {
		case 'no power':
		case 'paused':
		case 'stopped':
			return real.condition(name) === plain;
		case 'ready':
		case 'down':
			return nodes.some(({ status }) => status.state === plain.toUpperCase());
		case 'drain':
		case 'pause':
			return nodes.some(({ spec }) => spec.availability === plain.toUpperCase());
		case 'leader':
		case 'thinks it leads':
			return real.leaders.includes(name);
		case 'follower':
		case 'candidate':
			return raft?.raft.role === plain;
		case 'manager':
		case 'worker':
			// Outside a swarm, this is the role that the lesson intends.
			return nodes.length === 0 ? undefined : nodes.some(({ role }) => role === plain.toUpperCase());
		case 'not noticed yet':
			return nodes.some(({ status }) => status.state !== 'DOWN') && real.leaders.length > 0;
		case 'has left':
		case 'old entry':
			return nodes.some(({ id }) => id !== real.world.machine(name).engine.swarm?.local().nodeId);
		case 'not in a swarm':
			return real.world.machine(name).engine.swarm?.local().localNodeState !== 'active';
		case 'cut off':
			return isCutOff(real, name);
		default:
			return undefined;
	}
}

function isDescribed(real: Reality, name: string, words: string): boolean | undefined {
	if (!real.machines.includes(name)) return undefined;
	const verdicts = words.split(', ').map((word) => isSo(real, name, word));
	// A machine that has failed must say so, whatever the managers think.
	const hidesFailure = words.includes('Ready') && real.condition(name) !== 'up' && !words.includes('but ');
	return verdicts.includes(false) || hidesFailure ? false : verdicts.includes(true) || undefined;
}

const TROUBLES = { 'lost power': 'no power', paused: 'paused' } as Record<string, string>;

export const MACHINE_CLAIMS: Claim[] = [
	claim('quorum', /^(.+) ha(?:s|ve) left, but (?:is|are) still on the list of managers$/, (real, [names]) =>
		namesIn(names).every((name) => real.voters.includes(name) && !real.manager(name))
	),
	claim('machine', /^(\w+), ((?:manager|worker), .*)$/, (real, [name, words]) => isDescribed(real, name, words)),
	claim('machine', /^(?:Nodes|Workers|Outside the swarm): (\w+)\|([^|]*)/, (real, [name, words]) =>
		isDescribed(real, name, words)
	),
	claim(
		'machine',
		/^(\w+\d(?:(?:, | and )\w+)*) (?:has |have |is |are )(lost power|paused)(?:, but the swarm .*)?$/,
		(real, [names, what]) => namesIn(names).every((name) => real.condition(name) === TROUBLES[what])
	),
	claim('machine', /^Docker isn't running on (.+?)(?:, but .*)?$/, (real, [names]) =>
		namesIn(names).every((name) => real.condition(name) === 'stopped')
	),
	claim('machine', /^(.+) (?:is|are) (?:marked (Down)|drained, so no tasks run there)$/, (real, [names, down]) =>
		namesIn(names).every((name) => isSo(real, name, down || 'drain'))
	),
	claim('machine', /^The swarm has (\d+) nodes?, but no services yet$/, ({ store }, [nodes]) => {
		return store?.all('node').length === Number(nodes) && store.all('service').length === 0;
	}),
	claim('machine', /^No services yet$/, ({ store }) => !store?.all('service').length),
	claim('split', /^(?:Network split|The network is split)/, (real) => real.isSplit),
	claim('split', /^(\w+) can't reach ((?:\w+\d(?:, | and )?)+)$/, ({ world }, [name, others]) =>
		namesIn(others).every((other) => !world.net.canReach(name, other))
	),
	claim('split', /^Side \w \((.+)\) (has the majority|is in the minority)/, (real, [names, has]) => {
		const own = namesIn(names).filter((name) => real.voters.includes(name) && real.condition(name) === 'up');
		return real.isSplit && own.length >= majorityOf(real.voters.length) === (has === 'has the majority');
	}),
	claim('raft', /^(\w+), ((?:Leader|Follower|Candidate|Thinks it leads|No power).*term \d+)/, (real, [name, words]) =>
		isDescribed(real, name, words)
	),
	claim('raft', /^Managers: (\w+)\|(.*?)\|(\d+)\|(\d+)\|(\d+)\|/, (real, [name, role, term, last, committed]) => {
		const log = real.manager(name)?.raft.raft.log;
		const isLogRight = !log || (log.lastIndex() === Number(last) && log.committed === Number(committed));
		return isLogRight && isDescribed(real, name, `${role === 'Down' ? '' : role}, term ${term}`);
	}),
	claim('raft', /^(\w+) (is|thinks it's) the leader in term (\d+)$/, (real, [name, , term]) => {
		return real.leaders[0] === name && real.manager(name)!.raft.term === Number(term);
	}),
	claim('raft', /^(?:There's no leader|No leader)/, (real) => real.leaders.length === 0 || spare(real) < 0),
	claim('quorum', /^Quorum: needs (\d+) of (\d+)$/, ({ voters }, [needed, all]) => {
		return voters.length === Number(all) && majorityOf(voters.length) === Number(needed);
	}),
	claim('quorum', /^(\w+) is the swarm's only manager/, ({ voters }, [name]) => isSameSet(voters, [name])),
	claim('quorum', /^(?:Every change needs|If you lose) the only manager/, ({ voters }) => voters.length === 1),
	claim('quorum', /^That manager is running$/, (real) => real.reachable === 1),
	claim('quorum', /^It takes (\d+) managers to/, ({ voters }, [n]) => majorityOf(voters.length) === Number(n)),
	claim('quorum', /^(?:The swarm has )?(\d+) managers?$/, ({ voters }, [n]) => voters.length === Number(n)),
	aboutReach(
		/^(\d+) reachable: (enough|too few)/,
		(n, spare, [said, is]) => n === Number(said) && spare >= 0 === (is === 'enough')
	),
	aboutReach(
		/^With (\d+) managers, you (?:can lose (\d+)|can't lose any)$/,
		(_, spare, [of, said], all) => all === Number(of) && spare === Number(said)
	),
	aboutReach(/^You (?:can lose (\d+) more|can't lose another one)$/, (_, spare, [said]) => spare === Number(said)),
	aboutReach(/^(\d+) managers? must come back$/, (_, spare, [said]) => spare === -Number(said)),
	aboutReach(/^(?:Both|All (\d+)) managers are reachable/, (n, _, [said], all) => n === all && n === Number(said || 2)),
	aboutReach(
		/can't be reached, (?:but the other \d+ managers are (enough)|(?:and|so) the swarm can't)/,
		(n, spare, [enough], all) => n < all && spare >= 0 === (enough !== '')
	),
	// A single word in a machine's mark.
	claim(
		'machine',
		/^((?:manager|worker|leader|follower|candidate|no power|thinks it leads|not in a swarm)(?:, (?:leader|term \d+))?|Drain|Down)$/,
		(real, [words], at) => isDescribed(real, at.machine, words)
	),
	claim('machine', /^(not noticed yet|has left|old entry|paused|stopped|\S+=\S+)$/, (real, [word], at) =>
		at.task ? undefined : isDescribed(real, at.machine, word)
	),
	claim('machine', /^(Drain|Pause): takes no (?:new )?tasks$/, (real, [word], at) =>
		isDescribed(real, at.machine, word)
	),
	claim('machine', /^(\w+) is paused, so no new tasks start there$/, (real, [name]) => isSo(real, name, 'pause')),
	claim('machine', /^Node labels: (\w+)\|(.+)$/, (real, [name, labels]) => isDescribed(real, name, labels)),
	// Where a label stands in a column of its own, nothing tells whose it is.
	claim('machine', /^(\w+=\w+)$/, (real, [label]) => real.machines.some((name) => isSo(real, name, label))),
	claim(
		'machine',
		/^(.+) (?:can't reach the leader|ha(?:s|ve) (left) the swarm), but the swarm hasn't/,
		(real, [names, left]) =>
			namesIn(names).every(
				(name) =>
					isSo(real, name, 'not noticed yet') &&
					(left ? isSo(real, name, 'has left') : !real.world.net.canReach(name, real.leaders[0]!))
			)
	),
	claim('split', /^Side \w \((.+)\) has no managers$/, (real, [names]) => {
		return real.isSplit && namesIn(names).every((name) => !real.voters.includes(name));
	}),
	claim(
		'split',
		/^Its tasks keep running, but (?:it can't change the swarm|nobody can manage them)$/,
		(real, _, at) => {
			const before = at.page[at.page.indexOf(at.text) - 1]!;
			const side = namesIn(/\((.+)\)/.exec(before)![1]!);
			return (
				side.filter((name) => real.voters.includes(name) && real.condition(name) === 'up').length <
				majorityOf(real.voters.length)
			);
		}
	),
	claim(
		'split',
		/^Side \w: (\d+) managers?, (too few for changes|enough for changes|but no leader yet)$/,
		(real, [n, is]) => {
			const up = real.voters.filter((name) => real.condition(name) === 'up' && real.manager(name));
			const sizes = [0, ...up.map((a) => up.filter((b) => a === b || !real.world.net.isCut(a, b)).length)];
			return real.isSplit && sizes.includes(+n) && +n < majorityOf(real.voters.length) === is.startsWith('too few');
		}
	)
];
