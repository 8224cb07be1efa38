import { describe, expect, it } from 'vitest';
import { cleanSessions } from '../../../src/core/cleaning/clean.ts';
import { keystrokeSamples } from '../../../src/core/grading/rhythm.ts';
import { withWholeFiles } from '../../../src/core/world/file-inputs.ts';
import type { Recording } from '../../../src/core/world/recording.ts';
import {
	BACKSPACE,
	clean,
	commandsIn,
	createWorld,
	everythingIn,
	expectCleaned,
	Learner,
	LEFT,
	UP
} from './learner.ts';

const lastFile = ({ inputs, cluster }: Recording): string | undefined =>
	withWholeFiles(inputs, cluster).findLast((input) => input.type === 'file')?.text;

/** Returns a sandbox that starts with a file, as a lesson's does. */
const withFile = (path: string, text: string): Learner => {
	const start = new Learner().world.recording();
	return new Learner(
		createWorld({ ...start, cluster: { ...start.cluster, files: [{ machine: 'mgr1', path, text }] } })
	);
};

describe('cleaning leaves alone', () => {
	it.each([
		'docker service create -d --name web -e GREETING=hello -e AUTHOR=Ada -e SORT_KEY=price -p 8080:80 nginx',
		'docker service create -d --name db --secret db_password -e MYSQL_PASSWORD_FILE=/run/secrets/db_password -e MYSQL_ALLOW_EMPTY_PASSWORD=yes mysql',
		'docker run --rm -e REGISTRY_AUTH=htpasswd -e REGISTRY_HTTP_TLS_KEY=/certs/domain.key -u 1000:1000 -p $PORT:80 alpine true',
		'docker login -u ada -p "$PASSWORD"; export TOKEN=$(cat token.txt)',
		'openssl rand -hex 16 | docker secret create key -',
		'docker node update --label-add key=value wrk1; docker run -e DB_PASSWORD nginx:1.27 true; export API_TOKEN DB_HOST',
		'echo $(date) | docker secret create when -; echo hello | grep secret',
		'openssl rand -hex 16 > Key2.txt; docker secret create key2 Key2.txt',
		'mkdir -p shop/conf; ping -c 1 wrk1; uname -a; grep password notes; echo hello > index.html',
		`dokc${BACKSPACE}${BACKSPACE}cker node ls`
	])('%s', (line) => {
		const recording = new Learner().enter(line).recording();
		const { recording: cleaned, values } = clean(recording);
		expect(values).toEqual([]);
		expect(cleaned).toBe(recording);
	});

	it('what the simulation has printed', () => {
		const learner = new Learner().enter('docker swarm join-token worker').enter('openssl rand -hex 12');
		const [token] = /SWMTKN-\S+/.exec(learner.screen)!;
		const [random] = /^[\da-f]{24}/m.exec(learner.screen.replaceAll('\r', '\n'))!;
		learner.enter(`ssh wrk1 docker swarm join --token ${token} mgr1`).enter(`export DB_PASSWORD=${random}`);
		expect(clean(learner.recording()).values).toEqual([]);
	});

	it("a supplied password, also where the learner's own one was made of it", () => {
		const learner = withFile('/root/.env', 'DB_PASSWORD=oolong\n')
			.enter('export PW=oolong')
			.enter(`${UP}2027`)
			.enter('export PW=oolong2027');
		const { recording } = expectCleaned(learner.recording(), ['ng2027']);
		expect(commandsIn(recording)).toEqual(['export PW=oolong', 'export PW=oolongxxx1', 'export PW=oolongxxx1']);
	});

	it('the other values of a file that was typed, and the harmless ones of a file that was brought', () => {
		const text = 'PORT=8080\nGREETING=hello\nDB_PASSWORD=Hunter22\n';
		expect(lastFile(clean(new Learner().write('.env', text).recording()).recording)).toBe(
			'PORT=8080\nGREETING=hello\nDB_PASSWORD=xxxxxxx1\n'
		);
		expect(lastFile(clean(new Learner().save('.env', text).recording()).recording)).toBe(
			'PORT=8080\nGREETING=xxxx1\nDB_PASSWORD=xxxxxxx2\n'
		);
	});

	it('a word that happens to be a password, where it means something else', () => {
		const learner = new Learner().enter('docker service create -d --name db -e POSTGRES_PASSWORD=postgres postgres');
		expect(commandsIn(clean(learner.recording()).recording)).toEqual([
			'docker service create -d --name db -e POSTGRES_PASSWORD=xxxxxxx1 postgres'
		]);
	});

	it("a database's name that another setting shows anyway", () => {
		const recording = new Learner().save('.env', 'MARIADB_DATABASE=shopdb\nWORDPRESS_DB_NAME=shopdb\n').recording();
		expect(clean(recording).values).toEqual([]);
	});

	it('a command that a prompt has swallowed before, and a host that has a password in its name', () => {
		const lines = ['docker service create -d --name web nginx', 'export PW=orchard HOST=shop.orchard.com'];
		const learner = new Learner().enter('read -s PW').enter(lines[0]).enter(lines[0]).enter(lines[1]);
		expect(commandsIn(clean(learner.recording()).recording).slice(1)).toEqual([
			lines[0],
			'export PW=xxxxxx2 HOST=shop.orchard.com'
		]);
	});

	it("a card's keys at a password prompt, and a typo that's corrected to a supplied password", () => {
		const learner = withFile('/root/.env', 'DB_PASSWORD=oolong\n')
			.enter('read -s PW')
			.send('\x05\x15oolong\r')
			.wait(500);
		learner.enter('export PW=oolng').enter(`${UP}${LEFT}${LEFT}o`);
		expect(clean(learner.recording()).values).toEqual([]);
	});

	it('the values that the learner keeps', () => {
		const recording = new Learner().enter('export A_TOKEN=Demo1234 B_TOKEN=Real5678').recording();
		const cleaned = clean(recording, ['Demo1234']);
		expect(commandsIn(cleaned.recording)).toEqual(['export A_TOKEN=Demo1234 B_TOKEN=xxxxxxx1']);
		expect(cleaned.values).toEqual([
			{ value: 'Demo1234', label: 'A_TOKEN=' },
			{ value: 'Real5678', label: 'B_TOKEN=' }
		]);
	});
});

describe('a placeholder', () => {
	const session = (first: string, second: string): Recording =>
		new Learner()
			.enter(`export A_PW=${first}`)
			.enter(`export B_PW=${second}`)
			.enter(`echo ${first} | docker secret create s -`)
			.recording();

	it('is numbered, and the same for the same value', () => {
		expect(commandsIn(clean(session('Hunter22', 'letmein')).recording)).toEqual([
			'export A_PW=xxxxxxx1',
			'export B_PW=xxxxxx2',
			'echo xxxxxxx1 | docker secret create s -'
		]);
	});

	it("doesn't depend on the value's characters", () => {
		expect(clean(session('Hunter22', 'Hunter2')).recording).toEqual(clean(session('9-b_Z.q+', '7654321')).recording);
	});

	it("isn't given to another value when a cleaned session goes on", () => {
		const learner = new Learner(createWorld(clean(session('Hunter22', 'Geheim47')).recording)).wait(20_000);
		const commands = commandsIn(clean(learner.enter('export C_PW=Third333').recording()).recording);
		expect(commands.at(-1)).toBe('export C_PW=xxxxxxx3');
	});

	it('leaves the rhythm of the keys as it was', () => {
		const recording = session('Hunter22', 'letmein');
		expect(keystrokeSamples([recording])).not.toEqual([]);
		expect(keystrokeSamples([clean(recording).recording])).toEqual(keystrokeSamples([recording]));
	});

	it('is the same in all branches, which still share their beginning', () => {
		const branch = (rest: string): Recording => new Learner().type('export PW=Hunter').enter(rest).recording();
		const { recordings } = cleanSessions([{ recording: branch('22') }, { recording: branch('345') }], { createWorld });
		expect(recordings.map(commandsIn)).toEqual([['export PW=xxxxxxx1'], ['export PW=xxxxxxxx2']]);
	});

	it('follows a search in the history, and keys that work on words', () => {
		const learner = new Learner()
			.enter('export PW=Hunter-22x')
			.enter('true')
			.enter('\x12unter-')
			.enter(`${UP}\x1b\x7f34`);
		const { recording, needed } = expectCleaned(learner.recording(), ['Hunter-22x', 'Hunter-34']);
		expect(needed).toEqual([]);
		expect(commandsIn(recording)).toEqual([
			'export PW=xxxxxx_xx1',
			'true',
			'export PW=xxxxxx_xx1',
			'export PW=xxxxxx_x2'
		]);
	});
});

describe('a cleaned session', () => {
	it('has none of the passwords of a learner who logs in, reads one and creates a secret', () => {
		const learner = new Learner().enter('docker login -u ada').enter('First111').enter('read -s PW').enter('Second222');
		const { values } = expectCleaned(learner.enter('printf Third333 | docker secret create s1 -').recording(), [
			'First111',
			'Second222',
			'Third333'
		]);
		expect(values.map(({ value, label }) => `${label}: ${value}`)).toEqual([
			'docker login: First111',
			'read: Second222',
			'printf: Third333'
		]);
	});

	it('has no part of an unquoted password that the shell has split', () => {
		expectCleaned(new Learner().enter('export PW=Tr0ubad&Dor3xyz9').recording(), ['Tr0ubad', 'Dor3xyz9']);
	});

	it('still makes the same changes with sed', () => {
		const learner = new Learner()
			.enter('echo DB_PASSWORD=First111 > .env')
			.enter("sed -i 's/DB_PASSWORD=.*/DB_PASSWORD=Second222/' .env");
		const { recording } = expectCleaned(learner.recording(), ['First111', 'Second222']);
		expect(commandsIn(recording)[1]).toBe("sed -i 's/DB_PASSWORD=.*/DB_PASSWORD=xxxxxxxx2/' .env");
	});

	it('has no value from a brought file that has many lines in common with a supplied one, or from one pasted into nano', () => {
		const stack = (more: string): string =>
			`services:\n  web:\n    image: nginx\n    ports:\n      - 80:80\n    environment:\n${more}`;
		const learner = withFile('/root/compose.yaml', stack('      MODE: prod\n')).save(
			'mine.yaml',
			stack('      STRIPE: First111\n')
		);
		learner.enter('nano .env').send('A=1\rSTRIPE_LIVE=Second222\r').wait(100).type('\x18y\r');
		expectCleaned(learner.recording(), ['First111', 'Second222']);
	});

	it('has no line of a private key that was pasted at the prompt', () => {
		const lines = ['MIIEvQIBADANBgkqhkiG9w0BAQEFAASCBKcwggSjAgEAAoIBAQC7VJTUt9Us8cKj', 'MzEfYyjiWA4R4Mg=='];
		const key = ['-----BEGIN PRIVATE KEY-----', ...lines, '-----END PRIVATE KEY-----', ''].join('\r');
		expectCleaned(new Learner().send(key).wait(1000).recording(), lines);
	});

	it('needs no password that the shell has refused because of its `!`', () => {
		const learner = new Learner()
			.enter('echo "Hello!World99" | docker secret create a -')
			.enter("echo 'Hello!World99' | docker secret create a -");
		expect(expectCleaned(learner.recording(), ['Hello', 'World99']).needed).toEqual([]);
	});

	it('has no password from a command that was given up and typed again with another', () => {
		const learner = new Learner().enter('echo Old44Secret | docker sec\x15echo NewOne4711 | docker secret create a -');
		expectCleaned(learner.recording(), ['Old44Secret', 'NewOne4711']);
	});

	it('has no earlier attempt at a secret', () => {
		const learner = new Learner().enter("echo 'OldPassw0rd'\x17'NewOne4711' | docker secret create s -");
		expect(expectCleaned(learner.recording(), ['OldPassw0rd', 'NewOne4711']).needed).toEqual([]);
	});

	it("lets a client in with the database's password, and keeps it out with another", () => {
		const learner = new Learner().enter('docker run -d --name db -e MARIADB_ROOT_PASSWORD=Hunter22 mariadb', 60_000);
		for (const password of ['Hunter23', 'Hunter22']) learner.enter('docker exec -it db mariadb -p').enter(password);
		learner.enter("CREATE USER ada IDENTIFIED BY 'Inside999';").enter('exit');
		learner.enter('docker run -d --name cache redis redis-server --requirepass letmein', 20_000);
		learner.enter('docker exec -it cache redis-cli').enter('AUTH letmein').enter('ping').enter('exit');
		const { recording, needed } = expectCleaned(learner.recording(), ['Hunter22', 'Hunter23', 'Inside999', 'letmein']);
		expect(needed).toEqual([]);
		expect(everythingIn(recording)).toMatch(/Access denied[^]*Welcome to the MariaDB[^]*PONG/);
	});

	it("has the hash of a password's placeholder in place of the password's", () => {
		const learner = new Learner().enter('htpasswd -nb ada Hunter22').enter('printf ada:Hunter22 | base64');
		const [hash] = /\$apr1\$\S+/.exec(learner.screen)!;
		const encoded = btoa('ada:Hunter22');
		learner.enter(`echo 'ada:${hash}' > users; export LOGIN=${encoded}`).enter('htpasswd -vb users ada Hunter22');
		const { recording, needed } = expectCleaned(learner.recording(), ['Hunter22', hash.slice(-22), encoded.slice(-10)]);
		expect(needed).toEqual([]);
		expect(commandsIn(recording)[2]).toContain(btoa('ada:xxxxxxx1'));
	});

	it('names the values without which it turns out differently, and no others', () => {
		const learner = new Learner().enter('export A_PW=First111 B_PW=Second222 C_PW=Third333').enter('[[ $B_PW == S* ]]');
		const recording = learner.recording();
		expect(clean(recording).needed).toEqual([{ value: 'Second222', label: 'B_PW=' }]);
		expect(clean(recording, ['Second222']).needed).toEqual([]);
	});

	it("names a brought file that it can't check and can't do without", () => {
		const learner = new Learner()
			.save('site.conf', 'listen 8080;\nrequirepass Geheim4711x\n')
			.enter('grep listen site.conf');
		const recording = learner.recording();
		expect(clean(recording).needed).toEqual([{ value: '/root/site.conf', label: '', isFile: true }]);
		expect(lastFile(clean(recording, ['/root/site.conf']).recording)).toBe('listen 8080;\nrequirepass xxxxxxxxxx1\n');
	});
});
