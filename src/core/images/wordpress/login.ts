import type { Process } from '../../sim/process.ts';
import { sha256Hex } from '../../formats/sha256.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { parseCookies, urlEncode } from '../common/web-form.ts';
import { KEYS } from './config.ts';
import type { Row } from './database.ts';
import { field, form, heading, hidden, link, message, page, redirect } from './pages.ts';
import type { SiteContext } from './context.ts';

const TEST_COOKIE = 'wordpress_test_cookie';
const SESSION_SECONDS = 2 * 86_400;

/** Serves wp-login.php. */
export function* logIn(site: SiteContext): Process<HttpResponse> {
	const { form: sent, query, siteUrl, request, sys } = site;
	if (query.get('action') === 'logout')
		return withCookie(redirect(`${siteUrl}/wp-login.php?loggedout=true`), `${cookieName(site)}=; Max-Age=0; path=/`);
	const wanted = sent.get('redirect_to') ?? query.get('redirect_to') ?? '';
	const target = wanted.startsWith(`${siteUrl}/`) ? wanted : `${siteUrl}/wp-admin/`;
	const outcome = request.method === 'POST' ? yield* authenticate(site) : undefined;
	if (typeof outcome === 'object') {
		const until = String(Math.trunc(sys.machine.sim.wallMs / 1000) + SESSION_SECONDS);
		const value = [outcome['user_login'], until, signature(site, outcome, until)].join('|');
		return withCookie(redirect(target), `${cookieName(site)}=${urlEncode(value)}; path=/; HttpOnly`);
	}
	const fields = [
		field('Username or email address', 'log', sent.get('log')),
		field('Password', 'pwd', '', 'password'),
		hidden('redirect_to', target),
		hidden('testcookie', '1')
	];
	const body =
		heading('Log In') +
		message(outcome && `Error: ${outcome}`) +
		form(`${siteUrl}/wp-login.php`, fields, { name: 'wp-submit', value: 'Log In' }) +
		`<p>${link(`${site.home}/`, `Go to ${site.title}`)}</p>`;
	return withCookie(page(`Log In ‹ ${site.title} — WordPress`, body), `${TEST_COOKIE}=WP%20Cookie%20check; path=/`);
}

/** Checks the submitted login form. Returns the user's row, or an error message. */
function* authenticate({ form: sent, database, request }: SiteContext): Process<Row | string> {
	const [name = '', password = ''] = [sent.get('log')?.trim(), sent.get('pwd')?.trim()];
	if (name === '') return 'The username field is empty.';
	if (password === '') return 'The password field is empty.';
	const user = (yield* database.select('users')).find((row) =>
		[row['user_login'], row['user_email']].some((own) => own?.toLowerCase() === name.toLowerCase())
	);
	if (!user) return `The username ${name} is not registered on this site.`;
	const hash = user['user_pass'] ?? '';
	if (hashPassword(password, hash.split('$')[2] ?? '') !== hash)
		return `The password you entered for the username ${name} is incorrect.`;
	return sent.has('testcookie') && !parseCookies(request).has(TEST_COOKIE)
		? 'Cookies are blocked or not supported by your browser.'
		: user;
}

export function hashPassword(password: string, salt: string): string {
	return `$wp$${salt}$${sha256Hex(salt + password)}`;
}

/**
 * Returns the logged-in user, if the session cookie is valid. A replica with different keys in wp-config.php rejects
 * the cookie.
 */
export function* currentUser(site: SiteContext): Process<Row | undefined> {
	const [name, until = '', signed] = parseCookies(site.request).get(cookieName(site))?.split('|') ?? [];
	if (name === undefined || !(Number(until) * 1000 > site.sys.machine.sim.wallMs)) return undefined;
	const [user] = yield* site.database.select('users', { user_login: name });
	return user && signature(site, user, until) === signed ? user : undefined;
}

/** Signs `text` with the user's password hash and the site's secret keys. */
export function signature({ config }: SiteContext, user: Row, text: string): string {
	return sha256Hex([user['user_pass'], text, ...KEYS.map((key) => config.constants.get(key))].join('|'));
}

function cookieName({ siteUrl }: SiteContext): string {
	return `wordpress_logged_in_${sha256Hex(siteUrl).slice(0, 32)}`;
}

function withCookie(response: HttpResponse, cookie: string): HttpResponse {
	return { ...response, headers: [['Set-Cookie', cookie], ...response.headers] };
}
