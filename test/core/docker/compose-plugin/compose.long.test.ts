// Tests the parts of `docker compose` that recorded output can't cover: key presses, Swarmlab's own messages, limits, and
// differences from stacks.
import { expect, test } from 'vitest';
import { startProjectMachine, type ProjectMachine } from './machine.ts';
import { screenOf } from './recording.ts';

function withFile(text: string, era: '19.03' | '28.2' | '29' = '29'): ProjectMachine {
	const machine = startProjectMachine(era);
	machine.run(`cat > compose.yaml <<'END'\n${text}\nEND`);
	return machine;
}

const IDLE = 'services: {web: {image: alpine, command: sleep 1000}}';
const STATES = "docker compose ps -a --format '{{.Service}} {{.State}} {{.ExitCode}}'";

test('Ctrl-C stops the containers, and a second one kills those that are still running', () => {
	const machine = withFile(IDLE);
	expect(machine.press('docker compose up\r', 3)).toContain('Attaching to web-1');
	expect(machine.press('\x03', 2)).toContain('Gracefully Stopping... press Ctrl+C again to force');
	expect(machine.run(STATES)).toBe('web running 0\n');
	machine.press('\x03', 2);
	expect(machine.run(STATES)).toBe('web exited 137\n');
	expect(machine.type('echo $?')).toContain('130');
});

test("Ctrl-C interrupts `up` while it's waiting for a dependency", () => {
	const machine = withFile(`services:
  db: {image: alpine, command: sleep 1000, stop_grace_period: 1s, healthcheck: {test: "true", interval: 1h}}
  web: {image: alpine, depends_on: {db: {condition: service_healthy}}}`);
	machine.press('docker compose up\r', 3);
	machine.press('\x03', 3);
	expect(machine.type('echo $?')).toContain('130');
	expect(machine.run(STATES)).toBe('db exited 137\nweb created 0\n');
});

test('logs -f follows a recreated container, and ends on Ctrl-C or a closed pipe', () => {
	const machine = withFile(`services:
  web: {image: alpine, command: 'sh -c "while true; do echo $WORD; sleep 1; done"', stop_grace_period: 0s}`);
	machine.run('WORD=old docker compose up -d');
	expect(machine.run('docker compose logs -f 2>/dev/null | head -2')).toBe('web-1  | old\nweb-1  | old\n');
	machine.press('docker compose logs -f\r', 2);
	machine.run('WORD=new docker compose up -d');
	expect(machine.press('', 2)).toContain('new');
	machine.press('\x03', 1);
	expect(machine.type('echo $?')).toContain('130');
	expect(machine.press('', 3)).toBe('');
});

test('Compose reads .env and ignores placement, and a stack does the opposite', () => {
	const machine = withFile(`services:
  web:
    image: alpine
    command: sleep 1000
    environment: ["COLOUR=\${COLOUR:-unset}"]
    deploy: {replicas: 2, placement: {constraints: [node.hostname == elsewhere]}}`);
	machine.run('echo COLOUR=blue > .env; docker compose up -d; docker stack deploy -c compose.yaml other; sleep 10');
	expect(machine.run(STATES)).toBe('web running 0\nweb running 0\n');
	expect(machine.run('docker compose exec --index 2 web printenv COLOUR')).toBe('blue\n');
	expect(machine.run("docker service ls --format '{{.Replicas}}'")).toBe('0/2\n');
	expect(machine.run('docker service inspect other_web')).toContain('COLOUR=unset');
	// Compose doesn't replace a removed container.
	machine.run('docker rm -f shop-web-1; sleep 30');
	expect(machine.run(STATES)).toBe('web running 0\n');
	expect(machine.notes()).toEqual([]);
});

test('the output of `config` deploys as a stack after removing its name and unquoting its ports', () => {
	const machine = withFile('services: {web: {image: nginx, ports: ["${PORT}:80"]}}', '28.2');
	machine.run('echo PORT=8081 > .env');
	expect(machine.run('docker compose config | docker stack deploy -c - shop')).toContain('published must be a integer');
	machine.run(
		`docker stack deploy -c <(docker compose config | sed -e '/^name:/d' -e '/published:/s/"//g') shop; sleep 30`
	);
	expect(machine.run('curl -s localhost:8081')).toContain('nginx');
	expect(machine.run('docker compose -f <(cat compose.yaml) --env-file <(echo PORT=1) -p piped config')).toContain(
		'published: "1"'
	);
});

test('unsupported commands and flags fail, and unsupported keys get a note', () => {
	const machine = withFile(`services:
  web: {image: alpine, command: sleep 1000, post_start: [{command: "true"}], networks: {default: {ipv6_address: "::2"}}}`);
	const refusals = {
		'run web sh': 'docker compose run',
		'up --watch': '--watch of docker compose up',
		'up --dry-run': '--dry-run of docker compose up',
		'--parallel 1 up': '--parallel of docker compose',
		'--progress json up': '--progress json of docker compose',
		'-f oci://example.com/app up': 'Compose files from Git or from a registry'
	};
	for (const [words, what] of Object.entries(refusals)) {
		expect(machine.run(`docker compose ${words}; echo $? >&2`)).toBe(`swarmlab does not simulate ${what}\n1\n`);
	}
	expect(machine.run('docker compose up -d')).toContain('Started');
	expect(machine.notes().sort()).toEqual([
		"Swarmlab doesn't simulate Compose's key networks.ipv6_address, so it has no effect here.",
		"Swarmlab doesn't simulate Compose's key post_start, so it has no effect here."
	]);
});

test('Docker has had the plugin since 20.10', () => {
	expect(withFile(IDLE, '19.03').run('docker compose version')).toContain("'compose' is not a docker command");
	expect(withFile(IDLE).run('docker compose version')).toBe('Docker Compose version v5.5.1\n');
});

test('files with Windows line endings give the same result', () => {
	const machine = withFile(
		'services:\n  web:\n    image: nginx:$TAG\n    env_file: .env\n    command: |\n      a\n      b'
	);
	machine.run(`printf 'TAG=1\\nA="b c"\\nBARE\\n' > .env`);
	const clean = machine.run('docker compose config');
	expect(clean).toContain('image: nginx:1\n');
	machine.run(`for file in .env compose.yaml; do awk '{ printf "%s\\r\\n", $0 }' $file > next; mv next $file; done`);
	expect(machine.run('cat .env')).toContain('TAG=1\r\n');
	expect(machine.run('docker compose config')).toBe(clean);
});

test.each([
	['docker compose up -d --scale web=99999999999', 'processes'],
	["for i in $(seq 40); do echo 'A=$A$A.'; done > .env; docker compose config", 'memory'],
	['echo "services: {a: {image: a, ports: [1-65535]}}" | docker compose -f - config', 'ports'],
	['echo "{include: [compose.yaml]}" > compose.yaml; docker compose config', 'include cycle detected'],
	['echo "services: {a: {extends: b}, b: {extends: a}}" | docker compose -f - config', 'Circular reference'],
	[
		'for i in $(seq 40); do echo "include: [f$((i+1)), f$((i+1))]" > f$i; done; touch f41; docker compose -f f1 config',
		'memory'
	]
])('oversized input ends with a message: %s', (script, word) => {
	expect(withFile(IDLE).run(script)).toContain(word);
});

test('a build that fails leaves the old container running, and its output stays on the terminal', () => {
	const machine = withFile('services: {web: {build: ., command: sleep 1000}}');
	machine.run("echo 'FROM alpine' > Dockerfile");
	const screen = screenOf(machine.type('docker compose up -d'));
	expect(screen).toMatch(/naming to docker.io\/library\/shop-web[^]*\[\+\] up 3\/3\n.*Image shop-web .*Built/);
	machine.run("echo 'RUN exit 7' >> Dockerfile");
	expect(machine.run('docker compose up -d --build')).toContain('did not complete successfully: exit code: 7');
	expect(machine.run(STATES)).toBe('web running 0\n');
});
