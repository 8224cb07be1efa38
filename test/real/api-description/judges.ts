import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { descriptionFile, readDescription } from './description.ts';
import { Judge, type Answer, type Judgement } from './judge.ts';

/**
 * Picks the version of Docker's API description to validate against, if any. We only have 1.40 and 1.50. API 1.41 is
 * validated against 1.50, which still has most of what 1.41 added.
 */
export function describedVersion(version: string): '1.40' | '1.50' | undefined {
	if (version === '1.40') return '1.40';
	return version === '1.41' || version === '1.50' ? '1.50' : undefined;
}

export const EXCEPTIONS_FILE = resolve(import.meta.dirname, 'exceptions.txt');

/** A line of exceptions.txt: something that real engines do differently from Docker's API description. */
export interface Exception {
	/** The API versions that the exception applies to. */
	readonly versions: readonly string[];
	readonly rule: string;
	/** Evidence for the exception: the file and number of a recorded command, or a source file. */
	readonly recording: string;
}

export function readExceptions(): Exception[] {
	return readFileSync(EXCEPTIONS_FILE, 'utf8')
		.split('\n')
		.filter((line) => line !== '' && !line.startsWith('#'))
		.map((line) => {
			const [versions = '', rule = '', recording = ''] = line.split('\t');
			return { versions: versions.split(' '), rule, recording };
		});
}

/** Validates the responses of one API version, allowing the deviations in exceptions.txt. */
export interface VersionJudge {
	judge(answer: Answer): Judgement;
}

const described = new Map<string, Judge>();
const judges = new Map<string, VersionJudge>();

/** Returns a validator that ignores exceptions.txt. */
export function strictJudge(description: '1.40' | '1.50'): Judge {
	let judge = described.get(description);
	if (!judge) {
		judge = new Judge(readDescription(descriptionFile(description)));
		described.set(description, judge);
	}
	return judge;
}

/** Returns a cached validator that allows the deviations in exceptions.txt. `describedVersion` must support `version`. */
export function judgeOf(version: string): VersionJudge {
	let judge = judges.get(version);
	if (!judge) {
		const strict = strictJudge(describedVersion(version)!);
		const allowed = new Set(
			readExceptions().flatMap(({ versions, rule }) => (versions.includes(version) ? [rule] : []))
		);
		judge = {
			judge(answer) {
				const judgement = strict.judge(answer);
				return { ...judgement, violations: judgement.violations.filter(({ rule }) => !allowed.has(rule)) };
			}
		};
		judges.set(version, judge);
	}
	return judge;
}
