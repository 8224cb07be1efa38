import { hasPassword } from '../../redaction/setup/has-password.ts';
import type { Recording } from '../../world/recording.ts';
import type { World } from '../../world/world.ts';
import { asciicastOf } from './asciicast.ts';
import { markdownOf } from './markdown.ts';
import { sessionLog, type SessionLog } from './session-log.ts';
import { shellScriptOf } from './shell-script.ts';
import type { Titles } from './titles.ts';

const FORMATS = { sh: shellScriptOf, md: markdownOf, cast: asciicastOf } satisfies Record<
	string,
	(log: SessionLog, titles: Titles) => string
>;

/** An export format: a shell script for real machines, Markdown, or an asciinema recording. */
export type ExportFormat = keyof typeof FORMATS;
export const EXPORT_FORMATS = Object.keys(FORMATS) as ExportFormat[];

/**
 * Replays a recording and returns it as text in the given format.
 * @param create creates the world to replay in
 */
export function exportSession(
	recording: Recording,
	create: (beginning: Recording) => World,
	form: ExportFormat,
	titles: Titles
): string {
	return exportLog(sessionLog(recording, create), form, titles);
}

export const exportLog = (log: SessionLog, form: ExportFormat, titles: Titles): string => FORMATS[form](log, titles);

/** Returns true if one of a session's commands or files has a password. */
export const hasPasswords = ({ entries }: SessionLog): boolean =>
	entries.some((entry) =>
		entry.type === 'file'
			? hasPassword(entry.edit.path, entry.edit.text)
			: entry.type === 'command' && hasPassword('typed.sh', entry.line)
	);
