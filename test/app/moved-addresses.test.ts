import { expect, test } from 'vitest';
import { AddressTranslator } from '../../src/app/api/address-translator.ts';
import { savedEditions, withFormerNetwork } from '../../src/site/editions.ts';
import { COURSE, courseLesson } from '../lessons/course.ts';

const inCourse = (id: string): ReturnType<typeof courseLesson> =>
	courseLesson(COURSE.files.find((file) => file.id === id)!);
const lesson = withFormerNetwork(inCourse('first-swarm'));
const today = (): AddressTranslator => new AddressTranslator(lesson.cluster, lesson);

test.each([
	'docker swarm join --token x NET1:2377',
	'docker swarm init --advertise-addr=NET1',
	'ssh root@NET2 curl http://NET3/404',
	'for i in 1 2; do curl NET$i; done',
	'docker exec box wget -O- NET1:8080',
	'docker network ls && ping -c1 NET2'
])('%s works with either network, in a new cluster and in a saved one', (line) => {
	const both = ['10.0.0.', '192.168.1.'].map((network) => line.replaceAll('NET', network));
	const saved = new AddressTranslator(savedEditions('first-swarm')[0]!.edition.cluster, lesson);
	expect(both.map((one) => saved.command(one))).toEqual([both[0], both[0]]);
	expect(both.map((one) => today().command(one))).toEqual([both[1], both[1]]);
});

test.each([
	'ping 10.0.0.12 110.0.0.1 10.0.0.1.5',
	'ip route add 10.0.0.1/32 dev eth0',
	'docker network create --subnet 10.0.0.0/24 \\\n --gateway 10.0.0.1 net',
	'docker network inspect ingress | grep 10.0.0.2',
	'docker exec box ping 10.0.0.2',
	'ssh 192.168.1.2 ping 10.0.0.1'
])("%j isn't treated as a moved machine's address", (line) => {
	expect(today().command(line)).toBe(line);
});

test("lessons that never moved, and a teacher's own, are left alone", () => {
	for (const one of [inCourse('ship-proxy'), { ...inCourse('first-swarm'), steps: [] }])
		expect(new AddressTranslator(one.cluster, withFormerNetwork(one)).command('ping 10.0.0.1')).toBe('ping 10.0.0.1');
});

test('an address can be typed key by key', () => {
	const addresses = today();
	const keys = Array.from('echo 10.0.0.1 10.0.0.12\rping 10.0.0.2', (key) => addresses.keys('mgr1', key)).join('');
	const shown = Array.from(keys).reduce((line, key) => (key === '\x7f' ? line.slice(0, -1) : line + key), '');
	expect(shown).toBe('echo 192.168.1.1 10.0.0.12\rping 192.168.1.2');
});
