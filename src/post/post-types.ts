// Types for a parsed blog post and its plan. They're plain data, because they're sent to the lab's iframe.

/**
 * A paragraph, code block or hint from an HTML or Markdown post. `line` is only set when the post is read from a file.
 */
export type PostPart = { line?: number } &
	/** A paragraph, a heading, an item of a list or a row of a table, with inline code in backticks. */
	(
		| { type: 'text'; text: string }
		/** A code block, without line numbers. `language` and `title` are '' if it has none. */
		| { type: 'code'; text: string; language: string; title: string }
		/** The value of a `data-swarmlab` attribute. It applies to the next code block, or to the whole post. */
		| { type: 'hint'; text: string }
	);

export interface PostMachine {
	name: string;
	/** The machine's IP address, if the post mentions it. */
	address?: string;
	/** The machine's role once the swarm has been formed. */
	role: 'manager' | 'worker';
}

export interface PostCluster {
	/** The first machine is a manager. */
	machines: PostMachine[];
	/** True if the machines start as a swarm. False if the post runs `docker swarm init` itself. */
	isFormed: boolean;
}

export interface PostCommand {
	type: 'command';
	machine: string;
	/** The command line, which may contain placeholders such as `{{worker-token}}`. */
	text: string;
	/** Lines of input for the running command, such as an interactive shell in a container. */
	typed?: string[];
}

export interface PostFile {
	type: 'file';
	machine: string;
	/** The file's path. A relative path is resolved against the terminal's current directory. */
	name: string;
	text: string;
}

export type PostAction = PostCommand | PostFile;

/** A code block that gets a button. */
export interface PostBlock {
	/** The index of the block in the post's parts. */
	part: number;
	actions: PostAction[];
	/** Hidden setup commands, which run once before the actions. */
	setup: PostAction[];
	/** True if the author expects the block to fail (the `fails` hint). */
	mayFail: boolean;
}

/** An invalid or unused hint. `too-many` means that the post has too many machines and needs a `machines` hint. */
export interface HintProblem {
	part: number;
	kind: 'unknown' | 'value' | 'no-block' | 'too-many';
	hint: string;
}

export interface PostPlan {
	cluster: PostCluster;
	blocks: PostBlock[];
	problems: HintProblem[];
}

/** How an action ended. `stopped` is for a command that was interrupted, such as `logs -f`. */
export interface ActionResult {
	status: 'done' | 'failed' | 'stopped';
	code: number;
}
