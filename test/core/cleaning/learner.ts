import { expect } from 'vitest';
import { formedShape } from '../../../src/cli/script.ts';
import { World } from '../../../src/common/eager-world.ts';
import { cleanSessions, type Cleaned } from '../../../src/core/cleaning/clean.ts';
import { EXPORT_FORMATS, exportSession } from '../../../src/core/lesson/export/export-session.ts';
import { withWholeFiles } from '../../../src/core/world/file-inputs.ts';
import type { Recording } from '../../../src/core/world/recording.ts';

export const createWorld = (beginning: Recording): World => new World(beginning);

export const UP = '\x1b[A';
export const LEFT = '\x1b[D';
export const RIGHT = '\x1b[C';
export const BACKSPACE = '\x7f';

/** Uses a sandbox as a person does: key by key, with uneven pauses. */
export class Learner {
	machine = 'mgr1';
	screen = '';
	private keys = 0;

	constructor(
		readonly world = createWorld({
			version: 1,
			seed: 5,
			era: '28.2',
			cluster: formedShape('1m1w'),
			lesson: '',
			inputs: [],
			end: 0
		})
	) {
		for (const { hostname } of world.machines) world.terminal(hostname).onOutput((text) => (this.screen += text));
	}

	wait(ms: number): this {
		this.world.sim.runUntil(this.world.sim.now + ms);
		return this;
	}

	type(text: string): this {
		for (const [key] of text.matchAll(/\x1b\[[A-D]|\x1b.|./gsu)) this.send(key).wait(50 + ((this.keys++ * 37) % 41));
		return this;
	}

	/** Sends text as one input. */
	send(text: string): this {
		this.world.terminal(this.machine).input(text);
		return this;
	}

	enter(line = '', ms = 1000): this {
		return this.type(`${line}\r`).wait(ms);
	}

	save(path: string, text: string): this {
		this.world.writeFile(this.machine, path, text);
		return this.wait(1000);
	}

	/** Adds text to a file in the page's editor, which saves every few characters. */
	write(path: string, text: string): this {
		for (const [part] of text.matchAll(/.{1,4}/gsu))
			this.save(path, (this.world.readFile(this.machine, path) ?? '') + part);
		return this;
	}

	browse(url: string, body = ''): this {
		this.world.browse({ url, method: body ? 'POST' : 'GET', body }, () => {});
		return this.wait(1000);
	}

	recording(): Recording {
		return this.wait(100).world.recording();
	}
}

export const clean = (recording: Recording, kept: string[] = []): Cleaned & { recording: Recording } => {
	const cleaned = cleanSessions([{ recording }], { createWorld, kept });
	return { ...cleaned, recording: cleaned.recordings[0]! };
};

/** Returns all that a recording gives away: its inputs, also joined and decoded, its files, and its exports. */
export function everythingIn(recording: Recording): string {
	const inputs = withWholeFiles(recording.inputs, recording.cluster);
	const keys = inputs.map((input) => (input.type === 'key' ? input.data : '')).join('');
	const texts = inputs.flatMap((input) => Object.values(input).flat()).join('\n');
	const titles = { title: '', summary: '', steps: {} };
	return [
		JSON.stringify(recording),
		keys,
		keys.replace(/\x1b\[[\d;]*[A-D~]|\p{Cc}/gu, ''),
		texts,
		`${texts}\n${keys}`.replace(/(?:%[\da-f]{2})+/gi, (bytes) =>
			Buffer.from(bytes.replaceAll('%', ''), 'hex').toString()
		),
		...EXPORT_FORMATS.map((format) => exportSession(recording, createWorld, format, titles))
	].join('\n');
}

/** Returns the pieces of six characters, or the shorter passwords, that a text has. */
export const leaksIn = (text: string, passwords: readonly string[]): string[] =>
	passwords.flatMap((password) => {
		const all = [...password];
		const pieces = all.slice(0, Math.max(1, all.length - 5)).map((_, i) => all.slice(i, i + 6).join(''));
		return pieces.filter((piece) => text.includes(piece));
	});

/** Cleans a recording, and checks all that has to hold for every session. */
export function expectCleaned(recording: Recording, passwords: readonly string[]): ReturnType<typeof clean> {
	const cleaned = clean(recording);
	expect(leaksIn(everythingIn(cleaned.recording), passwords)).toEqual([]);
	const shapeOf = ({ inputs }: Recording): string[] => inputs.map(({ t, type }) => `${t} ${type}`);
	expect(shapeOf(cleaned.recording)).toEqual(shapeOf(recording));
	const again = clean(cleaned.recording);
	expect(again.recording.inputs).toEqual(cleaned.recording.inputs);
	expect(again.values).toEqual([]);
	return cleaned;
}

/** Returns the command lines that a recording runs. */
export function commandsIn(recording: Recording): string[] {
	const world = createWorld(recording);
	world.sim.runUntil(recording.end);
	return world.view.commands.map(({ line }) => line);
}
