/** The reason why a menu item can't type its command for the learner. */
export type Obstacle = { why: 'no manager' | 'never started' } | { why: 'down' | 'busy'; machine: string };

/** Texts for the context menus in the diagrams. */
export const breaking = {
	back: 'Back',
	breakIt: 'Break it',
	look: {
		node: 'Node',
		noNode: 'none yet',
		whyHere: (node: string): string => `Why is it on ${node}?`,
		whyWaiting: 'Why is it waiting?',
		ports: 'Ports',
		rows: {
			error: 'Show its error',
			state: 'Show its state',
			tasks: 'List its tasks',
			logs: 'Show its logs',
			files: 'List its files',
			inspect: 'Inspect it'
		},
		types: 'Each of these types a command for you',
		obstacle(obstacle: Obstacle): string {
			switch (obstacle.why) {
				case 'no manager':
					return 'Only managers know this, and they can only answer while they have a leader.';
				case 'never started':
					return "This task has no container, so it doesn't have any logs.";
				case 'down':
					return `This is stored on ${obstacle.machine}, which can't answer right now.`;
				case 'busy':
					return `A command is still running on ${obstacle.machine}. Wait for it, or press Ctrl-C in its terminal.`;
			}
		}
	},
	whatIf: {
		open: 'What if…?',
		title: (machine: string): string => `What if ${machine}…`,
		powerOff: 'loses power?',
		reboot: 'reboots?',
		drain: 'is drained?',
		onCopy: 'We try it on a copy of your swarm.'
	},
	others: 'Other faults',
	split: 'Partition the network…',
	links: 'Connections: delay, loss…',
	more: 'Ports, disk, clock, registry',
	linkWith: 'Connection with',
	link: (a: string, b: string): string => `${a} and ${b}`,
	delay: (ms: number): string => `Slow it down by ${ms < 1000 ? `${ms} ms` : `${ms / 1000} s`}`,
	loss: (percent: number): string => `Lose ${percent}% of its messages`,
	otherDelay: 'Choose a delay…',
	otherLoss: 'Choose how many get lost…',
	cut: 'Cut the connection',
	healLink: 'Repair the connection',
	port: {
		'7946': 'Block port 7946 (node gossip)',
		'4789': 'Block port 4789 (overlay networks)',
		'2377': 'Block port 2377 (managers)',
		'443': 'Block port 443 (image registries)'
	},
	disk: 'Fill the disk',
	clockBack: 'Set the clock back by 2 hours',
	clockForward: 'Set the clock forward by 100 days',
	registrySlow: 'Slow down image downloads',
	otherClock: 'Choose another time…',
	registryOther: 'Choose how slow downloads are…',
	registryOff: 'Stop the image registries',
	kill: 'Kill the daemon, but not its containers',
	lossOf: {
		raft: 'Lose messages between managers…',
		call: 'Lose requests between nodes…'
	},
	value: {
		title: {
			delay: 'How much slower should the connection be?',
			loss: 'How many messages should get lost?',
			clock: 'How far off should the clock be?',
			registry: 'How long should image downloads take?'
		},
		number: 'Value',
		slider: 'Frequently used values',
		unit: 'Unit',
		units: { ms: 'ms', s: 's', m: 'min', h: 'h', d: 'days', '%': '%', x: 'times as long' },
		direction: 'Direction',
		behind: 'Behind',
		ahead: 'Ahead',
		range: (least: number, most: number | undefined, hasFractions: boolean): string =>
			`Enter a ${hasFractions ? '' : 'whole '}number${most === undefined ? '' : ` from ${least} to ${most}`}.`,
		cause: 'Apply'
	},
	undo: {
		port: (port: string): string => `Open port ${port}`,
		disk: 'Free up the disk',
		clock: 'Correct the clock',
		registry: 'Restore the image registries',
		link: (other: string): string => `Repair the connection with ${other}`,
		lossOf: {
			raft: 'Deliver all messages between managers',
			call: 'Deliver all requests between nodes'
		}
	},
	cutHint: 'Draw a line through the diagram. The machines on its two sides will lose contact.',
	cutNone: 'There have to be machines on both sides of the line.',
	sides: 'Split the network here?',
	choose: 'Which machines are cut off from the others?',
	side: (letter: string): string => `Side ${letter}`,
	nobody: 'no machines',
	doSplit: 'Split the network',
	cancel: 'Cancel',
	broken: "What's broken now",
	count: (n: number): string => (n === 1 ? '1 thing is broken' : `${n} things are broken`),
	repair: 'Repair',
	repairThis: (what: string): string => `Repair: ${what}`,
	repairAll: 'Repair everything'
};

export type BreakingTexts = typeof breaking;
