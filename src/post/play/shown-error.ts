// Compares a command's error with the output that the post shows for it.

/** How many characters of each text are compared. */
const MAX_LENGTH = 4000;
/** How many letters a message needs if the author has cut it short. */
const MIN_TRUNCATED = 20;
const ERROR =
	/\b(?:error|fail(?:ed|ure)|denied|refused|invalid|unknown|unable|cannot|can't|couldn't|not|no such|no suitable|nothing found|requires|must|unreachable|timed out|bad address|non-zero|rolled back|read-only)\b|100% packet loss|inactive \(dead\)|^curl: \(/i;
const NOT_THE_ERROR =
	/^(?:Swarmlab\b|(?:See|Run|Try) '|Unable to find image|WARNING|Operation continuing|errors pretty)/;

/** Matches a line with which Docker's client, the shell or a network tool reports that it has failed. */
const TOOL_ERROR =
	/^ ?(?:(?:docker: )?error(?: response from daemon| during connect)?:|cannot connect to the docker daemon|failed to connect to the docker api|curl: \(\d+\)|(?:ping|wget|ssh): |\d+ packets transmitted.* 100% packet loss).*/im;

/** What differs between two runs or two versions, with its replacement. The patterns see lower-case text. */
const VARIATIONS: readonly (readonly [RegExp, string])[] = [
	[
		/\b(?:error response from daemon|error|docker|status|bash|zsh|sh|sudo):|\brpc error: code = \w+ desc =|, code: 1\b/g,
		' '
	],
	[
		/\b\d{1,3}(?:\.[\dx*]{1,3}){3}\b|\blocalhost\b|\b(?:[a-z\d]{25}|(?=[a-f]{0,63}\d)[a-f\d]{12,64})\b|<[\w -]{1,30}>/g,
		' id '
	],
	[/\b[a-z\d]{2,12}(?:\.{3}|…)[a-z\d]{2,12}\b/g, ' id '],
	[/\bafter \d+ m(?:s|illiseconds)\b|\bon \d+ nodes?\b|\b\d+\/\d+:|:latest\b|\(s\)/g, ' '],
	[/\bno such (service|node|network|secret|config): (\S+)/g, '$1 $2 not found'],
	[/\bswarm cluster\b|\b(?<=leave this |leave )cluster\b|\b(?<=leave )the swarm\b/g, 'swarm'],
	[/\bfailed connect to\b/g, 'failed to connect to'],
	[/\bcould(?:n't| not) connect to server\b/g, 'connection refused'],
	[/\b(?:port|exactly|command(?= not found))\b/g, ' '],
	[/\bunknown command: docker (\S+)/g, '$1 is not a docker command']
];

/** Errors whose details or advice vary too much for a comparison word by word. Each pattern is one error. */
const SAME_ERRORS: readonly RegExp[] = [
	/\b100% packet loss/,
	/inactive \(dead\)/,
	/cannot connect to the docker daemon|failed to connect to the docker api/,
	/could not choose an ip address to advertise/,
	/this node is already part of a swarm/,
	/swarm does not have a leader/,
	/swarm is encrypted and needs to be unlocked/,
	/attempting to leave (?:the swarm|cluster) on a node that is participating as a manager/,
	/name conflicts with an existing object/,
	/not manually attachable|swarm-scoped network \S+ is not compatible with/
];

/** Returns the lines of a failed command's output that say what went wrong. */
export function errorLines(output: string): string[] {
	const lines = output
		.split(/^Usage:/m)[0]!
		.slice(-MAX_LENGTH)
		.split('\n')
		.map((line) => line.trim())
		.filter((line) => ERROR.test(line) && !NOT_THE_ERROR.test(line));
	return lines.filter((line, i) => i === lines.length - 1 || /^error\b|command not found/i.test(line));
}

/** Returns the first line of an output that's certainly an error. `errorLines` also takes likely ones. */
export const toolErrorIn = (output: string): string | undefined => TOOL_ERROR.exec(output)?.[0].trim();

const flatten = (text: string): string => text.toLowerCase().replace(/\s+/g, ' ').replaceAll('’', "'");

/** Returns a message's words without IDs, addresses, punctuation, and the wording of a particular version. */
export const errorWords = (text: string): string[] =>
	VARIATIONS.reduce((all, [pattern, instead]) => all.replace(pattern, instead), flatten(text)).match(
		/[\p{L}\d]+(?:[_-][\p{L}\d]+)*/gu
	) ?? [];

/** True if the post shows the error with which a command has failed. */
export function isShownError(shown: string | undefined, output: string): boolean {
	const text = shown?.slice(0, MAX_LENGTH).trim();
	if (!text) return false;
	const errors = errorLines(output);
	if (errors.length === 0) return flatten(text) === flatten(output.trim());
	// A terminal wraps inside words, and an author between them.
	const readings = [text, text.replaceAll('\n', '')];
	return errors.every((error) => readings.some((reading) => hasError(reading, error)));
}

function hasError(shown: string, error: string): boolean {
	if (SAME_ERRORS.some((pattern) => pattern.test(flatten(error)) && pattern.test(flatten(shown)))) return true;
	const wanted = errorWords(error).join(' ');
	if (wanted === '') return false;
	// Where the real message has an ID or an address, the post may have a shortened one, or a name.
	const pattern = wanted.replace(/(?<=^| )id(?= |$)/g, '\\S+');
	if (new RegExp(` ${pattern}${error.endsWith('…') ? '' : ' '}`).test(` ${errorWords(shown).join(' ')} `)) return true;
	// The author may have cut the message short, with an ellipsis or at the end of a word.
	const lines = shown.split('\n');
	const first = lines.findIndex((line) => ERROR.test(line) && !NOT_THE_ERROR.test(line.trim()));
	if (first < 0) return false;
	const [start = '', ...rest] = lines
		.slice(first)
		.join('\n')
		.split('\n\n')[0]!
		.split(/\.{3}|…|[<[]snip[>\]]/i);
	const beginning = errorWords(start).join(' ');
	if (beginning.length < MIN_TRUNCATED) return false;
	if (rest.length === 0) return wanted.startsWith(beginning) && wanted.includes(' ', beginning.length);
	return wanted.startsWith(beginning) && wanted.includes(errorWords(rest[0]!.split('\n')[0]!).join(' '));
}
