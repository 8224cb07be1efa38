import { lessonRecording } from '../../core/lesson/lesson-recording.ts';
import { siteAddress } from '../routing/site-address.ts';
import type { Session } from '../session/session.svelte.ts';
import type { Moment } from '../worker/protocol.ts';
import { packSession, startSum, type SharedMoment } from './link-data.ts';
import { writeLink } from './link.ts';
import { promptsOf } from './prompts.ts';
import { withWholeLines } from './typed-lines.ts';

export { LONGEST_LINK } from './link.ts';

/**
 * The address that opens a session as it was at a moment.
 * @param lookedAt an earlier one, which it shows first
 */
export async function linkTo(session: Session, moment: Moment, note: string, lookedAt?: SharedMoment): Promise<string> {
	const { hash, recording } = moment;
	const lesson = session.begun?.lesson;
	const data = packSession(
		{
			recording: { ...recording, inputs: withWholeLines(recording.inputs, promptsOf(session.facts.present.cluster)) },
			hash,
			note: note.trim(),
			...(lookedAt && { moment: { t: lookedAt.t, seq: lookedAt.seq } }),
			terminals: [
				session.terminals.shown,
				...session.terminals.columns.machines.filter((name) => name !== session.terminals.shown)
			]
		},
		lesson !== undefined && startSum(lessonRecording(lesson)) === startSum(recording)
	);
	return `${siteAddress()}#/session/${await writeLink(data)}`;
}
