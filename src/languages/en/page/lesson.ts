/** Quotes a command with its machine, or the words on a fault's card, which has no machine. */
const card = (text: string, machine: string): string => (machine ? `\`${text}\` on ${machine}` : `“${text}”`);

export const lesson = {
	command: {
		/** Width, in pixels, of the longest hint next to a command. */
		hintWidth: 114,
		click: 'click to type',
		tap: 'tap to run',
		/** The ↵ character is rendered as a key cap. */
		again: 'click again or press ↵ to run',
		running: 'running…',
		done: 'done',
		optional: 'Optional',
		failedAsPlanned: 'failed, as expected',
		exit: (code: number): string => `exit ${code}`,
		down: (machine: string): string => `${machine} has no power`,
		/** Shown if another program is reading from the terminal and would receive the command. */
		held: (program: string): string => `${program} is waiting for input`,
		/** Returns the placeholder for a value in a command that isn't available yet, such as a join token. */
		blank: (name: string, argument: string): string =>
			argument ? `${argument} ${name === 'node-address' ? 'address' : 'container'}` : name.replace('-', ' '),
		/** Explains what the learner must do before a placeholder can be filled in. */
		blankNeeds(name: string, argument: string, machine: string): string {
			if (name === 'node-address') return `type it yourself, with the address of ${argument}`;
			if (argument) return `${argument} isn't running on ${machine}`;
			if (name === 'unlock-key') return 'turn on autolock first';
			return name === 'cluster-token' ? 'run swarm create first' : 'create a swarm first';
		},
		edit: 'Change the command first',
		allOutput: 'All output',
		answer: 'Type in the terminal',
		inside: 'Lines to type into the program',
		typeInside: 'click to send',
		afterCommand: 'run the command first',
		label: (machine: string, command: string): string => `${machine}: ${command}`,
		fault: 'fault',
		repair: 'repair',
		/** Screen reader announcement after a fault or repair. */
		caused: (isRepair: boolean, words: string): string => `${isRepair ? 'Repair' : 'Fault'}: ${words}.`,
		act: 'click to run',
		/** In this and the following texts, commands and names are in backticks. */
		busy: (machine: string, program: string): string => `\`${program}\` is still running on ${machine}.`,
		/** One of the next three texts is appended to the `busy` message. */
		queued: ' This command will be typed as soon as that one has ended.',
		queuedToRun: ' This command will run as soon as that one has ended.',
		notQueued: ' Try this command again when the terminal is free.',
		stillRunning: 'This command is still running.',
		stop: 'Stop it with Ctrl-C',
		quit: (program: string): string => `Quit ${program}`
	},
	goals: {
		reached: (count: number, all: number): string => `${count} of ${all} ${all === 1 ? 'goal' : 'goals'} reached`,
		title: 'Goals',
		/** Prefixes that screen readers announce before each goal. */
		state: { todo: 'To do:', underWay: 'In progress:', done: 'Goal reached:' },
		waiting: (seconds: number): string => `If nothing changes, you'll reach this goal in ${seconds} s.`,
		notYet: 'Not yet:',
		/** Separator between sentences. */
		space: ' ',
		inVain: "Waiting won't change this.",
		/** @param machine the machine's name, or '' for a fault */
		card: (command: string, machine: string): string =>
			`Waiting won't reach this goal. Go on with ${card(command, machine)}.`,
		nextCard: (command: string, machine: string): string => `Go on with ${card(command, machine)}.`,
		tryHint: "Waiting won't reach this goal, but a hint may help.",
		stillOpen: "You haven't reached this goal yet.",
		compare: 'Compare with a solution',
		moreHelp: 'You can get more help under "Stuck?".',
		more: (count: number): string => (count === 1 ? 'One more goal follows.' : `${count} more goals follow.`),
		progress: (reached: number, wanted: number): string => `${reached} of ${wanted}`,
		/** What a step still offers apart from its goals. Commands are in backticks. */
		todo: {
			question: 'Answer the question, or skip it.',
			experiment: 'Run the experiment, and wait for its result.',
			result: 'Wait for the result.',
			turn: 'Optional: finish “Your turn” to see the rest of this step.',
			/** @param machine the machine's name, or '' for a fault */
			run: (command: string, machine: string): string =>
				`Optional: run ${card(command, machine)} to see the rest of this step.`,
			left: (command: string, machine: string): string =>
				`You haven't run ${card(command, machine)}, which later steps may need.`,
			turnLeft: "You haven't finished “Your turn”, which later steps may need.",
			runLeft: (count: number): string => (count === 1 ? 'Run it for me' : "Run what's left for me"),
			running: (program: string, machine: string): string => `\`${program}\` is still running on ${machine}.`
		},
		/** The line with the lesson's invariants. Screen readers add one of the states to each. */
		always: {
			title: 'Keep this true:',
			holds: ' (yes)',
			unknown: ' (not checked yet)',
			gap: ' (not at the moment)',
			partly: ' (not every request)',
			broken: ' (no)'
		},
		stepDone: 'Step complete.',
		lessonDone: "You've finished this lesson. The machines are still running, so feel free to keep experimenting."
	},
	step: {
		withoutScripts:
			'This is the first step of the lesson. It runs on a simulated cluster, which needs JavaScript. Turn it on in your browser settings, then reload this page.',
		of: (n: number, all: number): string => `Step ${n} of ${all}`,
		back: 'Back',
		watch: 'Watch',
		watchWhat: 'Let the lesson play itself from this step. Your own work is kept.',
		hint: 'Show a hint',
		next: (title: string): string => `Next: ${title}`,
		/** Short button labels. The texts `next` and `nextLesson` must begin with these words. */
		onward: 'Next',
		onwardLesson: 'Next lesson',
		notOver: 'Finish this step first, or skip it under "Stuck?".',
		notOverLast: 'Finish this step first. If you need help, see "Stuck?".',
		ahead: {
			all: "You've already done this.",
			some: "You've already done part of this.",
			commands: "You've already run some of this step's commands. If a goal stays open, run them again."
		},
		movedOn: {
			text: 'The cluster has moved on since this step, so it may not match the text.',
			show: 'Show it as it was',
			shown: 'This is the cluster as it was at the end of this step.',
			now: 'Show it as it is now'
		},
		unfold: 'Show the rest of this step now',
		below: {
			text: 'More below',
			answers: 'More answers below',
			question: 'A question follows',
			next: 'Next:'
		},
		stuck: {
			title: 'Stuck?',
			undo: 'Undo the last command',
			back: 'Go back to before this',
			nothingDone: "You haven't run anything in this step",
			kept: 'You can get your work back later',
			lesson: 'Restart the lesson',
			solution: 'Show the solution',
			assisted: 'Marks this step as assisted',
			noPoints: 'This step then gives no points in your homework',
			noSolution: "There's nothing to show",
			played: 'Runs our solution for you',
			last: 'This is the last step',
			report: 'Report a problem',
			edit: 'Edit this step',
			editWhat: 'On GitHub. Shows the solution'
		},
		kept: {
			title: 'The machines have been reset.',
			text: 'Your earlier work is still saved.',
			back: 'Go back to it'
		},
		copied: (files: readonly string[]): string => `What you wrote is saved as ${files.join(', ')}.`,
		startedOver: {
			title: (era: string): string => `The machines now run Docker ${era}.`,
			text: 'Your old machines are still saved.',
			back: 'Go back to them'
		},
		otherEra: (machines: string, lesson: string): string =>
			`These machines run Docker ${machines}, so some output may differ from the text. Restart the lesson to get Docker ${lesson}.`,
		nextAnyway: 'Skip this step',
		nextLesson: (title: string): string => `Next lesson: ${title}`,
		challenge: 'Challenge',
		follows: (section: string): string => `Article: ${section}`,
		addition: 'Not in the article',
		sideTrip: {
			offer: (title: string): string => `Optional side trip: ${title}`,
			named: (title: string): string => `${title} (side trip)`
		},
		challengeFirst: 'Challenge first',
		lessonFirst: 'Take the lesson',
		again: 'Restart this step',
		state: {
			todo: 'to do',
			here: 'current step',
			done: 'done',
			assisted: 'done, assisted',
			challenge: 'challenge',
			skipped: 'skipped'
		},
		skipping: "Running this step's commands…",
		skipped: 'You skipped this step, so its commands ran automatically. Restart the step to do it yourself.',
		restarted:
			"The machines have restarted with our solutions to the earlier steps. Otherwise, the next step wouldn't work.",
		gone: (name: string, title: string): string =>
			`This lesson doesn't have a step called "${name}" any more. The closest match is "${title}".`,
		noLessons: 'This copy of Swarmlab has no lessons.',
		lessonGone: (name: string, title: string): string =>
			`There's no lesson called "${name}". The closest match is "${title}".`,
		progress: 'Steps in this lesson',
		jumpTitle: (title: string): string => `Go to "${title}"?`,
		jumpText:
			'The machines will restart, and our solutions to the earlier steps will run. You keep a copy of your files, and can get your work back later.',
		jumpYes: 'Restart machines',
		playText: "You haven't finished this step, so our own solution will run on your machines.",
		playYes: 'Run the solution',
		jumpNo: 'Cancel',
		list: 'All steps',
		notTranslated: (language: string) => `This lesson hasn't been translated into ${language} yet.`
	},
	hint: {
		title: (n: number): string => `Hint ${n}`,
		where: (n: number): string => `Hint ${n}: where to look`,
		more: 'Next hint',
		showSolution: 'Show solution',
		solutionLine: (n: number, of: number): string => `Solution, line ${n} of ${of}`,
		nextLine: 'Show next line',
		assisted: 'marked as assisted',
		assistedBefore: 'If you show the solution, this step is marked as assisted.',
		nothingThere: "What you're looking for isn't in the diagram yet."
	},
	term: {
		other: (name: string): string => `in Chinese: ${name}`,
		all: 'All terms',
		title: 'Terms in this lesson'
	},
	print: { yourAnswer: 'Your answer:', answers: 'Answers', links: 'Links' }
};
