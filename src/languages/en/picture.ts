import { count } from './cluster/phrases.ts';

/** Texts for the dialog that saves a story, a figure or a diagram as a picture, and for the one that saves a project. */
export const picture = {
	title: 'Save as a picture',
	format: 'Format',
	formats: { gif: 'Animated GIF', png: 'PNG', svg: 'SVG' },
	drawing: 'Drawing the picture…',
	ready: (size: string, seconds: number | undefined): string =>
		seconds === undefined ? `The picture has ${size}.` : `The GIF has ${size}, and plays for ${seconds} s.`,
	/** The captions that a story's GIF adds to the story's own, without their full stops. */
	captions: {
		noSwarm: "At first, there's no swarm",
		noTasks: (nodes: number): string => `At first, the swarm has ${count(nodes, 'node')} and no running tasks`,
		tasks: (tasks: number, nodes: number, hasHeartbeats: boolean): string =>
			`At first, ${count(tasks, 'task is', 'tasks are')} running on ${count(nodes, 'node')}${hasHeartbeats ? '. The dots are heartbeats' : ''}`,
		managers: (managers: number, leader: string | undefined): string =>
			leader ? `At first, ${leader} is the leader of ${count(managers, 'manager')}` : "At first, there's no leader",
		laterTasks: 'Then the remaining tasks were replaced in the same way'
	},
	play: 'Play',
	stop: 'Stop',
	tooLarge: (scenes: number, megabytes: number): string =>
		`This is too much for a GIF, which can have ${scenes} scenes and ${megabytes} MB. Save a shorter run, or choose PNG.`,
	failed: "Swarmlab couldn't draw this picture. It isn't anything you did.",
	retry: 'Try again',
	markdown: 'Markdown for your post',
	copy: 'Copy Markdown',
	copied: 'Copied.',
	notCopied: "Your browser didn't copy it. Copy it from the field.",
	hidden: {
		title: 'Hidden values',
		some: "Swarmlab hides every value that it doesn't know to be harmless. Check the picture before you publish it.",
		none: 'Swarmlab found nothing to hide. Check the picture before you publish it.',
		show: 'Show',
		after: (label: string): string => `(after ${label})`
	},
	folder: {
		title: 'Save a folder for real servers',
		packing: 'Collecting your files…',
		failed: "The folder couldn't be created. You can download your files one by one in the Files tab.",
		hidden: {
			some: "Every value that Swarmlab doesn't know to be harmless becomes a placeholder, which you fill in before you deploy. Show the ones that aren't secret, and they stay as they are.",
			none: 'Swarmlab found nothing to hide. Check the folder before you publish it.'
		},
		unchecked: 'Left out',
		uncheckedHelp:
			"Swarmlab can't check these for passwords. Tick the ones that have none, and they go into the folder. The script needs your files and commands, but not your comments.",
		comments: 'Your comments in files and commands'
	},
	link: { session: 'Link the picture to this cluster', figure: 'Link the picture to the live figure' },
	linkHasInput:
		"The link has your commands and files. Your passwords are replaced there, but the other hidden values aren't.",
	noLink: {
		local: "There's no link to the cluster, because your readers can't reach this site.",
		passwords: "There's no link to the cluster, because it would need one of your passwords. Share can make one.",
		long: "There's no link to the cluster, because this session is too long for one.",
		failed: "The link to the cluster couldn't be created."
	},
	save: (format: string): string => `Save as ${format}`,
	saved: (file: string): string => `Saved as ${file}.`,
	cancel: 'Cancel',
	close: 'Close'
};

export type PictureTexts = typeof picture;
