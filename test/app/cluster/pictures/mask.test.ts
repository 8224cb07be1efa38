import { describe, expect, it } from 'vitest';
import { createRng } from '../../../../src/core/sim/rng.ts';
import { maskFor } from './mask-for.ts';
import { PASSWORDS, PLACES } from './spellings.ts';

const short = (text: string): string => text.replaceAll('••••••', '#');
const masked = (line: string): string => short(maskFor([line]).command(line));
const LIST = 'docker service ps web';

describe('a picture hides', () => {
	it('every password in every place', () => {
		const leaks = PLACES.flatMap((place) =>
			PASSWORDS.flatMap(([typed, ...parts]) => {
				const shown = masked(place.replaceAll('¤', () => typed));
				return parts.some((part) => shown.includes(part)) ? shown : [];
			})
		);
		console.log(`${PLACES.length} places, ${PASSWORDS.length} passwords, ${leaks.length} leaks`);
		expect(PLACES.length).toBeGreaterThanOrEqual(39);
		expect(leaks).toEqual([]);
	});

	it('random passwords, also where they reappear', () => {
		const seed = Number(process.env['SEED'] ?? 1);
		const random = createRng(seed);
		const pick = <T>(items: readonly T[]): T => items[random.int(items.length)]!;
		// No place or URL escape has these letters, so each one that's readable is a leak.
		const marks = [...'QVZßж'];
		const characters = [...marks, ...marks, ...'0123abc !"#$%&\'()*+,-./:;<=>?@[\\]^_`{|}~'];
		const quotings: ((text: string) => string)[] = [
			(text) => `'${text.replaceAll("'", "'\\''")}'`,
			(text) => `"${text.replace(/["$`\\]/g, '\\$&')}"`,
			(text) => text.replace(/[^\p{L}\d]/gu, '\\$&')
		];
		const runs = 300;
		const leaks = Array.from({ length: runs }).flatMap(() => {
			const password = pick(marks) + Array.from({ length: random.int(12) }, () => pick(characters)).join('');
			const typed = pick(quotings)(random.int(2) ? password : [...password].reverse().join(''));
			const line = pick(PLACES).replaceAll('¤', () => typed);
			const set = `docker run -e A=${pick(quotings)(password)} nginx`;
			const error = `invalid value ${JSON.stringify(password)} for ${password} in /?a=${encodeURIComponent(password)}`;
			const shown = `${masked(line)}\n${maskFor([set]).output(LIST, error)}`;
			return marks.some((mark) => shown.includes(mark)) ? `${line}\n${set}\n${shown}` : [];
		});
		console.log(`SEED=${seed}: ${runs} passwords, ${leaks.length} leaks`);
		expect(leaks).toEqual([]);
	});

	it.each([
		['docker swarm join --token SWMTKN-1-3pu6hs-7p73s1 mgr1:2377', 'docker swarm join --token SWMTKN-1-# mgr1:2377'],
		['docker login --password "two words"', 'docker login --password "#"'],
		['docker service create -e DB_PASSWORD=yes -p 80:80 web', 'docker service create -e DB_PASSWORD=# -p 80:80 web'],
		['docker run -e "DB_PASSWORD=two words" web', 'docker run -e "DB_PASSWORD=#" web'],
		['docker run -e POSTGRES_PASSWORD=postgres postgres', 'docker run -e POSTGRES_PASSWORD=# postgres'],
		['docker run -e A=/abc -e B=abc>def web', 'docker run -e A=# -e B=#># web'],
		['curl http://ann:hunter2@wrk1/ wrk2:80/key', 'curl http://#@wrk1/ wrk2:80/#'],
		['echo two words | docker secret create db -', 'echo # | docker secret create db -'],
		['echo server | docker secret create db -', 'echo # | docker secret create db -'],
		["printf '%s' '#a;b' | docker secret create db -", "printf '%s' '#' | docker secret create db -"],
		['docker secret create db - <<EOF\nhunter2\nEOF', 'docker secret create db - <<EOF\n#\nEOF'],
		['docker secret create db <(echo hunter2)', 'docker secret create db <(echo #)'],
		['X=swordfish; echo $X | docker secret create db -', 'X=#; echo $X | docker secret create db -']
	])('only the value in %s', (line, expected) => expect(masked(line)).toBe(expected));

	it.each([
		['    SWMKEY-1-4gvdVIq76M2j/PNGEFt+7pll', '    SWMKEY-1-#'],
		['swarm join token://6856663cdefdec325839a4b7e1de38e8', 'swarm join token://#'],
		['Authorization: Bearer abc.def', 'Authorization: Bearer #'],
		['"Env": ["MYSQL_ROOT_PASSWORD=hunter2", "TZ=UTC"]', '"Env": ["MYSQL_ROOT_PASSWORD=#", "TZ=UTC"]'],
		['no swordfish here', 'no # here'],
		['"redis-server swordf…"', '"redis-server #…"'],
		['Basic c3dvcmRmaXNo', 'Basic #'],
		['wrong key from-a-file', 'wrong key #']
	])('%s in output', (output, expected) => {
		const mask = maskFor(['echo swordfish > pw.txt'], { settings: [['KEY', 'from-a-file']] });
		expect(short(mask.output(LIST, output))).toBe(expected);
	});

	it.each([
		'cat .env; docker stack deploy -c stack.yml shop',
		'cat .env | head && docker node ls',
		'docker exec db cat /run/secrets/db',
		'docker service logs db',
		'docker secret create db -',
		'openssl rand -hex 8 | tee /dev/stderr | docker secret create db -'
	])('all that `%s` prints', (line) => expect(short(maskFor([line]).output(line, 'one\ntwo'))).toBe('#'));
});

describe('a picture keeps', () => {
	it.each([
		'docker service create --name api --replicas 3 -p 8080:80 --network back --secret db --limit-memory 64M shop:1.2',
		"docker service create --constraint 'node.role == worker' --placement-pref spread=node.labels.zone nginx",
		'docker service create --mount type=volume,source=data,target=/data -e DB_HOST=db -e DEBUG=true postgres',
		'docker service create -e DB_PASSWORD_FILE=/run/secrets/db postgres',
		'docker service update --image nginx:1.27 --update-delay 10s --update-order start-first web',
		'docker service scale web=5 db=1',
		'docker node update --availability drain wrk1',
		'docker stack deploy -c stack.yml shop',
		'docker swarm init --advertise-addr 192.168.0.11',
		'docker swarm join --token $(ssh mgr1 docker swarm join-token -q worker) 192.168.0.11:2377',
		'for i in $(seq 3); do docker service create -d --name web$i nginx; done 2>&1 >/dev/null',
		"curl -s -H 'Host: shop.example.com' http://wrk1:8080/",
		'sudo systemctl stop docker',
		'fault stop wrk1'
	])('%s', (line) => expect(masked(line)).toBe(line));

	it('a label that a constraint uses', () => {
		const line = 'docker node update --label-add zone=east wrk1';
		expect(maskFor([line], { placementKeys: new Set(['zone']) }).command(line)).toBe(line);
	});

	it("Docker's and our own words, which would give a plain password away", () => {
		const mask = maskFor(['docker run -e A=3 -e B=running -e C=postgres nginx']);
		const output = 'postgres\noverall progress: 3 out of 3 tasks';
		expect(mask.output(LIST, output)).toBe(output);
		expect(mask.sentence('All 3 tasks are running.')).toBe('All 3 tasks are running.');
	});

	it("the lesson's values, but only where the lesson has them", () => {
		const line = 'docker run -e GREETING=hello -e PASSWORD=hello nginx';
		const mask = maskFor([line], { lessonCommands: ['docker service create -e GREETING=hello web'] });
		expect(short(mask.command(line))).toBe('docker run -e GREETING=hello -e PASSWORD=# nginx');
	});
});

it('lists the values that it has met, and shows those that the author chooses', () => {
	const line = `docker run -e COLOUR='dark blue' -e KEY=hunter2 nginx`;
	const mask = maskFor(['echo elsewhere', line], {}, ['dark blue']);
	expect(short(mask.command(line))).toBe(`docker run -e COLOUR='dark blue' -e KEY=# nginx`);
	expect(short(mask.output(LIST, 'dark blue hunter2'))).toBe('dark blue #');
	expect([...mask.found.values()]).toEqual([
		{ label: 'COLOUR=', value: 'dark blue' },
		{ label: 'KEY=', value: 'hunter2' }
	]);
});
