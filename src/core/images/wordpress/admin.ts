import type { Process } from '../../sim/process.ts';
import { escapeHtml } from '../../formats/html.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { urlEncode } from '../common/web-form.ts';
import type { Row } from './database.ts';
import { signature, currentUser } from './login.ts';
import { field, form, heading, hidden, link, notSimulated, page, paragraph, redirect } from './pages.ts';
import type { SiteContext } from './context.ts';

const AUTO_DRAFT = 'auto-draft';

/** Serves the admin pages: the dashboard, the post list and the editor. */
export function* serveAdmin(site: SiteContext): Process<HttpResponse> {
	const { script, database, siteUrl } = site;
	const user = yield* currentUser(site);
	if (!user)
		return redirect(`${siteUrl}/wp-login.php?redirect_to=${urlEncode(site.origin + site.request.target)}&reauth=1`);
	if (script === '/wp-admin/post.php') return yield* changePost(site, user);
	if (script === '/wp-admin/post-new.php') {
		// Like WordPress, create an auto-draft row as soon as the editor opens.
		yield* database.insert('posts', [{ post_title: 'Auto Draft', post_content: '', post_status: AUTO_DRAFT }]);
		const [post] = yield* database.select('posts', { post_status: AUTO_DRAFT }, 'order by ID desc limit 1');
		return editor(site, user, { ...post, post_title: '' }, 'Add New Post');
	}
	const posts = (yield* database.select('posts', { post_type: 'post' }, 'order by ID desc')).filter(
		(post) => post['post_status'] !== AUTO_DRAFT
	);
	const items = posts.map((post) => {
		const state = post['post_status'] === 'publish' ? '' : ` (${escapeHtml(post['post_status'] ?? '')})`;
		return `<li>${link(`post.php?post=${post['ID']}&action=edit`, post['post_title'] || '(no title)')}${state}</li>\n`;
	});
	return adminPage(site, script === '/wp-admin/edit.php' ? 'Posts' : 'Dashboard', `<ul>\n${items.join('')}</ul>`);
}

function* changePost(site: SiteContext, user: Row): Process<HttpResponse> {
	const { form: sent, query, database, siteUrl } = site;
	const action = sent.get('action') ?? query.get('action');
	const id = sent.get('post_ID') ?? query.get('post') ?? '';
	if (action === undefined) return redirect(`${siteUrl}/wp-admin/edit.php`);
	if (!['edit', 'editpost', 'post'].includes(action)) return notSimulated(site.sys, `WordPress's action ${action}`);
	if (action !== 'edit' && sent.get('_wpnonce') !== nonceOf(site, user, id))
		return page('Something went wrong.', paragraph('The link you followed has expired.'), { status: 403 });
	const [post] = /^\d{1,15}$/.test(id) ? yield* database.select('posts', { ID: id }) : [];
	if (!post)
		return page('WordPress › Error', paragraph('You attempted to edit an item that does not exist.'), { status: 500 });
	if (action === 'edit') return editor(site, user, post, 'Edit Post');
	const title = sent.get('post_title') ?? post['post_title'] ?? '';
	const isPublished = sent.has('publish') || (sent.get('post_status') ?? post['post_status']) === 'publish';
	const changes = {
		post_title: title,
		post_content: sent.get('content') ?? post['post_content'] ?? '',
		post_status: isPublished ? 'publish' : 'draft',
		post_name: (title.toLowerCase().match(/[a-z\d]+/g) ?? [id]).join('-').slice(0, 200)
	};
	yield* database.update('posts', { ID: id }, changes);
	return redirect(`${siteUrl}/wp-admin/post.php?post=${id}&action=edit&message=${isPublished ? 6 : 10}`);
}

function editor(site: SiteContext, user: Row, post: Row, title: string): HttpResponse {
	const id = post['ID'] ?? '';
	const fields = [
		hidden('_wpnonce', nonceOf(site, user, id)),
		hidden('action', 'editpost'),
		hidden('post_ID', id),
		field('Title', 'post_title', post['post_title']),
		`<label>Text <textarea name="content" rows="8">${escapeHtml(post['post_content'] ?? '')}</textarea></label>`
	];
	const published =
		site.query.get('message') === '6' ? `<p>Post published. ${link(`${site.home}/?p=${id}`, 'View post')}</p>\n` : '';
	return adminPage(site, title, published + form('post.php', fields, { name: 'publish', value: 'Publish' }));
}

function nonceOf(site: SiteContext, user: Row, id: string): string {
	return signature(site, user, `update-post_${id}`).slice(0, 10);
}

function adminPage({ title, home, siteUrl }: SiteContext, name: string, body: string): HttpResponse {
	const links = [
		link(`${home}/`, 'Visit Site'),
		link(`${siteUrl}/wp-admin/edit.php`, 'Posts'),
		link(`${siteUrl}/wp-admin/post-new.php`, 'Add New Post'),
		link(`${siteUrl}/wp-login.php?action=logout`, 'Log Out')
	];
	return page(`${name} ‹ ${title} — WordPress`, `<nav>${links.join(' ')}</nav>\n${heading(name)}${body}`);
}
