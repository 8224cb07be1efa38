import { expect } from 'vitest';
import { LessonPlay } from '../../../src/cli/lessons/play.ts';
import { projectFolder } from '../../../src/core/lesson/export/folder/project-folder.ts';
import type { FolderFile } from '../../../src/core/lesson/export/folder/setup.ts';
import { lessonRecording } from '../../../src/core/lesson/run/lesson-recording.ts';
import type { Lesson } from '../../../src/core/lesson/lesson-types.ts';
import { addressOf, type ClusterShape } from '../../../src/core/world/cluster-shape.ts';
import { World } from '../../../src/common/eager-world.ts';
import type { RunResult } from '../../../src/core/world/world.ts';
import { folder as words } from '../../../src/languages/en/folder.ts';

export const NEW_PASSWORD = 'brand-new-4821';

/** @param ticksAll true to include the files and commands that can't be checked, as a learner does in the dialog */
export function folderOf({ world, lesson }: LessonPlay, ticksAll = false): FolderFile[] {
	const notes = lesson.steps.flatMap(({ blocks }) => blocks).find((block) => block.type === 'download')!.markdown;
	const facts = { title: lesson.title, notes, openSteps: [], words };
	const folderWith = (included: string[]) =>
		projectFolder(world.recording(), (from) => new World(from), { ...facts, included });
	const { files, unchecked } = folderWith([]);
	return ticksAll && unchecked.length > 0 ? folderWith(unchecked.map(({ id }) => id)).files : files;
}

export const run = (play: LessonPlay, node: string, text: string): RunResult =>
	play.attempt({ actions: [{ type: 'command', node, text }] })[0]!.result;

/** Follows an exported folder's README on fresh machines, which have neither the lesson's files nor a swarm. */
export function runFolder(folder: readonly FolderFile[], lesson: Lesson): LessonPlay {
	const { cluster } = lesson;
	const machines = [...cluster.machines];
	if (!machines.some(({ name }) => name === 'laptop'))
		machines.push({ name: 'laptop', role: 'worker', host: 99, docker: false });
	const files = folder.map(({ path, text }) => ({
		machine: 'laptop',
		path: `/root/download/${path}`,
		text:
			path === 'settings.sh'
				? text
						.replace(/(compose\.yaml\nPASSWORD_\d+=)$/m, '$1for-development')
						.replace(/^(\w+)=$/gm, (line, name: string) => line + settingFor(name, cluster))
				: text
	}));
	const play = new LessonPlay(
		lesson,
		lessonRecording({ ...lesson, cluster: { ...cluster, machines, files, formed: false } }),
		3_600_000
	);
	const { code, stdout, stderr } = run(play, 'laptop', 'bash download/setup.sh');
	expect(code, `${stdout.slice(-1000)}\n${stderr.slice(-1000)}`).toBe(0);
	expect(stdout).toContain('All services are running.');
	return play;
}

function settingFor(name: string, cluster: ClusterShape): string {
	const { machines, network } = cluster;
	const machine = machines.find((one) => name.endsWith(`_${one.name.toUpperCase()}`));
	if (machine) {
		const address = addressOf(cluster, machine);
		return name.startsWith('ADDRESS')
			? address
			: `${name.startsWith('SSH') ? 'root@' : ''}${machine.public ?? address}`;
	}
	const domain = machines.at(-1)!.names?.[0]!.replace(/^\w+\./, '') ?? '';
	const values: Record<string, string> = {
		NETWORK: `${network}0/24`,
		PUBLIC_INTERFACE: 'eth0',
		PRIVATE_INTERFACE: 'eth1',
		MTU: String(machines.at(-1)!.mtu),
		DOMAIN: domain,
		EMAIL: `me@${domain}`
	};
	return values[name] ?? NEW_PASSWORD;
}
