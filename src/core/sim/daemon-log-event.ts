/**
 * An event that is only needed for a daemon's log, and isn't part of the trace. It is formatted when the journal is
 * read. `where` is the machine's name.
 */
export type DaemonLogEvent =
	| { what: 'stopping' | 'stopped' | 'gossip left'; where: string }
	| { what: 'raft id'; where: string; nodeId: string; id: string }
	| { what: 'no image'; where: string; why: string }
	| { what: 'unsent'; where: string; peer: string; isRefused: boolean }
	| { what: 'session'; where: string; nodeId: string; manager: string }
	/** An agent's session failed. `why` is a NetError kind, 'heartbeat' or an error message. */
	| { what: 'session failed'; where: string; why: string; backoffMs: number }
	| { what: 'pull failed' | 'task failed'; task: { id: string; nodeId?: string; serviceId?: string }; why: string }
	/**
	 * A machine's gossip peers. `silent` lists the unreachable peers, and `tcpOnly` those that are only reachable over
	 * TCP.
	 */
	| { what: 'gossip'; where: string; peers: readonly string[]; silent: string[]; tcpOnly: string[] };
