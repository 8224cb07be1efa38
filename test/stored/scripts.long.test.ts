// Tests what people have written around Swarmlab: scripts for the command, programs for the library, and workflows.
import * as fc from 'fast-check';
import { describe, expect, it, onTestFinished, vi } from 'vitest';
import { pagesWorkflow, updatedWorkflow } from '../../src/cli/site-workflow.ts';
import { expectCommand, type Command } from './commands.ts';
import { casesOf } from './releases.ts';

it.each(casesOf<Command>('scripts'))('%s', async (_, { release, expected }) => {
	await expectCommand(release, expected);
});

describe("a program that imports 'swarmlab' prints the same JSON", () => {
	it.each(casesOf<{ prints: string }>('programs'))('%s', async (_, { release, name, expected }) => {
		const log = vi.spyOn(console, 'log').mockImplementation(() => {});
		onTestFinished(() => log.mockRestore());
		await import(release.path(name));
		expect(JSON.parse(log.mock.lastCall![0] as string)).toEqual(release.json(expected.prints));
	});
});

describe("a workflow for Pages is recognised as ours, like today's, unless its author has changed it", () => {
	it.each(casesOf<{ lessons: string[] }>('workflows'))('%s', async (_, { release, name, expected }) => {
		const now = pagesWorkflow(expected.lessons);
		const texts = fc.constantFrom(release.read(name), now);
		const ownLine = fc.option(fc.record({ at: fc.nat(50), text: fc.constantFrom('# Mine', '', '  - run: make') }), {
			freq: 2
		});
		await fc.assert(
			fc.property(texts, fc.constantFrom('\n', '\r\n'), ownLine, (text, newline, own) => {
				const lines = text.split('\n');
				if (own) lines.splice(own.at, 0, own.text);
				expect(updatedWorkflow(lines.join(newline), now)).toBe(own ? undefined : now.replaceAll('\n', newline));
			}),
			{ seed: 1, numRuns: 100 }
		);
	});
});
