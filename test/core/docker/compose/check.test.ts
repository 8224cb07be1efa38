import { describe, expect, it } from 'vitest';
import { checkStack, type StackFinding } from '../../../../src/core/docker/compose/check.ts';
import { suggestions } from '../../../../src/core/docker/compose/suggest.ts';
import type { EraId } from '../../../../src/core/era/era.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { diskOf } from '../../../../src/core/world/machine-files.ts';
import { World } from '../../../../src/common/eager-world.ts';

const PATH = '/root/compose.yaml';
const WEB = 'services:\n  web:\n    image: nginx\n';

function manager(era: EraId = '28.2'): { world: World; check(text: string, path?: string): StackFinding[] } {
	const cluster = { machines: numberedMachines(1, 0), formed: true, network: DEFAULT_NETWORK };
	const world = new World({ version: 1, seed: 1, era, cluster, lesson: '', inputs: [], end: 0 });
	return { world, check: (text, path = PATH) => checkStack(text, path, diskOf(world.machine('mgr1'))) };
}

function deployed(world: World, text: string): string {
	let printed = '';
	world.writeFile('mgr1', PATH, text);
	world.run('mgr1', `docker stack deploy -c ${PATH} stack`, ({ stderr }) => (printed = stderr));
	world.sim.runUntil(world.sim.now + 10_000);
	return printed;
}

const markedLines = (text: string): number[] =>
	text.split('\n').flatMap((line, i) => (line.endsWith('#!') ? i + 1 : []));
const flat = (text: string): string => text.replace(/\s+/g, ' ');

describe("Docker's errors", () => {
	const { world, check } = manager();

	// In each case, `#!` marks the line on which an error is expected.
	it.each([
		`${WEB}    imge: x #!\n`,
		`${WEB}   ports: [80] #!\n`,
		`${WEB}    ports:\n      - 80\n     - 81 #!\n`,
		`${WEB}\tports: [80] #!\n`,
		`${WEB}    ports: [80, #!\n    user: x\n  db: {}\n`,
		`${WEB}    user: "x #!\n    tty: true\n`,
		`${WEB}    image: redis #!\n`,
		`${WEB}    user: *nobody #!\n`,
		`version: "2" #!\n${WEB}`,
		`${WEB}    deploy:\n      mode: global\n      replicas: two #!\n`,
		`${WEB}    ports:\n      - 80\n      - "eighty" #!\n`,
		`${WEB}    ports:\n      - target: 80\n        publish: 80 #!\n`,
		`${WEB}    depends_on: #!\n      db: {condition: service_healthy}\n`,
		`${WEB}    mem_limit: 1g #!\n`,
		`${WEB}    environment:\n      - A=1\n      - B=\${B:?set it} #!\n`,
		`${WEB}    env_file:\n      - missing.env #!\n`,
		`${WEB}    deploy:\n      resources:\n        limits:\n          cpus: "1"\n          memory: much #!\n`,
		`${WEB}    deploy:\n      replicas: 1\n      mode: everywhere #!\n`,
		`${WEB}    volumes:\n      - /tmp:/tmp\n      - data:/data #!\n`,
		`${WEB}    networks:\n      - default\n      - back #!\n`,
		`${WEB}    secrets:\n      - key #!\n`,
		`${WEB}secrets:\n  key:\n    name: key\n    file: ./key.txt #!\n`,
		`${WEB}volumes:\n  data:\n    external: true\n    driver: local #!\n`,
		'services:\n  web: #!\n    user: x\n',
		'services:\n  web:\n    user: x\n    image: NGINX #!\n',
		'x-all: &all\n  image: nginx\n  tty: 3 #!\nservices:\n  web:\n    <<: *all\n'
	])('have the right line number and the same message as stack deploy: %j', (text) => {
		const errors = check(text).filter((finding) => finding.kind === 'error');
		expect(errors.map(({ line }) => line)).toEqual(markedLines(text));
		expect(flat(deployed(world, text))).toContain(flat(errors[0]!.message));
	});

	it('list every key that the schema rejects, without follow-on errors', () => {
		const text = 'services:\n  web:\n    image: [nginx] #!\n    mem_limit: 1g #!\n    port: 80 #!\nvolume: {} #!\n';
		expect(check(text).map(({ line }) => line)).toEqual(markedLines(text));
	});

	it("match the machine's Docker version", () => {
		const text = `version: "3.9"\n${WEB}`;
		expect(check(text)).toEqual([]);
		expect(manager('19.03').check(text)).toMatchObject([{ message: 'unsupported Compose file version: 3.9' }]);
	});

	it("depend on the terminal's variables and the machine's files", () => {
		const { world, check } = manager();
		const text = 'services:\n  web:\n    image: nginx:${TAG}\n    user: ${WHO:-x}$$HOME2\n    env_file: web.env\n';
		expect(check(text)).toMatchObject([
			{ kind: 'unset', line: 3, variable: 'TAG' },
			{ line: 5, message: 'open /root/web.env: no such file or directory' }
		]);
		world.terminal('mgr1').input('export TAG=1.27; touch web.env\r');
		world.sim.runUntil(world.sim.now + 1000);
		expect(check(text)).toEqual([]);
	});

	it("aren't reported for keys that an override file inherits from its base file", () => {
		const override = 'services:\n  web:\n    deploy:\n      replicas: 3\n';
		deployed(world, WEB);
		expect(check(override, '/root/compose.prod.yaml')).toEqual([]);
		expect(check(override, '/root/other.prod.yaml')).toMatchObject([{ kind: 'error', line: 2, service: 'web' }]);
	});
});

it("reports keys that Swarm ignores, even if Docker doesn't warn about them", () => {
	const { world, check } = manager();
	const text = `${WEB}    build: .\n    depends_on: [db]\n    container_name: web\n    restart: always
  db:\n    image: redis\n    restart: on-failure\n    tmpfs: /run\n    networks:\n      default:\n        ipv4_address: 10.1.0.3\n`;
	const printed = deployed(world, text);
	const ignored = check(text).filter((finding) => finding.kind === 'ignored');
	expect(ignored.map(({ line, service, key, isUsed }) => `${line} ${service} ${key}${isUsed ? ' used' : ''}`)).toEqual([
		'4 web build',
		'5 web depends_on',
		'6 web container_name',
		'7 web restart',
		'10 db restart used',
		'11 db tmpfs',
		'14 db ipv4_address'
	]);
	expect(ignored.map(({ key }) => !printed.includes(key))).toEqual(ignored.map(({ isSilent }) => isSilent));
});

describe('suggestions', () => {
	/** Returns the suggestions at the cursor, which is marked with `|`. */
	const wordsAt = (text: string, newest = 13): string[] =>
		suggestions(text.replace('|', ''), text.indexOf('|'), newest)?.options.map(({ word }) => word) ?? [];

	it.each([
		['ser|', ['version', 'services', 'networks', 'volumes', 'secrets', 'configs']],
		['services:\n  |', []],
		[
			`${WEB}    deploy:\n      placement:\n\n        # where\n        |`,
			['constraints', 'preferences', 'max_replicas_per_node']
		],
		[`${WEB}    deploy:\n      update_config:\n        order: |`, ['start-first', 'stop-first']],
		[`${WEB}    deploy:\n      restart_policy:\n        condition: o|`, ['any', 'on-failure', 'none']],
		[
			`${WEB}    ports:\n      - target: 80\n        |\n        mode: host\n      - protocol: udp`,
			['published', 'protocol']
		],
		[`${WEB}    ports:\n    - target: 80\n    - target: 81\n      mode: |`, ['ingress', 'host']],
		[`${WEB}    ports:\n    - 80\n    - |`, ['mode', 'target', 'published', 'protocol']],
		[`${WEB}    networks: [front, b|]\nnetworks:\n  front:\n    driver: overlay\n  back:\n`, ['front', 'back']],
		[`${WEB}    read_only: |`, ['true', 'false']],
		[`${WEB}    environment:\n      |`, []],
		[`${WEB}    # dep|`, []]
	])('follow the schema in %j', (text, words) => expect(wordsAt(text)).toEqual(words));

	it('omit existing keys, and keys that are too new for the file or the client', () => {
		expect(wordsAt(`${WEB}    |`)).toContain('init');
		expect(wordsAt(`${WEB}    |`)).not.toContain('image');
		expect(wordsAt(`version: "3.4"\n${WEB}    |`)).not.toContain('init');
		expect(wordsAt(`${WEB}    healthcheck:\n      |`, 8)).not.toContain('start_interval');
	});
});

it('every prefix of a file can be checked and completed, and findings stay within its bounds', () => {
	const { check } = manager();
	const text = `---\nx-a: &a {tty: true}\n${WEB}    <<: [*a]\n    command: >\n      sh -c "x"\n    ports:\n    - - "80:80"\n    labels:\n      1: a\n      ? b\n...\n`;
	for (let end = 0; end <= text.length; end++) {
		const typed = text.slice(0, end);
		suggestions(typed, end, 13);
		for (const { line } of check(typed)) expect(line >= 1 && line <= typed.split('\n').length + 1, typed).toBe(true);
	}
	console.log(`${text.length + 1} beginnings`);
	expect(check(`a: ${'['.repeat(5000)}${']'.repeat(5000)}`)).toMatchObject([{ kind: 'error', line: 1 }]);
});

it("points at values that Docker accepts, but that can't work", () => {
	const text = `${WEB}    volumes:
      - d:/data #!
      - ./d:/other
      - C:/site:/site
    deploy:
      placement:
        constraints:
          - node.labels.db == true
          - node.label.db == true #!
          - Node.Role != manager
          - node.name != wrk1 #!
        preferences:
          - spread: node.labels.zone
          - spread: zone #!
`;
	const found = manager()
		.check(text)
		.filter((finding) => finding.kind === 'misread');
	expect(found.map(({ line }) => line)).toEqual(markedLines(text));
	expect(found.map(({ word }) => word)).toEqual(['d', 'node.label.db', 'node.name', 'zone']);
});
