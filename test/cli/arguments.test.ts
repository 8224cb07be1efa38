import { spawnSync } from 'node:child_process';
import { expect, it } from 'vitest';
import { parseOptions, type Options } from '../../src/cli/arguments.ts';
import { UsageError } from '../../src/cli/usage-error.ts';
import { swarmlab } from './swarmlab.ts';

const parse = (line: string): Options =>
	parseOptions(line.split(' '), [
		{ name: 'reset', text: '' },
		{ name: 'host', value: 'HOST', text: '' }
	]);

it.each(['', '=true', '=True', '=1', '=t', '=yes', '=y', '=on', '=false --reset'])('--reset%s is on', (rest) => {
	expect(parse(`--reset${rest}`).has('reset')).toBe(true);
});

it.each(['=false', '=FALSE', '=0', '=f', '=no', '=n', '=off', ' --reset=false'])('--reset%s is off', (rest) => {
	expect(parse(`--reset${rest}`).has('reset')).toBe(false);
});

it.each(['--reset=', '--reset=flase', '--reset false', '--host', '--no-reset', '--constructor', '--=a'])(
	'%s is refused',
	(line) => expect(() => parse(line)).toThrow(UsageError)
);

it.each([
	['a --host b --reset c', ['b'], ['a', 'c']],
	['--host=a=b --host= --host false', ['a=b', '', 'false'], []],
	['--host -1 --host --reset --host --', ['-1', '--reset', '--'], []],
	['- -my-file --host a', ['a'], ['-', '-my-file']],
	['-- --host', [], ['--host']]
])('%s has the values %j and the words %j', (line, values, words) => {
	expect([parse(line).all('host'), parse(line).positionals]).toEqual([values, words]);
});

it.each(['dril', 'constructor', '__proto__'])('%s is an unknown command', async (name) => {
	expect(await swarmlab(name)).toMatchObject({
		code: 2,
		stderr: expect.stringContaining(`swarmlab: unknown command ${name}\n`)
	});
});

it('--json=true and --json=false switch the output format', async () => {
	expect((await swarmlab('drill', 'package.json', '--json=true')).stdout).toMatch(/^\{/);
	expect((await swarmlab('drill', 'package.json', '--json=false')).stdout).toMatch(/^package\.json:\d+: error/m);
});

it.each(['20.19.0', '24.22.0'])('on Node.js %s, the error names the required version', (version) => {
	const pretend = `data:text/javascript,Object.defineProperty(process.versions,'node',{value:'${version}'})`;
	expect(
		spawnSync(process.execPath, ['--import', pretend, 'src/cli/swarmlab.mjs'], { encoding: 'utf8' })
	).toMatchObject({
		status: 1,
		stderr: expect.stringContaining(`needs Node.js 26 or newer, but this is ${version}.`)
	});
});
