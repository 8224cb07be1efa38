import type { TaskStateName } from '../../trace-events.ts';
import type { MachineMark } from '../machine-mark.ts';

/** A narrow no-break space, used between a number and its unit. */
export const THIN_SPACE = '\u202f';

/** Maximum number of machines that a sentence lists by name. */
export const MAX_NAMES = 6;

/** Formats virtual time as mm:ss.d, or as h:mm:ss.d from one hour on. */
export function clock(ms: number, tenths = true): string {
	const two = (n: number): string => String(n).padStart(2, '0');
	const all = Math.floor(Math.max(0, ms) / 100);
	const seconds = Math.floor(all / 10);
	const minutes = Math.floor(seconds / 60);
	const head = minutes < 60 ? two(minutes) : `${Math.floor(minutes / 60)}:${two(minutes % 60)}`;
	return `${head}:${two(seconds % 60)}${tenths ? `.${all % 10}` : ''}`;
}

/** Converts a duration to the largest unit in which it's at least 2, rounding down. */
export function span(ms: number): { n: number; unit: 's' | 'min' | 'h' | 'd' } {
	const seconds = Math.max(0, Math.floor(ms / 1000));
	if (seconds < 120) return { n: seconds, unit: 's' };
	if (seconds < 7200) return { n: Math.floor(seconds / 60), unit: 'min' };
	if (seconds < 172_800) return { n: Math.floor(seconds / 3600), unit: 'h' };
	return { n: Math.floor(seconds / 86_400), unit: 'd' };
}

/** Task states as `docker service ps` prints them. They aren't translated. */
export const STATES: Readonly<Record<TaskStateName, string>> = {
	new: 'New',
	pending: 'Pending',
	assigned: 'Assigned',
	accepted: 'Accepted',
	preparing: 'Preparing',
	ready: 'Ready',
	starting: 'Starting',
	running: 'Running',
	complete: 'Complete',
	shutdown: 'Shutdown',
	failed: 'Failed',
	rejected: 'Rejected',
	remove: 'Remove',
	orphaned: 'Orphaned'
};

/** Formats a node's state as `docker node ls` prints it. */
export function stateOf({ state }: { state: string }): string {
	return state.charAt(0).toUpperCase() + state.slice(1);
}

/** Groups machines that have the same state, in order of first appearance. */
export function groupByState(marks: readonly MachineMark[]): MachineMark[][] {
	const groups = new Map<string, MachineMark[]>();
	for (const mark of marks) {
		const key = `${mark.state} ${mark.condition} ${mark.availability} ${mark.away} ${mark.isFormer}`;
		const group = groups.get(key);
		if (group) group.push(mark);
		else groups.set(key, [mark]);
	}
	return [...groups.values()];
}

export const percent = (share: number): string => `${Number((share * 100).toFixed(1))}%`;
