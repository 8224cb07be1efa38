/**
 * The supported lesson format versions, oldest first.
 *
 * A format may gain new keys and fields, but existing ones must keep their meaning. To change a meaning, add a new
 * format and keep the old behaviour for older lessons. See test/stored/lesson-format.test.ts.
 */
const FORMATS = [1] as const;

export type LessonFormat = (typeof FORMATS)[number];

/** The format version for new lessons. */
export const LATEST_FORMAT: LessonFormat = FORMATS.at(-1)!;

/** Validates the `format` setting in a lesson's front matter. */
export function readFormat(value: unknown, fail: (problem: string) => never): LessonFormat {
	const format = FORMATS.find((known) => known === value);
	if (format !== undefined) return format;
	if (value === undefined) return fail(`\`format: ${LATEST_FORMAT}\` is missing at the top of the file.`);
	const allowed = `Allowed: ${FORMATS.join(', ')}.`;
	if (typeof value !== 'number' || !Number.isInteger(value))
		return fail(`\`format\` must be a whole number without quotes, but it is ${JSON.stringify(value)}. ${allowed}`);
	if (value < LATEST_FORMAT) return fail(`there's no \`format: ${value}\`. ${allowed}`);
	return fail(`this lesson has \`format: ${value}\`, so it needs a newer version of Swarmlab. ${allowed}`);
}
