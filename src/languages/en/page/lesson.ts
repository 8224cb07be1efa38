export const lesson = {
	command: {
		/** Pixels that the longest hint beside a command takes. */
		hintWidth: 114,
		click: 'click to type',
		/** ↵ is drawn as a key. */
		again: 'click again or press ↵ to run',
		running: 'running…',
		exit: (code: number): string => `exit ${code}`,
		down: (machine: string): string => `${machine} has no power`,
		/** Another program would take what is typed. */
		held: (program: string): string => `${program} is waiting for input`,
		/** In a command, for a value that there isn't yet. */
		blank: (name: string, argument: string): string => (argument ? `${argument} container` : name.replace('-', ' ')),
		/** What has to happen before there's a value. */
		blankNeeds(name: string, argument: string, machine: string): string {
			if (argument) return `${argument} isn't running on ${machine}`;
			if (name === 'unlock-key') return 'turn on autolock first';
			return name === 'cluster-token' ? 'run swarm create first' : 'create a swarm first';
		},
		run: 'Run',
		inside: 'Lines to type into the program',
		typeInside: 'click to send',
		afterCommand: 'run the command first',
		typedInto: (machine: string): string => `Typed into ${machine}.`,
		label: (machine: string, command: string): string => `${machine}: ${command}`,
		fault: 'fault',
		act: 'click to run'
	},
	goals: {
		jump: 'Show this moment',
		title: 'Goals',
		/** Said by screen readers before the goal. */
		state: { todo: 'To do:', underWay: 'In progress:', done: 'Goal reached:' },
		notYet: 'Not yet:',
		progress: (reached: number, wanted: number): string => `${reached} of ${wanted}`,
		stepDone: 'Step complete.',
		lessonDone: "You've finished this lesson. The machines are still running, so feel free to keep experimenting."
	},
	step: {
		withoutScripts:
			'This is the first step of the lesson. It runs on a simulated cluster, which needs JavaScript. Turn it on in your browser settings, then reload this page.',
		of: (n: number, all: number): string => `Step ${n} of ${all}`,
		back: 'Back',
		hint: 'Hint',
		next: (title: string): string => `Next: ${title}`,
		nextAnyway: 'Skip this step',
		nextLesson: (title: string): string => `Next lesson: ${title}`,
		challenge: 'Challenge',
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
			"The machines have restarted, and the commands of the skipped steps ran automatically. Otherwise, the next step wouldn't work.",
		gone: (name: string, title: string): string =>
			`This lesson doesn't have a step called "${name}" any more. The closest match is "${title}".`,
		lessonGone: (name: string, title: string): string =>
			`There's no lesson called "${name}". The closest match is "${title}".`,
		progress: 'Steps in this lesson',
		jumpTitle: (title: string): string => `Go to "${title}"?`,
		againTitle: (title: string): string => `Restart "${title}"?`,
		jumpText:
			"The machines will restart, and the commands from the earlier steps will run automatically. You'll lose any other changes you've made.",
		jumpYes: 'Restart machines',
		jumpNo: 'Cancel',
		list: 'All steps',
		notTranslated: "This lesson hasn't been translated into English yet."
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
	experiment: {
		title: 'Experiment',
		start: 'Run experiment',
		again: 'Run again',
		stop: 'Stop',
		progress: (done: number, of: number): string => `${done} of ${of} simulations finished`,
		done: (of: number): string => `All ${of} simulations have finished.`,
		stopped: (done: number, of: number): string => `The experiment stopped after ${done} of ${of} simulations.`,
		failed: 'The experiment failed. Try reloading the page.',
		idle: "The experiment runs in separate simulations, so it doesn't affect your swarm.",
		asTable: 'Show as table',
		worlds: 'Simulations',
		range: (least: string, most: string): string => `${least} to ${most}`,
		legend: 'Each dot shows the median of all simulations, and each line runs from the lowest to the highest value.',
		onPaper: (caption: string): string => `You can run this experiment on the web page: ${caption}`,
		kinds: {
			agreement: {
				x: 'Managers',
				y: 'Milliseconds to commit a change',
				series: ['Milliseconds'],
				parameter: 'Delay to the next manager',
				value: (value: number): string => `${value} ms`,
				place: (x: number): string => String(x)
			},
			elections: {
				x: 'Lost messages',
				y: 'Elections started in ten minutes',
				series: ['Elections'],
				parameter: 'Managers',
				value: (value: number): string => String(value),
				place: (x: number): string => `${x} %`
			},
			split: {
				x: 'Managers on each side (left | right)',
				y: 'Successful changes, out of three on each side',
				series: ['Left side', 'Right side'],
				parameter: 'Managers',
				value: (value: number): string => String(value),
				place: (x: number, parameter: number): string => `${x} | ${parameter - x}`
			}
		}
	},
	print: { yourAnswer: 'Your answer:', answers: 'Answers', links: 'Links' }
};
