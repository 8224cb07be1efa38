import { currentNews, type News } from '../../../../src/app/cluster/explanation/current-news.ts';
import { EventExplainer } from '../../../../src/app/cluster/explanation/event-explainer.ts';
import { Headline } from '../../../../src/app/simulation/session/headline.ts';
import type { Language } from '../../../../src/core/locale/languages.ts';
import type { Story } from '../../../../src/core/view/moments/story.ts';
import { Storyteller } from '../../../../src/core/view/moments/storyteller.ts';
import type { Subject } from '../../../../src/core/view/subject.ts';
import type { World } from '../../../../src/core/world/world.ts';

/** Reads the page's one-line explanation of the latest event, and the step-by-step replay offered with it. */
export interface NewsReader {
	read(): News | undefined;
	headline(subject?: Subject): string;
	sentences(story: Story, language?: Language): string[];
}

export function watchNews({ sim, view }: World): NewsReader {
	const past = new EventExplainer(sim.trace.retained);
	const teller = new Storyteller(past);
	const latest = new Headline();
	let taken = 0;
	function read(subject?: Subject): News | undefined {
		for (; taken < past.events.length; taken++) latest.apply(past.events[taken]!, past);
		return currentNews(latest.event, view, past, teller, subject);
	}
	return {
		read,
		headline(subject) {
			const news = read(subject);
			return news ? past.word(news.headline, news.story, 'en').join('') : '';
		},
		sentences: (story, language = 'en') =>
			story.moments.map(({ statement }) => past.word(statement, story, language).join(''))
	};
}
