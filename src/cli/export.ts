import { existsSync, statSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { EXPORT_FORMATS, exportLog, hasPasswords, type ExportFormat } from '../core/lesson/export/export-session.ts';
import { sessionLog } from '../core/lesson/export/session-log.ts';
import { titlesOf, type Titles } from '../core/lesson/export/titles.ts';
import { LessonError } from '../core/lesson/lesson-error.ts';
import type { Lesson } from '../core/lesson/lesson-types.ts';
import { hasPassword } from '../core/redaction/setup/has-password.ts';
import { BRANCHED_VERSION, type Recording } from '../core/world/recording.ts';
import { World } from '../common/eager-world.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { solutionRecording } from './export/solution.ts';
import { findLessons, readLesson } from '../site/find-lessons.ts';
import { htmlToText } from './lessons/lint.ts';
import { isRecording, loadRecording } from './lessons/record.ts';
import { readInput } from './read-input.ts';
import { KEEP_PASSWORDS, withoutPasswords } from './without-passwords.ts';

export const EXPORT_OPTIONS: readonly OptionRow[] = [
	{
		name: 'as',
		value: 'FORMAT',
		text: 'sh: a script for real machines (default); md: commands and output as Markdown; cast: a recording for asciinema'
	},
	{ name: 'out', value: 'FILE', text: 'write to this file instead of standard output' },
	KEEP_PASSWORDS
];

/**
 * Runs `swarmlab export`.
 * @throws UsageError, InputError
 */
export function exportLesson(argv: readonly string[]): number {
	const options = parseOptions(argv, EXPORT_OPTIONS);
	const [source, ...more] = options.positionals;
	if (source === undefined || more.length > 0)
		throw new UsageError('name one lesson, saved recording or script for "swarmlab exec"');
	const out = options.text('out', '');
	const format = options.text('as', /\.(md|cast)$/.exec(out)?.[1] ?? 'sh');
	if (!isForm(format)) throw new UsageError(`${format} isn't a format. Use ${EXPORT_FORMATS.join(', ')}`);
	const { recording, titles } = loadSession(source, format, options.has(KEEP_PASSWORDS.name));
	if (format === 'sh' && recording.cluster.classic)
		throw new InputError(
			"a script for real machines isn't possible: standalone Swarm needs programs that nobody offers any more"
		);
	const log = sessionLog(recording, (beginning) => new World(beginning));
	const text = exportLog(log, format, titles);
	const mode = (format === 'sh' ? 0o755 : 0o644) & (hasPasswords(log) || hasPassword('', text) ? 0o700 : 0o777);
	if (out === '') process.stdout.write(text);
	else writeFileSync(out, text, { mode });
	return 0;
}

function isForm(format: string): format is ExportFormat {
	return EXPORT_FORMATS.some((known) => known === format);
}

/**
 * Loads the session to export. If `source` is a lesson, records a run of its solution.
 * @throws InputError
 */
function loadSession(
	source: string,
	format: ExportFormat,
	keepsPasswords: boolean
): { recording: Recording; titles: Titles } {
	try {
		if (!existsSync(source) || !statSync(source).isFile()) {
			const lesson = loadLesson(source);
			// Simulate typing, so that the output looks as it would in a terminal. A shell script doesn't need that.
			return { recording: solutionRecording(lesson, format !== 'sh'), titles: titlesOf(lesson, htmlToText) };
		}
		const text = readInput(source);
		const recording = loadRecording(source, text);
		if (hasBranches(text))
			process.stderr.write(`${source} has several branches. This is the one that was in view when it was saved.\n`);
		const title = basename(source).replace(/\.\w+$/, '');
		const folder = `lessons/${recording.lesson}`;
		const lesson = recording.lesson !== '' && existsSync(folder) ? loadLesson(folder) : undefined;
		return {
			recording: keepsPasswords || !isRecording(text) ? recording : withoutPasswords(source, recording, lesson),
			titles: lesson ? titlesOf(lesson, htmlToText) : { title, summary: '', steps: {} }
		};
	} catch (error) {
		if (!(error instanceof LessonError)) throw error;
		throw new InputError(error.message);
	}
}

/** True if `text` is a recording with several branches. `text` must be a valid recording or script. */
const hasBranches = (text: string): boolean =>
	isRecording(text) && (JSON.parse(text) as { version: number }).version === BRANCHED_VERSION;

/** @throws InputError, LessonError */
function loadLesson(folder: string): Lesson {
	const { files, course } = findLessons([folder]);
	if (files.length === 0 || files.some(({ id }) => id !== files[0]!.id))
		throw new InputError(`${folder} isn't the folder of one lesson`);
	return readLesson(files[0]!, course);
}
