import type { TraceEvent } from '../../trace-events.ts';

export type Sent = Extract<TraceEvent, { type: 'net.send' }>;

/** The number at the end of a message's text: an entry or a term. */
export const numberIn = (what: string): string => /(\d+)$/.exec(what)?.[1] ?? '';
