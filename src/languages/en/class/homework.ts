import { list } from '../page/phrases.ts';

/** Texts for setting homework on the class page. */
export const homeworkTexts = {
	title: 'Homework',
	lead: 'Each learner gets their own variants of the homework, and this page grades what they hand in. The lessons from class keep their ticks, and earn no points.',
	planned: 'Your plan suggests',
	fromPlan: "Set the plan's homework",
	own: 'Choose other lessons',
	name: 'Title',
	numbered: (n: number): string => `Homework ${n}`,
	due: 'Due date',
	wasDue: (date: string): string => `It was due ${date}.`,
	past: 'This date has passed, so anything that learners hand in now is marked as late.',
	needsLessons: 'Choose at least one lesson.',
	overlap: (names: readonly string[]): string =>
		`Your class may already have worked on ${list(names.map((name) => `"${name}"`))}. As homework, a lesson starts again at step 1, on new machines. Its earlier ticks earn no points, and the hand-in replaces them in the table.`,
	sameTitle:
		"You've used this title before, so this continues that homework, and its files count. For new homework, choose another title.",
	set: 'Set the homework',
	save: 'Save the changes',
	cancel: 'Cancel',
	change: 'Change',
	next: 'Set the next homework',
	replaces: (title: string): string =>
		`Learners have one assignment at a time, so this replaces "${title}". You keep its marks, and can still add files for it.`,
	unsent: (names: readonly string[]): string =>
		`${list(names)} ${names.length === 1 ? 'has' : 'have'} done steps that haven't been handed in. Ask them to choose "Hand in" before you end or replace this homework, or those steps only count if they bring you a file.`,
	end: 'End the homework',
	ending: {
		title: 'End this homework?',
		text: "A live class stops collecting it. You keep its marks, and links that you've sent keep working.",
		yes: 'End it',
		no: 'Cancel'
	},
	site: 'Address of a published Swarmlab site',
	notFromHome:
		'The link below won\'t work from home, because it points at your computer or your local network. Enter the address of a published site with these lessons. You can make one with "swarmlab site".',
	badSite:
		"This isn't a site's address. Copy it from your browser's address bar, such as https://example.org/swarmlab/.",
	localSite:
		"This address is on a local network, too. Learners who can't reach that network from home can't open the link.",
	checkSite: 'Open the link once, to check that the site has these lessons.',
	send: 'Send this link to your learners, and again after any change. Drop the files that they send you on this page.',
	inRoom: 'Learners in the room get the homework, and each lesson that they finish is handed in by itself.',
	link: 'Homework link',
	language: (name: string): string => `The link opens in ${name}.`,
	marksFor: 'Show the marks for',
	none: 'No homework'
};

export type HomeworkTexts = typeof homeworkTexts;
