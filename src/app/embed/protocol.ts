import type { BlockProgress, PostAction, PostCluster, Question } from '../../post/post-types.ts';

/**
 * The swarm-lab/1 protocol between an embed and its host page. The embed posts `swarm-lab:hello` to its parent, which
 * replies with `swarm-lab:connect` and a MessagePort. All further messages use that port.
 */
export const VERSION = 1;

/** The `post` query parameter with which a panel requests its cluster from the page, and lets the page save it. */
export const ASK_HOST = 'host';

/** What a post's panel requests from the page. The reply to `start` is a `PostStart`. */
export type HostRequest = { type: 'start' } | Question;

export interface PostStart {
	cluster: PostCluster;
	/** The last `save` event's state, if the reader is going on with a cluster. */
	lab: string | undefined;
}

/** Sent by the embed to the host page when the embed has loaded. */
export interface Hello {
	type: 'swarm-lab:hello';
	v: typeof VERSION;
}

/**
 * Reports the embed's preferred height. Posted directly to the parent window, so that it also reaches pages that don't
 * connect.
 */
export interface Resize {
	type: 'swarm-lab:resize';
	height: number;
}

/** The host page's reply to `Hello`. It transfers a MessagePort. */
export interface Connect {
	type: 'swarm-lab:connect';
	v: typeof VERSION;
}

/** A request from the host page to the embed. The response has the same `id`. */
export type Call = { id: number } & (
	| { type: 'run'; command: string; node?: string }
	/** Plays a code block, which may include prompts. In a fire drill, `code` is the stack file to test. */
	| { type: 'play'; code: string }
	/**
	 * Queues a block of a post. The response has one `ActionResult` per action, or is an error if the cluster is reset or
	 * stops first. `isHurried` fast-forwards through waits, and `isRepeat` makes declined offers again. With
	 * the `progress` of a `save` event, the block goes on from there.
	 */
	| {
			type: 'block';
			actions: PostAction[];
			setup: PostAction[];
			isHurried?: boolean;
			isRepeat?: boolean;
			progress?: BlockProgress;
	  }
	/** Answers the `request` event with the same number. */
	| { type: 'reply'; number: number; value: unknown }
	| { type: 'fault'; text: string }
	| { type: 'goto'; step: string | number }
	| { type: 'load'; lesson: string; step?: string }
	| { type: 'setTheme'; theme: 'auto' | 'light' | 'dark' }
	| { type: 'setLang'; lang: string }
	/** Moves through history by `by` events, backwards if negative. 0 returns to the present. */
	| { type: 'seek'; by: number }
	| { type: 'reset' | 'snapshot' | 'share' | 'undo' }
);

/** The embed's response to a `Call`. */
export type Answer = { type: 'result'; id: number; value: unknown } | { type: 'error'; id: number; message: string };

/**
 * An event from the embed to the host page. `<swarm-lab>` dispatches it as a DOM event such as `swarm:ready`, with the
 * other fields in `detail`.
 */
export type News =
	| { type: 'ready'; lesson: string; steps: string[]; machines: string[] }
	/** `step`, `check` and `complete` are only sent if the `progress` option is set. */
	| { type: 'step'; lesson: string; step: string }
	| {
			type: 'check';
			lesson: string;
			step: string;
			goal: string;
			passed: true;
			/** The number of commands run in this step before the goal was reached. */
			tries: number;
			/** True if the reader has viewed the solution. */
			assisted: boolean;
	  }
	| { type: 'complete'; lesson: string }
	| { type: 'event'; event: unknown }
	/** The reader has copied a link to their session. */
	| { type: 'share'; link: string }
	/** A figure has played to its end. */
	| { type: 'result'; result: string; isReached: boolean }
	/** The reader wants to hide a post's panel. */
	| { type: 'fold' }
	/** A post's cluster is being reset, so all its blocks should be marked as not run. */
	| { type: 'restart' }
	/** `request`, `save` and `prepared` stay between a post and its panel. */
	| { type: 'request'; number: number; request: HostRequest }
	| { type: 'save'; lab: string; progress?: BlockProgress | undefined }
	/** The playing block's hidden set-up has run. */
	| { type: 'prepared' }
	| { type: 'resize'; height: number }
	| { type: 'error'; message: string };
