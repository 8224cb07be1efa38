import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { withWholeFiles } from '../../../src/core/world/file-inputs.ts';
import { byTier } from '../../support/tiers.ts';
import { clean, everythingIn, expectCleaned, leaksIn, Learner } from './learner.ts';
import { PROMPT_TYPISTS, PROMPT_WAYS, TYPISTS, WAYS } from './ways.ts';

const ALPHABET = [
	...'abcdefghijkmnopqrstuvwyzABCDEFGHJKLMNPRSTUVWXYZ0123456789!"#$%&()*+,-./:;<=>?@[\\]^_{|}~ äß密码🔑'
];
/** Passwords begin and end with a letter or a digit, and fast-check's favourites such as `aaaaaa` are mixed up. */
const password = fc
	.tuple(
		fc.uniqueArray(fc.constantFrom(...ALPHABET), { minLength: 6, maxLength: 18 }),
		fc.integer({ min: 10, max: 99 })
	)
	.map(([characters, number]) => `K${characters.join('')}${number}`);

const WAYS_AND_TYPISTS = [
	...Object.entries(WAYS).map(([name, way]) => ({ name, way, typists: TYPISTS })),
	...Object.entries(PROMPT_WAYS).map(([name, way]) => ({ name, way, typists: PROMPT_TYPISTS }))
];
const SEED = Number(process.env['SEED'] ?? 1);

describe('a cleaned session has no piece of a password', () => {
	it.each(WAYS_AND_TYPISTS)('from $name', async ({ way, typists }) => {
		const learner = new Learner();
		const passwords = await fc.sample(password, { seed: SEED, numRuns: Object.keys(typists).length });
		for (const [n, typist] of Object.values(typists).entries()) way(learner, passwords[n]!, typist, n);
		const recording = learner.recording();
		expect(leaksIn(everythingIn(recording), passwords)).not.toEqual([]);
		expect(expectCleaned(recording, passwords).needed).toEqual([]);
	});

	it('from any mixture of those, with passwords that come up again', async () => {
		const step = fc.record({ way: fc.constantFrom(...WAYS_AND_TYPISTS), typist: fc.nat(), which: fc.nat(2) });
		const property = fc.property(
			fc.array(password, { minLength: 3, maxLength: 3 }),
			fc.array(step, { minLength: 2, maxLength: 6 }),
			(passwords, steps) => {
				const learner = new Learner();
				for (const [n, { way, typist, which }] of steps.entries()) {
					const typists = Object.values(way.typists);
					way.way(learner, passwords[which]!, typists[typist % typists.length]!, n);
				}
				expect(expectCleaned(learner.recording(), passwords).needed).toEqual([]);
			}
		);
		await fc.assert(property, {
			seed: SEED,
			numRuns: Number(process.env['SEEDS'] ?? byTier(15, 300)),
			endOnFailure: true
		});
	});
});

describe('a password is found', () => {
	const PASSWORDS = ['Xk82mQ7vLp3Zr9w', 'sunflower', '83749261', 'Tr0ub-4.dor_3'];
	const compose = (lines: string): string => `services:\n  db:\n    image: redis\n    ${lines}\n`;

	it.each([
		'docker login -u ada -p § registry.test',
		'echo § | docker login -u ada --password-stdin',
		'echo -n "§" | base64 > key; docker secret create key key',
		'printf "§\\n" > pw; docker login -u ada --password-stdin < pw',
		'docker exec db mysql -uroot -p§ -e "select 1"',
		'docker exec db sh -c "mariadb -u root --password=§ shop"',
		'PGPASSWORD=§ psql -h db -c "select 1"',
		'psql -c "ALTER USER ada WITH PASSWORD \'§\'"',
		'mysql -e "SET PASSWORD FOR ada = PASSWORD(\'§\')"',
		'redis-cli -h db -a § ping',
		'redis-cli auth §',
		'redis-cli -u redis://:§@db:6379 ping',
		'docker service create --name cache redis redis-server --requirepass §',
		'docker service update --env-add WORDPRESS_DB_PASSWORD=§ blog',
		'docker service create --health-cmd "mysqladmin ping -p§" mysql',
		'docker build --build-arg NPM_TOKEN=§ .',
		'docker run -e DSN="ada:§@tcp(db:3306)/shop" app',
		'docker run -e "DB=Server=db;User Id=sa;Password=§;" app',
		'docker run -e NEO4J_AUTH=neo4j/§ neo4j',
		'docker volume create -o type=cifs -o o=username=ada,password=§ data',
		'docker run --rm --entrypoint htpasswd httpd:2 -Bbn ada §',
		'openssl passwd -apr1 §',
		'openssl enc -aes-256-cbc -pass pass:§ -in backup',
		'echo ada:§ | chpasswd',
		'sshpass -p § ssh wrk1',
		'rabbitmqctl add_user ada §',
		'curl -su ada:§ mgr1:81',
		'curl -d "user=ada&password=§" mgr1:81/login',
		'curl "mgr1:81/items?page=2&api_key=§"',
		'curl -H "Authorization: Bearer §" mgr1:81',
		'curl -H "X-Api-Key: §" mgr1:81',
		'curl --json \'{"user":"ada","password":"§"}\' mgr1:81',
		'wget --user ada --password § mgr1:81',
		'git clone https://§@example.com/shop.git',
		'echo "DB_PASSWORD=§" >> .env',
		'echo § > db_password.txt',
		'sed -i "s/DB_PASSWORD=.*/DB_PASSWORD=§/" .env',
		'sed -i "s/password: old/password: §/" compose.yaml',
		'docker secret create db_password §1',
		'echo § | docker secrets create db -',
		'echo § | docker create secret db -',
		'echo § ｜ docker secret create db -',
		'echo § > docker secret create db -',
		"echo it's§ | docker secret create db -",
		'echo Tom&§ | docker secret create db -',
		'echo Tom(§ | docker login -u ada --password-stdin',
		'docker run -e DB_PASSWORD=Tom&§ nginx',
		'docker run -e DB_PASSWORD＝§ nginx',
		'docker run -e DB_PASSWORD: § nginx',
		'docker run -e DB_PASSWORD= Z§ nginx',
		'export DB_PASSWORD=correct §',
		'export DB_PASSWROD=§',
		'X=§; echo $X | docker login -u ada --password-stdin',
		'echo DB_PASSWORD=old > .env; sed -i s/old/§/ .env',
		'mysqladmin -u root password §',
		'mysql -e "ALTER USER ada IDENTIFIED BY\r\'§\'"',
		'# password: §'
	])('in %s', (line) => {
		for (const password of PASSWORDS) {
			const { recording } = clean(
				new Learner()
					.send(`${line.replace('§', password)}\r`)
					.wait(200)
					.recording()
			);
			expect(leaksIn(JSON.stringify(recording.inputs), [password]), password).toEqual([]);
		}
	});

	it.each([
		['compose.yaml', compose('environment:\n      - DB_PASSWORD=§')],
		['compose.yaml', compose('environment: { JWT_SECRET: "§" }')],
		['compose.yaml', compose('environment:\n      DB_PASSWORD: ${DB_PASSWORD:-§}')],
		['compose.yaml', compose('command: ["redis-server", "--requirepass", "§"]')],
		['compose.yaml', compose('command:\n      - --requirepass\n      - §')],
		['compose.yaml', compose('healthcheck:\n      test: [CMD, redis-cli, -a, §, ping]')],
		['compose.yaml', compose('# DATABASE_URL: postgres://desk:§@db:5432/items')],
		['compose.yaml', compose('environment:\n   DB_PASSWORD: §\n     broken: [')],
		['compose.yaml', compose('environment:\n      DB_PASSWORD: Som #§')],
		['Dockerfile', 'FROM alpine\nENV API_KEY §\n'],
		['my.cnf', '[client]\npassword = §\n'],
		['app.py', 'import os\ndb = connect(user="ada", password="§")\n'],
		['wp-config.php', "<?php\ndefine( 'DB_PASSWORD', '§' );\n"],
		['haproxy.cfg', 'listen stats\n  stats auth ada:§\n'],
		['db_password.txt', '§\n']
	])('in %s, typed as %j', (name, text) => {
		for (const password of PASSWORDS) {
			const { recording } = clean(new Learner().write(name, text.replace('§', password)).recording());
			expect(
				leaksIn(JSON.stringify(withWholeFiles(recording.inputs, recording.cluster)), [password]),
				password
			).toEqual([]);
		}
	});
});
