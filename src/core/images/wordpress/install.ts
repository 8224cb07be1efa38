import type { Process } from '../../sim/process.ts';
import type { HttpResponse } from '../../formats/http/server.ts';
import { KEYS, plainConfig } from './config.ts';
import { Database, DatabaseError } from './database.ts';
import { hashPassword } from './login.ts';
import { field, form, heading, link, message, page, paragraph } from './pages.ts';
import type { SiteContext, RequestContext } from './context.ts';

const TITLE = 'WordPress › Installation';
const SETUP_TITLE = 'WordPress › Setup Configuration File';
/** The setup form's fields: label, input name, wp-config.php constant and default value. */
const SETUP_FIELDS = [
	['Database name', 'dbname', 'DB_NAME', 'wordpress'],
	['Username', 'uname', 'DB_USER', ''],
	['Password', 'pwd', 'DB_PASSWORD', ''],
	['Database host', 'dbhost', 'DB_HOST', 'localhost'],
	['Table prefix', 'prefix', 'table_prefix', 'wp_']
] as const;

/** Serves install.php, which creates the tables and saves the URL that it was opened at as the site's address. */
export function* install(site: SiteContext, isInstalled: boolean): Process<HttpResponse> {
	const { database, sys, siteUrl } = site;
	const logIn = `<p>${link(`${siteUrl}/wp-login.php`, 'Log In')}</p>`;
	if (isInstalled)
		return page(TITLE, heading('Already Installed') + paragraph('The database already has a site.') + logIn);
	const given = (name: string): string => site.form.get(name)?.trim() ?? '';
	const isSent = site.query.get('step') === '2';
	const problem = isSent ? validateForm(given) : undefined;
	if (!isSent || problem !== undefined) {
		const fields = [
			field('Site title', 'weblog_title', given('weblog_title')),
			field('Username', 'user_name', given('user_name')),
			field('Password', 'admin_password', '', 'password'),
			field('Password again', 'admin_password2', '', 'password'),
			field('Your email', 'admin_email', given('admin_email'))
		];
		const button = { name: 'Submit', value: 'Install WordPress' };
		return page(TITLE, heading('Welcome') + message(problem) + form('install.php?step=2', fields, button));
	}
	const [user, email] = [given('user_name'), given('admin_email')];
	const password = given('admin_password') || sys.machine.rng.hex(12);
	const options = { siteurl: siteUrl, home: siteUrl, blogname: given('weblog_title'), admin_email: email };
	yield* database.createTables();
	yield* database.insert(
		'options',
		Object.entries(options).map(([name, value]) => ({ option_name: name, option_value: value }))
	);
	yield* database.insert('users', [
		{
			user_login: user,
			user_pass: hashPassword(password, sys.machine.rng.hex(8)),
			user_email: email,
			display_name: user
		}
	]);
	yield* database.insert('posts', FIRST_POSTS);
	const account = given('admin_password') === '' ? `${user}, with the password ${password}` : user;
	return page(
		TITLE,
		heading('Success!') + paragraph(`WordPress has been installed. You can log in as ${account}.`) + logIn
	);
}

const FIRST_POSTS = [
	[
		'Hello world!',
		'hello-world',
		'post',
		'publish',
		'Every new site begins with this post. Log in to write one of your own.'
	],
	['Sample Page', 'sample-page', 'page', 'publish', 'Unlike a post, a page has no place in the list.'],
	['Privacy Policy', 'privacy-policy', 'page', 'draft', 'This page is still a draft.']
].map(([title, name, type, status, content]) => ({
	post_title: title!,
	post_name: name!,
	post_type: type!,
	post_status: status!,
	post_content: content!
}));

function validateForm(given: (name: string) => string): string | undefined {
	if (given('user_name') === '') return 'Please provide a valid username.';
	if (!/^[\w .@-]{1,60}$/.test(given('user_name'))) return 'The username you provided has invalid characters.';
	if (given('admin_password') !== given('admin_password2')) return 'Your passwords do not match. Please try again.';
	if (given('admin_email') === '') return 'You must provide an email address.';
	return /^[^@\s]{1,50}@[\w-]{1,30}\.[\w.-]{1,18}$/.test(given('admin_email'))
		? undefined
		: 'Sorry, that is not a valid email address.';
}

/**
 * Serves setup-config.php, the form that writes wp-config.php when no WORDPRESS_* variables are set. The file is stored
 * in the document root.
 */
export function* setUpConfig({ sys, files, root, query, form: sent }: RequestContext): Process<HttpResponse> {
	const path = `${root}/wp-config.php`;
	const next = `<p>${link('install.php', 'Run the installation')}</p>`;
	if (files.exists(path))
		return page('WordPress › Error', paragraph('The file wp-config.php already exists.') + next, { status: 409 });
	const fields = SETUP_FIELDS.map(([label, name, , fallback]) => field(label, name, sent.get(name) ?? fallback));
	const formPage = (problem?: string): HttpResponse =>
		page(
			SETUP_TITLE,
			heading('Set up your database connection') +
				message(problem) +
				form('setup-config.php?step=2', fields, { name: 'submit', value: 'Submit' }),
			{ status: problem === undefined ? 200 : 500 }
		);
	if (query.get('step') !== '2') return formPage();
	const constants = new Map<string, string>(
		SETUP_FIELDS.map(([, name, constant]) => [constant, sent.get(name)?.trim() ?? ''])
	);
	if (!/^\w+$/.test(constants.get('table_prefix')!))
		return formPage('"Table Prefix" can only contain numbers, letters, and underscores.');
	let database: Database | undefined;
	try {
		database = yield* Database.open(sys, constants);
		yield* database.select('options');
	} catch (error) {
		if (!(error instanceof DatabaseError)) throw error;
		return formPage(error.cannotSelectDatabase ? 'Cannot select database' : 'Error establishing a database connection');
	} finally {
		database?.close();
	}
	if (!files.canAccess(root, 'write')) return page(SETUP_TITLE, paragraph('Unable to write to wp-config.php file.'));
	for (const key of KEYS) constants.set(key, sys.machine.rng.hex(40));
	files.write(path, plainConfig(constants));
	return page(SETUP_TITLE, heading('Successful database connection') + next);
}
