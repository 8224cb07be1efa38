// Tests that the real client accepts every docker command in our advice. DOCKER_HOST is a missing socket, so nothing is run.
// @module-tag docker-29
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { forEachChild, parse, type SyntaxNode } from 'unbash';
import { afterAll, expect, test } from 'vitest';
import { proseOf } from '../../../src/core/lesson/errors/uncopyable.ts';
import { LANGUAGES } from '../../../src/core/locale/languages.ts';
import { readErrors } from '../../../src/site/errors/read-errors.ts';
import { CLIENT_29, hasClient29, NO_CLIENT_29 } from '../../support/install/docker-29.ts';
import { COURSE } from '../course.ts';
import { allCommands } from './printed.ts';

const entries = LANGUAGES.flatMap((language) => readErrors('lessons', language));
const folder = mkdtempSync(join(tmpdir(), 'swarmlab-client-'));
afterAll(() => rmSync(folder, { recursive: true }));

/** Returns the arguments of each docker command in a line, including those in substitutions. */
function dockerCalls(line: string): string[][] {
	const calls: string[][] = [];
	const visit = (syntax: SyntaxNode): void => {
		if (syntax.type === 'Command' && syntax.name?.value === 'docker')
			calls.push(syntax.args.map((word) => (word.type === 'Word' ? word.value : word.text)));
		forEachChild(syntax, visit);
	};
	visit(parse(line.replace(/\{\{[a-z]+-[\w -]+\}\}/g, 'VALUE')));
	return calls;
}

/** Returns the client's complaints about the calls' flags and arguments. */
function refused(calls: string[][]): string[] {
	expect(hasClient29(), NO_CLIENT_29).toBe(true);
	const env = { DOCKER_HOST: `unix://${folder}/none.sock`, DOCKER_CONFIG: folder };
	const distinct = [...new Map(calls.map((args) => [args.join(' '), args])).values()];
	console.log(`${distinct.length} commands`);
	expect(distinct.length).toBeGreaterThan(0);
	return distinct.flatMap((args) => {
		const { stderr } = spawnSync(CLIENT_29, args, { cwd: folder, env, input: '', encoding: 'utf8' });
		return /--help'|Usage:|unknown command/.test(stderr) ? `docker ${args.join(' ')}: ${stderr.split('\n')[0]}` : [];
	});
}

/** Extracts the docker commands mentioned in prose. They may lack arguments, so `--help` is added to check only their flags. */
function mentionedIn(text: string): string[][] {
	return [...text.matchAll(/`(docker (?!compose|buildx)[^`\n]+)`/g)]
		.flatMap(([, line]) => dockerCalls(line!.replace(/ [A-Z]{2,}\b/g, ' value')))
		.map((args) => {
			const flag = args.findIndex((word) => word.startsWith('-'));
			return flag < 0 ? [...args, '--help'] : [...args.slice(0, flag), '--help', ...args.slice(flag)];
		});
}

test('the client refuses a flag without its value, and a missing argument', () => {
	const wrong = [...mentionedIn('`docker swarm ca --rotate --cert-expiry`'), ...dockerCalls('echo $(docker node rm)')];
	expect(refused(wrong)).toHaveLength(2);
});

test("the client accepts the error index's commands", () => {
	// Compose is a plugin, which this client doesn't include.
	const calls = entries
		.flatMap(allCommands)
		.flatMap(dockerCalls)
		.filter(([name]) => name !== 'compose');
	expect(refused([...calls, ...entries.flatMap(proseOf).flatMap(mentionedIn)])).toEqual([]);
});

test('the client accepts the commands that incidents and the lessons about real servers name', () => {
	const files = COURSE.files.filter(({ id }) =>
		/^(?:incident|ship|live)-|^deep-dive-(?:backup|lock|managers)/.test(id)
	);
	expect(refused(files.flatMap(({ path }) => mentionedIn(readFileSync(path, 'utf8'))))).toEqual([]);
});
