import type { Language } from '../../../core/locale/languages.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Statement, Story } from '../../../core/view/moments/story.ts';
import { Storyteller } from '../../../core/view/moments/storyteller.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { TwoParts } from '../../../languages/narration/moment-text.ts';
import type { Session } from '../../simulation/session/session.svelte.ts';
import { currentNews, type News } from './current-news.ts';
import { explainerFor } from './event-explainer.ts';
import { clusterToTell, subjectOfSession } from './session-subject.ts';

/** Says what has just happened in a session, and steps through its moments. */
export class Moments {
	/** The last action, as the top of the diagram words it, or ''. The explanation line doesn't repeat these words. */
	namedAction = $state('');
	/** True while a lesson's question is open. The explanation line sets it. */
	isAsked = $state(false);
	private teller: Storyteller | undefined;
	private cached:
		| { key: object; cluster: object; selected: unknown; latest: SeenEvent | undefined; news: News | undefined }
		| undefined;

	constructor(private readonly session: Session) {}

	/** The main result of the last action at the displayed time, or a current failure. */
	get news(): News | undefined {
		const { facts, selection, isCauseHidden, phase, preview } = this.session;
		const { latest, service: selected } = selection;
		const key = facts.presentWith('all');
		if (isCauseHidden || (phase === 'starting' && preview)) return undefined;
		const cluster = clusterToTell(this.session, this.isAsked);
		if (
			this.cached?.key === key &&
			this.cached.cluster === cluster &&
			this.cached.latest === latest &&
			this.cached.selected === selected
		)
			return this.cached.news;
		if (this.teller?.log !== facts.past) this.teller = new Storyteller(facts.past);
		// Stories are only told in the present, because they're built from the whole trace.
		const news = currentNews(
			latest,
			cluster,
			facts.past,
			facts.pastView ? undefined : this.teller,
			subjectOfSession(this.session, this.isAsked)
		);
		this.cached = { key, cluster, latest, selected, news };
		return news;
	}

	/** The story that is being stepped through, or else the one that is on offer. */
	get story(): Story | undefined {
		return this.session.selection.still?.story ?? this.news?.story;
	}

	/** The index of the moment that is shown, or undefined while the present is shown. */
	get index(): number | undefined {
		return this.session.selection.still?.index;
	}

	/** Pauses the simulation, and shows a moment of `story` in the diagrams and the line. */
	async show(index: number): Promise<void> {
		const { story } = this;
		if (story?.moments[index]) await this.session.stills.show(story, index);
	}

	/** Returns to the present. */
	close(): Promise<void> {
		return Promise.resolve(this.session.stills.close());
	}

	/** Words a statement of `story`. */
	parts(statement: Statement, language: Language): TwoParts {
		return explainerFor(this.session.facts.past).word(statement, this.story, language);
	}

	sentence(index: number, language: Language): string {
		const moment = this.story?.moments[index];
		return moment ? this.parts(moment.statement, language).join('') + CLUSTER_TEXTS[language].stop : '';
	}
}

const instances = new WeakMap<Session, Moments>();

export function momentsOf(session: Session): Moments {
	const moments = instances.get(session) ?? new Moments(session);
	instances.set(session, moments);
	return moments;
}
