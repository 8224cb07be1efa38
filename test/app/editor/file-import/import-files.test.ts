import { describe, expect, it } from 'vitest';
import { stackCommand } from '../../../../src/app/editor/file-import/stack-command.ts';

const STACK = 'services:\n  web:\n    image: nginx\n';

describe('the command for stack files', () => {
	const commandFor = (...names: string[]): string | undefined =>
		stackCommand(names.map((name) => ({ name, text: STACK })));

	it('names the stack after its file, unless the file has a generic name', () => {
		expect(commandFor('voting.yml')).toBe('docker stack deploy -c voting.yml voting');
		for (const name of ['docker-compose.yml', 'compose.yaml', 'stack.yml', 'docker-stack.prod.yml'])
			expect(commandFor(name), name).toBe(`docker stack deploy -c ${name} app`);
	});

	it('accepts any file name', () => {
		expect(commandFor("it's $HOME.yml")).toBe(`docker stack deploy -c 'it'\\''s $HOME.yml' it-s-HOME`);
		expect(commandFor('-rf.yml')).toBe('docker stack deploy -c ./-rf.yml rf');
		expect(commandFor('投票.yml')).toBe("docker stack deploy -c '投票.yml' app");
	});

	it('passes several files in order, and omits files without services', () => {
		const files = [
			{ name: 'docker-compose.override.yml', text: STACK },
			{ name: 'docker-compose.yml', text: `version: "3.8"\n${STACK}` },
			{ name: 'settings.yml', text: 'debug: true\n' },
			{ name: 'services.txt', text: STACK }
		];
		expect(stackCommand(files)).toBe('docker stack deploy -c docker-compose.yml -c docker-compose.override.yml app');
		expect(stackCommand(files.slice(2))).toBeUndefined();
	});
});
