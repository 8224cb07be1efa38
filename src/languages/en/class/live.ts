import { units } from '../page/phrases.ts';

/** Texts for a live class served by `swarmlab class`. */
export const liveTexts = {
	sent: "This class is live. Once you join, your teacher's computer receives and keeps your name and student number, the step and goal you're working on, your answers and votes, which steps you've finished and when, which ones you've skipped or seen the solution of, how many commands you've run, and whose progress you've loaded. What you type in terminals and files is only sent when you ask for help, and for homework: when you hand it in, or finish one of its lessons.",
	outside: (name: string): string => `You haven't joined ${name}, so your teacher can't see your progress.`,
	join: 'Join',
	inside: (name: string): string => `You're in ${name}. Your teacher sees your progress and answers.`,
	more: "See what's sent, or leave",
	changed:
		'Your teacher has set or changed the homework. When you finish one of its lessons, what you typed in the homework is sent to your teacher, with placeholders for your passwords.',
	vote: { first: 'Vote on your own:', second: 'Talk to a neighbour, and vote again:' },
	open: 'Open it',
	ended: 'Your teacher has ended the homework.',
	unsent: (title: string): string =>
		`"${title}" has ended, and you haven't handed in all your work. You can still give your teacher a file.`,
	saveFile: 'Save the file',
	nowHomework:
		'This lesson is now homework. To get points, start it again on new machines. When you finish it, what you typed is sent to your teacher.',
	startHomework: 'Start the homework',
	offer: (title: string, step: string): string => `Your teacher is asking everyone to go to "${step}" in ${title}.`,
	go: 'Go there',
	activity: (title: string): string => `The class is working on "${title}" now.`,
	freePlay: "It's time for free play in the sandbox.",
	openActivity: 'Open it',
	trouble: {
		lost: "Can't reach your teacher's computer. Keep working, but don't reload this page. It will catch up by itself.",
		refused: "Your teacher's computer isn't accepting your progress. Open the class link again.",
		ended: 'Your teacher has started another class. Reload this page to join it.',
		full: 'This class is full. You can keep working, and give your teacher a progress file.',
		large: 'Your progress is too large to send. You can keep working, and give your teacher a progress file.',
		unsaved: "Your teacher's computer can't save results right now. Tell your teacher, and keep working."
	},
	count: (learners: number): string =>
		`${units(learners, 'learner')}. Live results are kept on the computer that runs the class.`,
	source: 'Live class',
	room: 'Right now',
	link: 'Link for learners',
	present: (learners: number, stuck: number): string =>
		learners === 0
			? 'Nobody is connected. Show your learners this link.'
			: `${learners} connected${stuck > 0 ? `, ${stuck} stuck` : ''}`,
	stuck: (minutes: number, commands: number): string =>
		`stuck: ${minutes > 0 ? `${minutes} min, ` : ''}${units(commands, 'command')}`,
	goal: {
		open: 'Open goal: ',
		question: "The step's question hasn't been answered.",
		untested: 'No fix has been tested yet.'
	},
	ask: {
		button: 'Ask for help',
		detail: 'Sends your terminals and files to your teacher',
		confirm: {
			title: 'Ask your teacher for help?',
			text: "This sends your terminals and files from this lesson to your teacher's computer, with placeholders for your passwords. Only your teacher can open them, and may show them to the class without your name. You can keep working, and it doesn't cost any points.",
			yes: 'Send to my teacher',
			no: 'Cancel'
		},
		state: {
			sending: "Your request for help hasn't reached your teacher yet. Keep this page open.",
			waiting: 'Your teacher has your request for help. You can keep working.',
			withdrawing: "Your request is being deleted from your teacher's computer.",
			large: "Your request wasn't sent, because it's too large for your teacher's computer. Ask in person.",
			failed: "Your teacher's computer didn't accept your request. Ask in person."
		},
		withdraw: 'Withdraw it'
	},
	requests: {
		title: (count: number): string => `${units(count, 'request')} for help`,
		waiting: (minutes: number): string => (minutes > 0 ? `waiting for ${minutes} min` : 'just now'),
		solved: 'is past this step now',
		open: 'Open their cluster',
		close: 'Close the request'
	},
	copy: {
		opening: "Opening the learner's cluster…",
		title: (name: string): string => `This is a copy of ${name}'s cluster.`,
		text: "Rewind it, or try a fix. Their own cluster doesn't change.",
		commands: (failed: number): string => `Their commands: ${failed > 0 ? failed : 'none'} failed`,
		times: (count: number): string => `${count} times`,
		output: 'Show the error',
		project: 'Project without the name',
		blocked: "Your browser has blocked the projector's window. Allow pop-ups for this site, and try again.",
		back: 'Back to the class',
		shortened:
			'This copy ends ten minutes after the last thing that the learner did. The rest of their wait was left out.',
		busy: 'The replay was stopped, because this cluster needs more simulation than grading allows for a whole lesson.',
		failure: {
			long: "This cluster has run for more than 7 days of simulated time, which is the limit. Look at it on the learner's screen.",
			bug: "Swarmlab failed while opening this request. Reload the page to try again. The browser's console has the error.",
			refused: 'Only the teacher can open a request for help.',
			lost: 'The request couldn\'t be loaded. Check that "swarmlab class" is running, and reload this page.',
			gone: 'This request has been closed, withdrawn or replaced by a newer one.',
			damaged: "This request is damaged, or belongs to a lesson that this class doesn't have."
		}
	},
	elsewhere: 'Not in a lesson',
	away: 'Not connected',
	offered: 'Offered on every screen.',
	notOffered: "Couldn't offer this step. Is the class still running?",
	stopped:
		'"swarmlab class" isn\'t responding, so this may be out of date. Start it again, and everybody will catch up.',
	needsSecret:
		'Only the teacher can see live results. If that\'s you, open the class page at the address that "swarmlab class" has printed.'
};

export type LiveTexts = typeof liveTexts;
