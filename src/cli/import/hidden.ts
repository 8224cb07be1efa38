/** What takes the place of a password. It's the same everywhere, so that a program and its database still agree. */
const HIDDEN = 'hidden';
const NAME = String.raw`[\w.-]*(?:passw(?:or)?d|pwd|secret|token|credential|api[_-]?key|access[_-]?key|private[_-]?key|basicauth\.users)[\w.-]*`;
/** NAME=value, name: value, "name": "value" and --name value */
const SETTING = new RegExp(
	String.raw`(?<![\w.-])(${NAME}["']?\s*[=:]\s*|--${NAME}\s+)("[^"\n]*"|'[^'\n]*'|[^\s,;]+)`,
	'gi'
);
const IS_SECRET = new RegExp(`^${NAME}$`, 'i');
/** The password in scheme://user:password@host. */
const IN_ADDRESS = /(\b[a-z][\w+.-]*:\/\/[^\s:/@]*:)[^\s/@]+(?=@)/gi;
const KEYS = /-----BEGIN ([A-Z ]*PRIVATE KEY)-----[^]*?-----END \1-----/g;
const SWARM_KEYS = /SWM(?:TKN|KEY)-[\w+/-]+/g;

/**
 * A text without the passwords, tokens and private keys that it shows. Names that only say where a password is, such as
 * POSTGRES_PASSWORD_FILE=/run/secrets/db, stay.
 */
export function hidden(text: string): string {
	return text
		.replace(KEYS, HIDDEN)
		.replace(SWARM_KEYS, HIDDEN)
		.replace(IN_ADDRESS, `$1${HIDDEN}`)
		.replace(SETTING, (whole, name: string, value: string) => {
			const quote = /^["']/.exec(value)?.[0] ?? '';
			return isPlace(name, value) ? whole : `${name}${quote}${HIDDEN}${quote}`;
		});
}

/** The same for NAME=value, where the value may have blanks. */
export function hiddenPair(pair: string): string {
	const at = pair.indexOf('=');
	const [name, value] = at < 0 ? [pair, ''] : [pair.slice(0, at), pair.slice(at + 1)];
	if (value === '' || !IS_SECRET.test(name) || isPlace(name, value)) return hidden(pair);
	return `${name}=${HIDDEN}`;
}

/** Whether a setting only says where to find a password. */
function isPlace(name: string, value: string): boolean {
	return /_file\b/i.test(name) || /^["']?(?:\/|\$|\{\{)/.test(value);
}

/** The same for a program's arguments: --token VALUE is two of them. */
export function hiddenWords(words: readonly string[]): string[] {
	return words.map((word, i) => {
		const option = words[i - 1] ?? '';
		const isValue = option.startsWith('-') && !word.startsWith('-') && IS_SECRET.test(option);
		return isValue && !isPlace(option, word) ? HIDDEN : hidden(word);
	});
}
