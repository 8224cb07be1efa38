/** Translated texts for an exported project folder. */
export interface ProjectFolderTexts {
	readme(facts: ReadmeFacts): string;
	/** The comments in settings.sh. */
	settings: {
		head: string;
		ssh(machine: string): string;
		address(machine: string): string;
		publicAddress(machine: string): string;
		network: string;
		publicInterface: string;
		privateInterface: string;
		domain: string;
		email: string;
		mtu: string;
		/** @param label the text before the value, such as `DB_PASSWORD=`. It can be empty. */
		password(place: string, label: string): string;
		/** For a value that may have any character. */
		verbatim: string;
		hash(place: string): string;
		inPractice(value: string): string;
	};
}

export interface ReadmeFacts {
	title: string;
	/** Markdown from the lesson. */
	notes: string;
	servers: string[];
	/** The machine whose commands run on the learner's own computer. */
	laptop: string | undefined;
	needsDocker: boolean;
	/** Each public domain name, with the servers that it resolves to. */
	names: [name: string, servers: string[]][];
	/** Files and commands that weren't exported because they contain private keys. */
	leftOut: string[];
	/** Files and commands that still contain simulated addresses, which the learner has to edit by hand. */
	toEdit: string[];
	/** Files and commands that the learner has included, although we can't check them for passwords. */
	unchecked: string[];
	/** The files that were left out because we can't check them, and the number of such commands. */
	missing: { files: string[]; commands: number };
	/** True if the learner's comments were dropped. */
	lacksComments: boolean;
	/** The titles of the project's steps that the learner hasn't passed. */
	openSteps: readonly string[];
	/** Compose files, secrets and configs that weren't exported because nothing uses them. */
	unused: { files: string[]; secrets: string[] };
	/** Files that only their owner can read, as `MACHINE:PATH`. */
	privateFiles: string[];
}
