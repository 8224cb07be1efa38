/**
 * The simulated overhead of a docker command, in virtual ms: `start` before the first request, and `end` after the last
 * response. It lets the swarm react before a script's next command.
 *
 * Source: 2,147 recorded commands with up to five requests. The median is 48 ms: 31 before the first request, 6 after
 * the last response, and the rest in between. Our engines respond immediately, so `start` includes the middle part.
 */
export const COMMAND_LATENCY_MS = { start: 42, end: 6 } as const;
