// Tests that share links restore a session byte for byte, and stay short.
import { describe, expect, it } from 'vitest';
import {
	LinkError,
	MAX_LINK_LENGTH,
	readLink,
	WARN_LINK_LENGTH,
	writeLink
} from '../../../../src/app/work/links/link.ts';
import {
	LessonChangedError,
	LessonMissingError,
	packSession,
	unpackSession,
	type SharedSession
} from '../../../../src/app/work/links/link-data.ts';
import { mergeKeystrokes } from '../../../../src/app/work/links/merge-keystrokes.ts';
import { promptsOf } from '../../../../src/app/work/links/prompts.ts';
import { fillCommand } from '../../../../src/core/lesson/script/placeholders.ts';
import { lessonRecording } from '../../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../../src/core/lesson/lesson-types.ts';
import { createRng, type Rng } from '../../../../src/core/sim/rng.ts';
import type { Recording } from '../../../../src/core/world/recording.ts';
import { World } from '../../../../src/common/eager-world.ts';
import { readLesson } from '../../../../src/site/find-lessons.ts';
import { LessonPlay } from '../../../../src/cli/lessons/play.ts';
import { DEFAULT_NETWORK, numberedMachines } from '../../../../src/core/world/cluster-shape.ts';
import { guidedLessons } from '../../../course/guided.ts';
import { byTier } from '../../../support/tiers.ts';

const SEED = Number(process.env['SEED'] ?? 1);
const { files, course } = guidedLessons();
const lessonNamed = (id: string): Lesson =>
	readLesson(
		files.find((file) => file.id === id && file.language === 'en')!,
		course
	);
const lessonStart = (id: string): Promise<Recording | undefined> =>
	Promise.resolve(files.some((file) => file.id === id) ? lessonRecording(lessonNamed(id)) : undefined);

/** Types as people do: one letter after another, with a typing mistake now and then. */
function typeLine(world: World, machine: string, line: string, rng: Rng): void {
	const { sim } = world;
	const press = (key: string): void => {
		world.terminal(machine).input(key);
		sim.runUntil(sim.now + 60 + rng.int(200));
	};
	for (const letter of line) {
		if (rng.chance(0.03)) ['x', '\x7f'].forEach(press);
		press(letter);
	}
	press('\r');
}

/** Classic Swarm's background jobs log into a half-typed line, and a link only has the time of that line's last key. */
function apartFromLogs(texts: ReadonlyMap<string, string>): unknown {
	const log = /\x1b\[\d+m(?:INFO|ERRO).*\r\n/g;
	return Object.fromEntries([...texts].map(([name, text]) => [name, [text.replace(log, ''), text.match(log)]]));
}

function shared(world: World, note = ''): SharedSession {
	const recording = world.recording();
	return {
		recording: { ...recording, inputs: mergeKeystrokes(recording.inputs, promptsOf(world.view)) },
		hash: world.sim.trace.hash(),
		note,
		terminals: [recording.cluster.machines[0]!.name]
	};
}

const sandbox: Recording = {
	version: 1,
	seed: 4_021_337_009,
	era: '28.2',
	cluster: { machines: numberedMachines(3, 3), formed: true, network: DEFAULT_NETWORK },
	lesson: '',
	inputs: [],
	end: 0
};

/** Fifteen commands that are typical of a blog post. */
const FIFTEEN: readonly [machine: string, line: string][] = [
	['mgr1', 'docker node ls'],
	['mgr1', 'docker network create --driver overlay --attachable backend'],
	['mgr1', 'docker service create --name web --replicas 5 --publish published=8080,target=80 nginx:alpine'],
	['mgr1', 'docker service create --name redis --network backend --constraint node.role==worker redis:7'],
	['mgr1', 'docker service ls'],
	['mgr1', 'docker service ps web --format "{{.Name}} {{.Node}} {{.CurrentState}}"'],
	['wrk1', 'docker ps'],
	['wrk2', 'curl -s http://mgr2:8080 | grep title'],
	['mgr1', 'docker service update --image nginx:1.27 --update-parallelism 2 --update-delay 5s web'],
	['mgr2', 'docker service logs --tail 5 web'],
	['mgr2', 'docker node update --availability drain wrk1'],
	['mgr2', 'docker service ps web'],
	['mgr2', 'docker service scale web=8 redis=2'],
	['mgr3', 'docker node promote wrk2'],
	['mgr3', 'docker node ls']
];

describe('a link', () => {
	it('fits fifteen commands into 2 kB, and restores them byte for byte', async () => {
		const rng = createRng(`${SEED}/link`);
		const world = new World(sandbox);
		for (const { name } of sandbox.cluster.machines) world.terminal(name).resize(132, 14);
		for (const [machine, line] of FIFTEEN) {
			typeLine(world, machine, line, rng);
			world.sim.runUntil(world.sim.now + 2000 + rng.int(20_000));
		}
		const session = shared(world, 'Watch what happens to web when wrk1 is drained.');
		const link = await writeLink(packSession(session, false));
		const typed = FIFTEEN.reduce((sum, [, line]) => sum + line.length, 0);
		console.log(
			`${FIFTEEN.length} commands (${typed} letters), ${world.recording().inputs.length} inputs: ${link.length} characters`
		);
		expect(link.length).toBeLessThan(WARN_LINK_LENGTH - 100);
		const opened = await unpackSession(await readLink(link), lessonStart);
		expect(opened).toEqual(session);
		const again = new World(opened.recording);
		again.sim.runUntil(opened.recording.end);
		expect(again.sim.trace.hash()).toBe(session.hash);
	});

	it.each([
		'pi-swarm-mode',
		...byTier([], ['classic-swarm', 'quick-start-services', 'access-updates', 'deep-dive-managers'])
	])('restores the whole lesson %s', async (id) => {
		const lesson = lessonNamed(id);
		const rng = createRng(`${SEED}/${id}`);
		const play = new LessonPlay(lesson);
		const { world } = play;
		const texts = new Map<string, string>();
		const hear = (from: World, into: Map<string, string>): void => {
			for (const { name } of lesson.cluster.machines)
				from.terminal(name).onOutput((text) => into.set(name, (into.get(name) ?? '') + text));
		};
		hear(world, texts);
		for (const [index, { solutions }] of lesson.steps.entries()) {
			play.enter(index);
			for (const action of solutions[0]?.actions ?? []) {
				if (action.type === 'fault') world.fault(action.text);
				const { node, text } = action.type === 'command' ? action : { node: '', text: '' };
				if (node !== '') typeLine(world, node, fillCommand(text, node, world.view).replace(/\\\n/g, ' '), rng);
				world.sim.runUntil(world.sim.now + rng.int(9000));
			}
		}
		const session = shared(world);
		const link = await writeLink(packSession(session, true));
		const commands = world.view.commands.length;
		console.log(`${id}: ${commands} commands, ${world.recording().inputs.length} inputs: ${link.length} characters`);
		const opened = await unpackSession(await readLink(link), lessonStart);
		const again = new LessonPlay(lesson, { ...opened.recording, end: 0 });
		const textsAgain = new Map<string, string>();
		hear(again.world, textsAgain);
		again.world.sim.runUntil(opened.recording.end);
		expect(again.world.sim.trace.hash()).toBe(session.hash);
		expect(apartFromLogs(textsAgain)).toEqual(apartFromLogs(texts));
		expect(again.runner.state).toEqual(play.runner.state);
	});

	it("is rejected if it's corrupt, has a newer format, or belongs to a lesson that has changed", async () => {
		const start = lessonRecording(lessonNamed('pi-swarm-mode'));
		const session: SharedSession = { recording: start, hash: '0'.repeat(16), note: '', terminals: ['pi6'] };
		const data = packSession(session, true);
		const link = await writeLink(data);
		expect(link.length).toBeLessThan(MAX_LINK_LENGTH);
		for (const bad of ['', '1/', link.slice(0, -3), link.replace('1/', '1/e'), '1/AAAA', 'x/AAAA'])
			await expect(readLink(bad), bad).rejects.toMatchObject({ name: LinkError.name, kind: 'damaged' });
		await expect(readLink(link.replace('1/', '8/'))).rejects.toMatchObject({ kind: 'newer', version: 8 });
		// A link must still open with an unknown field from a later version, and with trailing punctuation from a chat or an email.
		const more = await writeLink(JSON.stringify({ ...JSON.parse(data), at: 12 }));
		expect(await unpackSession(await readLink(`${more}).`), lessonStart)).toMatchObject({ terminals: ['pi6'] });
		await expect(unpackSession(data, () => Promise.resolve(undefined))).rejects.toThrow(LessonMissingError);
		const changed = { ...start, seed: start.seed + 1 };
		await expect(unpackSession(data, () => Promise.resolve(changed))).rejects.toThrow(LessonChangedError);
	});
});
