import { COMMANDS, GROUPS, type CommandSyntax, type FlagSyntax } from './docker-syntax.ts';
import type { Redactor } from './redactor.ts';

/** Flags whose values are NAME=value pairs. Any -add or -rm suffix is stripped before matching. */
const PAIR_FLAG = /^(?:env|label|container-label|log-opt|opt|sysctl|build-arg|filter)$/;
const NAME_FLAG =
	/^(?:name|image|network|secret|config|driver|log-driver|mode|endpoint-mode|availability|role|placement-pref|restart-condition|(?:update|rollback)-(?:order|failure-action)|subnet|(?:advertise|listen)-addr)$/;
/** Fields that are safe to show in a flag's long syntax, as in `--secret source=db,target=/etc/db`. */
const NAME_FIELD = /^(?:name|alias|source|src|target|uid|gid|mode|published|protocol|spread)$/;
const PORTS = /^(?:[\d.]{7,15}:)?\d{1,5}(?:[:-]\d{1,5}){0,3}(?:\/(?:tcp|udp|sctp))?$/;
const NUMBER = /^[\d.]+(?:(?:[kmg]i?b?|[mun]?s|h)[\d.]+)*(?:[kmg]i?b?|[mun]?s|h)?$/i;
/** Matches an object name or an image reference. */
const NAME = /^\w[\w./-]*(?::[\w.-]+)?(?:@sha256:[\da-f]+)?$/;
/** Matches commands whose first argument names a new object or an image. */
const NAMING = /(?:^| )(?:create|run|pull|deploy)$/;

/**
 * Redacts the arguments of `docker`, using its flag definitions to tell names and numbers from free text.
 * @param inContainer redacts the command that follows an image or container name
 * @returns an array of the same length as `words`
 */
export function redactDockerArguments(
	words: readonly string[],
	redactor: Redactor,
	inContainer: (command: readonly string[]) => string[]
): string[] {
	const length = GROUPS.has(words[0] ?? '') ? 2 : 1;
	const command = COMMANDS.get(words.slice(0, length).join(' '));
	const shown = words.slice(0, command ? length : length - 1);
	let isFirst = true;
	while (shown.length < words.length) {
		const [word = '', next] = words.slice(shown.length, shown.length + 2);
		if (word === '--help' || word === '-') shown.push(word);
		else if (!command) break;
		else if (word.startsWith('-')) {
			const flag = redactFlag(command, word, next, redactor);
			// Mask everything after an unknown flag, because we can no longer tell values from names.
			if (!flag) break;
			shown.push(...flag);
		} else {
			const isNew = isFirst && NAMING.test(command.path) && NAME.test(word) && !word.includes('//');
			const isKnown = redactor.isAddress(word.replace(/=\d{1,5}$/, '')) || /^(?:worker|manager|self)$/.test(word);
			shown.push(isNew || (isKnown && command.path !== 'login') ? word : redactor.value('', word));
			if (!command.interspersed) shown.push(...inContainer(words.slice(shown.length)));
			isFirst = false;
		}
	}
	return words.map((_, i) => shown[i] ?? redactor.mask);
}

/** Redacts one flag. Returns the words that it consumed (one or two), or undefined if the flag is unknown. */
function redactFlag(
	{ flags }: CommandSyntax,
	word: string,
	next: string | undefined,
	redactor: Redactor
): string[] | undefined {
	const [, given = '', value] = /^([^=]*)(?:=(.*))?$/s.exec(word)!;
	const named = given.startsWith('--')
		? [flags.find(({ name }) => name === given.slice(2))]
		: [...given.slice(1)].map((letter) => flags.find(({ short }) => short === letter));
	const flag = named.pop();
	if (!flag || named.some((one) => one?.type !== 'bool')) return undefined;
	if (value !== undefined) return [`${given}=${redactValue(flag, value, redactor)}`];
	return flag.type === 'bool' || next === undefined ? [word] : [word, redactValue(flag, next, redactor)];
}

function redactValue({ name, type }: FlagSyntax, value: string, redactor: Redactor): string {
	const plain = name.replace(/-(?:add|rm)$/, '');
	const isNumber = type === 'number' && value.length < 12 && NUMBER.test(value);
	if (redactor.keeps(name) || isNumber || plain === 'constraint') return redactor.maskSwarmKeys(value);
	if (plain === 'publish') return redactFields(value, PORTS, redactor);
	if (NAME_FLAG.test(plain)) return redactFields(value, NAME, redactor);
	return PAIR_FLAG.test(plain) ? redactor.pair(value) : redactor.value(name, value);
}

/**
 * Redacts a flag's value field by field, because the long syntax can contain secrets: `--network
 * name=back,driver-opt=key=s3cret`.
 * @param short matches the flag's short syntax
 */
function redactFields(value: string, short: RegExp, redactor: Redactor): string {
	if (!value.includes('=')) return short.test(value) ? redactor.maskSwarmKeys(value) : redactor.mask;
	const fields = value.split(',').map((field) => {
		const [name = '', ...rest] = field.split('=');
		if (rest.length === 0) return redactor.mask;
		return NAME_FIELD.test(name) && /^[\w./-]*$/.test(rest.join('='))
			? redactor.maskSwarmKeys(field)
			: redactor.pair(field);
	});
	return fields.join(',');
}
