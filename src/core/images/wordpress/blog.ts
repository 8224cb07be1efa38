import type { Process } from '../../sim/process.ts';
import { escapeHtml } from '../../formats/html.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { splitTarget } from '../common/web-form.ts';
import type { Row } from './database.ts';
import { VERSION_FILE } from './entrypoint.ts';
import { heading, link, notSimulated, page, paragraph, redirect } from './pages.ts';
import type { SiteContext } from './context.ts';

const POSTS_PER_PAGE = 10;
const UNSIMULATED_VIEWS = ['rest_route', 'feed', 's', 'cat', 'author', 'paged'];

/**
 * Serves index.php, which shows the latest posts or a single post. Only plain permalinks such as /?p=4 are supported.
 */
export function* showBlog(site: SiteContext): Process<HttpResponse> {
	const { query, database, title, home, request } = site;
	const view = UNSIMULATED_VIEWS.find((name) => query.has(name));
	if (view !== undefined) return notSimulated(site.sys, `WordPress's ?${view}=`);
	const id = query.get('p') ?? query.get('page_id');
	const posts =
		id === undefined
			? yield* database.select(
					'posts',
					{ post_type: 'post', post_status: 'publish' },
					`order by ID desc limit ${POSTS_PER_PAGE}`
				)
			: yield* database.select('posts', { ID: /^\d{1,15}/.exec(id)?.[0] ?? '0', post_status: 'publish' });
	const top = `<nav>${link(`${home}/`, title)} ${link(`${site.siteUrl}/wp-admin/`, 'Dashboard')}</nav>\n`;
	const head = `<meta name="generator" content="WordPress ${escapeHtml(versionOf(site))}">\n`;
	if (id !== undefined && !posts[0])
		return page(`Page not found – ${title}`, top + heading('Page not found'), { status: 404, head });
	const canonical = canonicalUrl(site);
	if (['GET', 'HEAD'].includes(request.method) && canonical !== site.origin + request.target)
		return redirect(canonical, 301);
	if (id !== undefined) {
		const name = posts[0]!['post_title'] ?? '';
		return page(`${name} – ${title}`, top + heading(name) + textOf(posts[0]!), { head });
	}
	const list = posts.map(
		(post) => `<h2>${link(`${home}/?p=${post['ID']}`, post['post_title'] || '(no title)')}</h2>\n${textOf(post)}`
	);
	return page(title, top + heading(title) + list.join(''), { head });
}

/**
 * Returns the canonical URL that WordPress redirects to. It always uses the port of the `home` setting, but only
 * changes the host name to add or remove 'www.'.
 */
function canonicalUrl({ origin, home, request }: SiteContext): string {
	const [, scheme, host = ''] = /^(\w+):\/\/(\[[^\]]*\]|[^:]*)/.exec(origin)!;
	const [, ownHost = host, port = ''] = /^\w+:\/\/(\[[^\]]*\]|[^:/]*)(:\d+)?/.exec(home) ?? [];
	const isSame = host.replace(/^www\./, '') === ownHost.replace(/^www\./, '');
	const [path, query] = splitTarget(request.target);
	const directory = path.replace(/\/index\.php$/, '').replace(/\/?$/, '/');
	return `${scheme}://${isSame ? ownHost : host}${port}${directory}${request.target.includes('?') ? `?${query}` : ''}`;
}

/** Returns the WordPress version installed in the volume, which may be older than the image's. */
function versionOf({ files, root }: SiteContext): string {
	const path = `${root}/${VERSION_FILE}`;
	const text = files.canAccess(path, 'read') && !files.isDirectory(path) ? files.read(path) : '';
	return /\$wp_version = '([^']*)'/.exec(text)?.[1] ?? '';
}

function textOf(post: Row): string {
	return (post['post_content'] ?? '')
		.split(/\r?\n\r?\n/)
		.map(paragraph)
		.join('');
}
