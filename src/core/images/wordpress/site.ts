import type { Process } from '../../sim/process.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { parseForm, splitTarget } from '../common/web-form.ts';
import { serveAdmin } from './admin.ts';
import { showBlog } from './blog.ts';
import { isOn, readConfig, type Config } from './config.ts';
import { Database, DatabaseError } from './database.ts';
import { install, setUpConfig } from './install.ts';
import { logIn } from './login.ts';
import { heading, notSimulated, page, paragraph, redirect } from './pages.ts';
import type { ScriptContext, SiteContext, RequestContext } from './context.ts';

const INSTALL = '/wp-admin/install.php';
const SETUP = '/wp-admin/setup-config.php';
const ADMIN = /^\/wp-admin\/(index|edit|post|post-new)\.php$/;

/**
 * Runs a WordPress script. As in PHP, every request rereads the configuration and reconnects to the database. Source:
 * WordPress 6.1 with the image's wp-config.php (test/support/data/applications).
 */
export function* runScript(run: ScriptContext): Process<HttpResponse> {
	const { sys, files, root, script, request } = run;
	const path = `${root}/wp-config.php`;
	const text = files.canAccess(path, 'read') && !files.isDirectory(path) ? files.read(path) : undefined;
	const isHttps =
		text?.includes('HTTP_X_FORWARDED_PROTO') && request.headers.get('x-forwarded-proto')?.includes('https');
	const context: RequestContext = {
		...run,
		query: parseForm(splitTarget(request.target)[1]),
		form: parseForm(request.method === 'POST' ? request.body : ''),
		origin: `${isHttps ? 'https' : 'http'}://${request.headers.get('host') ?? sys.hostname}`
	};
	if (script === SETUP) return yield* setUpConfig(context);
	if (text === undefined && files.exists(path)) {
		yield* run.warn(`PHP Warning:  require_once(${path}): Failed to open stream: Permission denied`);
		return { status: 500, headers: [], body: '' };
	}
	if (text === undefined) return redirect(context.origin + SETUP);
	const config = readConfig(sys, files, text);
	for (const warning of config.warnings) yield* run.warn(`PHP Warning:  ${warning} in ${path}`);
	let database: Database | undefined;
	try {
		database = yield* Database.open(sys, config.constants);
		return yield* route(context, config, database);
	} catch (error) {
		if (!(error instanceof DatabaseError)) throw error;
		return yield* databaseErrorPage(context, config, error);
	} finally {
		database?.close();
	}
}

function* route(context: RequestContext, config: Config, database: Database): Process<HttpResponse> {
	const { script, origin, request } = context;
	const rows = yield* database.select('options');
	const option = (name: string): string | undefined =>
		rows.find((row) => row['option_name'] === name)?.['option_value'];
	const isInstalled = option('siteurl') !== undefined;
	const address = (constant: string, name: string): string => {
		const stored = (config.constants.get(constant) ?? option(name) ?? origin).replace(/\/$/, '');
		return origin.startsWith('https:') ? stored.replace(/^http:/, 'https:') : stored;
	};
	const site: SiteContext = {
		...context,
		config,
		database,
		title: option('blogname') ?? '',
		home: address('WP_HOME', 'home'),
		siteUrl: address('WP_SITEURL', 'siteurl')
	};
	if (script === INSTALL) return yield* install(site, isInstalled);
	if (!isInstalled) return redirect(site.siteUrl + INSTALL);
	if (script === '/index.php') return yield* showBlog(site);
	if (script !== '/wp-login.php' && !ADMIN.test(script)) return notSimulated(context.sys, `WordPress's ${script}`);
	// This causes a redirect loop behind a TLS proxy that doesn't send X-Forwarded-Proto, as in real WordPress.
	const needsHttps = config.constants.has('FORCE_SSL_ADMIN')
		? isOn(config, 'FORCE_SSL_ADMIN')
		: site.siteUrl.startsWith('https:');
	if (needsHttps && origin.startsWith('http:')) return redirect(origin.replace('http', 'https') + request.target);
	return yield* ADMIN.test(script) ? serveAdmin(site) : logIn(site);
}

/** Renders the database error page. Details are only shown in the installer, or if WORDPRESS_DEBUG is set. */
function* databaseErrorPage(
	{ script, root, warn }: RequestContext,
	config: Config,
	error: DatabaseError
): Process<HttpResponse> {
	const isDebugging = isOn(config, 'WP_DEBUG');
	const isDetailed = isDebugging || script === INSTALL;
	const { constants } = config;
	if (isDetailed && error.cannotSelectDatabase) {
		const why = `The server has let ${constants.get('DB_USER')} in, but the database ${constants.get('DB_NAME')} doesn't exist or is somebody else's.`;
		return page('WordPress › Error', heading('Cannot select database') + paragraph(why), { status: 500 });
	}
	if (isDebugging)
		yield* warn(
			`PHP Warning:  mysqli_real_connect(): (HY000/${error.code}): ${error.message} in ${root}/wp-includes/class-wpdb.php`
		);
	const hint = `Either the user or the password in wp-config.php is wrong, or the server at ${constants.get('DB_HOST')} can't be reached.`;
	const details = (isDebugging ? paragraph(error.message) : '') + (isDetailed ? paragraph(hint) : '');
	const title = isDetailed ? 'WordPress › Error' : 'Database Error';
	return page(title, heading('Error establishing a database connection') + details, { status: 500 });
}
