import { FileError } from '../../sim/fs/files.ts';
import type { Process } from '../../sim/process.ts';
import { httpDate } from '../../formats/http/server.ts';
import { escapeUrl } from '../common/proxy/url.ts';
import { etagOf } from '../common/web-root.ts';
import type { Header } from '../../formats/http/message.ts';
import { systemError } from './error-log.ts';
import type { Outcome, Request } from './request.ts';
import { expand } from './variables.ts';
import { memoized } from '../../sim/memo.ts';

const WITH_CHARSET = /^(text\/(html|xml|plain)|application\/(javascript|rss\+xml))$/;
const extensionOf = memoized((uri: string): string => /\.([^./]+)$/.exec(uri)?.[1]?.toLowerCase() ?? '');
const dateOf = memoized(httpDate);

/** Returns the Content-Type for the URI's file extension. nginx also uses it for `return` responses. */
export function contentTypeOf({ uri, settings, config }: Request): string {
	const extension = extensionOf(uri);
	return withCharset(
		config.mimeTypeOf(settings, extension) ?? settings.value('default_type') ?? 'text/plain',
		settings
	);
}

export function withCharset(type: string, settings: Request['settings']): string {
	return settings.isOn('charset') && WITH_CHARSET.test(type) ? `${type}; charset=${settings.value('charset')}` : type;
}

/**
 * Applies `try_files`. If a file exists, points the request's URI at it and returns undefined. Otherwise, returns the
 * fallback.
 */
export function tryFiles(names: readonly string[], request: Request): Outcome | undefined {
	const files = request.config.workerFiles;
	for (const name of names.slice(0, -1)) {
		const uri = expand(name.replace(/\/$/, ''), request);
		const path = request.fileOf(uri);
		if (!files.exists(path) || files.isDirectory(path) !== name.endsWith('/')) continue;
		request.uri = uri;
		return undefined;
	}
	const last = expand(names.at(-1)!, request);
	return /^=\d+$/.test(last) ? { error: Number(last.slice(1)) } : { goTo: last };
}

export function* serveFile(request: Request): Process<Outcome> {
	if (!['GET', 'HEAD', 'POST'].includes(request.method)) return { error: 405 };
	if (request.uri.endsWith('/')) return yield* serveIndex(request);
	const files = request.config.workerFiles;
	const path = request.fileOf(request.uri);
	if (files.isDirectory(path)) return { error: 301, location: `${escapeUrl(request.uri)}/${queryOf(request)}` };
	try {
		const { content: body, mtimeMs } = files.open(path);
		if (request.method === 'POST') return { error: 405 };
		const etag = etagOf(mtimeMs, body);
		const modified = dateOf(mtimeMs);
		const versions: Header[] = [['Last-Modified', modified]];
		if (request.settings.isOn('etag', true)) versions.push(['ETag', etag]);
		const { headers } = request.http;
		if (headers.get('if-none-match') === etag || headers.get('if-modified-since') === modified)
			return { status: 304, headers: versions, body: '' };
		return {
			status: 200,
			headers: [['Content-Type', contentTypeOf(request)], ...versions, ['Accept-Ranges', 'bytes']],
			body
		};
	} catch (error) {
		if (!(error instanceof FileError)) throw error;
		const isForbidden = error.code === 'EACCES';
		if (isForbidden || request.settings.isOn('log_not_found', true))
			yield* request.log('error', `open() "${path}" failed (${systemError(error)})`);
		return { error: isForbidden ? 403 : 404 };
	}
}

function* serveIndex(request: Request): Process<Outcome> {
	const files = request.config.workerFiles;
	const given: string[] = [];
	for (const { args } of request.settings.all('index')) for (const name of args) given.push(expand(name, request));
	const directory = request.fileOf(request.uri);
	for (const name of given.length > 0 ? given : ['index.html']) {
		if (name.startsWith('/')) return { goTo: name + queryOf(request) };
		if (files.exists(directory + name)) return { goTo: request.uri + name + queryOf(request) };
		if (files.isDirectory(directory) && !files.canAccess(directory, 'execute')) {
			yield* request.log('error', `"${directory}${name}" is forbidden (13: Permission denied)`);
			return { error: 403 };
		}
		if (files.isDirectory(directory)) continue;
		yield* request.log('error', `"${directory}${name}" is not found (2: No such file or directory)`);
		return { error: 404 };
	}
	yield* request.log('error', `directory index of "${directory}" is forbidden`);
	return { error: 403 };
}

export function queryOf({ args }: Request): string {
	return args === '' ? '' : `?${args}`;
}
