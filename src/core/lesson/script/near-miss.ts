import { FAULT_VERBS } from '../../world/fault.ts';
import { parseDuration } from '../parse/duration.ts';
import { nearestWord } from '../lesson-error.ts';

const areMachines = (words: string): boolean =>
	words.split(/[\s,|]+/).every((word) => /^([a-z]+-?\d+|leader)$/.test(word));
const isFileName = (words: string): boolean => !/\s/.test(words) && /[./:]\w|\wfile$/.test(words);

/**
 * Recognizes each directive's arguments, so that a comment like "# Waits for the leader" isn't taken for a mistyped
 * directive.
 */
const ARGUMENTS: Readonly<Record<string, (words: string) => boolean>> = {
	wait: (words) => parseDuration(words) !== undefined,
	fault: (words) => FAULT_VERBS.includes(words.split(' ')[0]!),
	until: (words) => /^[!(]*[a-z]\w*(\.\w|[([]| [<>=!])/.test(words),
	reboot: areMachines,
	change: isFileName,
	create: isFileName,
	cluster: (words) => /^\d+m(\d+w)?$/i.test(words),
	machines: areMachines,
	classic: (words) => /^(rc1|1\.2\.5)$/.test(words),
	interrupt: (words) => parseDuration(words) !== undefined,
	keys: (words) => parseDuration(words.split(' ')[0]!) !== undefined,
	since: (words) => /^\d+\.\d+$/.test(words)
};

/**
 * Finds a comment that was probably meant to be a directive: `# clusters 3m2w`, `## Wait: 5s`, `# stop mgr1`.
 * @returns the directive as it should be written, or undefined
 */
export function nearMiss(comment: string): string | undefined {
	const [, written = '', rest = ''] = /^[#\s]*([a-z]{1,20})[\s:=]*(.*)/is.exec(comment.trimEnd()) ?? [];
	const word = written.toLowerCase();
	if (rest === '') {
		if (written === 'heal' || written === 'repair') return `# fault ${word}`;
		return word === 'tty' ? '# tty' : nearestWord(word, ['reboot'], 1) && '# reboot';
	}
	if (FAULT_VERBS.includes(word) && areMachines(rest.replace(/^(on|off|disk) /, ''))) return `# fault ${word} ${rest}`;
	if (/^(sleep|wait)$/.test(word) && /^\d+$/.test(rest)) return `# wait ${rest}s`;
	const name = word === 'sleep' ? 'wait' : nearestWord(word, Object.keys(ARGUMENTS), Math.min(2, word.length / 2));
	return name !== undefined && ARGUMENTS[name]!(rest) ? `# ${name} ${rest}` : undefined;
}
