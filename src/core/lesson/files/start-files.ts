import type { StartFile } from '../../world/cluster-shape.ts';
import { isSameLocation, type FileLocation } from '../../world/file-inputs.ts';
import { LessonError, unknownWord } from '../lesson-error.ts';
import { LESSON_LIMITS, describeLimit } from '../lesson-limits.ts';
import type { Block, Lesson } from '../lesson-types.ts';
import { parseFileReference, shortPath } from './file-names.ts';

/** The subfolder of a lesson that holds the machines' initial files. */
export const FILES_FOLDER = 'files';
/** The folder name for files that are copied to every machine. */
const ALL = 'all';

/** A file in a lesson's `files` folder. */
export interface SavedFile {
	/**
	 * The path within the folder, such as `mgr1/compose.yaml`. An `@` marks an absolute path, so `mgr1/@srv/a.yaml` is
	 * /srv/a.yaml.
	 */
	name: string;
	/** The path to show in error messages. */
	shown: string;
	/**
	 * Decodes the file. That's left until it's needed, because the folder may only hold pictures.
	 * @throws LessonError
	 */
	read(): string;
}

/** Returns the path in the lesson's `files` folder that corresponds to a file on a machine. */
export function savedName({ machine, path }: FileLocation): string {
	return `${machine}/${shortPath(path).replace(/^\//, '@')}`;
}

/** Returns true if the lesson provides, shows, changes or reads files. */
export function usesFiles({ cluster, goalFiles, steps }: Lesson): boolean {
	const parts = steps.flatMap(({ blocks, solutions }) => [...blocks, ...solutions.flatMap(({ actions }) => actions)]);
	return Boolean(cluster.files ?? goalFiles) || parts.some(({ type }) => type === 'file' || type === 'change');
}

/**
 * Turns file excerpts into plain sample text. Used for lessons without files, whose `file=` options may be meant for
 * other Markdown tools.
 */
function withSamples(lesson: Lesson): Lesson {
	const sampleOf = (block: Block): Block =>
		block.type === 'file' ? { type: 'output', text: block.file.lines.join('\n') } : block;
	return { ...lesson, steps: lesson.steps.map((step) => ({ ...step, blocks: step.blocks.map(sampleOf) })) };
}

/**
 * Returns a copy of the lesson whose machines start with the given files.
 * @throws LessonError if a file is invalid or exceeds a limit
 */
export function withStartFiles(lesson: Lesson, saved: readonly SavedFile[]): Lesson {
	const machines = lesson.cluster.machines.map(({ name }) => name);
	const isForAll = ({ name }: SavedFile): boolean => name.startsWith(`${ALL}/`) && !machines.includes(ALL);
	const isOnMachine = ({ name }: SavedFile): boolean => [...machines, ALL].some((one) => name.startsWith(`${one}/`));
	// Ignore a `files` folder that only holds other things, such as pictures.
	if (!saved.some(isOnMachine) && !usesFiles(withSamples(lesson))) return withSamples(lesson);
	const files: StartFile[] = [];
	// Add machine-specific files first, because they override the files in `all`.
	for (const file of [...saved.filter((one) => !isForAll(one)), ...saved.filter(isForAll)]) {
		const fail = (problem: string): never => {
			throw new LessonError(file.shown, 1, problem);
		};
		const [folder = '', ...rest] = file.name.split('/');
		if (rest.length === 0)
			fail(`this file is on no machine. Move it into a machine's folder: ${FILES_FOLDER}/${machines[0]!}/${folder}.`);
		if (!isForAll(file) && !machines.includes(folder))
			fail(unknownWord(`there's no machine \`${folder}\` in this lesson`, folder, [...machines, ALL]));
		const text = file.read();
		for (const machine of isForAll(file) ? machines : [folder]) {
			const place = parseFileReference(`${machine}:${rest.join('/').replace(/^@/, '/')}`, machines, fail);
			if (!files.some((one) => isSameLocation(one, place)))
				files.push({ ...place, text, ...(text.startsWith('#!') && { executable: true }) });
		}
		if (files.length > LESSON_LIMITS.files) fail(`this lesson has too many files. ${describeLimit('files', 'files')}`);
		if (files.reduce((sum, one) => sum + one.text.length, 0) > LESSON_LIMITS.fileCharacters)
			fail(`with this file, the lesson's files are too large. ${describeLimit('fileCharacters', 'characters in all')}`);
	}
	return files.length === 0 ? lesson : { ...lesson, cluster: { ...lesson.cluster, files } };
}

/** Parses the `files` list in a lesson's front matter. */
export function readListed(value: unknown, fail: (problem: string) => never): string[] {
	const isName = (name: unknown): name is string =>
		typeof name === 'string' && name.split('/').every((part) => /^(?!\.\.?$)[^\\]+$/.test(part));
	if (!Array.isArray(value) || !value.every(isName))
		return fail(
			`\`files\` must list what's in the folder ${FILES_FOLDER}, such as \`[mgr1/compose.yaml, mgr1/.env]\`.`
		);
	if (value.length > LESSON_LIMITS.files) fail(`this lesson has too many files. ${describeLimit('files', 'files')}`);
	return value.toSorted();
}
