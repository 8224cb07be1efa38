import type { Process } from '../../sim/process.ts';
import { isInSubnet } from '../../sim/net/ip-address.ts';
import { canonicalHeader, reason, type HttpResponse } from '../../formats/http/server.ts';
import type { Client } from '../common/proxy/client.ts';
import { withoutHeaders } from '../common/proxy/forward.ts';
import { headerOf, type Header } from '../../formats/http/message.ts';

/** An HTTP request as it passes through a router's middlewares. */
export interface Request {
	readonly client: Client;
	readonly method: string;
	/** The value of the Host header, including any port. */
	host: string;
	path: string;
	query: string;
	/** The request headers, excluding Host. */
	headers: Header[];
	readonly body: string;
	/** The Basic auth user name, for the access log. */
	user?: string;
	serverUrl?: string;
	/** True if connecting to the server failed, so the request is safe to retry. */
	wasNotSent?: boolean;
}

export type Handler = (request: Request) => Process<HttpResponse>;

export const NOT_FOUND = textError(404, '404 page not found');

/** Builds a plain-text error response, like Go's http.Error. */
export function textError(status: number, text: string): HttpResponse {
	return {
		status,
		headers: [
			['Content-Type', 'text/plain; charset=utf-8'],
			['X-Content-Type-Options', 'nosniff']
		],
		body: `${text}\n`
	};
}

/** Builds a response whose body is just the status text, such as "Bad Gateway". */
export function statusResponse(status: number, headers: Header[] = []): HttpResponse {
	return { status, headers, body: reason(status) };
}

export function targetOf({ path, query }: Request): string {
	return query === '' ? path : `${path}?${query}`;
}

export function hostnameOf({ host }: Request): string {
	return host.toLowerCase().replace(/\.?(:\d*)?$/, '');
}

export function schemeOf({ headers }: Request): string {
	return headerOf(headers, 'x-forwarded-proto') ?? 'http';
}

/** Returns a copy of `headers` with one header set. An empty value removes the header. */
export function withHeader(headers: readonly Header[], name: string, value: string): Header[] {
	return [...withoutHeaders(headers, name), ...(value === '' ? [] : [[canonicalHeader(name), value] as const])];
}

export function isInRanges(address: string, ranges: readonly string[]): boolean {
	return ranges.some((range) => range === address || (/^[\d.]+\/\d+$/.test(range) && isInSubnet(address, range)));
}
