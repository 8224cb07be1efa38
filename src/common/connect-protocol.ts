import type { LessonState } from '../core/lesson/run/runner.ts';
import type { ClusterView, SeenEvent } from '../core/view/cluster.ts';
import type { MachineInfo } from './machine-info.ts';

/**
 * What travels between the page and `swarmlab connect`, which shows a real swarm in it. The server sends lines of JSON in one
 * long answer to `events`. The page posts to `do`, one request after the other, so that keys arrive in their order.
 */

/** Server → page. */
export type FromServer =
	| ({ type: 'whole' } & Whole)
	| { type: 'frame'; now: number; events: SeenEvent[]; lesson?: LessonState }
	| { type: 'output'; machine: string; text: string }
	/** The requests that engines refuse have changed. */
	| { type: 'gaps'; gaps: readonly string[] }
	/** A machine's shell has ended. Enter begins another one. */
	| { type: 'ended'; machine: string }
	/** Browsers only allow a few connections to one server, so another tab has taken this one's place. */
	| { type: 'replaced' };

/** Everything that's known now. It comes first, and whenever a lesson is opened or closed. */
export interface Whole {
	/** Milliseconds since the connection was made. */
	now: number;
	/** Machines that have a terminal. */
	machines: MachineInfo[];
	/** The facts, without the methods (core/view/revive.ts). */
	view: ClusterView;
	/** The last things that happened. */
	events: SeenEvent[];
	lesson: LessonState | undefined;
	/** Somebody has said that lessons may break something here. */
	mayBreak: boolean;
	/** For each lesson that can't be played here, the machines that are missing. */
	missing: Record<string, string[]>;
	/** Requests that engines refuse, so that facts are missing. */
	gaps: readonly string[];
	/** What the terminals show; left out if they show it already. */
	output?: Record<string, string>;
}

/** Page → server. */
export type Act =
	| { type: 'input'; machine: string; text: string }
	| { type: 'resize'; machine: string; columns: number; rows: number }
	/** The terminal has drawn so many characters. */
	| { type: 'ack'; machine: string; length: number }
	/** '' closes the lesson. */
	| { type: 'lesson'; id: string }
	| { type: 'step'; index: number }
	| { type: 'allow faults' }
	| { type: 'fault'; text: string };

/** The answer to all acts of one request. */
export interface Done {
	/** Why the last one wasn't possible. */
	error?: string;
}

/** Maps and sets, which JSON doesn't have. Names of facts never begin with this character. */
const KIND = '\0';

/** @param shown gives what's written for the text in a field of an object */
export function toText(
	message: unknown,
	shown?: (field: string, text: string, holder: Readonly<Record<string, unknown>>) => string
): string {
	return JSON.stringify(message, function (this: Record<string, unknown>, field, value: unknown) {
		if (shown && typeof value === 'string') return shown(field, value, this);
		if (value instanceof Map) return { [KIND]: 'map', of: [...value] };
		if (value instanceof Set) return { [KIND]: 'set', of: [...value] };
		if (typeof value === 'number' && !Number.isFinite(value)) return { [KIND]: 'number', of: String(value) };
		return value;
	});
}

export function fromText(text: string): unknown {
	return JSON.parse(text, (_, value: unknown) => {
		if (typeof value !== 'object' || value === null || !(KIND in value)) return value;
		const { [KIND]: kind, of } = value as { [KIND]: unknown; of: unknown };
		if (kind === 'map') return new Map(of as [unknown, unknown][]);
		return kind === 'set' ? new Set(of as unknown[]) : Number(of);
	});
}
