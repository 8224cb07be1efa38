export interface Url {
	/** The normalised URL, with the default scheme and path filled in. */
	text: string;
	scheme: string;
	/** The name or address, without the brackets around an IPv6 address. */
	host: string;
	port: number;
	/** The scheme, host and port, such as 'http://10.0.0.1:8080'. */
	origin: string;
	/** The path and query. Always starts with '/'. */
	path: string;
	/** The value for the Host header, which omits a default port. */
	hostHeader: string;
	/** The URL's credentials as 'name:password', if present. */
	user?: string;
}

/** Parses a URL, defaulting to http and dropping any fragment. Returns undefined if it is invalid. */
export function parseUrl(text: string): Url | undefined {
	const match =
		/^(?:([A-Za-z][A-Za-z0-9+.-]*):\/\/)?(?:[^@/?#]*@)?(\[[\dA-Fa-f]*:[\dA-Fa-f:.]+\]|[^:/?#\s]+)(?::(\d*))?([/?][^#\s]*)?(?:#.*)?$/.exec(
			text
		);
	if (!match || (match[1] === undefined && text.includes('://'))) return undefined;
	const scheme = (match[1] ?? 'http').toLowerCase();
	const host = match[2]!.toLowerCase();
	const usual = scheme === 'https' ? 443 : 80;
	const port = match[3] ? Number(match[3]) : usual;
	if (port > 65535) return undefined;
	const path = (match[4] ?? '/').replace(/^\?/, '/?');
	const hostHeader = port === usual ? host : `${host}:${port}`;
	const origin = `${scheme}://${hostHeader}`;
	const user = /^(?:[^:/]+:\/\/)?([^@/?#]+)@/
		.exec(text)?.[1]
		?.replace(/%([\da-f]{2})/gi, (_, hex: string) => String.fromCharCode(Number.parseInt(hex, 16)));
	return {
		text: `${origin}${path}`,
		scheme,
		host: host.includes(':') ? host.slice(1, -1) : host,
		port,
		origin,
		path,
		hostHeader,
		...(user !== undefined && { user })
	};
}

/** Resolves a link or Location header against the URL `from`. */
export function resolveUrl(from: Url, to: string): Url | undefined {
	if (/^[a-z][a-z0-9+.-]*:/i.test(to)) return parseUrl(to);
	if (to.startsWith('//')) return parseUrl(`${from.scheme}:${to}`);
	if (to.startsWith('/')) return parseUrl(`${from.origin}${to}`);
	if (to.startsWith('?')) return parseUrl(`${from.origin}${from.path.replace(/\?.*/s, '')}${to}`);
	if (to === '' || to.startsWith('#')) return parseUrl(`${from.origin}${from.path}`);
	return parseUrl(`${from.origin}${from.path.replace(/\?.*/s, '').replace(/(?<![^/])[^/]*$/, '')}${to}`);
}
