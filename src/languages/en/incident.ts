/** What the page says around an incident. It's loaded with the first one. */
export const incident = {
	kind: (difficulty: number): string => `Incident, difficulty ${difficulty} of 3`,
	variant: (seed: number): string => `Variant ${seed}`,
	surprise: 'A surprise',
	surpriseMe: 'Surprise me',
	difficulty: (difficulty: number): string => `Difficulty ${difficulty}`,
	veil: 'The diagram shows what the managers know. Faults and causes stay hidden until the debrief.',
	preparing: 'Preparing the cluster…',
	fixed: "I've fixed it",
	testing: 'Testing a copy of your cluster…',
	passed: 'Your fix has passed every test.',
	notPassed: 'The tests ran on a copy. Your cluster is as you left it.',
	crashed:
		"Swarmlab couldn't run the tests. That's our fault. Try again, or save the recording from the menu and send it to us.",
	giveUp: 'Give up and read the debrief',
	assisted: 'Marks this incident as assisted',
	again: 'Start again',
	another: 'Try another variant',
	anotherText: 'Other names and nodes, and perhaps another cause',
	left: { title: 'This is a new variant.', text: 'Your work on the last one is kept.', back: 'Go back to it' },
	debrief: 'Debrief',
	cause: (clock: string): string => `It went wrong at ${clock}:`,
	showProblem: 'Show what it led to',
	reported: (time: string, who: string, machine: string): string => `${who} on ${machine}, at ${time}:`,
	rewind: 'Rewind to that moment',
	commands: 'Commands',
	yours: (count: number): string => `Yours (${count})`,
	none: "You didn't run any.",
	exit: (code: number): string => `exit code ${code}`,
	route: (count: number): string => `A short route (${count})`,
	edit: (file: string): string => `Edit ${file}`,
	visitors: 'What visitors went through',
	allServed: (site: string, served: number): string => `${site}: all requests succeeded (${served}).`,
	someFailed: (site: string, failed: number, all: number, yours: number): string =>
		`${site}: ${failed} of ${all} requests failed${yours === failed ? '' : `, ${yours} of them after you took over`}.`,
	lastFailure: (clock: string): string => `The last one failed at ${clock}.`,
	learn: 'Learn more in'
};

export type IncidentWords = typeof incident;
