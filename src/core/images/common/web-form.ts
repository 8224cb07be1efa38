import type { HttpRequest } from '../../formats/http/server.ts';
import { percentDecode } from '../../formats/lenient.ts';

/** Parses a query string or a URL-encoded form body. */
export function parseForm(text: string): Map<string, string> {
	return pairsOf(text.replaceAll('+', ' ').split('&'));
}

export function parseCookies({ headers }: HttpRequest): Map<string, string> {
	return pairsOf((headers.get('cookie') ?? '').split(/; */));
}

/** Splits a request target into its path and query, such as '/index.php' and 'p=1'. */
export function splitTarget(target: string): [path: string, query: string] {
	const at = target.indexOf('?');
	return at < 0 ? [target, ''] : [target.slice(0, at), target.slice(at + 1)];
}

function pairsOf(texts: readonly string[]): Map<string, string> {
	const pairs = texts.filter((text) => text !== '').map((text) => text.split('='));
	return new Map(pairs.map(([name = '', ...value]) => [urlDecode(name), urlDecode(value.join('='))]));
}

/** Decodes percent-encoding, leaving invalid sequences unchanged. */
function urlDecode(text: string): string {
	return text.replace(/(%[0-9a-f]{2})+/gi, (bytes) => percentDecode(bytes) ?? bytes);
}

/** Like encodeURIComponent, but replaces lone surrogates instead of throwing. */
export function urlEncode(text: string): string {
	return encodeURIComponent(text.replace(/\p{Surrogate}/gu, '\uFFFD'));
}
