import { homeworkTexts } from './class/homework.ts';
import { joinTexts } from './class/learner.ts';
import { liveTexts } from './class/live.ts';
import { markTexts } from './class/marks.ts';
import { ready } from './class/ready.ts';
import { list, units } from './page/phrases.ts';

/** Texts for the class and learner pages. */
export const classTexts = {
	marks: markTexts,
	live: liveTexts,
	answers: {
		title: 'First answers',
		lesson: 'Show the answers in',
		showRight: 'Show the expected answers',
		showNames: 'Show names',
		right: 'Expected',
		predict: (step: number): string => `Prediction in step ${step}`,
		quiz: (step: number): string => `Quiz in step ${step}`,
		count: (answered: number, skipped: number): string =>
			`${units(answered, 'answer')}${skipped > 0 ? `, ${skipped} skipped` : ''}`,
		names: (names: readonly string[]): string => names.join(' · ')
	},
	names: {
		title: 'Roster',
		lead: (whereSaved: string): string =>
			`To see who's missing, type one name per line, with the student number if you have it, or paste cells from a spreadsheet. ${whereSaved}`,
		inBrowser: 'The names stay in this browser.',
		inFile: `The names are kept in the class's file, on the computer that runs "swarmlab class". Anybody with your secret address can see them.`,
		open: 'Open a CSV file',
		remove: 'Remove the roster',
		columns: 'Columns with the name',
		numberColumn: 'Column with the student number',
		noColumn: 'None',
		read: 'What Swarmlab has read',
		firstRead: (n: number): string => `The first ${n} that Swarmlab has read`,
		isHeading: (line: string): string => `"${line}" is a heading`,
		count: (n: number, numbered: number): string =>
			units(n, 'name') + (numbered > 0 ? `, ${numbered} with a student number` : ''),
		skipped: (text: string): string => `These lines don't look like names, so they're left out: ${text}`,
		unused: (name: string): string =>
			`"${name}" and the rest of its column are left out. If those are learners too, put each name on its own line.`,
		missing: (n: number, of: number): string => `${n} of ${of} missing:`,
		complete: 'Everybody on the roster has joined or handed in.',
		unlisted: 'Not on the roster:',
		encoding: "The file's encoding",
		encodings: {
			'windows-1252': 'Western, Windows (1252)',
			macintosh: 'Western, Mac (Mac Roman)',
			gb18030: 'Chinese (GBK)'
		},
		problems: {
			workbook: `Swarmlab can't read this file's format. Save the sheet as "CSV UTF-8", or copy its cells and paste them here.`,
			encoding: `This file isn't saved as UTF-8. Choose the encoding in which the names look right, or save the sheet as "CSV UTF-8".`,
			large: "This is beyond Swarmlab's limit for a roster, which is 2,000 rows or 1 MB.",
			empty: 'No names were found.'
		}
	},
	notKept: "This browser can't store the table, so it will be gone after a reload. Keep the files, or save it as CSV.",
	notInFile:
		"Your latest changes aren't in the class's file yet, so other browsers and \"swarmlab grade\" don't have them. Check that the class is running, and that neither its file nor the disk is full.",
	unnamed: 'Your class',
	count: (learners: number): string =>
		`${units(learners, 'learner')}. The files are read on this page and never uploaded.`,
	countLive: (learners: number): string =>
		`${units(learners, 'learner')}. Files that you add are kept in the class's file.`,
	empty: 'Collect the progress files of your learners to see how far everybody is.',
	projector: 'Projector',
	adopted: (title: string): string => `Your plan: ${title}`,
	fromElsewhere: 'Add homework files or progress codes',
	addFiles: 'Add files',
	addFolder: 'Add a folder',
	saveCsv: 'Save as CSV',
	drop: 'Drop progress files, a folder or a zip file here, or paste progress codes.',
	dropMore: 'Drop more files here, or paste progress codes.',
	paste: 'Progress codes',
	pasteAdd: 'Add codes',
	reading: (done: number, of: number): string => `Reading ${done} of ${of} files`,
	clear: 'Clear the table',
	clearFiles: 'Remove files and codes',
	clearing: {
		title: 'Remove all files and codes?',
		text: "This deletes the files and codes that you've added from the class's file, and all your changes to marks and rows. What learners have handed in during class stays.",
		yes: 'Remove them',
		no: 'Cancel'
	},
	legend: { done: 'Done', assisted: 'Solution shown', skipped: 'Skipped', todo: 'To do' },
	table: {
		learner: 'Learner',
		inClass: 'In class (no points)',
		status: 'Status',
		details: 'Details',
		solutions: 'Solutions',
		last: 'Last step',
		where: (lesson: string, step: number): string => `${lesson}, step ${step}`,
		finished: 'All lessons completed',
		skippedSome: 'At the end, with skipped steps',
		notStarted: 'Not started',
		cell: (done: number, of: number, assisted: number): string =>
			`${done} of ${units(of, 'step')} done${assisted > 0 ? `, ${units(assisted, 'solution')} shown` : ''}`,
		started: 'Started',
		startedBy: (n: number): string => `${units(n, 'learner')}`,
		edited: 'edited by hand',
		none: 'no checksum',
		loaded: 'loaded from somebody else',
		other: 'other assignment',
		late: 'late',
		fewer: 'another file has more'
	},
	today: 'today',
	yesterday: 'yesterday',
	heldUp: {
		before: 'Most learners are held up at ',
		after: (here: number, tries: number): string =>
			`: ${here === 1 ? 'one is' : `${here} are`} still there${tries > 0 ? `, after ${units(tries, 'command')} on average` : ''}.`,
		open: 'Open that step'
	},
	solutions: (names: readonly string[], more: number): string =>
		`Solutions shown by ${list(more > 0 ? [...names, units(more, 'other')] : names)}`,
	aside: {
		title: (n: number): string => `${units(n, 'file')} not counted`,
		another: (name: string, time: string): string => `Another file from ${name} counts instead (${time}).`,
		json: "This isn't a progress file, or it's damaged. Ask for a new one.",
		other: 'This is a different kind of file. To create a progress file, use "Save progress to a file".',
		newer: "This was made with a newer version of Swarmlab. To update it, reload this page while you're online.",
		encoding: "The page can't read this file because it isn't text in UTF-8. Save it as UTF-8, or ask for a new one.",
		size: "This file is larger than 4 MB, which is Swarmlab's limit for a progress file.",
		empty: 'There are no lessons in this file.',
		zip: "This zip file can't be opened. Unpack it, and then drop the folder here.",
		largeZip:
			"This zip file is beyond Swarmlab's limit of 500 MB, 20,000 files or 50 MB of progress files. Unpack it, and then drop the folder here.",
		noCode: 'No progress code was found in this text. Codes start with "swarmlab-".',
		badCode: 'This code is incomplete or was changed. Ask for it again.',
		lessons: (n: number): string =>
			`${units(n, 'lesson')} in this code ${n === 1 ? 'has' : 'have'} different steps on this page. The other lessons are counted.`
	},
	pasted: 'Pasted code',
	csv: {
		file: 'class.csv',
		class: 'Class',
		at: 'Current lesson',
		step: 'Current step',
		done: 'Steps done',
		assisted: 'Solutions shown',
		skipped: 'Steps skipped',
		tries: 'Commands in the current step',
		edited: 'Edited by hand',
		yes: 'yes',
		no: 'no',
		unknown: 'unknown',
		source: 'File',
		of: (title: string, steps: number): string => `${title} (${units(steps, 'step')})`
	},
	ready,
	homework: homeworkTexts,
	plan: {
		title: 'Class link',
		lead: 'Send this link to your learners. They type their name once, and then see the lessons of your class.',
		name: 'Name of the class',
		lessons: 'Lessons',
		lessonsLead: "If you don't choose any lessons, the class gets the whole course.",
		chosen: (text: string): string => `You've chosen ${text}, in this order:`,
		up: (title: string): string => `Move "${title}" up`,
		down: (title: string): string => `Move "${title}" down`,
		language: 'Language',
		anyLanguage: "Each learner's own",
		size: 'Text size',
		needsName: 'Give your class a name first.',
		link: 'Link'
	},
	lead: {
		title: 'Teach a step',
		lesson: 'Lesson',
		step: 'Step',
		notes: 'Teacher notes',
		hidden: 'Teacher notes are hidden while you present. Turn off large type to see them.',
		counts: (name: string): string =>
			`Reading them counts as seeing the step's solution, ${name ? `for ${name}` : 'for the progress in this browser'}.`,
		show: 'Show the notes',
		goals: 'Goals',
		solution: 'Solution',
		predictions: 'Predictions',
		mistakes: 'Common mistakes',
		says: (text: string): string => `Learners then read: ${text}`,
		failed: "Can't load this lesson. Check your internet connection, and then try again.",
		none: 'This step has nothing to solve.'
	},
	code: {
		codeLead:
			"This code contains the steps you've completed. Send it to your teacher, or load it in another browser to continue there.",
		copy: 'Copy code',
		copied: 'Copied',
		enter: 'Code from another browser',
		load: 'Load code',
		loaded: (lessons: number): string => `Your progress in ${units(lessons, 'lesson')} has been loaded.`,
		codeIsNoProof: "A code has no recordings, so it doesn't count for your assignment. Hand in the file instead.",
		badCode: 'This code is incomplete or was changed. Copy it again from where you saved it.',
		newCode: "This code was made with a newer version of Swarmlab. To update it, reload this page while you're online.",
		noCode: 'There\'s no progress code in this text. Codes start with "swarmlab-".',
		close: 'Close'
	},
	handIn: {
		title: 'Your assignment',
		due: (date: string): string => `It's due ${date}.`,
		wasDue: (date: string): string => `It was due ${date}. What you hand in now is marked as late.`,
		total: (points: number, of: number): string => `${points} of ${of} points so far`,
		points: (points: number): string => units(points, 'point'),
		rules:
			'You get points for the steps that you do yourself, without opening their solution. Hints, Undo and restarts are free.',
		recorded: (steps: number, of: number, assisted: number): string =>
			`${steps} of ${units(of, 'step')} recorded${assisted > 0 ? `, ${units(assisted, 'solution')} seen` : ''}`,
		gaps: "Steps that you skipped, loaded from a code or did before this assignment aren't recorded. Do them again to make them count.",
		again: 'Start over',
		againIn: (title: string): string => `Start over: ${title}`,
		save: 'Hand in',
		preparing: 'Getting the file ready…',
		contains:
			'This saves a file for you to send. It has what you typed in these lessons, with placeholders for your passwords, and your teacher can watch it. Save it before a break, too: Safari can delete your work after seven days without a visit.',
		sends:
			'Your work is handed in whenever you finish one of these lessons, or choose "Hand in". That sends what you typed in them to your teacher, who can watch it. Your passwords are replaced first. You can hand in again later, and your best work in each lesson counts.',
		fromHome: (name: string): string =>
			`To work from home, take this link with you, and join there as ${name}. Your work here doesn't move with you, so hand it in before you leave.`,
		homeLink: 'Link for home',
		onlyHere:
			"This page only works while your teacher's computer is running the class. To work from home, ask your teacher for a link.",
		unsent: (steps: number): string => `You have ${units(steps, 'step')} to hand in.`,
		reminder: "You have work that you haven't handed in.",
		open: 'Show the assignment',
		sending: 'Sending…',
		arrived: (date: string): string => `Your teacher's computer received your work on ${date}.`,
		arrivedLate: (date: string): string =>
			`Your teacher's computer received your work on ${date}. That's after the due date, so any new steps in it are late.`,
		failed: "Your teacher's computer hasn't confirmed your work. Try again, or give your teacher the file.",
		large: "Your teacher's computer has no room for your work. Give your teacher the file.",
		changed: "The class isn't collecting this assignment now. Give your teacher the file.",
		nothing: {
			title: 'Hand in without any work?',
			text: "You haven't done any steps of this assignment in this browser. If you worked on another computer, hand in from there, or open your progress file here first.",
			yes: 'Hand in anyway',
			no: "Don't hand in"
		},
		nothingToSave: { title: 'Save a file without any work?', yes: 'Save anyway', no: "Don't save" },
		instead: 'Save the file',
		saved: 'Your file has been saved. Remember to send it to your teacher.'
	},
	cost: {
		see: { title: 'Show the solution?', yes: 'Show it anyway', no: "Don't show it" },
		seen: (points: number): string =>
			`This costs you ${units(points, 'point')} in your assignment, even if you do it yourself afterwards. Hints are free.`,
		seenAfter: (points: number): string =>
			`You've already earned ${units(points, 'point')} for this step. If you see its solution, it no longer counts in what you hand in afterwards.`,
		play: { title: 'Skip ahead?', yes: 'Skip ahead', no: "Don't skip" },
		played: (steps: number, points: number): string =>
			`This skips ${units(steps, 'step')} of your assignment, worth ${units(points, 'point')}. To make up for it later, restart the lesson and do ${steps === 1 ? 'that step' : 'those steps'} yourself.`
	},
	...joinTexts
};

export type ClassTexts = typeof classTexts;
