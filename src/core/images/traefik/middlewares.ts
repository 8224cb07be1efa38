import { requireMemory } from '../../sim/limits/limits.ts';
import { sleep } from '../../sim/process.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import type { ContainerSys } from '../../engine/runtime/program.ts';
import { basicCredentials, verifyPassword } from '../common/proxy/passwords.ts';
import { compilePattern } from '../common/proxy/pattern.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';
import { TraefikError, type Headers, type IpList, type Middleware } from './configuration.ts';
import { statusResponse, isInRanges, schemeOf, targetOf, withHeader, type Handler, type Request } from './request.ts';
import { regexFor } from './rules.ts';
import { readFile } from './static-configuration.ts';

const ATTEMPTS_MAX = 100;

/**
 * Wraps a handler in a middleware. Middlewares that aren't simulated pass requests through unchanged.
 * @throws TraefikError
 */
export function applyMiddleware(middleware: Middleware, next: Handler, sys: ContainerSys): Handler {
	const {
		addPrefix,
		stripPrefix,
		replacePath,
		replacePathRegex,
		redirectScheme,
		redirectRegex,
		basicAuth,
		retry,
		headers
	} = middleware;
	const changing =
		(change: (request: Request) => void): Handler =>
		(request) => {
			change(request);
			return next(request);
		};
	if (Object.keys(middleware).length > 1)
		throw new TraefikError(
			'cannot create middleware: multi-types middleware not supported, consider declaring two different pieces of middleware instead'
		);
	if (addPrefix)
		return changing((request) => (request.path = ensureLeadingSlash((addPrefix.prefix ?? '') + request.path)));
	if (stripPrefix) return changing((request) => strip(request, stripPrefix.prefixes ?? []));
	if (replacePath) return changing((request) => replace(request, replacePath.path ?? ''));
	if (replacePathRegex) {
		const replaced = replacer(replacePathRegex);
		return changing((request) => replace(request, replaced(request.path)));
	}
	if (redirectScheme) {
		const { scheme, port = '', permanent } = redirectScheme;
		if (!scheme) throw new TraefikError('you must provide a target scheme');
		const suffix = port === '' || port === (scheme === 'https' ? '443' : '80') ? '' : `:${port}`;
		return redirectHandler(
			(request) => `${scheme}://${request.host.replace(/:\d+$/, '')}${suffix}${targetOf(request)}`,
			permanent,
			next
		);
	}
	if (redirectRegex) {
		const replaced = replacer(redirectRegex);
		return redirectHandler((request) => replaced(urlOf(request)), redirectRegex.permanent, next);
	}
	if (basicAuth) return basicAuthHandler(basicAuth, next, sys);
	if (retry) return retryHandler(retry, next);
	if (headers) return headersHandler(headers, next);
	const list = middleware.ipAllowList ?? middleware.ipWhiteList;
	return list ? ipAllowListHandler(list, next) : next;
}

const ensureLeadingSlash = (path: string): string => (path.startsWith('/') ? path : `/${path}`);
const urlOf = (request: Request): string => `${schemeOf(request)}://${request.host}${targetOf(request)}`;

function strip(request: Request, prefixes: readonly string[]): void {
	const prefix = prefixes.find((each) => request.path.startsWith(each));
	if (prefix === undefined) return;
	request.path = ensureLeadingSlash(request.path.slice(prefix.length));
	request.headers.push(['X-Forwarded-Prefix', prefix]);
}

function replace(request: Request, path: string | undefined): void {
	if (path === undefined) return;
	request.headers.push(['X-Replaced-Path', request.path]);
	request.path = ensureLeadingSlash(path);
}

/** Returns a function that works like Go's ReplaceAllString, but returns undefined if the regex doesn't match. */
function replacer({
	regex: source = '',
	replacement = ''
}: {
	regex?: string;
	replacement?: string;
}): (text: string) => string | undefined {
	const regex = regexFor(source);
	const { names } = compilePattern(source)!;
	return (text) => {
		let result: string | undefined;
		let end = 0;
		for (const match of regex.matchAll(text)) {
			if (result !== undefined && match[0] === '' && match.index === end) continue;
			requireMemory((result?.length ?? 0) + replacement.length * (match[0].length + 1));
			const filled = replacement.replace(/\$(?:\{(\w+)\}|(\w+)|\$)/g, (_, braced?: string, plain?: string) => {
				const name = braced ?? plain;
				if (name === undefined) return '$';
				return match[/^\d+$/.test(name) ? Number(name) : names.indexOf(name) + 1 || -1] ?? '';
			});
			result = (result ?? '') + text.slice(end, match.index) + filled;
			end = match.index + match[0].length;
		}
		return result === undefined ? undefined : result + text.slice(end);
	};
}

function redirectHandler(
	locationOf: (request: Request) => string | undefined,
	isPermanent = false,
	next: Handler
): Handler {
	return function* (request) {
		const location = locationOf(request);
		if (location === undefined || location === urlOf(request)) return yield* next(request);
		const [forGet, forOthers] = isPermanent ? [301, 308] : [302, 307];
		return statusResponse(request.method === 'GET' ? forGet : forOthers, [['Location', location]]);
	};
}

function basicAuthHandler(settings: NonNullable<Middleware['basicAuth']>, next: Handler, sys: ContainerSys): Handler {
	const { users = [], usersFile, realm = 'traefik', removeHeader, headerField } = settings;
	const lines = usersFile
		? readFile(sys, usersFile)
				.split('\n')
				.map((line) => line.trim())
		: [];
	const hashes = new Map<string, string>();
	for (const line of [...lines.filter((each) => /^[^#]/.test(each)), ...users]) {
		const parts = line.split(':');
		if (parts.length !== 2) throw new TraefikError(`error parsing BasicUser: ${line}`);
		hashes.set(parts[0]!, parts[1]!);
	}
	return function* (request) {
		const credentials = basicCredentials(headerOf(request.headers, 'authorization'));
		if (credentials) request.user = credentials.user;
		const hash = credentials && hashes.get(credentials.user);
		if (!credentials || hash === undefined || !verifyPassword(credentials.password, hash, sys.machine.sim.notes))
			return {
				status: 401,
				headers: [
					['Content-Type', 'text/plain'],
					['Www-Authenticate', `Basic realm="${realm}"`]
				],
				body: '401 Unauthorized\n'
			};
		if (headerField) request.headers = withHeader(request.headers, headerField, credentials.user);
		if (removeHeader) request.headers = withHeader(request.headers, 'Authorization', '');
		return yield* next(request);
	};
}

function ipAllowListHandler({ sourceRange = [], rejectStatusCode = 403 }: IpList, next: Handler): Handler {
	if (sourceRange.length === 0) throw new TraefikError('sourceRange is empty, IPAllowLister not created');
	return function* (request) {
		return isInRanges(request.client.remote, sourceRange) ? yield* next(request) : statusResponse(rejectStatusCode);
	};
}

/** The `retry` middleware. The delay between attempts grows from `initialInterval` towards twice that value. */
function retryHandler({ attempts = 0, initialInterval = 0 }: NonNullable<Middleware['retry']>, next: Handler): Handler {
	if (attempts <= 0) throw new TraefikError(`incorrect (or empty) value for attempt (${attempts})`);
	return function* (request) {
		for (let tried = 1; ; tried++) {
			const copy = { ...request, headers: [...request.headers] };
			const response: HttpResponse = yield* next(copy);
			if (copy.serverUrl) request.serverUrl = copy.serverUrl;
			if (!copy.wasNotSent || tried >= Math.min(attempts, ATTEMPTS_MAX)) return response;
			yield* sleep(initialInterval * 2 ** ((tried - 1) / Math.max(1, attempts - 1)));
		}
	};
}

function headersHandler(settings: Headers, next: Handler): Handler {
	const { stsSeconds, stsIncludeSubdomains, stsPreload } = settings;
	const strict = `max-age=${stsSeconds}${stsIncludeSubdomains ? '; includeSubDomains' : ''}${stsPreload ? '; preload' : ''}`;
	const secure = Object.entries({
		'X-Frame-Options': settings.customFrameOptionsValue ?? (settings.frameDeny && 'DENY'),
		'X-Content-Type-Options': settings.contentTypeNosniff && 'nosniff',
		'X-Xss-Protection': settings.customBrowserXSSValue ?? (settings.browserXssFilter && '1; mode=block'),
		'Content-Security-Policy': settings.contentSecurityPolicy,
		'Referrer-Policy': settings.referrerPolicy,
		'Permissions-Policy': settings.permissionsPolicy
	}).flatMap(([name, value]): Header[] => (value ? [[name, value]] : []));
	const set = (headers: readonly Header[], changes: readonly Header[]): Header[] =>
		changes.reduce((result: Header[], [name, value]) => withHeader(result, name, value), [...headers]);
	return function* (request) {
		request.headers = set(request.headers, Object.entries(settings.customRequestHeaders ?? {}));
		request.host = headerOf(request.headers, 'host') ?? request.host;
		const response = yield* next(request);
		const isStrict = stsSeconds && (request.client.tls || settings.forceSTSHeader);
		const changes: Header[] = [
			...secure,
			...(isStrict ? [['Strict-Transport-Security', strict] as const] : []),
			...Object.entries(settings.customResponseHeaders ?? {})
		];
		return { ...response, headers: set(response.headers, changes) };
	};
}
