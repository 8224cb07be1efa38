import type { OwnValue } from '../../../core/cleaning/clean.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { ToolWorker } from '../../simulation/worker-client/client.ts';
import { Agreement } from '../../work/cleaning/agreement.ts';
import { cleanCopy, type CleanedCopy } from '../../work/cleaning/clean-session.ts';
import { copyForLink, type LinkCopy } from '../../work/links/make-link.ts';

/** What the learner has chosen lasts as long as the session, so that the menu can be opened again. */
const agreements = new WeakMap<Session, Agreement>();

/** The session that the Share menu passes on: as it was when the menu opened, and without the learner's passwords. */
export class SharedCopy {
	/** The latest result. It's still shown while the learner's next choice is being applied. */
	cleaned = $state.raw<CleanedCopy<LinkCopy> | undefined>();
	kept = $state.raw<ReadonlySet<string>>(new Set());
	/** The values that the learner has to decide about before anything leaves. */
	undecided = $state.raw<readonly OwnValue[]>([]);
	hasFailed = $state(false);
	/** Counts the clicks that couldn't go ahead because of `undecided`. */
	refusals = $state(0);
	/** The result for the latest choice. */
	result = $state.raw() as Promise<CleanedCopy<LinkCopy>>;
	readonly agreement: Agreement;
	/** The worker that cleans the session. It runs while the menu is open, so that drafting a puzzle can reuse it. */
	readonly worker = new ToolWorker();
	private readonly copy: Promise<LinkCopy>;

	/** Create it during component initialisation. */
	constructor(private readonly session: Session) {
		this.agreement = agreements.get(session) ?? new Agreement();
		agreements.set(session, this.agreement);
		$effect(() => this.worker.hold());
		this.copy = copyForLink(session);
		this.clean();
	}

	decide(values: readonly OwnValue[], isKept: boolean): void {
		const isChanged = values.some(({ value }) => this.kept.has(value) !== isKept);
		this.agreement.decide(values, isKept);
		this.undecided = this.agreement.open(this.undecided);
		if (isChanged) this.clean();
	}

	/** Resolves to true once the copy may be passed on, or to false if the learner has to decide about it first. */
	async mayLeave(): Promise<boolean> {
		const { result } = this;
		await result;
		if (result !== this.result) return this.mayLeave();
		if (this.undecided.length > 0) this.refusals++;
		return this.undecided.length === 0;
	}

	private clean(): void {
		const kept = [...this.agreement.kept];
		this.kept = new Set(kept);
		this.undecided = [];
		const result = this.copy.then((copy) => cleanCopy(this.session, copy, kept, this.worker));
		this.result = result;
		result.then(
			(cleaned) => {
				if (result !== this.result) return;
				this.cleaned = cleaned;
				this.undecided = this.agreement.open(cleaned.needed);
			},
			(error: unknown) => {
				console.error(error);
				this.hasFailed = true;
			}
		);
	}
}
