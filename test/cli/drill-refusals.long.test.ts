// Tests the drill's verdict on stacks that the swarm refuses.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { createWorld } from '../../src/cli/create-world.ts';
import { shellQuote } from '../../src/core/formats/shell-quote.ts';
import { swarmlab } from './swarmlab.ts';

const folder = mkdtempSync(join(tmpdir(), 'swarmlab-refusals-'));
afterAll(() => rmSync(folder, { recursive: true }));

const withSubnet = (subnet: string, more = ''): string => `services:
  web: { image: nginx, networks: [back]${more} }
networks:
  back:
    ipam:
      config:
        - subnet: ${subnet}
`;
const twoServices = (first: string, second: string): string =>
	`services:\n  a: { image: "nginx:\${TEA_TAG}", ports: [${first}] }\n  b: { image: "nginx:\${TEA_TAG}", ports: [${second}] }\n`;
const constrained = (rule: string): string =>
	`services:\n  web: { image: "nginx:\${TEA_TAG}", deploy: { placement: { constraints: ["${rule}"] } } }\n`;

/** Returns the exit code, and the findings that aren't about updates or outages. */
async function verdictOn(text: string): Promise<[number, ...string[]]> {
	const path = join(folder, 'compose.yaml');
	writeFileSync(path, text);
	const { code, stdout } = await swarmlab('drill', path, '--json', '--no-patches', '--fail-on', 'never-starts');
	const { findings } = JSON.parse(stdout) as { findings: { kind: string; level: string; line: number }[] };
	const early = findings.filter(({ kind }) => ['never-starts', 'changed-value', 'invalid-file'].includes(kind));
	return [code, ...early.map(({ kind, level, line }) => `${line} ${level} ${kind}`)];
}

test.for<[string, string, string[]]>([
	[
		'a hyphen that turns a message into a default',
		withSubnet('${TEA_NET:?Ask the on-call team}'),
		['4 error never-starts', '7 warning changed-value']
	],
	['a bad subnet beside a made-up variable', withSubnet('ours', ', hostname: $TEA_HOST'), ['4 error never-starts']],
	['a port that two services publish', twoServices('"80:80"', '"80:80", "$TEA_PORT:81"'), ['3 error never-starts']],
	['a constraint without an operator', constrained('worker'), ['2 error never-starts']]
])('%s is an error, because no value would help', async ([, text, findings]) => {
	expect(await verdictOn(text)).toEqual([1, ...findings]);
});

test.for([withSubnet('${TEA_NET:?}'), constrained('$TEA_RULE')])('a made-up value lets %j start', async (text) => {
	expect(await verdictOn(text)).toEqual([0]);
});

test.for([withSubnet('${TEA_NET}.0/24'), twoServices('"8001:80"', '"$TEA_PORT:80"')])(
	'a made-up value that is refused is a warning, and still fails the drill, because no test has run: %j',
	async (text) => {
		const path = join(folder, 'guessed.yaml');
		writeFileSync(path, text);
		const { code, stdout } = await swarmlab('drill', path);
		expect([code, stdout]).toEqual([1, expect.stringContaining('0 errors and 1 warning')]);
		expect((await swarmlab('drill', path, '--fail-on', 'never')).code).toBe(0);
		const world = createWorld();
		expect(world.run(`printf %s ${shellQuote(text)} > a.yaml; swarmlab drill a.yaml`).code).toBe(1);
	}
);
