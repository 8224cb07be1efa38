import * as fc from 'fast-check';
import { afterAll, beforeAll, expect, test } from 'vitest';
import { SharedSwarm } from '../../src/cli/connect/shared-swarm.ts';
import { connect } from '../../src/cli/real/connect.ts';
import { hostEndpoint } from '../../src/cli/real/endpoint.ts';
import { FakeEngine, swarmAnswers } from './real/fake-engine.ts';
import { swarmlab } from './swarmlab.ts';

const engine = new FakeEngine({});
beforeAll(() => engine.open());
afterAll(() => engine.close());

/** Templates for text that contains a password. `§` is replaced with a unique marker. */
const FORMS = [
	...['§', '$§', '${§}', '/§', '/data/§', '/run/secrets/§', '-§', '--§', '§==', 'a=§', '§ x', 'true §', '1§'],
	...["it's §", '"§', '`§`', '$(§)', '# §', 'a\n§', '; §', '{{§}}', '{{.Task.Slot}}-§', 'Bearer §', 'web:§', '§.web'],
	...['postgres://me:p@§@db/x', 'redis://:§@cache:6379', 'http://web/§', 'http://web/?key=§', 'https://§.example'],
	...['<password>§</password>', 'key: |\n  §', '{"auth":"§"}', '密码§', '§: permission denied', 'No such image: §']
];
/** Generators of fake passwords that are easy to find in the output: mixed case with digits, lowercase only, and a PIN. */
const MARKERS = [(n: number) => `Zq${n}xW`, (n: number) => `zqxw${'k'.repeat(n % 5)}`, (n: number) => `7391846${n}`];
const ANY_MARKER = /.{0,60}(?:Zq\d+xW|zqxw|7391846).{0,20}/gi;

/** Realistic command lines that contain a password. */
const LINES = [
	...['§', 'echo § | docker secret create key -', 'docker secret create key - <<< §', 'docker secret create key §'],
	...['cat > app.conf <<EOF\n§\nEOF', 'export APP_KEY=§', 'DB_PASS=§ ./deploy.sh §', 'docker login -u § -p §'],
	...['docker login --pasword § §', 'curl -H § -u § http://web/§', 'redis-cli -a § auth §', 'mysql -p§', 'sudo § §'],
	'docker service create --name api -e DB_PASS=§ --label note=§ --log-opt splunk-token=§ --health-cmd § redis redis-server --requirepass §',
	...['docker service update --env-add APP_KEY=§ --args § web', 'docker exec web.1.task0 sh -c §', 'ssh wrk1 §'],
	...['docker swarm join --token § 10.0.0.1:2377', 'docker volume create --opt o=§ data', 'docker -H § ps'],
	...['docker service create --network name=back,driver-opt=key=§ nginx', 'docker run -e DB_PASS:§ nginx']
];

/** Returns a generator of field values, each containing a fake password that the test can search for. */
function planter(choices: Iterator<number, undefined>): { text(field: string): string; fields: string[] } {
	const fields: string[] = [];
	const pick = <T>(all: readonly T[]): T => all[choices.next().value! % all.length]!;
	const text = (field: string): string => {
		const form = pick(FORMS);
		// Lowercase letters after `--` would be read as an option's name.
		const marker = form === '--§' ? MARKERS[0]! : pick(MARKERS);
		return form.replace('§', marker(fields.push(field)));
	};
	return { text, fields };
}

async function check(runs: number, leaksOf: (text: (field: string) => string) => Promise<string>): Promise<void> {
	const planted: string[] = [];
	const choices = fc.noShrink(fc.noBias(fc.iterator(fc.nat(9999), { minLength: Infinity })));
	await fc.assert(
		fc.property(choices, async (stream) => {
			const { text, fields } = planter(stream);
			engine.answers = swarmAnswers(text);
			expect((await leaksOf(text)).match(ANY_MARKER) ?? []).toEqual([]);
			planted.push(...fields);
		}),
		{ seed: Number(process.env['SEED'] ?? 29), numRuns: Number(process.env['SEEDS'] ?? runs) }
	);
	console.log(`${planted.length} markers in ${new Set(planted).size} kinds of fields`);
	expect(new Set(planted).size).toBeGreaterThan(40);
}

test('import leaks no password marker into its file or report, and all services start', () =>
	check(3, async () => {
		const { code, stdout, stderr } = await swarmlab('import', '--host', engine.host);
		expect(code, stderr).toBe(0);
		if ((stdout + stderr).search(ANY_MARKER) < 0) {
			expect(stderr).not.toContain("can't do this");
			const { outcome } = JSON.parse(stdout) as { outcome: { services: object } };
			expect(outcome.services, stderr).toEqual({ web: '1/1', db: '1/1', cache: '1/1', job: '1/1' });
		}
		return stdout + stderr;
	}));

test('connect leaks no password marker into its events', () =>
	check(20, async (text) => {
		const swarm = await connect([hostEndpoint(engine.host)]);
		const shared = new SharedSwarm(swarm, [], undefined);
		let sent = '';
		const tab = (): void => void shared.join({ send: (line) => (sent += `${line}\n`), close: () => {} });
		try {
			tab();
			// The first tab receives these changes live. The second tab connects after them.
			engine.answers = swarmAnswers(text);
			await swarm.poll();
			const quoted = (): string => `'${text('typed line').replaceAll("'", `'\\''`)}'`;
			for (const line of LINES) swarm.commandStarted('mgr1', line.replaceAll('§', quoted))(0);
			const argv = ['curl', '-u', text('program'), `http://mgr1:8080/${text('program')}`];
			swarm.programStarted('mgr1', {
				argv,
				cwd: text('program'),
				ended: Promise.resolve({ code: 0, statuses: [200] })
			});
			await swarm.poll();
			tab();
		} finally {
			shared.close();
			swarm.close();
		}
		for (const part of [
			'"type":"task.state"',
			'"type":"ingress.reply"',
			'permission denied',
			'docker secret create key -'
		])
			expect(sent).toContain(part);
		return sent;
	}));
