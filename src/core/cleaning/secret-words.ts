// Says which names and options announce a password. Unlike `core/redaction`, this lists what to hide: a session has to keep
// values such as `GREETING=hello`.

const SECRET_WORD =
	/(?:pass(?:phrase|code)?|pas{1,3}(?:w[a-z]{1,4}|ow?rd)|pwd?|secret|token|key|auth|cred(?:ential)?s?|salt)\d*$|^pin\d*$/;
const ORDINARY_WORD = /^(?:bypass|compass|monkey|hotkey|turkey|oauth\d?)$/;
/** Matches the last word of a name that only says something about a secret, as in `DB_PASSWORD_FILE`. */
const ABOUT =
	/^(?:file|usersfile|path|dir|name|user(?:s|name)?|id|url|uri|host|port|realm|method|type|mode|enabled?|required|ttl|length|size|expiry|timeout|prefix|header|stdin|add|rm|plugin|rule|service|middlewares|entrypoints|tls)$/;
const NO_SECRET =
	/(?:sort|partition|primary|foreign|cache|routing|public)[_.-]?key$|(?:proxy|cgi|grpc)_pass$|with-registry-auth|^-*secret$/;

/** Returns true if the name of a variable, an option or a form's field says that its value is secret. */
export function namesSecret(name: string): boolean {
	const words = name.split(/[^A-Za-z\d]+|(?<=[a-z])(?=[A-Z])/).flatMap((word) => word.toLowerCase() || []);
	return (
		words.some((word) => SECRET_WORD.test(word) && !ORDINARY_WORD.test(word)) &&
		!ABOUT.test(words.at(-1)!) &&
		!(NO_SECRET.test(name.toLowerCase()) && (name.startsWith('-') || !/^secret$/i.test(name)))
	);
}

/** Matches the values that name a file, such as the secret that holds the password. */
export const FILE_PATH =
	/^(?:\/(?:run|etc|certs?|auth|var|srv|opt|root|home|tmp)\/|\.{1,2}\/)[a-z][a-z\d_./-]*$|^[\w./-]+\.(?:key|pem|crt|pub|txt)$/;

/** Each matches a command up to where one of its passwords begins. */
export const BEFORE_PASSWORD: readonly RegExp[] = [
	/\b(?:login|mysql\w*|mariadb[\w-]*|mongo\w*|sshpass|rabbitmqadmin)(?=\s)(?!.*\s-p\s*\d+:).*\s-p[= ]*["']?$/s,
	/\b(?:redis|valkey)-cli(?=\s).*\s(?:-a|auth(?: +\S+)?) +["']?$/is,
	/\b(?:curl|wget|ab)(?=\s).*\s(?:-[A-Za-z]{0,9}u|--user|-A)[= ]?["']?(?:[^\s:]{0,80}:["']?)?$/s,
	/(?<![\w=.-])(?:htpasswd(?=\s).*\s-[A-Za-z]{0,9}b|openssl passwd\s)/s,
	/\b(?:mysqladmin|mariadb-admin)(?=\s).*\spassword ["']?$|--plaintext[= ]["']?$/s,
	/\brabbitmqctl +(?:add_user|change_password|authenticate_user) +\S+ +["']?$/
];

const QUOTED = String.raw`'(?<single>[^'\s][^'\n]*)|"(?<double>(?:[^"\s\\]|\\.)(?:[^"\n\\]|\\.)*)`;

const NAME = String.raw`(?<name>[\w.-]{0,60}(?:pas|pw|secret|token|key|auth|pin|cred|salt)[\w.-]{0,40})`;
/** In a query, a list of options or a connection string, a value ends where the next setting begins. */
const IN_LIST = String.raw`(?<bare>(?!=)(?:(?![&;,][\w ]{1,40}=|;(?![^\s'"]))[^\s'"])+)`;

/**
 * Each matches a password in any text, also in one that we can't parse. The password is one of the groups `single`, `double`
 * and `bare`. If there's a group `name`, that has to name a secret.
 */
export const PASSWORDS: readonly RegExp[] = [
	// A setting inside quotes, a setting with `=`, and one with `:` in YAML or JSON.
	String.raw`(?<!\S)'${NAME}=(?<single>[^'\n]+)`,
	String.raw`(?<![^\s[,])"${NAME}=(?<double>(?:[^"\n\\]|\\.)+)`,
	String.raw`(?<![\w.-])${NAME}(?:=| = )(?:${QUOTED}|${IN_LIST})`,
	String.raw`(?:^[ \t#-]{0,80}|(?<=[{,]) ?)"?${NAME}"?(?:: +|(?<="):)(?:${QUOTED}|(?<bare>[^\s'"[{|>#]\S*))`,
	// PHP.
	String.raw`['"]${NAME}['"](?:, *| *=> *)(?:${QUOTED})(?=['"] *[),;\]])(?<=\( ?['"].{0,300}|=>.{0,200})`,
	// The files of HAProxy and Redis, and what people type into the client of Redis.
	String.raw`\b(?:stats auth [^\s:]{1,80}:|insecure-password +)(?<bare>\S+)`,
	String.raw`\b(?:requirepass|masterauth) +(?:${QUOTED}|(?<bare>[^\s'"]+))`,
	String.raw`^ *auth +(?:\S+ +)?(?:${QUOTED}|(?<bare>[^\s'"]+))`,
	String.raw`\bacl +setuser [^>\n]{1,200}>(?<bare>[^\s'"]+)`,
	// SQL.
	String.raw`(?<![\w$-])(?:identified(?:\s+with \w+)?\s+by\s+|password(?: for \S+ ?= ?|[ (]))(?:${QUOTED})`,
	// Addresses and headers.
	String.raw`:\/\/[^\s:/@]{0,80}:(?<bare>[^\s/]+)@`,
	String.raw`\bhttps?:\/\/(?<bare>[^\s:/@]+)@`,
	String.raw`\w:(?<bare>[^\s:]{1,200})@tcp\(`,
	String.raw`\bauthorization: *(?:bearer|basic|token) +(?<bare>[\w.+/=~-]+)`,
	String.raw`\b(?<name>x-[\w-]{1,40}): *(?<bare>[^\s'"]+)`,
	String.raw`"auth": *"(?<bare>[^"]+)`,
	String.raw` -pass(?:in|out)? +['"]?pass:(?<bare>[^\s'"]+)`,
	// Keys and tokens that can be recognised by their form.
	String.raw`PRIVATE KEY-----\s+(?<bare>[\w+/=][\w+/=\s]*)`,
	String.raw`\b(?<bare>SWM(?:TKN|KEY)-\d-[\w+/=-]{20,}|(?:gh[pousr]_|github_pat_|glpat-|dckr_pat_)[\w-]{16,})`
].map((source) => new RegExp(source, 'dgim'));

/** Matches a variable that's printed into a program that takes a password, and captures its name. */
export const PIPED_VARIABLE =
	/\b(?:echo|printf) [^|$\n]{0,20}\$\{?(\w{1,80})\}?["']? ?\|[^|\n]{0,200}(?:--password-stdin|passwd|secret create)/g;

/** Matches a substitution of sed, and captures what it looks for and what it puts there. */
export const SUBSTITUTION = /(?<=\bsed .{0,300})\bs([/|#])(.*?)(?<!\\)\1(.*?)(?<!\\)\1/dg;
