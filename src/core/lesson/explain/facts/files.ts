// Facts about the files that goals read.
import type { GoalAttempt } from '../attempt.ts';
import type { Want } from '../false-parts.ts';
import type { GoalFact } from '../goal-fact.ts';
import { isChanged, mayTellResult, needing, textFor, valueAt } from './wants.ts';

/** Explains a false test of a field of `files[NAME]`. */
export function fileFact(
	attempt: GoalAttempt,
	[file = '', field, ...keys]: string[],
	want?: Want
): GoalFact | undefined {
	const facts = attempt.now.files[file];
	if (!facts) return { kind: 'absent', object: 'file', name: file };
	if (!facts.valid && field !== 'text' && field !== 'since') return { kind: 'file', file, is: 'invalid' };
	if (field === 'deployed') return facts.deployed ? undefined : { kind: 'file', file, is: 'undeployed' };
	const fact = field === 'data' ? keyFact(attempt, file, keys, want) : textFact(attempt, file, want);
	if (fact || isChanged(attempt, ['files', file, 'text'])) return fact;
	return mayTellResult(attempt) ? { kind: 'file', file, is: 'unchanged' } : undefined;
}

function textFact({ secrecy }: GoalAttempt, file: string, want: Want | undefined): GoalFact | undefined {
	if (secrecy !== 'shown' || (want?.op !== 'has' && want?.op !== 'lacks')) return undefined;
	return { kind: 'text', file, text: String(want.value).trim(), isThere: want.op === 'lacks' };
}

function keyFact(attempt: GoalAttempt, file: string, keys: string[], want: Want | undefined): GoalFact | undefined {
	const mayTell = attempt.secrecy === 'shown';
	const owner = valueAt(attempt.now.files[file], ['data', ...keys]);
	const isOfKey = (want?.op === 'has' || want?.op === 'lacks') && !Array.isArray(owner) && typeof owner !== 'string';
	const path = isOfKey ? [...keys, String(want.value)] : keys;
	const value = valueAt(attempt.now.files[file], ['data', ...path]);
	if (path.length === 0 || !(mayTell || isChanged(attempt, ['files', file, 'data', ...path]))) return undefined;
	const isOfService = path[0] === 'services' && path.length > 2;
	const place = { file, ...(isOfService && { service: path[1]! }), key: path.slice(isOfService ? 2 : 0).join('.') };
	if (value === undefined) return { kind: 'key', ...place, ...needing(mayTell, textFor(want)) };
	if (isOfKey) return { kind: 'key', ...place, has: '' };
	if (typeof value === 'object' || value === '') return undefined;
	return { kind: 'key', ...place, has: String(value), ...needing(mayTell, textFor(want)) };
}
