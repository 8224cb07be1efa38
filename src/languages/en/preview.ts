import { units } from './page/phrases.ts';

/** Texts for the preview that an embedded lab shows before it's started. */
export const preview = {
	comma: ', ',
	steps: (n: number): string => units(n, 'step'),
	minutes: (n: number): string => units(n, 'minute'),
	machines: (managers: number, workers: number): string =>
		workers === 0 ? units(managers, 'manager') : `${units(managers, 'manager')}, ${units(workers, 'worker')}`,
	sandbox: 'Docker Swarm sandbox',
	/** Generic title for a lesson from another site, whose real title hasn't been loaded yet. */
	elsewhere: 'Docker Swarm lesson',
	machinesLater: "You'll see its machines when you start it.",
	head: 'A Docker Swarm cluster, right on this page',
	headOf: (machines: number): string => `A Docker Swarm cluster with ${units(machines, 'machine')}, right on this page`,
	text: 'It runs entirely in your browser. Nothing to install, nothing uploaded.',
	start: 'Start the lab',
	watch: 'Watch',
	/** The title of the picture in link previews of pages that aren't lessons. */
	site: 'Swarmlab: learn Docker Swarm in your browser',
	loads: (kB: number): string => `Loads ${kB} kB.`,
	open: 'Open as a full page',
	run: 'Run these commands',
	noCode: 'This lab found no code. Put its element directly below a code block, or around one.',
	starting: 'Starting the lab…',
	incident: 'Incident',
	incidentHead: 'This cluster is broken. Can you fix it?',
	drill: {
		title: 'Fire drill',
		head: 'Test your stack file on a simulated swarm',
		start: 'Open the fire drill',
		run: 'Test this stack file'
	},
	missing: (name: string): string => `There's no lesson called "${name}".`,
	closest: 'Open the closest match',
	/** Texts for the copy that `swarmlab site --posts` writes. */
	postCopy: {
		noLesson: (name: string): string => `This copy of Swarmlab doesn't have the lesson "${name}".`,
		noFigure: 'This copy of Swarmlab has no figures.',
		more: 'How to add lessons and figures',
		title: 'This copy is for blog posts',
		text: 'It only has the lessons and figures that were chosen for it. If this is your blog, you can add more: run `swarmlab site --posts` again, with the file of the post that embeds them.',
		example: 'Try the example post',
		licenses: 'Open-source licences'
	},
	badge: 'Open in Swarmlab',
	/** Width of the badge, in pixels. */
	badgeWidth: 150,
	frame: (title: string): string => `Docker Swarm lab: ${title}`
};

export type PreviewTexts = typeof preview;
