import { frameUrl } from './frame-url.ts';

/**
 * Sets a Content Security Policy that only allows the site's own files. The origin is filled in at runtime, because
 * WebKit doesn't resolve 'self' in frames with an opaque origin.
 */
export function setContentSecurityPolicy(): void {
	const { origin } = frameUrl;
	const meta = document.createElement('meta');
	meta.httpEquiv = 'Content-Security-Policy';
	meta.content = `default-src ${origin}; style-src ${origin} 'unsafe-inline'; img-src ${origin} data:; worker-src ${origin} blob:; object-src 'none'; base-uri 'none'; form-action 'none'`;
	document.head.append(meta);
}
