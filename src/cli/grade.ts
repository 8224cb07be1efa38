import { mkdirSync, writeFileSync } from 'node:fs';
import { dirname } from 'node:path';
import { withRoster } from '../classroom/table/attendance.ts';
import { taughtLessons } from '../classroom/table/class-work.ts';
import { classCsv } from '../classroom/table/csv.ts';
import { dateOf } from '../classroom/table/date-of.ts';
import { tableOf } from '../classroom/table/entries.ts';
import { commonAssignment, markAll, replaysOf, type Replay } from '../classroom/table/marking.ts';
import type { Replayed } from '../classroom/table/best-work.ts';
import { progressOf, rowsOf } from '../classroom/table/rows.ts';
import { reportKey } from '../classroom/uploads/report-keys.ts';
import type { Report } from '../classroom/uploads/report.ts';
import { detectTruncation } from '../classroom/truncated-link.ts';
import { assignmentOf, readPlan } from '../classroom/class-plan.ts';
import { assignmentKey, normalizeName, type Assignment } from '../core/grading/assignment.ts';
import { classTexts } from '../languages/en/class.ts';
import { COURSE } from '../site/built-page.ts';
import { InputError } from '../site/input-error.ts';
import { parseOptions, type OptionRow, type Options } from './arguments.ts';
import { UsageError } from './usage-error.ts';
import { Course } from './grade/course.ts';
import { resultsByLesson } from './grade/earlier-results.ts';
import { gradescopeFailure, gradescopeResults, gradescopeUngraded, readMetadata } from './grade/gradescope.ts';
import { isClassFile, readLiveClass } from './grade/live-class.ts';
import { readSubmissions } from './grade/submissions.ts';
import { marksText, printable } from './grade/marks-text.ts';
import { replayAll } from './grade/replays.ts';
import { fileError } from './read-input.ts';

export const GRADE_OPTIONS: readonly OptionRow[] = [
	{
		name: 'assignment',
		value: 'LINK',
		text: "the assignment's link in quotes, or its title in a class's file (default: the class's, or the one that most files name)"
	},
	{ name: 'lessons', value: 'DIR', text: "folder with your own lessons, besides Swarmlab's course" },
	{ name: 'csv', value: 'FILE', text: 'also write the marks for a spreadsheet' },
	{ name: 'gradescope', value: 'FILE', text: "also write Gradescope's results.json, for one learner" },
	{
		name: 'metadata',
		value: 'FILE',
		text: "Gradescope's submission_metadata.json, for the learner's name and earlier scores"
	},
	{
		name: 'seconds',
		value: 'N',
		text: "limit the replay of one learner's lesson by time, instead of by simulated work"
	}
];

/** The conventional exit code after Ctrl+C. */
const INTERRUPTED = 130;

/**
 * Runs `swarmlab grade`.
 * @returns 130 if interrupted, otherwise 0, regardless of the verdicts
 * @throws UsageError, InputError
 */
export async function grade(argv: readonly string[]): Promise<number> {
	const results = resultsPath(argv);
	if (results === undefined) return gradeWith(parseOptions(argv, GRADE_OPTIONS));
	try {
		const options = parseOptions(argv, GRADE_OPTIONS);
		// Write a fallback result first, in case the process is killed.
		write(results, gradescopeUngraded(['Grading was stopped before it had finished.']));
		return await gradeWith(options);
	} catch (error) {
		const isRefused = error instanceof UsageError || error instanceof InputError;
		write(results, isRefused ? gradescopeFailure(error.message) : gradescopeUngraded([String(error)]));
		throw error;
	}
}

/** Finds the value of `--gradescope` even if other options are wrong, so that no earlier score stays in that file. */
function resultsPath(argv: readonly string[]): string | undefined {
	const options = argv.includes('--') ? argv.slice(0, argv.indexOf('--')) : argv;
	const paths = options.map((word, i) =>
		word === '--gradescope' ? argv[i + 1] : /^--gradescope=(.*)/s.exec(word)?.[1]
	);
	return paths.findLast((path) => path && !path.startsWith('--'));
}

async function gradeWith(options: Options): Promise<number> {
	if (options.positionals.length === 0)
		throw new UsageError('name the files, folders or zip files that were handed in');
	const seconds = options.has('seconds') ? options.count('seconds', 1, 1) : undefined;
	// An autograder's arguments can be a learner's uploads, which must not pass for the teacher's own file.
	const classFiles = options.has('gradescope') ? [] : options.positionals.filter(isClassFile);
	const classes = classFiles.map(readLiveClass);
	for (const { warning } of classes) if (warning) process.stderr.write(`${warning}\n`);
	const known = classes.flatMap(({ homework }) => homework);
	const own = options.has('assignment') ? parseAssignment(options.text('assignment', ''), known) : undefined;
	if (options.has('gradescope') && !own)
		throw new UsageError("--gradescope needs --assignment, or else each learner's file would say what's graded");
	const metadata = options.has('metadata') ? readMetadata(options.text('metadata', '')) : undefined;
	const course = new Course([...options.all('lessons'), COURSE]);
	const added = tableOf(classes.flatMap(({ entries }) => entries));
	const named = readSubmissions(
		options.positionals.filter((path) => !classFiles.includes(path)),
		() => course.steps()
	);
	const addedKeys = new Set(added.reports.map(reportKey));
	const reports = [...added.reports, ...named.reports.filter((file) => !addedKeys.has(reportKey(file)))];
	const refused = [...added.refused, ...named.refused];
	// Once a class's homework has ended, the files on the command line say which one is meant.
	const inFiles = commonAssignment(named.reports);
	const ended = known.find((one) => !inFiles || assignmentKey(one) === assignmentKey(inFiles));
	const set = own ?? classes.find(({ current }) => current)?.current ?? ended;
	const assignment = set ?? inFiles ?? commonAssignment(reports);
	reports.push(...classes.flatMap((one) => one.reportsFor(assignment)));
	const isForOne = options.has('gradescope');
	const files = metadata ? reports.map(metadata.withUploader) : reports;
	if (isForOne) checkOneLearner(files);
	// Without metadata, only a common label keeps the files from two browsers in one row.
	const decisions = isForOne ? new Map(files.map((file) => [reportKey(file), { label: 'upload' }])) : added.decisions;
	const table = rowsOf({ reports: files, refused: isForOne ? [] : refused }, assignment, decisions);
	const { rows, missing: absent } = withRoster(added.listed, table.rows);
	const progress = rows.map(progressOf);
	const started = course.ids.filter((id) => progress.some((own) => own[id]));
	const lessons = (assignment?.lessons ?? started).map((id) => course.lesson(id));
	const interruption = new AbortController();
	const interrupt = (): void => interruption.abort();
	process.on('SIGINT', interrupt);
	const needed = (replayed: Replayed): Replay[] => (assignment ? replaysOf(assignment, lessons, rows, replayed) : []);
	const replayed = await replayAll(needed, course, seconds, interruption.signal).finally(() =>
		process.off('SIGINT', interrupt)
	);
	const taught = options.has('csv') ? taughtLessons(assignment, course.ids, rows).map((id) => course.lesson(id)) : [];
	const marked = markAll(assignment, lessons, rows, replayed, { taught, known });

	if (assignment) process.stdout.write(heading(assignment, set !== undefined));
	process.stdout.write(marksText({ marked, absent, lessons, refused, hasPoints: assignment !== undefined }));
	if (options.has('csv'))
		write(
			options.text('csv', ''),
			classCsv(
				marked,
				lessons,
				assignment?.class ?? classes[0]?.name ?? '',
				classTexts,
				assignment !== undefined,
				taught,
				absent
			)
		);
	if (isForOne) {
		const earlier = resultsByLesson(metadata?.earlier ?? [], lessons, (title) => course.hasTitle(title));
		write(options.text('gradescope', ''), gradescopeResults(marked[0], lessons, refused, earlier));
	} else if (marked.length === 0) throw new InputError('there is no progress file or code in what you named');
	return interruption.signal.aborted ? INTERRUPTED : 0;
}

/** @throws InputError */
function checkOneLearner(reports: readonly Report[]): void {
	const { size } = new Set(rowsOf({ reports }).rows.map(({ name, account }) => account?.id ?? normalizeName(name)));
	if (size > 1) throw new InputError(`Gradescope's results are for one learner, and these files are from ${size}`);
}

/** @throws UsageError */
function parseAssignment(link: string, known: readonly Assignment[]): Assignment {
	const titled = known.find(({ title }) => normalizeName(title) === normalizeName(link));
	if (titled) return titled;
	const text = link.trim().replace(/^.*#\/?class\//, '');
	if (detectTruncation(text, []) === 'certain')
		throw new UsageError("the assignment's link isn't complete. Put it in quotes");
	const assignment = assignmentOf(readPlan(text));
	if (assignment) return assignment;
	const titles = known.map(({ title }) => `, or "${printable(title)}"`).join('');
	throw new UsageError(`--assignment needs a link from the class page, with lessons and a due date${titles}`);
}

function heading({ class: name, title, due, lessons }: Assignment, isOwn: boolean): string {
	const line = `${[name, title].filter(Boolean).join(': ')}, due ${dateOf(due)} (${lessons.join(', ')})`;
	const doubt = "That's what the files say. To grade by your own link, use --assignment.\n";
	return `${printable(line)}\n${isOwn ? '' : doubt}\n`;
}

/** @throws InputError */
function write(path: string, text: string): void {
	try {
		mkdirSync(dirname(path), { recursive: true });
		writeFileSync(path, text);
	} catch (error) {
		throw fileError('write', path, error);
	}
}
