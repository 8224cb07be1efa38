/** The commands and stack keys that a site's lessons teach, in one language. It's made with the site (site/cheat-sheet). */
export interface CheatSheet {
	/** Only those that have commands. */
	topics: { id: Topic; commands: SheetCommand[] }[];
	/** The stack file, line by line. */
	keys: SheetKey[];
	/** The lessons that entries lead to, with their numbers in the course. */
	lessons: { id: string; number: number; title: string }[];
}

export type Topic =
	'swarm' | 'stacks' | 'services' | 'images' | 'networks' | 'secrets' | 'data' | 'containers' | 'others';

/** The step that teaches something. */
export interface SheetStep {
	lesson: string;
	step: string;
	title: string;
	/** The numbers of the lesson and the step, such as `3.2`. */
	reference: string;
}

export interface SheetCommand {
	/** Such as `docker service scale`. */
	name: string;
	/** Its arguments, from Docker's usage line. Other programs have those from the lesson. */
	args: string;
	/** What Docker's help says about it, in English; '' for other programs. */
	help: string;
	flags: SheetFlag[];
	at: SheetStep;
}

export interface SheetFlag {
	/** Such as `--publish`. */
	name: string;
	/** Such as `-p`, if that's what the lesson types. */
	short?: string;
	/** An example from the lesson, with the blank or `=` before it; '' if it takes no value. */
	value: string;
	help: string;
	at: SheetStep;
}

export interface SheetKey {
	/** Such as `services.NAME.deploy.replicas`. */
	path: string;
	/** With its indentation and an example, such as `      replicas: 3`. */
	line: string;
	/** Compose has this key, but Swarm ignores it. */
	isIgnored?: true;
	/** Lines that only have a name or a value have none. */
	at?: SheetStep;
}
