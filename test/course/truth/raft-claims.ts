// Claims about Raft's logs, timers and the latest exchange between the managers.
import { claim, namesIn, secondsUntil, type Claim, type Verdict } from './claim.ts';
import { majorityOf, type Reality } from './reality.ts';

/** Checks one manager's cell in a row of the log. A stopped manager still has the log that it had last. */
function isCell(real: Reality, machine: string, index: number, term: number, cell: string): boolean | undefined {
	const log = real.lastManager(machine)?.raft.raft.log;
	if (!log) return undefined;
	if (log.term(index) !== term) return cell === '' || cell === 'overwritten';
	return cell === (log.committed >= index ? 'committed' : 'not committed yet');
}

const roles = (real: Reality, machine: string, role: string) =>
	real.events('raft.role').filter((one) => one.where === machine && one.role === role);

/** The votes in a candidate's last election, without its own. */
function votesFor(real: Reality, machine: string) {
	const { term } = roles(real, machine, 'candidate').at(-1) ?? {};
	return real
		.events('raft.vote')
		.filter((one) => one.candidate === machine && one.term === term && one.where !== machine);
}

/** Returns true if the machine has appended an entry in a term that it led, or else in one that it didn't. */
function hasStored(real: Reality, machine: string, asLeader: boolean): boolean {
	const terms = roles(real, machine, 'leader').map(({ term }) => term);
	const appends = real.events('raft.append').filter(({ where }) => where === machine);
	return appends.some(({ entries }) => entries.some(({ term }) => terms.includes(term) === asLeader));
}

/** Checks what a manager says or does in an exchange. */
function hasSaid(real: Reality, machine: string, words: string): Verdict {
	if (!real.machines.includes(machine)) return undefined;
	const needed = majorityOf(real.voters.length);
	const [n, of = needed] = words.match(/\d+/g)?.map(Number) ?? [];
	if (/^Stores/.test(words)) return hasStored(real, machine, true);
	if (/^(Has a copy|Copy)$/.test(words)) return hasStored(real, machine, false);
	if (/^(It takes|Takes) effect/.test(words)) return needed === 1 && hasStored(real, machine, true);
	if (words === 'Done') return hasStored(real, machine, true);
	if (/^\d+ copies/.test(words)) return of === needed && n! >= needed && n! <= real.voters.length;
	if (/^Only \d/.test(words)) return of === needed && n! < needed;
	if (/^(Your command|Command|You|Passes your command on|Asks|Asks leader)$/.test(words))
		return real.events('command').some(({ where }) => where === machine);
	if (/^(May I join|Join)\?$/.test(words))
		return real.events('raft.append').some(({ entries }) => entries.some(({ label }) => label === `join ${machine}`));
	if (/^(Vote for me\?|Vote\?|Votes for itself|Own vote|Time's up|Waited )/.test(words))
		return roles(real, machine, 'candidate').length > 0;
	if (words === 'Yes')
		return real.machines.some((one) => votesFor(real, one).some(({ where, granted }) => where === machine && granted));
	if (!/^\d+ votes?\b/.test(words)) return undefined;
	// An answer may have been lost on its way.
	const most = 1 + votesFor(real, machine).filter(({ granted }) => granted).length;
	const hasWon = roles(real, machine, 'leader').at(-1)?.term === roles(real, machine, 'candidate').at(-1)?.term;
	return n! <= most && hasWon === words.endsWith('leader');
}

const followers = (real: Reality): string[] =>
	real.machines.filter((name) => real.manager(name) && !real.leaders.includes(name));

const LABELS: Record<string, string> = { create: 'new', update: 'set', 'roll back': 'back', drain: 'drain' };

const isCandidate = (real: Reality, machine: string): boolean =>
	real.events('raft.role').findLast(({ where }) => where === machine)?.role === 'candidate';

export const RAFT_CLAIMS: Claim[] = [
	claim('beat', /^(\w+)(?:'s timer runs out, so it becomes| asks the other managers for)/, (real, [name]) =>
		isCandidate(real, name)
	),
	claim('beat', /^(\w+)'s answer goes back to (\w+)$/, (real, [voter, name]) => {
		return isCandidate(real, name) && votesFor(real, name).some(({ where }) => where === voter);
	}),
	claim('beat', /^(\w+) (?:sends the change to|waits until a majority has confirmed)/, (real, [name]) => {
		const { log } = real.manager(name)!.raft.raft;
		return real.leaders.includes(name) && log.lastIndex() > log.committed;
	}),
	claim('log', /^Log: (\d+)\|(\d+)\|[^|]*\|(.*)$/, (real, [index, term, cells], { head }) => {
		const verdicts = cells.split('|').map((cell, i) => isCell(real, head[3 + i]!, +index, +term, cell));
		return verdicts.includes(false) ? false : verdicts.includes(true) || undefined;
	}),
	claim('log', /^(?:The change: )?(create|update|roll back|drain) (\S+) · /, (real, [verb, name]) =>
		real.events('raft.append').some(({ entries }) => entries.some(({ label }) => label === `${LABELS[verb]} ${name}`))
	),
	claim('raft', /^(?:(\w+), |Managers: (\w+)\|)Down(?:, term |\|)(\d+)/, (real, [a, b, term]) => {
		const raft = real.lastManager(a || b)?.raft;
		// After a boot, a manager needs a moment before its Raft node takes a role.
		const booted = real.events('machine').findLast(({ where }) => where === (a || b))!;
		const hasRole = real.events('raft.role').some(({ where, t }) => where === (a || b) && t >= booted.t);
		return raft && !(real.manager(a || b) && hasRole) && raft.term === Number(term);
	}),
	claim('raft', /^(\w+) (?:became leader|is the new leader)$/, (real, [name]) => real.leaders.includes(name)),
	claim('raft', /^(\w+) became a manager$/, (real, [name]) => real.nodes(name).some(({ role }) => role === 'MANAGER')),
	claim(
		'raft',
		/^(.+) (?:is|are) now (?:a manager|managers) with .* a quorum is (\d+) of (\d+)/,
		({ voters }, [names, n, of]) => {
			return namesIn(names).every((name) => voters.includes(name)) && voters.length === +of && majorityOf(+of) === +n;
		}
	),
	claim('exchange', /^Latest exchange: (\w+)\|(.*)$/, (real, [machine, words]) => hasSaid(real, machine, words)),
	claim('exchange', /^(.+)$/, (real, [words], at) => (at.isBubble ? hasSaid(real, at.machine, words) : undefined)),
	claim('exchange', /^Election for term (\d+)/, (real, [term]) =>
		real.events('raft.role').some((one) => one.role === 'candidate' && one.term === +term)
	),
	claim('exchange', /^(\w+) forwarded a request to (\w+)$/, (real, [from, to]) =>
		real.events('net.send').some((one) => one.kind === 'C' && one.from === from && one.to === to)
	),
	claim('exchange', /^(?:Decides alone|The only manager decides)/, (real) => real.voters.length === 1),
	claim('exchange', /^Heartbeats don't cross$/, (real) => real.isSplit),
	claim(
		'timer',
		/^(?:(?:Election timers: \w+\|)?sends heartbeats|Nothing to decide)$/,
		(real) => real.leaders.length > 0
	),
	claim('timer', /^(?:Election timers: \w+\|)?too few hear it$/, (real) =>
		real.leaders.some((name) => !real.reachesMajority(name))
	),
	claim('timer', /^(?:Election timers: \w+\|)?refilled by (\w+)$/, (real, [leader]) => {
		const hears = (name: string): boolean =>
			real.manager(name)!.raft.leaderMachine === leader && real.world.net.canReach(leader, name);
		return real.leaders.includes(leader) && followers(real).some(hears);
	}),
	claim('timer', /^(?:Election timers: \w+\|)?(?:no heartbeat:|asks again in) (\d+) s$/, (real, [left]) => {
		const timers = followers(real).map((name) => real.events('raft.timer').findLast(({ where }) => where === name));
		if (timers.some((timer) => timer && secondsUntil(real, timer.t + timer.timeoutMs) === +left)) return true;
		// After going back, a follower's timer may have been set before we listened.
		return timers.includes(undefined) ? undefined : false;
	})
];
