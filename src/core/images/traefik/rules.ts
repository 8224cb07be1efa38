import { goQuote } from '../../formats/go-quote.ts';
import type { Regex } from '../../formats/regex/regex.ts';
import { compilePattern } from '../common/proxy/pattern.ts';
import { unescapeUrl } from '../common/proxy/url.ts';
import { headerOf } from '../../formats/http/message.ts';
import { attempt, TraefikError } from './configuration.ts';
import { parseExpression, compileExpression, type Predicate } from './expression.ts';
import { hostnameOf, isInRanges, type Request } from './request.ts';

interface Matcher {
	/** The allowed numbers of arguments. If omitted, the matcher takes a list, and matches if any argument matches. */
	counts?: readonly number[];
	testOf(first: string, second?: string): Predicate<Request>;
}

/**
 * Compiles a regex from the configuration.
 * @throws TraefikError if the regex is invalid
 */
export function regexFor(text: string, ignoresCase = false): Regex {
	const pattern = compilePattern(text, ignoresCase);
	if (!pattern) throw new TraefikError(`swarmlab can't read the regular expression ${goQuote(text)}`);
	return pattern.regex;
}

type RequestField = (request: Request) => string | undefined;

const pathOf: RequestField = ({ path }) => unescapeUrl(path);
const header =
	(name: string): RequestField =>
	({ headers }) =>
		headerOf(headers, name.toLowerCase());
const parameter =
	(name: string): RequestField =>
	({ query }) =>
		query
			.split('&')
			.map((pair) => pair.split('=').map(unescapeUrl))
			.find(([key]) => key === name)
			?.slice(1)
			.join('=');
const equals =
	(part: RequestField, value: string): Predicate<Request> =>
	(request) =>
		part(request) === value;
const matches =
	(part: RequestField, regex: Regex): Predicate<Request> =>
	(request) => {
		const text = part(request);
		return text !== undefined && regex.test(text);
	};

function checkedPath(path: string): string {
	if (!path.startsWith('/')) throw new TraefikError(`path ${goQuote(path)} does not start with a '/'`);
	return path;
}

/** Converts a Traefik 2 template, such as `/users/{id:[0-9]+}`, to regex source. */
function templateSource(template: string, anything: string): string {
	return template.replace(/\{\w*(?::((?:[^{}]|\{[^{}]*\})*))?\}|[^\w{]/g, (whole, pattern?: string) =>
		whole.length === 1 ? `\\${whole}` : `(?:${pattern ?? anything})`
	);
}

const ONE = [1];
const host: Matcher['testOf'] = (name) => equals(hostnameOf, name.toLowerCase().replace(/\.$/, ''));
const method: Matcher['testOf'] = (name) => equals((request) => request.method, name.toUpperCase());
const clientIp: Matcher['testOf'] =
	(range) =>
	({ client }) =>
		isInRanges(client.remote, [range]);
const headerIs: Matcher = { counts: [2], testOf: (name, value) => equals(header(name), value!) };
const headerMatches: Matcher = { counts: [2], testOf: (name, value) => matches(header(name), regexFor(value!)) };

/**
 * The rule matchers of Traefik 3, followed by those of Traefik 2. Source: pkg/muxer/http/matcher.go and matcher_v2.go.
 */
const V3: Readonly<Record<string, Matcher>> = {
	Host: { counts: ONE, testOf: host },
	HostRegexp: { counts: ONE, testOf: (text) => matches(hostnameOf, regexFor(text)) },
	Path: { counts: ONE, testOf: (path) => equals(pathOf, checkedPath(path)) },
	PathPrefix: {
		counts: ONE,
		testOf: (path) => equals((request) => pathOf(request)!.slice(0, path.length), checkedPath(path))
	},
	PathRegexp: { counts: ONE, testOf: (text) => matches(pathOf, regexFor(text)) },
	Method: { counts: ONE, testOf: method },
	Header: headerIs,
	HeaderRegexp: headerMatches,
	Query: { counts: [1, 2], testOf: (name, value = '') => equals(parameter(name), value) },
	QueryRegexp: { counts: [1, 2], testOf: (name, value = '') => matches(parameter(name), regexFor(value)) },
	ClientIP: { counts: ONE, testOf: clientIp }
};

const V2: Readonly<Record<string, Matcher>> = {
	Host: { testOf: host },
	HostHeader: { testOf: host },
	HostRegexp: { testOf: (text) => matches(hostnameOf, regexFor(`^${templateSource(text, '[^.]+')}$`, true)) },
	Path: { testOf: (path) => matches(pathOf, regexFor(`^${templateSource(path, '[^/]+')}$`)) },
	PathPrefix: { testOf: (path) => matches(pathOf, regexFor(`^${templateSource(path, '[^/]+')}`)) },
	Method: { testOf: method },
	Headers: headerIs,
	HeadersRegexp: headerMatches,
	Query: { testOf: (pair) => equals(parameter(pair.split('=')[0]!), pair.split('=')[1] ?? '') },
	ClientIP: { testOf: clientIp }
};

/**
 * Compiles a router rule into a request predicate.
 * @throws TraefikError
 */
export function compileRule(rule: string, isV2: boolean): Predicate<Request> {
	const matchers = Object.entries(isV2 ? V2 : V3);
	let stage = 'parsing';
	const test = attempt(() =>
		compileExpression<Request>(parseExpression(rule), (call, args) => {
			// Traefik also accepts a matcher's name in lower case, upper case or title case.
			const spellings = (name: string): string[] => [
				name,
				name.toLowerCase(),
				name.toUpperCase(),
				name[0] + name.slice(1).toLowerCase()
			];
			const [name, matcher] = matchers.find(([known]) => spellings(known).includes(call)) ?? [];
			stage = matcher ? 'adding' : 'parsing';
			if (!matcher) throw new TraefikError(`unsupported function: ${call}`);
			return matcherTest(name!, matcher, args);
		})
	);
	if (!(test instanceof TraefikError)) return test;
	throw new TraefikError(`error while parsing rule ${rule}: ${isV2 ? '' : `${stage} rule ${rule}: `}${test.message}`);
}

function matcherTest(name: string, { counts, testOf: testFor }: Matcher, args: string[]): Predicate<Request> {
	if (args.length === 0) throw new TraefikError(`error while checking rule ${name}: no args for matcher ${name}`);
	if (args.includes(''))
		throw new TraefikError(`error while checking rule ${name}: empty args for matcher ${name}, [${args.join(' ')}]`);
	const tests = attempt(() => {
		if (!counts) return args.map((arg) => testFor(arg));
		if (counts.includes(args.length)) return [testFor(args[0]!, args[1])];
		throw new TraefikError(
			`unexpected number of parameters; got ${args.length}, expected one of [${counts.join(' ')}]`
		);
	});
	if (tests instanceof TraefikError) throw new TraefikError(`error while adding rule ${name}: ${tests.message}`);
	return (request) => tests.some((test) => test(request));
}
