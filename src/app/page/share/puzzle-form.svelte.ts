import type { PuzzleDraft } from '../../../core/sandbox/draft-puzzle.ts';
import { withPuzzle } from '../../../core/sandbox/with-puzzle.ts';
import type { PuzzleGoal } from '../../../core/world/puzzle.ts';
import type { Recording } from '../../../core/world/recording.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { linkTo } from '../../work/links/make-link.ts';
import type { SharedCopy } from './shared-copy.svelte.ts';

type Cleaned = Awaited<SharedCopy['result']>;

/** What the sender chooses for a puzzle, and the recording and the link that follow from it. */
export class PuzzleForm {
	/** The goals come from the cleaned session, because that's the one which the puzzle replays. */
	draft = $state.raw<PuzzleDraft & { cleaned: Cleaned }>();
	chosen = $state.raw<readonly PuzzleGoal[]>([]);
	symptom = $state('');
	hasFailed = $state(false);
	/** The link for the present choices, or '' until there is one. */
	link = $state('');

	readonly recording = $derived.by((): Recording | undefined => {
		const { draft, chosen, symptom } = this;
		const goals = draft?.goals.filter((goal) => chosen.includes(goal)) ?? [];
		return draft && goals.length > 0
			? withPuzzle(draft.cleaned.recording, { symptom: symptom.trim(), goals })
			: undefined;
	});

	/** Create it during component initialisation. */
	constructor(
		private readonly session: Session,
		private readonly shared: SharedCopy
	) {
		$effect(() => void this.search(shared.result).catch((error: unknown) => this.fail(error)));
		$effect(() => void this.makeLink().catch((error: unknown) => this.fail(error)));
	}

	choose(goal: PuzzleGoal, isChosen: boolean): void {
		this.chosen = [...this.chosen.filter((one) => one !== goal), ...(isChosen ? [goal] : [])];
	}

	/** Resolves to the link for the present choices, or to undefined without a goal. */
	async makeLink(): Promise<string | undefined> {
		const { recording, draft } = this;
		if (!recording || !draft) return void (this.link = '');
		const { cleaned, hash, terminal } = draft;
		const link = await linkTo(this.session, { ...cleaned, recording, branches: undefined, hash }, { terminal });
		if (recording === this.recording) this.link = link;
		return link;
	}

	private async search(result: SharedCopy['result']): Promise<void> {
		this.draft = undefined;
		const cleaned = await result;
		const draft = await this.shared.worker.use('draftPuzzle', cleaned.recording);
		if (result !== this.shared.result) return;
		// A goal about a node would name the place of the damage.
		const symptoms = draft.goals.filter(({ kind }) => kind !== 'node');
		this.chosen = symptoms.length > 0 ? symptoms : draft.goals;
		this.draft = { ...draft, cleaned };
	}

	private fail(error: unknown): void {
		console.error(error);
		this.hasFailed = true;
	}
}
