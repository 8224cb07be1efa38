import type { Distrust } from '../../formats/tls.ts';

/** What the address bar, a link or a form asks for. */
export interface PageRequest {
	url: string;
	method: 'GET' | 'POST';
	/** Of a form, as application/x-www-form-urlencoded. */
	body: string;
}

/** Why there is no page, in the words of a browser. */
export type PageFailure =
	'refused' | 'timeout' | 'unreachable' | 'reset' | 'empty' | 'unknown host' | 'no address' | 'no tls' | 'redirects';

export interface PageResult {
	/** Where redirects led. */
	url: string;
	/** HTTP status; 0 where nothing was answered. */
	status: number;
	contentType: string;
	body: string;
	/** Virtual milliseconds it took. */
	ms: number;
	failure?: PageFailure;
	/** The site asks for a user name and a password (HTTP Basic). They're sent as part of the next URL. */
	wantsLogin?: true;
	/** Why a real browser would warn about the server's certificate. */
	distrust?: Distrust | 'wrong name';
}
