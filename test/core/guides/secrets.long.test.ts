// Tests the examples of Docker's guide to secrets (docker/docs, engine/swarm/secrets.md), step by step, with names and
// files of our own.
import { expect, test } from 'vitest';
import { smallSwarm, type SmallSwarm } from '../images/small-swarm.ts';

/** Starts a single-node swarm. Its `must` method runs a command, asserts that it succeeds, and returns the output. */
function oneNode(): SmallSwarm & { must(command: string, seconds?: number): string } {
	const swarm = smallSwarm();
	return {
		...swarm,
		must(command, seconds) {
			const { stdout, stderr, code } = swarm.run(command, seconds);
			expect(code, `${command}\n${stdout}${stderr}`).toBe(0);
			return stdout;
		}
	};
}

const inside = (service: string): string => `docker container exec $(docker ps --filter name=${service} -q)`;

test("a secret is in the task but not in its image, and can't be removed while it's in use", () => {
	const { run, must } = oneNode();
	must('printf "under the doormat" | docker secret create spare_key -');
	must('docker service create --name cache --secret spare_key redis:alpine');
	expect(must('docker service ps cache')).toMatch(/cache\.1 +redis:alpine +mgr1 +Running +Running/);
	expect(must(`${inside('cache')} ls -l /run/secrets`)).toMatch(/^-r--r--r-- +1 root +root +17 .* spare_key$/m);
	expect(must(`${inside('cache')} cat /run/secrets/spare_key`)).toBe('under the doormat');

	must('docker commit $(docker ps --filter name=cache -q) frozen');
	expect(run('docker run --rm frozen cat /run/secrets/spare_key').stdout).toBe('');

	expect(run('docker secret rm spare_key').stderr).toContain('is in use by the following service: cache');
	must('docker service update --secret-rm spare_key cache');
	expect(run(`${inside('cache')} cat /run/secrets/spare_key`).stderr).toBe(
		"cat: can't open '/run/secrets/spare_key': No such file or directory\n"
	);
	must('docker service rm cache && docker secret rm spare_key');
});

const CERTIFICATES = [
	'openssl genrsa -out ca.key 4096',
	"openssl req -new -key ca.key -out ca.csr -sha256 -subj '/C=NZ/O=Tea Shop/CN=Tea Shop CA'",
	"printf '[ca]\\nbasicConstraints = critical,CA:TRUE,pathlen:1\\nkeyUsage = critical, cRLSign, keyCertSign\\nsubjectKeyIdentifier=hash\\n' > ca.cnf",
	'openssl x509 -req -days 3650 -in ca.csr -signkey ca.key -sha256 -out ca.crt -extfile ca.cnf -extensions ca',
	'openssl genrsa -out shop.key 4096',
	"openssl req -new -key shop.key -out shop.csr -sha256 -subj '/C=NZ/O=Tea Shop/CN=localhost'",
	"printf '[shop]\\nauthorityKeyIdentifier=keyid,issuer\\nbasicConstraints = critical,CA:FALSE\\nextendedKeyUsage=serverAuth\\nsubjectAltName = DNS:localhost, IP:127.0.0.1\\n' > shop.cnf",
	'openssl x509 -req -days 750 -in shop.csr -sha256 -CA ca.crt -CAkey ca.key -CAcreateserial -out shop.crt -extfile shop.cnf -extensions shop'
];
const SITE = `server {
  listen 443 ssl;
  server_name localhost;
  ssl_certificate /run/secrets/shop.crt;
  ssl_certificate_key /run/secrets/shop.key;
  location / { root /usr/share/nginx/html; index index.html; }
}`;

test('nginx serves HTTPS with a key, a certificate and a configuration from secrets', () => {
	const { run, must, notes } = oneNode();
	for (const command of CERTIFICATES) must(command);
	must(`cat > shop.conf <<'EOF'\n${SITE}\nEOF`);
	must('for name in shop.key shop.crt shop.conf; do docker secret create $name $name; done');
	const create =
		'docker service create --name shop --secret shop.key --secret shop.crt --publish published=3000,target=443';
	for (const way of [
		`--secret shop.conf nginx:latest sh -c "ln -s /run/secrets/shop.conf /etc/nginx/conf.d/shop.conf && exec nginx -g 'daemon off;'"`,
		`--secret source=shop.conf,target=/etc/nginx/conf.d/shop.conf nginx:latest sh -c "exec nginx -g 'daemon off;'"`
	]) {
		must(`${create} ${way}`);
		expect(must('curl -s --cacert ca.crt https://localhost:3000')).toContain('Welcome to nginx!');
		expect(run('curl -s https://localhost:3000').code).toBe(60);
		expect(must('openssl s_client -connect localhost:3000 -CAfile ca.crt </dev/null')).toContain(
			'Verify return code: 0 (ok)'
		);
		must('docker service rm shop', 5);
	}
	must('docker secret rm shop.key shop.crt shop.conf');
	expect(notes()).toMatch(/^Swarmlab answers on localhost.*$/);
});

test('WordPress keeps its post while the password of its database is rotated', () => {
	const { run, must, notes } = oneNode();
	const site = 'http://localhost:30000';
	const front = (): string => must(`curl -s -w '%{http_code}' ${site}/`);
	must('for name in db_pass db_root_pass; do openssl rand -base64 20 | docker secret create $name -; done');
	must('docker network create -d overlay cellar');
	must(`docker service create --name mysql --replicas 1 --network cellar \\
		--mount type=volume,source=tables,destination=/var/lib/mysql \\
		--secret source=db_root_pass,target=db_root_pass --secret source=db_pass,target=db_pass \\
		-e MYSQL_ROOT_PASSWORD_FILE=/run/secrets/db_root_pass -e MYSQL_PASSWORD_FILE=/run/secrets/db_pass \\
		-e MYSQL_USER=blog -e MYSQL_DATABASE=blog mysql:latest`);
	must(
		`docker service create --name wordpress --replicas 1 --network cellar --publish published=30000,target=80 \\
		--mount type=volume,source=pages,destination=/var/www/html --secret source=db_pass,target=wp_pass \\
		-e WORDPRESS_DB_USER=blog -e WORDPRESS_DB_PASSWORD_FILE=/run/secrets/wp_pass \\
		-e WORDPRESS_DB_HOST=mysql:3306 -e WORDPRESS_DB_NAME=blog wordpress:latest`,
		10
	);
	expect(must("docker service ls --format '{{.Name}} {{.Replicas}}'")).toBe('mysql 1/1\nwordpress 1/1\n');

	expect(must(`curl -sL ${site}/`)).toContain('Install WordPress');
	must(
		`curl -s '${site}/wp-admin/install.php?step=2' -d 'weblog_title=Tea&user_name=ada&admin_password=x&admin_password2=x&admin_email=ada@example.com'`
	);
	const logIn = `curl -sL -c jar ${site}/wp-login.php -d 'log=ada&pwd=x'`;
	expect(must(logIn)).toContain('<h1>Dashboard');
	const editor = must(`curl -s -b jar ${site}/wp-admin/post-new.php`);
	const fields = [...editor.matchAll(/type="hidden" name="(\w+)" value="(\w+)"/g)].map(
		([, name, value]) => `${name}=${value}`
	);
	must(
		`curl -s -b jar ${site}/wp-admin/post.php -d '${fields.join('&')}&post_title=First+flush&content=Light&publish=Publish'`
	);
	expect(front()).toMatch(/First flush[^]*200$/);

	must('openssl rand -base64 20 | docker secret create db_pass_v2 -');
	// Removing the secret breaks MySQL until the next update, because its entrypoint reads MYSQL_PASSWORD_FILE at every
	// start. Docker's guide doesn't mention this.
	run('docker service update --secret-rm db_pass mysql');
	expect(must('docker service logs mysql 2>&1')).toContain('/run/secrets/db_pass: No such file or directory');
	must(
		'docker service update --secret-add source=db_pass,target=old_pass --secret-add source=db_pass_v2,target=db_pass mysql'
	);
	expect(front()).toMatch(/First flush[^]*200$/);
	must(
		`${inside('mysql')} bash -c 'mysqladmin --user=blog --password="$(< /run/secrets/old_pass)" password "$(< /run/secrets/db_pass)"'`
	);
	expect(front()).toMatch(/Error establishing a database connection[^]*500$/);
	must('docker service update --secret-rm db_pass --secret-add source=db_pass_v2,target=wp_pass wordpress');
	expect(front()).toMatch(/First flush[^]*200$/);
	expect(must(logIn)).toContain('First flush');
	must('docker service update --secret-rm db_pass mysql && docker secret rm db_pass');
	expect(front()).toMatch(/First flush[^]*200$/);

	must('docker service rm wordpress mysql', 15);
	must('docker volume rm tables pages && docker secret rm db_pass_v2 db_root_pass');
	expect(notes()).toMatch(/^Swarmlab answers on localhost.*$/);
});
