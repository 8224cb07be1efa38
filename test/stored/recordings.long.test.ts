import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from 'vitest';
import { readRecordingFile } from '../../src/app/simulation/session/branched-recording.ts';
import { replay, type Recording } from '../../src/cli/create-world.ts';
import { swarmlab } from '../cli/swarmlab.ts';
import { temporaryFolder } from '../support/temporary-folder.ts';
import { jsonLines } from './commands.ts';
import { expectTexts, type Texts } from './expectations.ts';
import { casesOf } from './releases.ts';
import { expectSession } from './sessions.ts';
import type { Probe, Session } from './summary.ts';

interface Expected extends Session {
	/** What each form of `swarmlab export` has. */
	exports: Texts;
	/** The session that results if everything that matches `remove` is deleted from the file. */
	edited?: Session & { remove: string };
}

describe.each(casesOf<Expected>('recordings'))('%s', (_, { release, name, expected }) => {
	const { exports, edited, ...session } = expected;
	const [path, text] = [release.path(name), release.read(name)];

	it('replays to the same cluster, also in a program', () => {
		const hash = expectSession(readRecordingFile(text), session);
		expect(replay(JSON.parse(text) as Recording).hash()).toBe(hash);
		if (!edited) return;
		const { remove, ...other } = edited;
		expectSession(readRecordingFile(text.replace(new RegExp(remove, 'g'), '')), other);
	});

	it('opens with exec --from', async () => {
		const { services, probes = [] } = session;
		const names = services && Object.keys(services).sort().join('\n');
		const all: Probe[] = names ? [['mgr1', "docker service ls --format '{{.Name}}'", names], ...probes] : probes;
		const script = join(temporaryFolder(), 'script.txt');
		writeFileSync(script, all.map(([machine, command]) => `${machine}$ ${command}\n`).join(''));
		const { code, stdout } = await swarmlab('exec', '--from', path, '--json', script);
		const printed = jsonLines(stdout).map((result) => (result as { stdout: string }).stdout.trim());
		expect(printed).toEqual(all.map(([, , output]) => output));
		expect(code).toBe(0);
	});

	it.each(['sh', 'md', 'cast'])('can be exported as %s', async (form) => {
		const { code, stdout, stderr } = await swarmlab('export', path, '--as', form);
		const events = form === 'cast' ? (jsonLines(stdout).slice(1) as string[][]) : undefined;
		expectTexts(events?.map(([, , output]) => output).join('') ?? stdout, exports);
		if (session.branches) expect(stderr).toContain('several branches');
		expect(code).toBe(0);
	});
});
