// Tests exporting a realistic session, in which the learner uses ssh, mistypes, looks around, pastes passwords and starts
// again.
import { expect, test } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { COURSE, courseLesson } from '../course.ts';
import { folderOf, NEW_PASSWORD, run, runFolder } from './run-folder.ts';

const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'live-project' && language === 'en')!);

function typist(play: LessonPlay): (machine: string, ...lines: string[]) => void {
	const { world } = play;
	return (machine, ...lines) => {
		for (const line of lines) {
			world.terminal(machine).input(`${line.replaceAll('\n', '\r')}\r`);
			world.sim.runUntil(world.sim.now + (/install|deploy|service/.test(line) ? 60_000 : 5000));
		}
	};
}

test('the folder has the result of a session, without its detours', () => {
	const play = new LessonPlay(lesson);
	const type = typist(play);
	type('laptop', 'sh install-docker.sh', 'for n in 11 12; do scp install-docker.sh root@203.0.113.$n:; done');
	type(
		'laptop',
		'ssh root@203.0.113.11',
		'sh install-docker.sh',
		'dokcer ps',
		'docker swarm init',
		'docker swarm init --advertise-addr eth0',
		'docker network create -d overlay first',
		'docker swarm leave --force',
		'docker swarm init --advertise-addr eth1 --default-addr-pool 10.40.0.0/16; docker node ls',
		'exit'
	);
	const token = play.world.view.bestStore()!.swarm!.workerToken;
	type(
		'srv2',
		'sh install-docker.sh',
		`docker swarm join --token ${token} 203.0.113.11:2377`,
		'docker swarm leave',
		'sleep 1',
		'clear',
		'ls',
		'pwd'
	);
	type('srv1', 'docker node rm -f srv2');
	type('srv2', `T=${token}`, 'docker swarm join --token $T 10.0.0.11:2377');
	type(
		'srv1',
		'docker network rm ingress',
		'y',
		'docker network create -d overlay --ingress ingress',
		'mkdir site && cd site',
		"cat > draft.yaml <<'EOF' && ls\nservices:\n  db:\n    image: redis:nosuch\nEOF",
		'docker stack deploy -c draft.yaml oops',
		'docker stack rm oops',
		'mv draft.yaml stack.yaml',
		'sed -i s/nosuch/alpine/ stack.yaml && docker stack deploy -c stack.yaml site',
		'echo first-try-1 | docker secret create key -',
		'docker secret rm key',
		'KEY=$(openssl rand -hex 8)',
		'echo $KEY | docker secret create key -',
		'echo $KEY > key.txt',
		'openssl rand -hex 12 > password.txt',
		'nano notes.txt',
		'from nano\x18y',
		'cat > /etc/motd <<EOF && true\nWelcome\nEOF',
		'export TAG=7',
		'export TAG=alpine'
	);
	const [key, password] = ['key', 'password'].map((name) => play.world.readFile('srv1', `site/${name}.txt`)!.trim());
	const hash = run(play, 'srv1', `htpasswd -nbB admin ${password!}`).stdout.trim();
	play.world.writeFile(
		'srv1',
		'site/stack.yaml',
		`services:
  db:
    image: redis:\${TAG:?}
    command: redis-server --requirepass ${password!}
    secrets: [key]
    deploy:
      labels: ["users=${hash.replaceAll('$', () => '$$')}"]
      placement: { constraints: [node.labels.db == yes] }
secrets:
  key: { external: true }
`
	);
	type(
		'srv1',
		'docker stack deploy --detach=false -c stack.yaml site',
		'\x03',
		'docker node update --label-add db=yes srv1',
		'docker service logs -f site_db',
		'\x03',
		'docker node update --availability drain srv2',
		'docker node update --availability active srv2',
		'docker service update --force site_db',
		'ufw status',
		'docker exec $(docker ps -q) ls',
		'fault power off srv3'
	);

	const folder = folderOf(play, true);
	const setup = folder.find(({ path }) => path === 'setup.sh')!.text;
	console.log(`${play.world.inputs.length} inputs, ${setup.match(/^(run|retry|remember) /gm)!.length} commands kept`);
	// The script lists the nodes once by itself, to make them join the new ingress network.
	const ownListing = 'ids=$(docker node ls -q)';
	expect(setup).toContain(ownListing);
	expect(setup.replace(ownListing, '')).not.toMatch(
		/dokcer|node (ls|rm)|leave|first|oops|draft|logs|drain|--force|status|exec|fault |nano|203\.0|run laptop 'sh/
	);
	expect(setup.match(/swarm init|swarm join|stack deploy|secret create/g)).toHaveLength(4);
	for (const secret of [token, key!, password!, hash.slice(-20)]) expect(JSON.stringify(folder)).not.toContain(secret);

	const real = runFolder(folder, { ...lesson, seed: 5 });
	const printed = (command: string): string => run(real, 'srv1', command).stdout;
	expect(printed('cat site/notes.txt /etc/motd')).toBe('from nano\nWelcome\n');
	expect(printed('docker exec $(docker ps -q) redis-cli -a $(cat site/password.txt) ping')).toBe('PONG\n');
	expect(printed('docker exec $(docker ps -q) cat /run/secrets/key')).toBe(printed('cat site/key.txt'));
	expect(
		printed(
			"docker service inspect -f '{{.Spec.Labels.users}}' site_db > users; htpasswd -vb users admin $(cat site/password.txt) && echo fits"
		)
	).toBe('fits\n');
	expect(run(real, 'laptop', 'bash download/setup.sh').stderr).toContain('srv1 is already in a swarm');
	expect(run(real, 'laptop', 'bash download/setup.sh 99').code).toBe(0);
	expect(run(real, 'laptop', 'echo SSH_SRV2= >> download/settings.sh; bash download/setup.sh').stderr).toContain(
		'Set SSH_SRV2'
	);
});

test("passwords and keys aren't exported, however they were entered", () => {
	const play = new LessonPlay(lesson);
	const lines = [
		'docker swarm init',
		'echo -n "sesame one" | docker secret create a -',
		"printf 'sesametwo\\n' | docker secret create b -",
		"printf '%s' sesamec | docker secret create c -",
		'docker secret create d - <<< sesamed',
		'docker secret create e - <<EOF\nsesamee\nEOF',
		'echo sesamef > f; docker secret create f f; rm f',
		'X=sesameg; echo $X | docker secret create g -',
		'htpasswd -Bbc users admin sesameh',
		'htpasswd -B -b -n admin sesamei > more',
		'htpasswd -Bc asked admin',
		'sesamej',
		'sesamej',
		'docker secret create k -',
		'sesamek\n\x04',
		"echo 'DB_PASS=sesamel' > .env; echo 'URL=redis://:sesamem@db' >> .env",
		"echo 'sesame$n!' > word.txt; cat word.txt | docker secret create n -",
		'docker service create -d -e POSTGRES_PASSWORD=postgres --secret=a postgres:17',
		`docker service create -d ${[...'bcdefgkn'].map((name) => `--secret ${name}`).join(' ')} nginx`,
		'openssl genrsa -out own.key 2048; cat own.key > both.pem'
	];
	typist(play)('laptop', ...lines);
	play.world.writeFile('laptop', 'pasted.pem', play.world.readFile('laptop', 'own.key')!);
	play.world.writeFile('laptop', '.docker/config.json', '{"auths": {"x": {"auth": "sesame"}}}');
	play.world.writeFile('laptop', 'acme.json', 'sesame');
	run(play, 'laptop', 'true');
	const text = folderOf(play, true)
		.map((file) => file.text)
		.join('\n');
	expect(text.match(/.*(sesame|PRIVATE KEY|\$2y\$|=postgres).*/g)).toBeNull();
	for (const kept of [
		'--secret=a postgres:17',
		'- files/laptop/pasted.pem',
		'cat own.key > both.pem',
		"interact laptop 'htpasswd -Bc asked admin'",
		"interact laptop 'docker secret create k -'"
	])
		expect(text).toContain(kept);
});

test('a stack file that was edited in the shell is deployed in its last version', () => {
	const play = new LessonPlay(lesson);
	const type = typist(play);
	const send = 'scp site.yml root@203.0.113.11:';
	const deploy = 'docker stack deploy -c site.yml site';
	type('laptop', 'ssh root@203.0.113.11 sh < install-docker.sh', 'openssl rand -hex 8 > key');
	type('laptop', String.raw`printf '# Needs no key\nservices:\n  db:\n    image: redis:draft\n' > site.yml`, send);
	type('srv1', 'docker swarm init --advertise-addr eth1', deploy);
	type('srv1', 'docker node update --label-add a=b srv1', 'docker node update --label-rm a srv1');
	type(
		'laptop',
		'docker run --rm --entrypoint htpasswd httpd:2 -Bbn admin sesame-77 > users',
		'',
		`echo "    deploy: {labels: [users=$(head -1 users | sed 's/[$]/$$/g')]}" >> site.yml`,
		'sed -i s/draft/alpine/ site.yml',
		'base64 key > encoded; cat < encoded > copied',
		send
	);
	type('srv1', deploy, 'systemctl restart docker');

	const folder = folderOf(play, true);
	const text = (name: string): string | undefined => folder.find(({ path }) => path.endsWith(name))?.text;
	expect(text('site.yml')).toMatch(/alpine\n.*__HASH_1_ESCAPED__/);
	expect(text('setup.sh')).not.toMatch(/draft|--label/);
	expect(text('setup.sh')).toContain("restart docker'\nsleep 30");
	expect([text('copied'), text('compose.yaml')]).toEqual([undefined, undefined]);
	expect(text('settings.sh')!.match(/^PASSWORD/gm)).toHaveLength(1);
	const check = `docker service inspect -f '{{.Spec.Labels.users}}' site_db > users; htpasswd -vb users admin ${NEW_PASSWORD}`;
	expect(run(runFolder(folder, lesson), 'srv1', check).code).toBe(0);
});

// A regular expression with quadratic running time would make this test take many minutes.
test('minified files are exported', { timeout: 60_000 }, () => {
	const play = new LessonPlay(lesson);
	const texts = ['a=b(c);', 'login user curl ', ' ', 'a://b:', 'echo ', '~ ', 'for n in 1'].map(
		(piece) => `x${piece.repeat(200_000 / piece.length)}x`
	);
	texts.forEach((text, i) => play.world.writeFile('srv1', `${i}.js`, text));
	play.world.writeFile('laptop', 'spaces.js', texts[2]!);
	run(play, 'laptop', 'true');
	const exported = folderOf(play, true).map(({ text }) => text);
	expect(texts.map((text) => exported.includes(text))).not.toContain(false);
});
