import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { marked, recordedCommands } from './catalog/recording.ts';
import { smallSwarm, type SmallSwarm } from './small-swarm.ts';

const RECORDING = new URL('../../support/data/applications/wordpress.txt', import.meta.url);
const DATABASE =
	'docker run -d --name db --network back -v data:/var/lib/mysql -e MARIADB_ROOT_PASSWORD=root -e MARIADB_DATABASE=blog -e MARIADB_USER=wp -e MARIADB_PASSWORD=pw mariadb:11';
const SETTINGS =
	'-e WORDPRESS_DB_HOST=db -e WORDPRESS_DB_USER=wp -e WORDPRESS_DB_PASSWORD=pw -e WORDPRESS_DB_NAME=blog';
const INSTALL =
	"curl -s 'localhost/wp-admin/install.php?step=2' -d 'weblog_title=<Tea>&user_name=ada&admin_password=x&admin_password2=x&admin_email=ada@example.com'";
const STATUS = "curl -s -o /dev/null -w '%{http_code}'";
const NO_DATABASE = /<h1>Error establishing a database connection<\/h1>[^]*\n500$/;

function withDatabase(): SmallSwarm & { start: (options: string, image?: string) => void } {
	const swarm = smallSwarm();
	swarm.run(`docker network create back; docker pull wordpress; ${DATABASE}`, 10);
	return {
		...swarm,
		start(options, image = 'wordpress') {
			expect(swarm.run(`docker rm -fv site; docker run -d --name site -p 80:80 ${options} ${image}`, 4).code).toBe(0);
		}
	};
}

test('WordPress answers as the real one does', () => {
	const { run, start } = withDatabase();
	start(`--network back ${SETTINGS}`);
	const recording = recordedCommands(readFileSync(RECORDING, 'utf8'));
	for (const { command, lines } of recording) {
		const outcome = run(`SITE=http://127.0.0.1; SQL='docker exec db mariadb -uwp -ppw blog -Nse'; ${command}`);
		expect(marked(outcome).join('\n'), command).toBe(lines.join('\n'));
	}
	console.log(`${recording.length} commands compared`);
	expect(recording.length).toBeGreaterThan(0);
});

test('all database connection failures show the same error, and WORDPRESS_DEBUG reveals the cause', () => {
	const { run, text, start } = withDatabase();
	const page = (): string => text("curl -s -w '%{http_code}' localhost");
	run('echo pw > open; echo pw > closed; chmod 400 closed');
	const mistakes = [
		[SETTINGS, 'getaddrinfo for db failed'],
		[`--network back ${SETTINGS} -e WORDPRESS_DB_HOST=localhost`, 'No such file or directory'],
		[`--network back ${SETTINGS} -e WORDPRESS_DB_HOST=db:5432`, 'Connection refused'],
		[`--network back ${SETTINGS} -e WORDPRESS_DB_PASSWORD=no`, "Access denied for user 'wp'@'172."],
		[`--network back ${SETTINGS} -e WORDPRESS_DB_PASSWORD_FILE=/pw`, '(/pw): Failed to open stream: No such file'],
		[`--network back ${SETTINGS} -e WORDPRESS_DB_PASSWORD_FILE=/pw -v ./closed:/pw`, 'stream: Permission denied']
	] as const;
	for (const [options, cause] of mistakes) {
		start(`${options} -e WORDPRESS_DEBUG=1`);
		expect(page(), options).toMatch(NO_DATABASE);
		expect(text('docker logs site'), options).toContain(cause);
	}
	start(`--network back ${SETTINGS} -e WORDPRESS_DB_NAME=other`);
	expect(page()).toMatch(NO_DATABASE);
	expect(text('curl -s localhost/wp-admin/install.php')).toContain('Cannot select database');
	start(`--network back ${SETTINGS} -e WORDPRESS_DB_PASSWORD=no -e WORDPRESS_DB_PASSWORD_FILE=/pw -v ./open:/pw`);
	expect(page()).toBe('302');
	run('docker restart db');
	expect(page()).toMatch(NO_DATABASE);
	expect(text(`sleep 4; ${STATUS} localhost`)).toBe('302');
	expect(text('docker logs site 2>&1')).toMatch(
		/Complete! WordPress has been[^]*resuming normal[^]*"GET \/ HTTP\/1.1" 500 \d+ "-" "curl/
	);
});

test('content is stored in the database, and code and keys in the volume', () => {
	const { run, text, start } = withDatabase();
	start(`--network back ${SETTINGS} -v html:/var/www/html`, 'wordpress:6.8');
	run(`${INSTALL}; curl -s -c jar localhost/wp-login.php -d 'log=ada&pwd=x'`);
	start(`--network back ${SETTINGS} -v html:/var/www/html`);
	expect(text('curl -s localhost')).toMatch(/<title>&lt;Tea&gt;<[^]*content="WordPress 6\.8\.3"/);
	expect(text(`${STATUS} -b jar localhost/wp-admin/`)).toBe('200');
	start(`--network back ${SETTINGS}`);
	expect(text('curl -s localhost')).toContain('content="WordPress 7.1"');
	expect(text(`${STATUS} -b jar localhost/wp-admin/`)).toBe('302');
	run(`docker rm -f db; docker volume rm data; ${DATABASE}`, 10);
	expect(text("curl -s -w '%{redirect_url}' localhost")).toBe('http://localhost/wp-admin/install.php');
});

test('in the Browser tab, the forms and links lead from the installer to a published post', () => {
	const { browse, start } = withDatabase();
	start(`--network back ${SETTINGS}`);
	let page = browse('http://blog.test/');
	const go = (address: string | undefined, body?: string): void => {
		page = browse(new URL(address!.replaceAll('&amp;', '&'), page.url).href, body);
	};
	const click = (text: string): void => go(new RegExp(`<a href="([^"]*)">${text}<`).exec(page.body)?.[1]);
	const submit = (typed: Record<string, string>): void => {
		const inputs = [...page.body.matchAll(/name="([\w-]+)" value="([^"]*)"/g)].map(([, name, value]) => [name, value]);
		go(
			/action="([^"]*)"/.exec(page.body)?.[1],
			new URLSearchParams({ ...Object.fromEntries(inputs), ...typed }).toString()
		);
	};
	submit({
		weblog_title: '茶',
		user_name: 'ada',
		admin_password: 'x',
		admin_password2: 'x',
		admin_email: 'a@example.com'
	});
	click('Log In');
	submit({ log: 'ada', pwd: 'x' });
	click('Add New Post');
	submit({ post_title: "Tea's <b>best</b>", content: '绿茶 \\ 100%' });
	click('View post');
	expect(page.body).toContain('<h1>Tea&#39;s &lt;b&gt;best&lt;/b&gt;</h1>\n<p>绿茶 \\ 100%</p>');
});

test('without variables, WordPress asks for its configuration, and unsupported features say so', () => {
	const { run, text, start, notes } = withDatabase();
	start('--network back');
	expect(text("curl -s -w '%{redirect_url}' localhost")).toBe('http://localhost/wp-admin/setup-config.php');
	const setUp =
		"curl -s 'localhost/wp-admin/setup-config.php?step=2' -d 'dbname=blog&uname=wp&dbhost=db&prefix=my_&pwd='";
	expect(text(`${setUp}no`)).toContain('Error establishing a database connection');
	run(`${setUp}pw; ${INSTALL}`);
	expect(text("docker exec db mariadb -uwp -ppw blog -Nse 'show tables'")).toBe('my_options\nmy_posts\nmy_users\n');
	expect(notes()).toBe('');

	const extra = `define('WP_HOME', 'http://blog.test:81'); define('WP_CACHE', true); phpinfo();`;
	start(`--network back ${SETTINGS} -e WORDPRESS_TABLE_PREFIX=my_ -e WORDPRESS_CONFIG_EXTRA="${extra}"`);
	expect(text("curl -s -w '%{redirect_url}' localhost")).toBe('http://localhost:81/');
	expect(text(`${STATUS} localhost/wp-includes/images/blank.gif`)).toBe('200');
	expect(text(`${STATUS} localhost/wp-admin/plugins.php`)).toBe('501');
	expect(notes()).toMatch(/WORDPRESS_CONFIG_EXTRA[^]*WP_CACHE[^]*plugins\.php/);
});
