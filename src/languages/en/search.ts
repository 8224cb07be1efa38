import { units } from './page/phrases.ts';

/** Texts for the search dialog. */
export const search = {
	try: 'Type a word, part of a command, an error, or a question such as "Can I reboot this node?"',
	terms: 'Glossary',
	steps: 'Lessons',
	count: (terms: number, steps: number): string => `${units(terms, 'term')} and ${units(steps, 'step')} found`,
	none: (typed: string): string => `No lesson contains "${typed}". Try a different word.`,
	explained: 'Steps that use this term',
	back: 'Back to the results',
	close: 'Close search',
	/** What Swarmlab can do outside its lessons. search-words.ts has the words that find each one. */
	abilities: {
		add: {
			title: 'Add a machine',
			text: 'In a sandbox, press "Add a machine" below the diagram. You get a fresh one, and join it yourself.'
		},
		setUp: {
			title: 'Name your machines, and give them memory',
			text: "Do this in a new sandbox's set-up, so that it matches your own servers."
		},
		whatIf: {
			title: 'What if a machine loses power, reboots or is drained?',
			text: 'In a sandbox, open the machine\'s menu and choose "What if…?". The answer comes from a copy, so your swarm doesn\'t change.'
		},
		puzzle: {
			title: 'Share a broken cluster as a puzzle',
			text: 'Break a sandbox, and choose "Share as a puzzle" in its Share menu. Your colleagues get a link, and repair it.'
		},
		stack: {
			title: 'Try your own stack file',
			text: 'Open your compose file in a new sandbox, and deploy it. It stays in your browser.'
		},
		drill: {
			title: 'A fire drill for your stack',
			text: 'Find out what your visitors would notice when something fails, before you deploy for real.'
		},
		import: {
			title: 'Import your real swarm',
			text: 'The command "swarmlab import" copies it into the simulation, and changes nothing. Press here to see how.'
		}
	},
	importing: {
		run: "Install Swarmlab's command as its README describes, and run this on a computer that can reach a manager:",
		open: 'Then choose "Open file" in this page\'s menu, and open swarm.json. Values that may be passwords are hidden.'
	}
};

export type SearchTexts = typeof search;
