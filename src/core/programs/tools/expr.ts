import { nest } from '../../sim/limits/limits.ts';
import { regexIfValid } from '../../formats/regex/regex.ts';
import { posixRegex } from '../common/posix-regex.ts';
import { Failure, plainProgram } from '../common/options.ts';

/** The binary operators, from lowest to highest precedence. */
const LEVELS = [['|'], ['&'], ['<', '<=', '=', '==', '!=', '>=', '>'], ['+', '-'], ['*', '/', '%'], [':']];

export const expr = plainProgram('expr', function* (sys) {
	const words = sys.argv.slice(1);
	if (words.length === 0) throw new Failure("missing operand\nTry 'expr --help' for more information.", 2);
	let at = 0;
	const operand = (): string => {
		const word = words[at++];
		if (word === undefined) throw new Failure(`syntax error: missing argument after ‘${words.at(-1)}’`, 2);
		if (word === 'length') return String([...nest(operand)].length);
		if (word === 'match') return apply(nest(operand), ':', nest(operand));
		if (word === 'substr' || word === 'index') throw new Failure(`swarmlab does not simulate ${word}`, 2);
		if (word !== '(') return word;
		const value = nest(() => level(0));
		if (words[at++] !== ')') throw new Failure(`syntax error: expecting ')' after ‘${words[at - 2]}’`, 2);
		return value;
	};
	const level = (depth: number): string => {
		const operators = LEVELS[depth];
		if (!operators) return operand();
		let value = level(depth + 1);
		while (operators.includes(words[at] ?? '')) value = apply(value, words[at++]!, level(depth + 1));
		return value;
	};
	const result = level(0);
	if (at < words.length) throw new Failure(`syntax error: unexpected argument ‘${words[at]}’`, 2);
	yield* sys.stdout.write(`${result}\n`);
	return isNull(result) ? 1 : 0;
});

function isNull(value: string): boolean {
	return /^(-?0+)?$/.test(value);
}

function apply(left: string, operator: string, right: string): string {
	if (operator === '|') return isNull(left) ? (isNull(right) ? '0' : right) : left;
	if (operator === '&') return isNull(left) || isNull(right) ? '0' : left;
	if (operator === ':') {
		const regex = regexIfValid(`^(?:${posixRegex(right, false)})`, 's');
		if (!regex) throw new Failure('Invalid regular expression', 2);
		const found = regex.exec(left);
		return right.includes('\\(') ? (found?.[1] ?? '') : String(found?.[0].length ?? 0);
	}
	const areNumbers = [left, right].every((value) => /^-?\d{1,1000}$/.test(value));
	if (LEVELS[2]!.includes(operator)) {
		const [a, b] = areNumbers ? [BigInt(left), BigInt(right)] : [left, right];
		const relation = a < b ? '<' : a > b ? '>' : '=';
		return (operator === '!=' ? relation !== '=' : operator.includes(relation)) ? '1' : '0';
	}
	if (!areNumbers) throw new Failure('non-integer argument', 2);
	const [a, b] = [BigInt(left), BigInt(right)];
	if (operator === '+') return String(a + b);
	if (operator === '-') return String(a - b);
	if (operator === '*') return String(a * b);
	if (b === 0n) throw new Failure('division by zero', 2);
	return String(operator === '/' ? a / b : a % b);
}
