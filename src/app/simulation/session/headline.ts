import type { SeenEvent } from '../../../core/view/cluster.ts';
import { taskOfContainer } from '../../../core/view/explain/names.ts';
import { isTelling, StoryEvents } from './story-events.ts';

/**
 * The event that the explanation line shows by itself. That's the last one, unless something before it matters more: after a
 * rollback, a dozen tasks start and stop, and none of them is the news. Feed it every kept event in order.
 */
export class Headline {
	event: SeenEvent | undefined;
	/** That of the event, as long as it holds. */
	private weight = 0;
	/** The learner has run a command since, and wants to see what it does. */
	private hasActed = false;

	take(event: SeenEvent, past: StoryEvents): void {
		if (event.type === 'command') this.hasActed = true;
		if (isTurn(event) || this.isSettledBy(event)) this.weight = 0;
		if (!this.isNews(event, past)) return;
		const weight = weightOf(event);
		if (weight < this.weight && !this.givesWayTo(event)) return;
		this.event = event;
		this.weight = weight;
		this.hasActed = false;
	}

	private isNews(event: SeenEvent, past: StoryEvents): boolean {
		const shown = this.event;
		// Otherwise, "mgr2 is starting" would stay after that has failed.
		if (event.type === 'command.end')
			return (
				event.code !== 0 && shown?.type === 'engine.swarm' && shown.state === 'pending' && shown.where === event.where
			);
		// Docker was stopped by a command. After a fault, the fault itself is the news.
		if (event.type === 'machine')
			return event.daemon === 'down' && event.power !== 'off' && past.find(event.cause)?.type !== 'fault';
		// Visitors who are failing already can begin to fail for a reason that matters.
		return isTelling(event) || weightOf(event) > this.weight;
	}

	private givesWayTo(event: SeenEvent): boolean {
		if (event.type !== 'task.state' && event.type !== 'restart' && event.type !== 'visit')
			return this.hasActed || event.type === 'scheduler.wait';
		const hasFailed = event.type === 'task.state' && ['failed', 'rejected'].includes(event.task.state);
		return hasFailed && (this.event?.type === 'volume.empty' || (this.hasActed && this.event?.type !== 'health'));
	}

	/** Whether the problem in the line has gone. */
	private isSettledBy(event: SeenEvent): boolean {
		const shown = this.event;
		if (shown?.type === 'visit') return event.type === 'visit' && event.site === shown.site && weightOf(event) === 0;
		if (shown?.type !== 'health' || event.type !== 'health') return false;
		return event.status === 'healthy' && taskOfContainer(event) === taskOfContainer(shown);
	}
}

/** 0 for what's only news until the next event. */
function weightOf(event: SeenEvent): number {
	switch (event.type) {
		case 'service.change':
			return event.what === 'rolled back' ? 2 : 0;
		case 'service.pause':
			return 2;
		// Data that was left behind is easy to miss, because everything else is going well.
		case 'volume.empty':
			return 1;
		case 'health':
			return event.status === 'unhealthy' ? 1 : 0;
		case 'visit':
			return event.failure?.why === 'refused login' ? 1 : 0;
		default:
			return 0;
	}
}

/** Whether a new story begins, whatever came before. */
function isTurn(event: SeenEvent): boolean {
	if (event.type === 'node.state') return event.node.state === 'down';
	return ['fault', 'lesson.step', 'service.change', 'node.spec', 'raft.role'].includes(event.type);
}

/** The headline at the end of a virtual millisecond. */
export function headlineAt(events: SeenEvent[], t = Infinity): Headline {
	const [headline, past] = [new Headline(), new StoryEvents(events)];
	const turn = events.findLastIndex((event) => event.t <= t && isTurn(event) && isTelling(event));
	for (let i = Math.max(0, turn); i < events.length && events[i]!.t <= t; i++) headline.take(events[i]!, past);
	return headline;
}
