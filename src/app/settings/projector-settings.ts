import { projectorScale } from './deck.ts';
import { Settings } from './settings.svelte.ts';

/** The settings of the projector's window, which always presents, and grows with its size. */
export class ProjectorSettings extends Settings {
	constructor() {
		super();
		this.isPresenting = true;
		this.fit();
		addEventListener('resize', () => this.fit());
	}

	/** Keeps the text, one diagram and the terminal visible at every size, because a clicker can't switch panes. */
	protected override setLayout(): void {
		super.setLayout('narrow');
	}

	private fit(): void {
		this.scale = projectorScale(innerWidth, innerHeight);
		this.onChange();
		this.applyScale();
	}
}
