import { recordingOf } from '../../app/kept/lesson-worlds.ts';
import { classicRecording, sandboxRecording } from '../../app/sandbox/start-shape.ts';
import { EXPERIMENTING, isBare, sandboxKind } from '../../app/worker/files/catalog.ts';
import type { Start } from '../../app/worker/protocol.ts';
import type { measure } from '../../core/lesson/experiment/measure.ts';
import type { Lesson } from '../../core/lesson/lesson-types.ts';
import type { Recording } from '../../core/world/recording.ts';

/** Something that learners do. The build plays it to find out which code that takes. */
export interface Scenario {
	stages: Stage[];
	/** Its key in `Catalog.needs`, if the worker requests ahead what its first stage needs, and then the rest. */
	key?: string;
	/** Whether each of these two gets a file with exactly that. */
	hasExtracts?: boolean;
}

/** A world that's started, and what's typed into its first terminal. It needs what the stages before it need, too. */
export interface Stage {
	start: Omit<Start, 'playing' | 'speed'>;
	keys: readonly string[];
	/** The lesson's solutions are typed afterwards, with so many virtual milliseconds before each command. */
	readingMs?: number;
	/** Experiments that are done afterwards. */
	measures?: readonly Parameters<typeof measure>[];
	/** How much its bytes count, compared with those of one lesson. */
	weight: number;
}

/** Lessons have extracts. Whoever leaves their path waits for one file after the other, so each of those counts more. */
const SIDE_TRIP = 5;

const READING_MS = 4000;

const NEW = sandboxRecording({ managers: 3, workers: 2, formed: true, era: '28.2', seed: 1 });
const OLD = { ...NEW, era: '1.12.0-rc1' } as const;
const unformed = (recording: Recording): Recording => ({
	...recording,
	cluster: { ...recording.cluster, formed: false }
});

const lines = (...commands: readonly string[]): string[] => commands.map((command) => `${command}\r`);
/** And a look at it in the history. */
const FIRST_COMMAND = [...lines('docker node ls'), '\x1b[A', '\x15'];
const serviceCommands = (list: 'ps' | 'tasks'): string[] =>
	lines(
		'docker service create --name web --replicas 2 --publish 80:80 nginx',
		'docker service ls',
		`docker service ${list} web`,
		'docker service scale web=3',
		'docker service rm web'
	);

const LINE_EDITING = [
	'dcokre ls',
	'\x7f',
	'\x1b[D',
	'\x1b[C',
	'\x01',
	'\x05',
	'\x17',
	'\x1b[A',
	'\x15',
	'\x1b[200~ls\x1b[201~',
	'\x03'
];

/** Nobody should wait for the prompt, or for a key while editing a line. What this takes is in the worker's own script. */
function untilEnter(lessons: readonly Lesson[]): Scenario {
	const sandboxes = [NEW, OLD].map((recording) => ({ start: { recording: unformed(recording) }, keys: LINE_EDITING }));
	const starts = lessons.map((lesson) => ({ start: { recording: recordingOf(lesson), lesson }, keys: [] }));
	const stages = [...sandboxes, ...starts].filter(({ start }) => isBare(start.recording));
	return { stages: stages.map((stage) => ({ ...stage, weight: 0 })) };
}

/** The worker doesn't request these ahead. But each of them gets its code in a few files, instead of in one from each folder. */
const SIDE_TRIPS: readonly (readonly string[])[] = [
	[...lines('dcoker node ls', 'docker node ls x', 'docker node ls --al', 'clear'), 'doc\t', '\x03'],
	[...lines('docker nod ls', 'docker node', 'docker --help', 'docker service create --help'), 'docker se\t\t', '\x03'],
	lines('docker run -d --name one nginx', 'docker ps', 'docker logs one', 'docker exec one ls', 'docker rm -f one'),
	lines('docker info', 'docker version', 'docker images', 'docker network ls', 'docker node inspect self'),
	lines('ls', 'cd /tmp', 'echo "$PWD" > a', 'cat a | grep tmp', 'for i in 1 2; do echo $i; done')
];

const MEASURES: Parameters<typeof measure>[] = [
	['agreement', 10, { x: 3, seed: 1 }],
	['elections', 3, { x: 50, seed: 1 }],
	['split', 5, { x: 2, seed: 1 }]
];

/**
 * The first one is about the prompt.
 * @param lessons in the course's order
 */
export function scenariosOf(lessons: readonly Lesson[]): Scenario[] {
	const sandbox = (recording: Recording, first: readonly string[], rest: readonly string[]): Scenario => ({
		key: sandboxKind(recording),
		stages: [
			{ start: { recording }, keys: first, weight: 2 },
			{ start: { recording }, keys: rest, weight: 1 }
		]
	});
	return [
		untilEnter(lessons),
		...lessons.map((lesson): Scenario => {
			const start = { recording: recordingOf(lesson), lesson };
			return {
				key: lesson.id,
				hasExtracts: true,
				stages: [
					{ start, keys: FIRST_COMMAND, weight: 1 },
					{ start: { ...start, step: lesson.steps.length }, keys: [], weight: 0 },
					{ start, keys: [], readingMs: READING_MS, weight: 1 }
				]
			};
		}),
		sandbox(NEW, FIRST_COMMAND, serviceCommands('ps')),
		sandbox(OLD, FIRST_COMMAND, serviceCommands('tasks')),
		sandbox(classicRecording('rc1', 1), lines('docker info'), lines('swarm create', 'docker ps')),
		{ key: EXPERIMENTING, stages: [{ start: { recording: NEW }, keys: [], measures: MEASURES, weight: 0.3 }] },
		...SIDE_TRIPS.map((keys) => ({ stages: [{ start: { recording: NEW }, keys, weight: SIDE_TRIP }] }))
	];
}
