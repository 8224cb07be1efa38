// Recognizes passwords in commands and files by their context.

// Files can be minified, with megabytes in one line. So whatever a pattern skips over has a maximum length.
const VALUE = String.raw`(?<value>(?<=')[^'\n]{1,1000}(?=')|(?<=")[^"\n]{1,1000}(?=")|[^\s"'\\|;&<>(),{}[\]]{1,1000})`;
const SAME_COMMAND = String.raw`[^\n|;]{0,200}`;
const SAME_LINE = String.raw`[^\n]{0,200}`;
const OPTIONS = String.raw`(?: +-\w+(?: \d+)?){1,9}`;
const SECRET_NAME = String.raw`(?:[\w.-]{0,80}(?:password|passwd|secret|token|apikey)|(?:[\w.-]{0,80}_)?(?:pass|pwd?)|\w{1,80}_key|rediscli_auth)`;
/** Patterns that recognize a password by the text before and after it. */
export const CONTEXTS = [
	[String.raw`(?<![\w./-])(?!--secret)${SECRET_NAME}["']?(?:=|: +| = )`, ''],
	[String.raw`\w://[\w.-]*:`, '(?=@)'],
	[String.raw`(?:requirepass|masterauth|--password)["',]* +`, ''],
	[String.raw`(?:identified by|(?:user|role) ${SAME_LINE}password) +(?=')`, ''],
	[String.raw`(?:login\b${SAME_COMMAND} -p|redis-cli\b${SAME_COMMAND} -a) *`, ''],
	[String.raw`(?:mysql|mariadb)[\w-]{0,20} (?:${SAME_COMMAND} )?-p`, ''],
	[String.raw`curl\b${SAME_COMMAND} (?:-\w*u|--user) *["']?[\w.-]+:`, ''],
	[
		String.raw`htpasswd(?=${SAME_COMMAND} -\w*b)(?=${SAME_COMMAND} -\w*n)(?: +[\w/.:]+(?= +-))?${OPTIONS} +[^\s-]\S* +`,
		''
	],
	[String.raw`htpasswd(?!${SAME_COMMAND} -\w*n)${OPTIONS} +[^\s-]\S* +[^\s<]+ +`, ''],
	[String.raw`openssl passwd(?: +-\w+)* +`, ''],
	[
		String.raw`(?:echo(?: -\w+)?|printf(?: +["']?%s(?:\\n)?["']?)?) +`,
		String.raw`(?=(?:\\n)?["']? *(?:\|${SAME_LINE}(?:secret create|htpasswd|login|passwd)|> *\S{0,200}(?:pass|secret|token)))`
	],
	[String.raw`(?:secret create|htpasswd|login)${SAME_LINE}<<< *`, ''],
	[String.raw`secret create${SAME_LINE}<<-? *["']?\w+["']?\n`, String.raw`(?=\n\w+$)`],
	[String.raw`\$\{${SECRET_NAME}:?-`, '']
].map(([before, after]) => {
	// Without a text after it, a value is never given up and tried again, so it can have any length.
	const value = after === '' ? VALUE.replaceAll('{1,1000}', '+') : VALUE;
	return new RegExp(`(?<before>${before!}["']?)${value}${after!}`, 'gi');
});
/** Matches the text before the value of a setting whose name ends in `_KEY`, and captures the word before that. */
const KEY_NAME = /^\W{0,2}(?:\w*_)?([a-z\d]+)_key\W+$/i;
const SECRET_KEYS =
	/^(?:access|admin|api|app|auth|crypt|encrypt|encryption|hmac|jwt|license|master|private|secret|session|shared|sign|signing)$/i;
const OTHER_KEYS =
	/^(?:cache|dedup|foreign|group|hot|id|index|label|lookup|map|meta|order|partition|primary|public|range|routing|row|search|shard|sort|sorting|tag|unique)$/i;

/** Returns true for a setting such as `SORT_KEY: date` or `JOIN_KEY: user_id`, which names something and hides nothing. */
function isOtherKey(before: string, value: string): boolean {
	const kind = KEY_NAME.exec(before)?.[1];
	if (kind === undefined || SECRET_KEYS.test(kind)) return false;
	return OTHER_KEYS.test(kind) || /^[a-z]+(?:(?:_[a-z]|[A-Z][a-z])[a-z]+){1,3}$/.test(value);
}

export const HASH = /\$\$?(?:2[aby]|apr1|[156])\$[\w$./]{20,}|\{SHA\}[\w+/=]{20,}/g;
/** Matches values that aren't passwords: variables, paths, options, templates and placeholders. */
export const NO_PASSWORD =
	/^(?:[$/~`%#-]|\.+\/|\{\{|SWM(?:TKN|KEY)|(?:true|false|yes|no|on|off|null|none|[01])$)|\$[({]|__[A-Z]\w{1,60}__/;

export const withoutLineEnd = (value: string): string => value.replace(/\\n$/, '');

/** Returns the passwords in a command or a file, without its password hashes. */
export function passwordsIn(text: string): string[] {
	const unhashed = text.replace(HASH, '__HASH__');
	return CONTEXTS.flatMap((context) => [...unhashed.matchAll(context)])
		.map(({ groups }) => ({ before: groups!['before']!, value: groups!['value']! }))
		.filter(({ before, value }) => !NO_PASSWORD.test(value) && !isOtherKey(before, value))
		.map(({ value }) => withoutLineEnd(value));
}
