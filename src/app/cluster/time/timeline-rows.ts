import type { SeenEvent } from '../../../core/view/cluster.ts';
import type { Language } from '../../../core/locale/languages.ts';
import { isSignificant, type EventExplainer } from '../explanation/event-explainer.ts';

export interface TimelineRow {
	seq: number;
	t: number;
	/** The kind of marker that the timeline draws for this event. */
	kind: 'command' | 'step' | 'fault' | 'event';
	text: string;
	/** A description of the event's direct cause, or '' if it has none. */
	because: string;
}

/**
 * Incrementally builds the timeline's text table, with a row for each command, lesson step, fault and significant
 * event.
 */
export class TimelineRows {
	private readonly rows: TimelineRow[] = [];
	/** Number of trace events processed so far. */
	private read = 0;

	constructor(
		private readonly explainer: EventExplainer,
		private readonly language: Language
	) {}

	/** Adds rows for any new `events`. Returns the latest `count` rows, newest first, and whether older rows exist. */
	newest(count: number, events = this.explainer.events): { rows: TimelineRow[]; more: boolean } {
		for (; this.read < events.length; this.read++) {
			const event = events[this.read]!;
			const kind = kindOf(event);
			if (kind === undefined) continue;
			const { text, causes } = this.explainer.explain(event, this.language);
			if (text === '') continue;
			this.rows.push({ seq: event.seq, t: event.t, kind, text, because: causes[0]?.text ?? '' });
		}
		return { rows: this.rows.slice(-count).reverse(), more: this.rows.length > count };
	}
}

function kindOf(event: SeenEvent): TimelineRow['kind'] | undefined {
	if (event.type === 'command') return 'command';
	if (event.type === 'lesson.step') return 'step';
	if (event.type === 'fault') return 'fault';
	return isSignificant(event) ? 'event' : undefined;
}
