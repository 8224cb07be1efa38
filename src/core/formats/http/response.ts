import type { Process } from '../../sim/process.ts';
import { headerOf, lengthOf, MessageReader, type Header } from './message.ts';
import { memoized } from '../../sim/memo.ts';

export interface HttpResponse {
	status: number;
	/** The raw status line and header lines. */
	lines: string[];
	/** The parsed headers. Lines without a header name are omitted. */
	headers: readonly Header[];
	/** The Content-Length in bytes, or undefined if it is unknown. */
	length: number | undefined;
	location: string | undefined;
	contentType: string | undefined;
	/**
	 * Set on failure: 'empty' if nothing arrived, 'garbage' if the data wasn't HTTP, or 'short' if the body was
	 * truncated.
	 */
	problem?: 'empty' | 'garbage' | 'short';
	/** The number of bytes missing from a truncated body. */
	missing?: number;
}

interface ReadResponseOptions {
	/** Reads more data from the connection. Returns undefined once it is closed. */
	read: () => Process<string | undefined>;
	/** False if the response has no body because the request method was HEAD. */
	hasBody: boolean;
	onHead?: (head: HttpResponse) => Process<void>;
	onBody: (text: string, head: HttpResponse) => Process<void> | undefined;
}

const parseStatus = memoized((line: string): number => Number(/^HTTP\/\d(?:\.\d)? (\d{3})/.exec(line)?.[1] ?? 0));

/**
 * Reads one HTTP/1.1 response. The body is delimited by Content-Length, chunked encoding or the end of the connection
 * (RFC 9112, 6.3).
 */
export function* readResponse({ read, hasBody, onHead, onBody }: ReadResponseOptions): Process<HttpResponse> {
	const reader = new MessageReader({ read });
	for (;;) {
		const start = yield* reader.peek(5);
		const head = start === 'HTTP/' ? yield* reader.head() : undefined;
		const headers = head?.headers ?? [];
		const status = parseStatus(head?.first ?? '');
		const response: HttpResponse = {
			status,
			lines: head ? [head.first, ...head.lines] : [],
			headers,
			length: lengthOf(headers),
			location: headerOf(headers, 'location'),
			contentType: headerOf(headers, 'content-type')
		};
		if (!head) return { ...response, problem: start === '' ? 'empty' : 'garbage' };
		if (status >= 100 && status < 200 && status !== 101) continue;
		if (onHead) yield* onHead(response);
		if (!hasBody || status === 204 || status === 304) return response;
		const missing = yield* reader.streamBody(headers, 'response', (text) => onBody(text, response));
		return missing === undefined ? response : { ...response, problem: 'short', missing };
	}
}
