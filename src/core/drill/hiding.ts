import { Masks, wordsOf } from './masks.ts';
import type { Assumption, Cause, Finding, Guess, Report } from './report.ts';

const LONGEST_DETAIL = 240;

/** These facts never quote a value: they're keys, names of variables and nodes, made-up values, and the scheduler's words. */
const OUR_NAMES: readonly (Cause | Guess)[] = [
	'variable',
	'dotEnv',
	'noVisitors',
	'ignored',
	'noCapability',
	'proxyLags'
];
const OUR_DETAILS: readonly (Cause | Guess)[] = [
	'unknownHint',
	'hintValue',
	'dotEnv',
	'variable',
	'missing',
	'volumeStays',
	'folderStays',
	'sameFiles',
	'noNode',
	'updateWaits'
];
/** Their detail is a line of a log, which can have any length. */
const LOGGED: readonly (Cause | Guess)[] = ['refused', 'unhealthy', 'exits', 'noCapability'];

/** The host and port to which a proxy's settings send requests. An address with a user or a password doesn't match. */
const UPSTREAM =
	/(?:^|[{;])\s*(?:(?:proxy|fastcgi|uwsgi|scgi|grpc|memcached)_pass|server|reverse_proxy)\s+(?:\w+:\/\/)?(?!\S*@)([\w.-]+(?::\d+)?)(?=[\s/;$]|$)/g;
/** nginx's own words around such a host. Most of its settings have some of them, as in `Host $host`. */
const UPSTREAM_ERROR = 'nginx: [emerg] host not found in upstream /etc/nginx/conf.d/default.conf';

/** Keeps whatever the drill has read outside the stack file out of its report, whatever it's called. */
export class Hiding {
	/** The names of those variables and files. */
	readonly sources = new Set<string>();
	/** Only variables can get into the name of an image, a volume or the like. A program can print anything. */
	private readonly inNames: Masks;
	private readonly inDetails: Masks;
	/** Words that are no secret, even if they're a part of a value. */
	private readonly open: Set<string>;
	private readonly cleaned = new WeakSet<Finding | Assumption>();

	constructor(private readonly stackText: string) {
		this.open = new Set(wordsOf(stackText));
		this.inNames = new Masks(new Set(this.open));
		this.inDetails = new Masks(this.open);
	}

	variable(name: string, value: string): void {
		if (value !== '') this.sources.add(name);
		this.inNames.add(name, value);
		this.inDetails.add(name, value);
	}

	envFile(path: string, text: string): void {
		const file = this.source(path);
		for (const line of text.split('\n').filter((one) => !/^\s*#/.test(one))) {
			// Docker quotes a line that it can't read.
			const [, name = file, value = line] = /^\s*(?:export\s+)?([\w.-]+)=([^]*)/.exec(line) ?? [];
			this.inDetails.add(name, value);
		}
	}

	secret(path: string, text: string, name: string): void {
		this.source(path);
		this.inDetails.add(name, text);
	}

	/** A config or a mounted file. Errors about it would be unreadable without its keywords and the everyday words of its comments. */
	settings(path: string, text: string): void {
		const file = this.source(path);
		for (const line of text.split('\n')) {
			for (const [, host] of line.matchAll(UPSTREAM))
				for (const word of wordsOf(`${host!} ${UPSTREAM_ERROR}`)) this.open.add(word);
			const values = /^\s*#/.test(line)
				? line.replace(/\b[A-Z]?[a-z]+\b/g, '')
				: line.replace(/^\s*[a-z_-]+[ \t=]/, '');
			this.inDetails.add(file, line, wordsOf(values));
		}
	}

	hide(text: string): string {
		return this.inDetails.hide(text);
	}

	/** Changes what's new in a report. Its recordings need the real values. */
	clean({ runs, fileFindings, assumptions }: Report): void {
		const found = [...runs.flatMap(({ findings }) => findings), ...fileFindings];
		for (const facts of [...found, ...found.flatMap(({ restsOn = [] }) => restsOn), ...assumptions]) {
			if (this.cleaned.has(facts)) continue;
			this.cleaned.add(facts);
			const what = 'cause' in facts ? facts.cause : facts.guess;
			if (!OUR_NAMES.includes(what)) facts.name = this.shown(facts.name);
			if (!OUR_DETAILS.includes(what)) facts.detail = this.hide(facts.detail);
			// Not before now, since a value that's cut in two is harder to find.
			if (LOGGED.includes(what) && facts.detail.length > LONGEST_DETAIL)
				facts.detail = `${facts.detail.slice(0, LONGEST_DETAIL).trim()}…`;
		}
	}

	/** If the password is `postgres`, hiding the image of that name would give it away. */
	private shown(name: string): string {
		return this.stackText.includes(name) ? name : this.inNames.hide(name);
	}

	private source(path: string): string {
		const shown = this.shown(path);
		this.sources.add(shown);
		return shown;
	}
}
