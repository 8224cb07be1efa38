import type { ClusterView, SeenEvent } from '../cluster.ts';
import { lastAction } from '../requests/current-request.ts';
import { Consequences, type EventSource } from './consequences.ts';
import { lostQuorum, wonElection } from './election.ts';
import { joinStory, promotionStory } from './membership.ts';
import { requestStory } from './request.ts';
import { scaleDownStory } from './scale-down.ts';
import { MIN_MOMENTS, type Story } from './story.ts';
import { lostNodeStory, taskStory, updateStory } from './tasks.ts';

/** The stories that an action can have, the most important first. */
const STORIES = [
	wonElection,
	lostNodeStory,
	updateStory,
	taskStory,
	scaleDownStory,
	joinStory,
	promotionStory,
	lostQuorum
];
/** The number of actions whose consequences are cached. Several can be at work at once, such as two failing services. */
const CACHED_ACTIONS = 4;
/** The maximum number of causes to follow from an event back to its action. */
const MAX_HOPS = 5000;

/** Finds the story that an event is part of, by following the causes in the trace. */
export class Storyteller {
	private cache: Consequences[] = [];

	constructor(readonly log: EventSource) {}

	/**
	 * @param news the latest event worth mentioning
	 * @param view the current state. A story whose result no longer holds isn't told.
	 */
	storyOf(news: SeenEvent, view: ClusterView): Story | undefined {
		if (news.type === 'journey') return this.checked(news.by === 'visitor' ? undefined : requestStory(news));
		const since = Math.max(lastAction(view)?.seq ?? 0, view.lastFaultSeq);
		// A story that was over before the last action or step isn't what has just happened.
		const cutoff = Math.max(since, news.seq > view.step.seq ? view.step.seq : 0);
		const storyFrom = (event: SeenEvent | undefined): Story | undefined => {
			const action = event && actionOf(event, this.log);
			if (!action) return undefined;
			const found = this.consequencesOf(action);
			for (const tell of STORIES) {
				const story = this.checked(tell(found, view, news));
				if (story && story.moments.at(-1)!.at.seq > cutoff) return story;
			}
			return undefined;
		};
		// Simulated visitors aren't caused by the action whose effects they see.
		if (news.type === 'visit') return storyFrom(this.log.find(since));
		const ofLastAction = storyFrom(this.log.find(since));
		// Whatever an earlier action leads to now has only been waiting for the quorum.
		if (ofLastAction?.kind === 'quorum regained') return ofLastAction;
		// A manager that is cut off campaigns again and again, which mustn't hide the result of a later command.
		const isCampaign = news.type === 'raft.role' && news.role !== 'leader';
		return isCampaign && ofLastAction?.result ? ofLastAction : storyFrom(news);
	}

	/** Returns all the stories of a command or fault whose results hold in `view`, the most important first. */
	storiesOf(action: SeenEvent, view: ClusterView): Story[] {
		const found = this.consequencesOf(action);
		return STORIES.flatMap((tell) => this.checked(tell(found, view, action)) ?? []);
	}

	private checked(story: Story | undefined): Story | undefined {
		return story && story.moments.length >= MIN_MOMENTS ? story : undefined;
	}

	private consequencesOf(action: SeenEvent): Consequences {
		const found = this.cache.find((one) => one.action === action) ?? new Consequences(action, this.log);
		this.cache = [found, ...this.cache.filter((one) => one !== found)].slice(0, CACHED_ACTIONS);
		return found.catchUp();
	}
}

/** Returns the command or fault that led to an event. */
export function actionOf(event: SeenEvent, log: EventSource): SeenEvent | undefined {
	let cause: SeenEvent | undefined = event;
	for (let hops = 0; cause && hops < MAX_HOPS; hops++) {
		if (cause.type === 'command' || cause.type === 'fault') return cause;
		cause = log.find(cause.cause);
	}
	return undefined;
}
