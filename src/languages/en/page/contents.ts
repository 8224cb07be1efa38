import { units } from './phrases.ts';

export const contents = {
	contents: {
		title: 'Learn Docker Swarm by breaking it',
		lead: 'This page simulates a complete Docker Swarm cluster. Type real commands, pull the plug on a machine, and see what happens and why.',
		first: 'Start here',
		nextLesson: 'Next lesson',
		nextIncident: 'Next incident',
		begin: 'Start lesson',
		start: 'Start',
		resume: 'Continue',
		again: 'Start over',
		where: (lesson: string, step: number, of: number): string => `${lesson}, step ${step} of ${of}`,
		sandbox: 'Open the sandbox',
		saveProgress: 'Save progress to a file',
		progressFile: 'swarmlab-progress.json',
		progressRead: (n: number): string => `Your progress in ${units(n, 'lesson')} has been imported.`,
		glossary: 'Glossary',
		only: "Your progress is only saved in this browser. You don't need an account, and nothing is tracked.",
		live: "Your progress is saved in this browser. While you're in the live class, it's also sent to your teacher.",
		ready: "You're ready for this incident",
		after: (lesson: string): string => `After “${lesson}”`,
		sideTrip: (step: string): string => `Needs the side trip “${step}”`,
		beyond: 'Goes beyond the lessons',
		legend: 'What the symbols mean',
		cells: {
			done: 'Done',
			assisted: 'Assisted (solution shown)',
			here: 'Current step',
			todo: 'To do',
			skipped: 'Skipped',
			challenge: 'Challenge'
		}
	},
	home: {
		title: 'Start page',
		begin: 'Start the course',
		ratherRead: 'Would you rather read first? ',
		essay: (minutes: number): string => ` takes ${minutes} minutes.`,
		course: 'The course',
		here: "You're here",
		optional: 'Optional',
		finished: "You've finished the course.",
		core: { title: 'The core', summary: 'Take these lessons in order. Everything else is optional.' },
		finishedCore: "You've finished the core. Everything else is optional.",
		afterCore: "You've finished the core. We recommend this next:",
		source: 'Based on ',
		size: (lessons: number, minutes: number): string =>
			`${units(lessons, 'lesson')}, ${minutes < 60 ? `${minutes} min` : `${Math.round(minutes / 30) / 2} h`}`,
		done: (done: number, of: number): string => `${done} of ${units(of, 'lesson')} completed`,
		all: 'All lessons',
		ways: 'Other ways to start',
		articles: 'Follow an article',
		articlesLead: 'Read along, and try each step here.',
		incidents: 'Fix a broken cluster',
		incidentsLead: (solved: number, all: number): string =>
			solved > 0
				? `You've solved ${solved} of ${units(all, 'incident')}.`
				: `Find the cause in ${units(all, 'incident')}.`,
		stack: 'Try your own stack',
		stackLead: 'Deploy it in a sandbox, and break things.',
		drill: 'Run a fire drill on it',
		sandboxResume: 'Continue your last sandbox'
	},
	search: {
		title: 'Search',
		field: 'Search, or ask a question',
		failed: "Can't load the search. Check your internet connection, and then try again."
	},
	resume: {
		left: (title: string): string => `Last time, you stopped at "${title}".`,
		goOn: 'Pick up where you left off'
	}
};
