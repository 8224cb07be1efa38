import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { lessonRecording } from '../../../core/lesson/run/lesson-recording.ts';
import { siteAddress } from '../../routing/site-address.ts';
import { fileVersionOf } from '../../simulation/session/file-version.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import type { HashedRecording } from '../../simulation/worker/protocol.ts';
import { mergeSaves } from './merge-saves.ts';
import { packSession, findStartByChecksum, startChecksum, type SharedMoment } from './link-data.ts';
import { MAX_LINK_LENGTH, writeLink } from './link.ts';
import { promptsOf, quietTimesOf } from './prompts.ts';
import { compactBranch } from './compact-branch.ts';
import { mergeKeystrokes } from './merge-keystrokes.ts';

export { MAX_LINK_LENGTH } from './link.ts';

interface LinkOptions {
	note?: string;
	/** An earlier time to display when the link is opened. */
	openAt?: SharedMoment | undefined;
	/** The diagram to display when the link is opened. */
	diagram?: DiagramName | undefined;
}

/** Returns a link to a session, including all its branches. */
export function linkTo(session: Session, moment: HashedRecording, options: LinkOptions = {}): Promise<string> {
	return addressOf(session, moment, { ...options, hasBranches: true });
}

/**
 * Like `linkTo`, but omits the inactive branches if the link would be too long. `leftOut` is the number of omitted
 * branches.
 */
export async function fittingLink(
	session: Session,
	moment: HashedRecording,
	options: LinkOptions = {}
): Promise<{ link: string; leftOut: number }> {
	const link = await linkTo(session, moment, options);
	const leftOut = link.length > MAX_LINK_LENGTH ? session.time.branches.others.length : 0;
	return { link: leftOut > 0 ? await addressOf(session, moment, { ...options, hasBranches: false }) : link, leftOut };
}

async function addressOf(
	session: Session,
	{ hash, recording }: HashedRecording,
	{ note = '', openAt, diagram, hasBranches }: LinkOptions & { hasBranches: boolean }
): Promise<string> {
	const { terminals } = session;
	const lesson = session.initial?.lesson;
	const isAtPrompt = promptsOf(session.facts.present.cluster);
	const isQuiet = quietTimesOf(session.facts.present.cluster, session.facts.past.events);
	const inputs = {
		typed: recording.inputs,
		whole: mergeSaves(mergeKeystrokes(recording.inputs, isAtPrompt), isQuiet)
	};
	const saved = hasBranches ? session.time.branches.serialize(recording) : undefined;
	const branches = saved && {
		...saved,
		others: saved.others.map((branch) => compactBranch(branch, inputs, isAtPrompt, isQuiet))
	};
	const data = packSession(
		{
			recording: { ...recording, inputs: inputs.whole },
			...(branches && { branches }),
			hash,
			note: note.trim(),
			// Omit fractional sequence numbers, which belong to display-only events and can change between versions. The page
			// then picks an event itself.
			...(openAt && { moment: { t: openAt.t, seq: Number.isInteger(openAt.seq) ? openAt.seq : 0 } }),
			...(diagram && { diagram }),
			terminals: [terminals.shown, ...terminals.columns.machines.filter((name) => name !== terminals.shown)]
		},
		lesson !== undefined && findStartByChecksum(lessonRecording(lesson), startChecksum(recording)) !== undefined
	);
	return `${siteAddress()}#/session/${await writeLink(data, fileVersionOf({ recording, branches }))}`;
}
