// Tests that a project's exported setup.sh stops at the first failure, however the learner wrote the command.
import { expect, test } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { COURSE, courseLesson } from '../course.ts';
import { folderOf, run } from './run-folder.ts';
import { StubServers } from './stub-servers.ts';

const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'ship-project' && language === 'en')!);

function session(lines: readonly string[], files: Record<string, string> = {}): LessonPlay {
	const play = new LessonPlay(lesson);
	for (const [path, text] of Object.entries(files)) play.world.writeFile('mgr1', path, text);
	for (const line of lines) run(play, 'mgr1', line);
	return play;
}

test('a failure stops the script, also in loops, lists, pipes and other shells', () => {
	const lines = [
		'for s in mgr2 mgr3; do ssh $s docker volume create va; done',
		'for s in mgr2 mgr3; do ssh $s docker volume create vb && ssh $s docker volume create vc; done',
		"ssh mgr2 'docker volume create vd; docker volume create ve'",
		'for s in mgr2 mgr3; do ssh -o BatchMode=yes root@$s "docker volume create vf$s; ssh mgr1 \'docker volume create vg$s; true\'"; done',
		'ssh mgr2 docker volume create vh | tee made.txt',
		"ssh mgr2 'docker volume create vi | cat'",
		"sh -c 'docker volume create vj | cat; docker volume create vk'",
		'ssh mgr2 <<EOF\ndocker volume create vl$USER\ndocker volume create vm\nEOF',
		"ssh mgr2 bash -s <<'EOF'\nfor v in n o; do docker volume create v$v; done\nEOF",
		'for n in $(docker node ls -q); do docker node update --label-add a=b $n; done',
		'docker node ls -q | while read n; do docker node update --label-add c=d $n; done',
		'for s in mgr2 mgr3; do ssh $s docker volume create vp & done; wait',
		'ssh mgr2 docker volume create vq & ssh mgr3 docker volume create vq & wait',
		'for s in mgr2 mgr3; do ssh $s docker volume create vr || echo "failed on $s"; done',
		'for s in mgr2 mgr3; do ssh $s docker volume create ad; echo "$s: $?"; done',
		'if ssh mgr2 docker volume create ae; then echo done; else echo failed; fi',
		'for s in mgr2 mgr3; do if ! ssh $s docker volume create af; then echo failed; fi; done',
		"echo 'docker volume create ag; docker volume create ah' | ssh mgr2 sh",
		'everywhere() { for s in mgr2 mgr3; do ssh $s "$1"; done; }',
		"everywhere 'docker volume create vs; docker volume create vt'",
		'(docker volume create vu; docker volume create vv) > volumes.txt',
		'if true; then docker volume create vw; docker volume create vx; fi',
		'for s in mgr2 mgr3; do [ $s = mgr2 ] && ssh $s docker volume create vy; echo; done',
		'docker volume create vz | head -n 1',
		'for s in mgr2 mgr3; do ssh $s sh < two.sh; done',
		'cat two.sh | ssh mgr1 bash',
		'chmod +x piped.sh; ./piped.sh',
		'docker service create -d --name web nginx'
	];
	const play = session(lines, {
		'two.sh': 'docker volume create aa\ndocker volume create ab\n',
		'piped.sh': '#!/bin/bash\ndocker volume create ac | cat\necho done\n'
	});
	const servers = new StubServers(folderOf(play));
	expect(servers.unnoticedFailures()).toEqual([]);
	expect(new Set(servers.run().log.match(/(?<=^call \w+ docker volume create )\w+/gm)).size).toBe(36);
});

test("a command that also failed in the session doesn't stop the script, but any other failure does", () => {
	const play = session(
		[
			'ssh mgr2 docker network create taken',
			'for s in 2 3; do ssh 192.168.1.$s docker network create taken; done',
			'ssh mgr3 docker network create half',
			"for s in mgr2 mgr3; do ssh $s 'docker network create half; docker volume create vi'; done",
			"for s in mgr2 mgr3; do ssh $s 'docker volume rm old; docker volume create va'; done",
			'for s in mgr2 mgr3; do ssh $s docker volume inspect vb || ssh $s docker volume create vb; done',
			'{ docker volume ls | grep none; docker volume create vc; }',
			"ssh mgr2 'docker volume create vd; docker volume rm never'",
			"ssh mgr2 'mkdir site; touch site/old; rm site/old; docker volume create ve'",
			'{ yes | docker volume create vf | cat; seq 200000 | cat | head -n 1; }',
			'{ docker volume rm unsure; if [ $? != 0 ]; then docker volume create vg; fi; }',
			'sh lenient.sh'
		],
		{ 'lenient.sh': 'docker volume rm gone\ndocker volume create vh\n' }
	);
	const failing = ['mgr2 docker volume rm', 'mgr3 docker volume rm', 'mgr1 docker volume rm'];
	const folder = folderOf(play).map((file) => ({
		...file,
		// Rename the network in the initial attempts to `first`, so that the stub only fails the later calls, which are in loops.
		text: file.text.replace(/('ssh mgr. docker network create) \w+'/g, "$1 first'")
	}));
	const servers = new StubServers(folder, [
		...failing,
		'mgr2 docker network create taken',
		'mgr3 docker network create half',
		...['mgr2', 'mgr3'].map((name) => `${name} docker volume inspect`)
	]);
	expect(servers.unnoticedFailures()).toEqual([
		'mgr2 docker network create taken',
		'mgr3 docker network create half',
		'mgr2 docker volume rm old',
		'mgr3 docker volume rm old',
		'mgr2 ssh docker volume inspect vb',
		'mgr2 docker volume inspect vb',
		'mgr3 ssh docker volume inspect vb',
		'mgr3 docker volume inspect vb',
		'mgr2 docker volume rm never',
		'mgr1 docker volume rm unsure',
		'mgr1 docker volume rm gone'
	]);
});

test('files with passwords are only readable by their owner', () => {
	const play = session(
		[
			'echo plum-kayak-71 > lostfound/pw.txt',
			'openssl rand -hex 16 > random.txt',
			'htpasswd -Bin admin < random.txt > users',
			"ssh mgr2 'cat > copy.txt' < random.txt",
			'docker swarm join-token -q worker > join.txt',
			'sh make.sh'
		],
		{ '.env': 'DB_PASSWORD=sesame-17\n', 'make.sh': 'openssl rand -hex 8 > made-key.txt\n', 'empty.txt': '' }
	);
	const folder = folderOf(play);
	const modes = Object.fromEntries(folder.map(({ path, mode }) => [path, mode.toString(8)]));
	expect(modes).toMatchObject({
		'settings.sh': '600',
		'files/mgr1/.env': '600',
		'files/mgr1/lostfound/pw.txt': '600',
		'files/mgr1/make.sh': '644'
	});
	const servers = new StubServers(folder);
	const { code, log } = servers.run();
	expect(code, log).toBe(0);
	const paths = ['.env', 'lostfound/pw.txt', 'random.txt', 'users', 'join.txt', 'made-key.txt'];
	expect(servers.file('laptop/values.sh').mode).toBe('600');
	for (const path of [...paths.map((one) => `mgr1/${one}`), 'mgr2/copy.txt']) {
		expect(servers.file(path).mode, path).toBe('600');
		expect(servers.file(path).text, path).not.toBe('');
	}
	expect(servers.file('mgr1/empty.txt')).toEqual({ mode: '644', text: '' });
	// Only the file that the script generates needs a chmod. The others are created with the right mode.
	expect(log.match(/chmod go-rwx -- .*/g)).toEqual(['chmod go-rwx -- made-key.txt']);
	expect(folder[0]!.text).toMatch(/- mgr1:lostfound\/pw\.txt\n[^]*- mgr2:copy\.txt\n[^]*bind mount/);
});

test("the script stops if a server may be in a swarm, or if an update didn't go live", () => {
	const servers = new StubServers(folderOf(session(['docker service create -d --name web nginx'])));
	const question = "docker info --format '{{.Swarm.LocalNodeState}}'";
	for (const { code, log } of [servers.run('', `mgr2 ssh ${question}`), servers.run('', '', 'locked')])
		expect([code, log.includes('[1]')], log).toEqual([1, false]);
	const { code, log } = servers.run('', '', 'web {"State":"rollback_completed"}');
	expect(code).toBe(1);
	expect(log).toContain('paused or rolled back for: web.');
});
