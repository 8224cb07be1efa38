/** Clients set this header on polling requests to keep them out of the trace. */
export const POLL_HEADER = 'X-Swarmlab-Poll';
export const POLL = { [POLL_HEADER]: '1' };
