// Lists the ways to call a program that change nothing. An option or a verb that isn't listed counts as a change.
import { getopt, type Options } from '../../formats/getopt.ts';
import { dockerCommand, dockerWords } from '../snapshot/programs.ts';

const set = (names: string): ReadonlySet<string> => new Set(names.trim().split(/\s+/));

/** Programs that use nothing of the machine that they run on. */
export const PURE = set(': echo false printf seq sleep true');
/** Programs that use nothing of the machine if they read from a pipe. */
export const FILTERS = set('awk base64 cat column cut grep head jq less more sed sort tail tr uniq wc');
/** Programs that have no option that changes anything. */
const READERS = set(`
	base64 cat cmp column cut df diff dig du findmnt free getent grep head id jq ls lsblk lsmod lsof md5sum more netstat nproc
	nslookup pgrep pidof ping ps pwd sha256sum stat tail top tr uname uptime wc whoami`);

type Test = (args: readonly string[]) => boolean;

/**
 * Returns a test that accepts the given options, and no others.
 * @param short the letters, as for getopt
 * @param long the names. Those that take a value end in `=`, and `name:x` is the long form of `-x`.
 * @param also a further condition
 */
function only(short: string, long = '', also: (options: Options) => boolean = () => true): Test {
	const names = long.split(/\s+/).filter(Boolean);
	const letters = names.map((name) => name.split(/[:=]/)).map(([name, letter]) => [name!, letter ?? '.'] as const);
	const table = {
		short,
		long: Object.fromEntries(letters.map(([name, letter]) => [name, letter || '='])),
		valued: '='
	};
	return (args) => {
		const options = getopt(args, table);
		// Some switches have an optional value, as in `--human-readable=si`.
		return options.errors.every(({ kind }) => kind === 'takes no value') && also(options);
	};
}

/** Returns a condition that the operands, joined by spaces, match a pattern. */
const verbs =
	(pattern: RegExp) =>
	({ operands }: Options): boolean =>
		pattern.test(operands.join(' '));

const NO_OPERANDS = verbs(/^$/);
const isNoFile = (path: string): boolean => ['-', '/dev/null', '/dev/stdout', '/dev/stderr'].includes(path);

const IPTABLES = only(
	'46CLSnvxwt:d:i:j:m:o:p:s:',
	`check:C list:L list-rules:S numeric verbose exact line-numbers wait table= dport= sport= ctstate= ctorigdstport=`,
	(options) => options.last('CLS') !== undefined
);

const TAR = only('ajJtvzf:', 'gzip verbose wildcards file= list:t', (options) => options.has('t'));

/** Matches the parts of a sed script that neither write nor run anything: a substitution, an address, or a simple command. */
const SED_PART = /s([/|#,:@])(?:(?:\\.|(?!\1)[^\\])*\1){2}[gpIi\d]*|\/(?:\\.|[^\\/])*\/|[\d\s$,~+!;{}pdqQnN=]/gy;

const PROGRAMS: Readonly<Record<string, Test>> = {
	apt: only('aq', 'installed upgradable all-versions', verbs(/^(?:list|show|search|policy)\b/)),
	'apt-cache': only('aq', '', verbs(/^(?:madison|policy|search|show)\b/)),
	'apt-mark': only('', '', verbs(/^show/)),
	awk: only('F:v:', '', ({ operands: [script = ''] }) => !/system|getline|@|print[^}]*[>|]/.test(script)),
	curl: only(
		'0146#fgGiIjkLnNqsSvVA:b:D:e:H:m:o:r:u:w:x:X:',
		`compressed fail fail-with-body globoff head help http1.0 http1.1 http2 include insecure ipv4 ipv6 location no-buffer
		no-keepalive no-progress-meter progress-bar retry-all-errors retry-connrefused show-error silent verbose version cacert=
		cert= connect-timeout= connect-to= cookie= header= interface= key= limit-rate= max-redirs= max-time= noproxy= proxy=
		range= referer= resolve= retry= retry-delay= unix-socket= url= user= user-agent= dump-header:D output:o request:X
		write-out:w`,
		(options) =>
			[...options.values('o'), ...options.values('D')].every(isNoFile) &&
			options.values('X').every((method) => method === 'GET' || method === 'HEAD') &&
			!options.values('w').some((format) => format.includes('%output{'))
	),
	date: only('uRI?d:r:', 'utc iso-8601 rfc-email rfc-3339= date=', verbs(/^(?:\+|$)/)),
	dmesg: only('dehHkLPrtTuwWxf:l:', 'color ctime decode follow human kernel nopager notime level= since= until='),
	dpkg: only('lLsS', 'list listfiles search status get-selections print-architecture', ({ given }) => given.length > 0),
	exportfs: only('sv', '', NO_OPERANDS),
	find: (args) => !args.some((word) => /^-(?:delete$|exec|ok|fprint|fls$)/.test(word)),
	hostname: only('AdfiIs', 'all-ip-addresses domain fqdn ip-address short', NO_OPERANDS),
	hostnamectl: only('', 'static', verbs(/^(?:status|hostname)?$/)),
	ip: (args) =>
		/^(?:--?(?:[046dsjopcrhN]|br|brief|colou?r|details|json|oneline|pretty|stats) )*[a-z]+(?: (?:sh|sho|show|list|ls|lst|get)(?: .*)?)?$/.test(
			// `s` means `set` for links, and `show` for addresses, routes and neighbours.
			args.join(' ').replace(/(?<=(?:^| )(?:a|addr|address|r|route|n|neigh) )s(?= |$)/, 'show')
		),
	iptables: IPTABLES,
	'iptables-save': only('ct:', 'counters table='),
	ip6tables: IPTABLES,
	'ip6tables-save': only('ct:', 'counters table='),
	journalctl: only(
		'aefklmqrxb?n?g:o:p:t:u:S:U:',
		`all boot catalog disk-usage dmesg follow full lines list-boots no-hostname no-pager pager-end quiet reverse utc grep=
		identifier= output= priority= since= unit= until=`
	),
	less: only('FNRSXinr'),
	mount: only('lt:', '', NO_OPERANDS),
	// Without -z, nc sends whatever it reads.
	nc: only('46nuvzw:', '', (options) => options.has('z')),
	openssl: (args) => args.length === 5 && args.slice(0, 4).join(' ') === 'x509 -noout -dates -in',
	sed: only('Enrsuze:', 'null-data quiet regexp-extended silent expression:e', (options) =>
		(options.has('e') ? options.values('e') : options.operands.slice(0, 1)).every(
			(script) => script.replace(SED_PART, '') === ''
		)
	),
	sort: only(
		'bcCdfghiMnrRsuVzk:t:',
		'human-numeric-sort numeric-sort reverse unique version-sort field-separator= key:k',
		(options) => options.values('k').every((key) => /^[\d.,bdfghiMnrRV]+$/.test(key))
	),
	ss: only('046aeHilmnopstuwxO', 'all info listening no-header numeric processes summary tcp udp'),
	swarm: (args) => args[0] === 'list',
	systemctl: only(
		'alqn:o:p:t:',
		'all failed full no-legend no-pager plain quiet value version lines= output= property= state= type=',
		verbs(/^(?:$|(?:status|cat|show|get-default|is-[\w-]+|list-[\w-]+)(?: |$))/)
	),
	tar: (args) => TAR(args.map((word, i) => (i === 0 && !word.startsWith('-') ? `-${word}` : word))),
	tcpdump: only('AeflnNpqStvxXc:i:r:s:'),
	timedatectl: only('p:', 'no-pager value property=', verbs(/^(?:status|show|timesync-status|list-timezones)?$/)),
	ufw: only('', 'version', verbs(/^(?:$|status|show|version|app (?:list|info))/)),
	// A second operand is the file that uniq writes.
	uniq: only('cdDiuzf:s:w:', 'count ignore-case repeated unique', ({ operands }) => operands.length < 2),
	wget: only(
		'46qSvO:t:T:U:',
		'no-check-certificate no-verbose quiet server-response header= timeout= tries= output-document:O spider:s',
		(options) => (options.has('O') ? options.values('O').every(isNoFile) : options.has('s'))
	)
};

const DOCKER_READERS =
	/^docker (?:diff|history|images|info|port|search|stats|top|version|stack config|stack services|context show|system df|(?:\w+ )?(?:events|inspect|logs|ls|ps))$/;

/** Splits the arguments of `docker compose` into its own options, and the verb with what follows it. */
export const composeOptions = (args: readonly string[]): Options =>
	getopt(args, {
		short: 'f:p:',
		long: {
			file: 'f',
			'env-file': 'f',
			'project-directory': 'f',
			'project-name': 'p',
			profile: 'p',
			progress: 'p',
			ansi: 'p'
		},
		stopsAtOperand: true
	});

const COMPOSE_CONFIG = only('q', 'images no-interpolate profiles quiet services volumes format=');

function dockerOnlyReads(words: readonly string[]): boolean {
	// After an image or a container, `--help` belongs to the program that runs there.
	const help = words.indexOf('--help');
	const { name, args } = dockerCommand(help < 0 ? words : words.slice(0, help));
	if (name === 'docker help' || (help >= 0 && args.length === 0)) return true;
	switch (name) {
		case 'docker swarm ca':
		case 'docker swarm join-token':
		case 'docker swarm unlock-key':
			return !args.some((word) => word.startsWith('--rotate'));
		case 'docker buildx':
		case 'docker manifest':
		case 'docker plugin':
			return /^(?:inspect|ls|list|version)$/.test(args[0] ?? '') && !args.includes('--bootstrap');
		case 'docker compose': {
			const { errors, operands } = composeOptions(args);
			const [verb = '', ...rest] = operands;
			if (errors.length > 0) return false;
			return verb === 'config'
				? COMPOSE_CONFIG(rest)
				: /^(?:events|images|logs|ls|port|ps|stats|top|version)$/.test(verb);
		}
		default:
			return DOCKER_READERS.test(name);
	}
}

/** Returns true if a program changes nothing, given its name and arguments. */
export function onlyReads(words: readonly string[]): boolean {
	const forDocker = dockerWords(words);
	if (forDocker) return dockerOnlyReads(forDocker);
	const [name = '', ...args] = words;
	return Object.hasOwn(PROGRAMS, name) ? PROGRAMS[name]!(args) : PURE.has(name) || READERS.has(name);
}
