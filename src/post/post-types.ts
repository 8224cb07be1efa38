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
	/** True if the machines start as a swarm. False if the post runs `docker swarm init` or joins machines. */
	isFormed: boolean;
}

export type ThingKind = 'container' | 'task' | 'node' | 'service' | 'network' | 'secret' | 'config' | 'stack';

/** An ID from the author's cluster, or a placeholder such as `<NODE-ID>`. */
export interface Reference {
	written: string;
	/** What the command accepts there, most likely first. */
	kinds: ThingKind[];
	/** The words that the post's output has beside the ID, such as a task's name. */
	clues: string[];
}

export interface PostCommand {
	type: 'command';
	machine: string;
	/** The command line, which may contain placeholders such as `{{worker-token}}`. */
	text: string;
	/** Lines of input for the running command, such as an interactive shell in a container. */
	typed?: string[];
	/** The start of the output that the post shows for this command. */
	shown?: string;
	/** The IDs and placeholders in `text` that stand for things in the cluster. */
	references?: Reference[];
	/** True if the post doesn't name the machine, so the cluster's state can choose a better one. */
	isGuessed?: true;
	/** True if the reader has chosen the machine, so the command stays there. */
	isChosen?: true;
	/** True if the command's block has the `fails` hint. */
	mayFail?: true;
	/** The machines that the post takes to be in the swarm by now. The reader is offered to join those that aren't. */
	members?: Pick<PostMachine, 'name' | 'role'>[];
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
	/**
	 * Why the status isn't the whole story:
	 * - `already`: the swarm was already as the command would leave it, so it didn't run.
	 * - `unneeded`: it installs Docker or prepares the operating system, and there's no swarm yet.
	 * - `unsimulated`: it does the same once there's a swarm, where skipping it may change the outcome.
	 * - `shown`: it failed with the error that the post shows.
	 * - `unanswered`: the reader chose nothing for an ID or a placeholder, so it didn't run.
	 * - `missing`: nothing in the cluster fits a placeholder, so it didn't run.
	 */
	remark?: 'already' | 'unneeded' | 'unsimulated' | 'shown' | 'unanswered' | 'missing';
	/** The machine that ran the command, if it wasn't the planned one. */
	ranOn?: string;
	replaced?: Replacement[];
	/** What was left of the command, if only some of its parts were skipped. */
	shortened?: string;
}

export interface Replacement {
	written: string;
	real: string;
	/** What the real value is, such as `web.1 (worker1)`, or '' if it speaks for itself. */
	label: string;
}

/** What playback asks the reader. The answer is the index of a choice, 0 to accept an offer, or undefined to decline. */
export type Question =
	| { type: 'choose'; written: string; kind: ThingKind; choices: string[] }
	| { type: 'join'; machines: string[] }
	| { type: 'init'; machine: string };

/** How far a block has got. It's saved with the cluster, so that the block can go on after a reload. */
export interface BlockProgress {
	/** The results of the actions that have ended. */
	results: ActionResult[];
	/** Set once the next action's command has been typed. `after` is how many commands the cluster had run until then. */
	typed?: { machine: string; after: number };
}

/** What playback remembers from block to block. It's plain data, and is saved and reset with the cluster. */
export interface PostMemory {
	/** The real IDs by the post's. */
	ids: Record<string, string>;
	/** The machines that the reader didn't want to join. */
	declined: string[];
}
