// Tests the files that learners copy from "Go live" to their own servers. The suite `lab` runs the firewall script with
// the real tools.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { expect, test } from 'vitest';
import { unpackSession } from '../../../src/app/work/links/link-data.ts';
import { readLink } from '../../../src/app/work/links/link.ts';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { singleQuoted } from '../../../src/core/formats/shell-quote.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import { commandsOf, solutionOf } from '../../../src/core/lesson/lesson-types.ts';
import { ingressText } from '../../../src/languages/narration/ingress-text.ts';
import { ingressView } from '../../../src/core/view/ingress/ingress.ts';
import { startMachines } from '../../core/world/started-machines.ts';
import { Release } from '../../stored/releases.ts';
import { COURSE, courseLesson } from '../course.ts';

const EARLIER = new Release('0.3.0-9d972808');
const FIREWALL = readFileSync('lessons/live-running/files/srv1/firewall.sh', 'utf8');

test('the firewall only leaves the listed ports open, whatever was open before', () => {
	const { run } = startMachines('29', {
		machines: [
			{ name: 'mgr1', role: 'manager', host: 1, public: '203.0.113.1' },
			{ name: 'laptop', role: 'worker', host: 2, outside: true }
		]
	});
	const open = (): string =>
		run('for p in 22 80 2377 7946 8081 8082; do nc -z -w 1 203.0.113.1 $p && echo $p; done | xargs', 'laptop').trim();
	const apply = (script: string): string => run(`echo ${singleQuoted(script)} | sh`);
	run('docker service create -p 80:80 -p 8081:80 nginx; docker run -d --name box -p 8082:80 nginx:alpine');
	run('ufw allow in on eth0 to any proto tcp; ufw enable');
	apply(EARLIER.read('scripts/keep-rule.sh'));
	expect(open()).toBe('22 80 2377 7946 8081 8082');
	expect(apply(FIREWALL)).toContain('the swarm on eth1');
	expect(open()).toBe('22 80');
	expect(run('docker exec box nc -zv -w 1 198.51.100.2 22')).toContain('open');

	const rules = (): string => run('iptables -S; cat /etc/ufw/after.rules /etc/ufw/after6.rules');
	const before = rules();
	expect(before).not.toContain('6379');
	apply(FIREWALL);
	expect(apply(FIREWALL.replace('10.0.0.0', '10.9.0.0'))).toContain("Can't find the interface");
	expect(apply(FIREWALL.replace('10.0.0.0/24', 'mgr1'))).toContain('prefix is expected');
	expect(apply(FIREWALL.replace('443/tcp', '80:8082/tcp'))).toContain("isn't a port");
	expect(rules()).toBe(before);
	apply(FIREWALL.replace('80/tcp 443/tcp', '8082/tcp'));
	expect(open()).toBe('22 8082');
});

test('a firewall lesson that was begun with the old scripts ends with the script that the lab tests', async () => {
	const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'live-firewall' && language === 'en')!);
	const link = await readLink(EARLIER.link('sessions/firewall').replace('#/session/', ''));
	const { recording } = await unpackSession(link, () => Promise.resolve(lessonRecording(lesson)));
	const play = new LessonPlay(lesson, recording);
	const step = lesson.steps.find(({ id }) => id === 'keep')!;
	for (const { result } of play.attempt({ actions: [...solutionOf(step)] })) expect(result.code, result.stderr).toBe(0);
	expect(play.world.machines[0]!.files.read('/root/firewall.sh')).toBe(FIREWALL);
});

test("the firewall lesson doesn't give the open database away, and its votes show that ESP is blocked", () => {
	const lesson = courseLesson(COURSE.files.find(({ id, language }) => id === 'live-firewall' && language === 'en')!);
	const play = new LessonPlay(lesson);
	const ingress = (): string =>
		JSON.stringify(
			ingressText(
				ingressView(play.world.view, () => 'manager'),
				'en'
			)
		);
	const ANSWER = /6379 (is )?open|open: 22 80 6379|DOCKER-USER|bypassing/;
	for (const [index, step] of lesson.steps.entries()) {
		play.enter(index);
		if (index <= 3) expect.soft(ingress(), step.id).not.toMatch(ANSWER);
		if (step.challenge) break;
		play.attempt({ actions: [...solutionOf(step)] });
		play.untilDone();
		if (index === 3 || index === 4) expect(ingress(), step.id).toMatch(ANSWER);
	}
	const challenge = lesson.steps.at(-1)!;
	const cards = commandsOf(challenge).map((command) => ({ type: 'command' as const, ...command }));
	const vote = (): string =>
		play
			.attempt({ actions: cards })
			.map(({ result }) => result.stdout + result.stderr)
			.join('');
	expect(vote()).toBe('200\n200\n200\n');
	play.attempt(challenge.wrongs.at(-1)!.attempt);
	play.until(() => false, 90_000);
	expect(vote()).toContain('timed out');
});

test.each([
	['live-domain', 'ship-proxy'],
	['live-registry', 'ship-images']
])('%s links to %s by its title', (from, to) => {
	const targets = COURSE.files.filter(({ id }) => id === to);
	expect(targets).not.toEqual([]);
	for (const file of targets)
		expect(readFileSync(`lessons/${from}/${file.language}.md`, 'utf8')).toContain(
			`[${courseLesson(file).title}](#/lesson/${to})`
		);
});

test('notes say where a real upgrade from Docker 28.2.2 goes differently', () => {
	const { run, notes } = startMachines('29', {
		machines: [
			{ name: 'mgr1', role: 'manager', host: 1, installed: '28.2' },
			{ name: 'wrk1', role: 'worker', host: 2, installed: '28.2' }
		]
	});
	run('docker network create -d overlay -o encrypted back; docker service create --mode global --network back nginx');
	expect(notes()).toEqual([]);
	run('apt-get update; apt-get upgrade -y; sleep 40', 'wrk1');
	expect(notes()).toEqual([expect.stringContaining('nftables'), expect.stringContaining('encrypted traffic')]);
});

test.each([
	['Docker Desktop [name=seccomp]', '/root/.docker', false],
	['Debian [name=rootless]', '/root/.config/docker', false],
	['Debian [name=seccomp]', '/etc/docker', true]
])('for an ordinary user of %s, trust.sh writes to %s', (info, folder, needsRoot) => {
	const { run } = startMachines('29', { formed: false });
	const laptop = `docker() { echo '${info}'; }; id() { echo 1000; }; sudo() { echo as-root; "$@"; }; ssh() { :; }; scp() { :; }`;
	const script = readFileSync('lessons/live-registry/files/laptop/trust.sh', 'utf8');
	run('mkdir registry; echo certificate > registry/registry.crt');
	expect(run(`bash -c ${singleQuoted(`${laptop}\n${script}`)}`).includes('as-root')).toBe(needsRoot);
	expect(run(`cat ${folder}/certs.d/registry.example.com:5000/ca.crt`)).toBe('certificate\n');
});

test("the lessons don't use images that are known to be unmaintained", () => {
	const files = readdirSync('lessons', { recursive: true, encoding: 'utf8' })
		.map((name) => `lessons/${name}`)
		// Editions archive what earlier releases used.
		.filter((path) => statSync(path).isFile() && !path.startsWith('lessons/editions'))
		.concat('Dockerfile', 'docs/publishing.md');
	console.log(`${files.length} files`);
	expect(files.filter((path) => /traefik:v3\.6|registry:2|nginx:1\.2\d/.test(readFileSync(path, 'utf8')))).toEqual([]);
});
