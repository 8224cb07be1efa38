/** Events that a Raft member emits for observers. Tracing never affects the member's behaviour. */
import type { EntryId, Message, PeerId } from './message.ts';

export type Role = 'follower' | 'candidate' | 'leader';

export type RaftTrace =
	/** The member's role, term or leader changed. `why` is a short reason, such as 'election timeout'. */
	| {
			readonly type: 'role';
			readonly role: Role;
			readonly term: number;
			readonly leader?: PeerId;
			readonly why: string;
	  }
	/** The election timer was reset. Both values are in ticks. Ordinary ticks don't emit this event. */
	| { readonly type: 'timer'; readonly electionElapsed: number; readonly randomizedElectionTimeout: number }
	/** This member answered a vote request. */
	| {
			readonly type: 'vote';
			readonly candidate: PeerId;
			readonly term: number;
			readonly granted: boolean;
			readonly why: string;
	  }
	/** The candidate's current vote count, including its own vote. */
	| { readonly type: 'votes'; readonly granted: number; readonly rejected: number; readonly needed: number }
	/** Entries from the leader `from` were appended to the log of this member, `to`. */
	| { readonly type: 'append'; readonly from: PeerId; readonly to: PeerId; readonly entries: readonly EntryId[] }
	/** The entries starting at `fromIndex` conflicted with the leader's log, and were dropped. */
	| { readonly type: 'truncate'; readonly fromIndex: number }
	/** The whole log was replaced by a snapshot of the leader `from`. */
	| { readonly type: 'restore'; readonly from: PeerId; readonly term: number; readonly index: number }
	| { readonly type: 'commit'; readonly index: number }
	| { readonly type: 'config'; readonly voters: readonly PeerId[] }
	| { readonly type: 'ignored'; readonly message: Message; readonly why: string };
