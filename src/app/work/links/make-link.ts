import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { lessonRecording } from '../../../core/lesson/run/lesson-recording.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { siteAddress } from '../../routing/site-address.ts';
import { fileVersionOf } from '../../simulation/session/file-version.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { Agreement } from '../cleaning/agreement.ts';
import { cleanCopy, type CleanedCopy, type SessionCopy } from '../cleaning/clean-session.ts';
import { mergeSaves } from './merge-saves.ts';
import { packSession, findStartByChecksum, startChecksum, type SharedMoment } from './link-data.ts';
import { MAX_LINK_LENGTH, writeLink } from './link.ts';
import { promptsOf, quietTimesOf } from './prompts.ts';
import { compactBranch } from './compact-branch.ts';
import { mergeKeystrokes } from './merge-keystrokes.ts';

interface LinkOptions {
	note?: string;
	/** An earlier time to display when the link is opened. */
	openAt?: SharedMoment | undefined;
	/** The diagram to display when the link is opened. */
	diagram?: DiagramName | undefined;
	/** The machine whose terminal opens, instead of those that the sender has open. */
	terminal?: string;
}

/** A session as it goes into a link. */
export interface LinkCopy extends SessionCopy {
	hash: string;
	/** The number of branches that were left out to keep the link short enough. */
	leftOut: number;
}

/** Returns the session as it is now. It only has the inactive branches if they fit into a link. */
export async function copyForLink(session: Session): Promise<LinkCopy> {
	await session.started();
	const moment = await session.call('moment');
	const copy = { ...moment, branches: session.time.branches.serialize(moment.recording), leftOut: 0 };
	if (!copy.branches || (await addressOf(session, copy)).length <= MAX_LINK_LENGTH) return copy;
	return { ...moment, leftOut: copy.branches.others.length };
}

/** Returns a link to a cleaned copy of a session. */
export const linkTo = (session: Session, copy: CleanedCopy<LinkCopy>, options?: LinkOptions): Promise<string> =>
	addressOf(session, copy, options);

/**
 * Returns a link to the session as it is now. If that needs one of the learner's values, they're asked first.
 * @returns undefined if they cancel
 */
export async function agreedLink(
	session: Session,
	language: Language,
	options: LinkOptions
): Promise<{ link: string; end: number } | undefined> {
	const copy = await copyForLink(session);
	const cleaned = await new Agreement().obtain((kept) => cleanCopy(session, copy, kept), 'session', language);
	return cleaned && { link: await linkTo(session, cleaned, options), end: copy.recording.end };
}

async function addressOf(
	session: Session,
	{ hash, recording, branches: saved }: LinkCopy,
	{ note = '', openAt, diagram, terminal }: LinkOptions = {}
): Promise<string> {
	const { terminals } = session;
	const lesson = session.initial?.lesson;
	const isAtPrompt = promptsOf(session.facts.present.cluster);
	const isQuiet = quietTimesOf(session.facts.present.cluster, session.facts.past.events);
	const inputs = {
		typed: recording.inputs,
		whole: mergeSaves(mergeKeystrokes(recording.inputs, isAtPrompt), isQuiet)
	};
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
			terminals: terminal ? [terminal] : [...new Set([terminals.shown, ...terminals.columns.machines])]
		},
		lesson !== undefined && findStartByChecksum(lessonRecording(lesson), startChecksum(recording)) !== undefined
	);
	return `${siteAddress()}#/session/${await writeLink(data, fileVersionOf({ recording, branches }))}`;
}
