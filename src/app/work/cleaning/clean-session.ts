import type { Cleaned } from '../../../core/cleaning/clean.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { BranchedRecording } from '../../simulation/session/branched-recording.ts';
import { commonPrefixLength, type SavedBranch, type SavedBranches } from '../../simulation/session/branches.svelte.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { ToolWorker } from '../../simulation/worker-client/client.ts';

/** A session as it was at one time. */
export interface SessionCopy extends BranchedRecording {
	/** The trace's hash at the end of the recording. Only links need it. */
	hash?: string;
}

/** A copy of a session that can leave the browser. */
export type CleanedCopy<Copy extends SessionCopy = SessionCopy> = Copy & Pick<Cleaned, 'values' | 'needed'>;

/** Returns the session as it is now, with all its branches. */
export async function copyOf(session: Session): Promise<SessionCopy> {
	await session.started();
	const recording = await session.recording();
	return { recording, branches: session.time.branches.serialize(recording) };
}

/**
 * Replaces the learner's own passwords in a copy of a session. That takes a replay of each branch, in a separate worker.
 * @param kept the values that the learner has chosen to leave in
 */
export async function cleanCopy<Copy extends SessionCopy>(
	session: Session,
	copy: Copy,
	kept: readonly string[],
	worker = new ToolWorker()
): Promise<CleanedCopy<Copy>> {
	const { recording, branches, hash } = copy;
	const lesson = session.initial?.lesson;
	const { outcome: _, ...beginning } = recording;
	const others = (branches?.others ?? []).map(({ same, inputs, end, stopsAt }) => ({
		recording: { ...beginning, inputs: [...recording.inputs.slice(0, same), ...inputs], end },
		lesson,
		stopsAt
	}));
	const all = [{ recording, lesson, needsHash: hash !== undefined }, ...others];
	const cleaned = await worker.use('cleanSessions', all, [...kept]);
	const { recordings, traces, values, needed } = cleaned;
	return {
		...copy,
		recording: recordings[0]!,
		branches: branches && cleanedBranches(branches, cleaned),
		...(traces[0] && hash !== undefined && { hash: traces[0].hash ?? '' }),
		values,
		needed
	};
}

function cleanedBranches({ current, others }: SavedBranches, { recordings, traces }: Cleaned): SavedBranches {
	const [shown, ...rest] = recordings as [Recording, ...Recording[]];
	const cleanedBranch = (branch: SavedBranch, i: number): SavedBranch => {
		const { inputs } = rest[i]!;
		const same = Math.min(branch.same, commonPrefixLength(inputs, shown.inputs));
		const commands = traces[i + 1]?.commands;
		// A branch lists its commands, as `machine$ line`.
		const moments = branch.moments.flatMap((moment) => {
			if (!commands || moment.kind !== 'command') return moment;
			const line = commands.get(moment.seq);
			return line === undefined ? [] : { ...moment, text: `${moment.text.split('$')[0]}$ ${line}` };
		});
		return { ...branch, same, inputs: inputs.slice(same), moments };
	};
	return { current, others: others.map(cleanedBranch) };
}
