import type { DemoTexts } from '../../../../languages/en/demo.ts';
import { momentsOf } from '../../../cluster/explanation/moments.svelte.ts';
import type { AppState } from '../../../page/state/app-state.svelte.ts';
import type { Session } from '../../../simulation/session/session.svelte.ts';
import { renewSpare } from '../../../simulation/worker-client/spare.ts';
import { SessionStage } from '../../watch/session-stage.svelte.ts';
import { playTour } from './play-tour.ts';
import { INITIAL_RECORDING, SCENES, TERMINAL_MACHINE } from './story.ts';

/** The start page's tour. It has a session of its own, which is never saved. */
export class Tour {
	readonly session: Session;
	/** Undefined while the machines are starting. */
	stage = $state.raw<SessionStage<undefined> | undefined>();
	/** The index of the scene that's shown. The end comes after the last one. */
	scene = $state(0);
	private hasGoneWrong = $state(false);
	/** True once the scene's command has had its result. */
	private hasResult = $state(false);

	/** @param texts returns the captions. Importing them here would cost the start page a request for a shared chunk. */
	constructor(
		private readonly app: AppState,
		private readonly texts: () => DemoTexts
	) {
		this.session = app.newSession();
		// The tour has taken the spare worker, so start a new spare for the first lesson.
		renewSpare();
	}

	get hasFailed(): boolean {
		return this.hasGoneWrong || this.session.stopped !== undefined;
	}

	get caption(): string {
		const { language } = this.app.settings;
		const texts = this.texts();
		const moments = momentsOf(this.session);
		const scene = SCENES[this.scene];
		if (moments.index !== undefined) return moments.sentence(moments.index, language);
		return scene ? texts.scenes[scene.name][this.hasResult ? 'after' : 'before'] : texts.end;
	}

	async start(isPlaying: boolean): Promise<void> {
		const { app, session } = this;
		this.stage?.close();
		this.stage = undefined;
		this.show(0, false);
		const columns = { machines: [TERMINAL_MACHINE], active: TERMINAL_MACHINE };
		await session.start(INITIAL_RECORDING, { desk: { columns } });
		if (session.phase !== 'live') return;
		const stage = new SessionStage(session, app.settings, {
			hasDiagrams: true,
			view: () => undefined,
			show: ({ kind, block }) => this.show(block, kind !== 'text'),
			act() {}
		});
		stage.director.isPlaying = isPlaying;
		this.stage = stage;
		void this.play(stage);
	}

	close(): void {
		this.stage?.director.close();
		this.app.closeSession(this.session);
	}

	private async play(stage: SessionStage<undefined>): Promise<void> {
		this.hasGoneWrong = !(await playTour(stage, this.session.facts.present.cluster, this.texts()));
		await stage.hold({ kind: 'end', block: SCENES.length, ms: Infinity });
	}

	private show(scene: number, hasResult: boolean): void {
		this.scene = scene;
		this.hasResult = hasResult;
		if (momentsOf(this.session).index === undefined)
			this.app.workspace.diagram.bring(SCENES[scene]?.diagram ?? 'replicas');
	}
}
