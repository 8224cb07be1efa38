// Compares each text on the page with the claim that it makes, and keeps the counts.
import type { LessonPlay } from '../../../src/cli/lessons/play.ts';
import type { Beat } from '../../../src/core/view/slow-motion.ts';
import type { Claim, Verdict } from './claim.ts';
import { MACHINE_CLAIMS } from './machine-claims.ts';
import { atRandomMoments } from './moments.ts';
import { NO_CLAIMS } from './no-claims.ts';
import { watchPage } from './page.ts';
import { PAST_CLAIMS } from './past-claims.ts';
import { RAFT_CLAIMS } from './raft-claims.ts';
import { statementsIn, type Statement } from './read.ts';
import { Reality } from './reality.ts';
import { REQUEST_CLAIMS } from './request-claims.ts';
import { ROLLOUT_CLAIMS } from './rollout-claims.ts';
import { TASK_CLAIMS } from './task-claims.ts';
import { TRAFFIC_CLAIMS } from './traffic-claims.ts';
import { VOLUME_CLAIMS } from './volume-claims.ts';

const CLAIMS = [
	RAFT_CLAIMS,
	MACHINE_CLAIMS,
	REQUEST_CLAIMS,
	PAST_CLAIMS,
	TASK_CLAIMS,
	VOLUME_CLAIMS,
	ROLLOUT_CLAIMS,
	TRAFFIC_CLAIMS
].flat();

type Counts = Map<string, number>;
const add = (counts: Counts, key: string): unknown => counts.set(key, (counts.get(key) ?? 0) + 1);
const sum = (counts: Counts): number => [...counts.values()].reduce((a, b) => a + b, 0);
const ranked = (counts: Counts): string[] => [...counts].sort((a, b) => b[1] - a[1]).map(([key, n]) => `${n} ${key}`);

/** Returns the first claim that a text makes and that the simulation can judge. */
function judge(real: Reality, statement: Statement): { kind: string; verdict: NonNullable<Verdict> } | undefined {
	for (const one of CLAIMS) {
		const parts = one.words.exec(statement.text)?.slice(1);
		const verdict =
			parts && one.holds(real, parts.map((part) => part ?? '') as Parameters<Claim['holds']>[1], statement);
		if (verdict !== undefined) return { kind: one.kind, verdict };
	}
	return undefined;
}

/** Returns true for the bare name of a machine, service or task, with or without its stack. */
function isName({ machines, store }: Reality, text: string): boolean {
	const names = [...machines, ...(store?.all('service').map(({ spec }) => spec.annotations.name) ?? [])];
	const [base] = text.split('.');
	return !text.includes(' ') && names.some((name) => name === base || name.endsWith(`_${base}`));
}

export class Audit {
	/** The claims that have been checked, by kind and by place. */
	readonly checked: Counts = new Map();
	readonly places: Counts = new Map();
	private readonly unrecognised: Counts = new Map();
	private readonly tally = { moments: 0, inCommands: 0, neutral: 0, undecided: 0 };
	private readonly findings: { kind: string; place: string; verdict: NonNullable<Verdict>; report: string }[] = [];

	/**
	 * @param rate the average number of looks after a command
	 * @returns a function that takes another look right now
	 */
	watch(play: LessonPlay, seed: string, rate: number): (isAsked: boolean, beat?: Beat) => void {
		const real = new Reality(play.world);
		const show = watchPage(play);
		const look = (isAsked: boolean, beat?: Beat): void => {
			this.tally.moments++;
			if (real.events('command').length > real.events('command.end').length) this.tally.inCommands++;
			for (const { where, form, html } of show(isAsked, beat)) {
				const place = where === 'line' ? where : form === 'full' ? 'picture' : 'text version';
				for (const statement of statementsIn(html)) {
					const { text } = statement;
					const found = judge(real, statement);
					const report = `“${text}” in ${where} (${form}), step ${play.runner.step.id}, at ${real.now} ms`;
					if (found) this.findings.push({ ...found, place, report });
					else if (isName(real, text) || NO_CLAIMS.some((words) => words.test(text))) this.tally.neutral++;
					else add(this.unrecognised, text.replace(/\d+/g, '0').replace(/\|.*/, '|…').slice(0, 70));
				}
			}
		};
		atRandomMoments(play.world, seed, rate, look);
		return look;
	}

	/** Returns the false claims since the last call, with their kinds. Call it once the simulations have ended. */
	falseClaims(): string[] {
		return this.findings.splice(0).flatMap(({ kind, place, verdict, report }) => {
			const holds = typeof verdict === 'function' ? verdict() : verdict;
			if (holds === undefined) this.tally.undecided++;
			else {
				add(this.checked, kind);
				add(this.places, place);
			}
			return holds === false ? [`${kind}: ${report}`] : [];
		});
	}

	get unrecognisedShare(): number {
		return sum(this.unrecognised) / (sum(this.unrecognised) + sum(this.checked) + this.tally.neutral);
	}

	summary(): string {
		const { moments, inCommands, neutral, undecided } = this.tally;
		return [
			`${moments} moments, ${inCommands} of them during a command. ${sum(this.checked)} claims checked: ${ranked(this.checked).join(', ')}.`,
			`By place: ${ranked(this.places).join(', ')}. ${undecided} were left undecided because the play ended, and ${neutral} texts claim nothing.`,
			`${sum(this.unrecognised)} texts (${(100 * this.unrecognisedShare).toFixed(1)}%) weren't recognised, most often:`,
			...ranked(this.unrecognised).slice(0, Number(process.env['UNRECOGNISED'] ?? 10))
		].join('\n');
	}
}
