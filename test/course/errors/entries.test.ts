import { readFileSync } from 'node:fs';
import { expect, it } from 'vitest';
import { parseErrorEntries } from '../../../src/core/lesson/errors/read-entries.ts';
import { proseOf } from '../../../src/core/lesson/errors/uncopyable.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';

const EXAMPLE = /```yaml\n([^]*?)```/.exec(readFileSync('docs/contributing/extending.md', 'utf8'))![1]!;
const parse = (text: string): ReturnType<typeof parseErrorEntries> =>
	parseErrorEntries([{ topic: 'networks', file: 'networks.yaml', text }], 'zh-CN');

it("reads the manual's example, which stays English without a translation", () => {
	expect(parse(EXAMPLE)).toMatchObject([
		{ id: 'port-in-use', text: { title: 'Another service has published the port' } }
	]);
});

it('has every entry in Chinese, with as many causes', () => {
	const [english, chinese] = [readErrors('lessons', 'en'), readErrors('lessons', 'zh-CN')];
	expect(chinese.length).toBeGreaterThanOrEqual(50);
	expect(chinese.map(({ text }) => text.causes.length)).toEqual(english.map(({ text }) => text.causes.length));
	expect(chinese.flatMap(proseOf).filter((text) => !/\p{Script=Han}/u.test(text))).toEqual([]);
});

it.each([
	['probe:', 'prob:', 'Did you mean `probe`? Allowed: id, messages'],
	['id: port-in-use', 'id: earlier', 'another entry has the ID'],
	['id: port-in-use', 'id: Port 80', 'lowercase letters'],
	['source: https', 'source: ftp', 'begins with https://'],
	['mgr1$ docker service update', 'wrk9$ docker service update', 'Available machines: mgr1'],
	[
		'  - en: The other service',
		'  - { en: Elsewhere, see: earleir }\n  - en: The other service',
		'Did you mean `earlier`?'
	],
	['shows:', 'show:', 'Did you mean `shows`?'],
	['first: mgr1$ docker service ls', 'first: mgr1$ docker pull nginx', 'known to change nothing'],
	['run: mgr1$ docker service ls', 'run: mgr1$ docker volume prune -f; docker service ls', 'known to change nothing'],
	['  - en: The other service', '  - guide: https://docs.docker.com/\n    en: The other service', 'needs both'],
	['  - en: The other service', '  - see: earlier\n    en: The other service', 'either `advice` or `see`'],
	['  causes:', '  reasons:', 'Allowed: title, causes, first, fix'],
	['title: Another service has published the port', 'title: [a]', 'must be text'],
	["port '<port>' is already in use by service\n", 'oops <port>\n', 'at least two words']
])('names the file and the line if %j becomes %j', (right, mistake, problem) => {
	const before = `${EXAMPLE.replace('port-in-use', 'earlier')}---\n`;
	const line = (before + EXAMPLE.slice(0, EXAMPLE.indexOf(right))).split('\n').length;
	const read = (): unknown => parse(before + EXAMPLE.replace(right, () => mistake));
	expect(read).toThrow(`networks.yaml:${line}: `);
	expect(read).toThrow(problem);
});

it.each([
	'rm -r /var/lib/docker/swarm',
	'tar -xzf swarm.bkp -C /',
	'docker swarm init --force-new-cluster',
	'docker swarm leave --force',
	'docker system prune -f',
	'docker volume rm $(docker volume ls -q)',
	'docker stack deploy --prune -c compose.yaml shop',
	'systemctl reload docker && sudo sed -i /live/d daemon.json',
	"echo '{}' > /etc/docker/daemon.json",
	'docker run -v /:/host alpine rm /host/etc/exports',
	'some-new-tool'
])('refuses %j as a fix without a warning and a lesson', (command) => {
	expect(() => parse(EXAMPLE.replace(/(?<=mgr1\$ )docker service update.*/, () => command))).toThrow('may delete data');
});
