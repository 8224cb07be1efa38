import type { DiagramName } from '../../../core/lesson/lesson-types.ts';
import { units } from './phrases.ts';

export const diagrams = {
	/** Tab labels for the diagrams: the full name, and a short name for phones. */
	diagramNames: {
		replicas: ['Replicas', 'Replicas'],
		raft: ['Raft', 'Raft'],
		ingress: ['Ingress', 'Ingress'],
		app: ['App', 'App'],
		messages: ['Messages', 'Messages'],
		networks: ['Networks', 'Networks'],
		rollout: ['Rollout', 'Rollout'],
		classic: ['Swarm', 'Swarm'],
		schedule: ['Scheduling', 'Scheduling'],
		discovery: ['Discovery', 'Discovery']
	} satisfies Record<DiagramName, [string, string]>,
	diagram: {
		asText: 'Show as text',
		more: 'More',
		moreTitle: 'More diagrams and tools',
		slowMotion: 'Slow motion',
		extras: {
			log: "Raft's log",
			beliefs: 'What each manager knows',
			images: 'Images on each node'
		},
		/** The name of a tab behind which something has happened. */
		withNews: (name: string): string => `${name}, new activity`
	},
	explanation: {
		chainTitle: 'How it happened',
		nothing: 'This line explains what happens in the cluster.',
		veiled: 'Explanations come in the debrief.',
		latest: 'Show the latest event',
		close: 'Close'
	},
	fault: {
		title: 'Break something',
		mend: 'Fix it',
		role: { manager: 'manager', worker: 'worker', machine: 'machine' },
		terminal: 'Open terminal',
		/** Labels for a task's details. */
		container: 'Container ID',
		task: 'Task ID',
		image: 'Image',
		killTask: 'Kill its container',
		stop: 'Stop the Docker daemon',
		start: 'Start the Docker daemon',
		powerOff: 'Cut the power',
		powerOn: 'Restore the power',
		pause: 'Pause the machine',
		unpause: 'Resume the machine',
		partition: 'Disconnect from the network',
		heal: 'Repair the network',
		offline: 'Cut the internet connection',
		online: 'Restore the internet connection',
		menu: (machine: string): string => `Actions for ${machine}`,
		cutTool: 'Cut the network with a line',
		comma: ', '
	},
	time: {
		virtual: 'simulated time',
		play: 'Play',
		pause: 'Pause',
		step: 'Next event',
		speed: 'Speed',
		speedOf: (speed: string): string => `Speed: ${speed}`,
		collapsed: "At 10× and above, the diagrams aren't animated.",
		timeline: 'Timeline',
		closeTimeline: 'Close the timeline',
		skipWait: 'Skip the wait',
		skipWaitText: 'Run time forward until something happens',
		normalSpeed: 'Go back to normal speed',
		/** Column headings of the timeline's text alternative. */
		head: ['Time', 'What happened', 'Why'],
		older: 'Show earlier events',
		/**
		 * Summarises the timeline.
		 * @param leader the leader's name, '' if there's none now, or undefined if there has never been one
		 */
		summary: (clock: string, leader: string | undefined, term: number, commands: number, faults: number): string =>
			`${leader === undefined ? `It's ${clock}` : `At ${clock}, ${leader === '' ? "there's no leader" : `${leader} is the leader in term ${term}`}`}. So far, there have been ${units(commands, 'command')} and ${units(faults, 'fault')}.`,
		term: (n: number): string => `term ${n}`,
		nobody: 'no leader',
		paused: 'paused',
		waiting: 'waiting for terminal'
	}
};
