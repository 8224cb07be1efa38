import { list, units } from '../page/phrases.ts';

/** Texts about grading, used by the class page and `swarmlab grade`. */
export const markTexts = {
	verdict: 'Verdict',
	points: 'Points',
	outOf: (points: number | undefined, of: number): string => `${points ?? '?'} of ${of}`,
	statuses: { graded: 'Graded', missing: 'Missing', look: 'Needs a look' },
	onlyOnRoster: "On the roster, but hasn't joined or handed anything in.",
	verdicts: {
		verified: 'Verified',
		partly: 'Partly verified',
		mismatch: "Doesn't match",
		ungraded: 'Not graded yet',
		absent: 'Not handed in',
		unverified: 'Not verified',
		forged: 'Forged',
		damaged: 'Damaged',
		copied: 'Copied'
	},
	findings: {
		cut: 'The file is cut off or garbled. Ask for a new one.',
		missing: 'This upload has no progress file that Swarmlab can read. Ask for a new one.',
		otherName: (sender: string, name: string): string =>
			`${sender} handed in a file with the name "${name}". Is that the same person? The name doesn't affect the points.`,
		namesake: (name: string): string =>
			`Another row (${name}) has the same name or student number. Is that the same person? If so, merge the rows on the class page.`,
		typedName: (name: string): string => `This learner entered the name "${name}", with the roster's student number.`,
		numberOnly: (name: string): string =>
			`Somebody entered this student number with the name "${name}". Is that the same person?`,
		otherNumber: (number: string): string =>
			`This learner entered the student number ${number}, but the roster has another one. Is that the same person?`,
		listedTwice:
			"The roster has this name more than once, and the learner hasn't entered one of those student numbers. Ask who it is.",
		overlap: (title: string, name: string): string =>
			`Another row (${name}) has the same name in its file, and some of the same keystrokes in "${title}". Is it one person, a mix-up on a shared computer, or a copy? Both rows keep their points until you decide.`,
		edited: "The file was changed after it was saved: its checksum doesn't match.",
		plain: "There are no recordings, so the ticks can't be checked. Only files for an assignment have recordings.",
		absent: 'Nothing has been handed in for this assignment.',
		pending: 'This hand-in is being graded.',
		lost: (path: string): string =>
			`Work was handed in, but ${path} is missing or damaged. Put it back beside the class's file, and then reload the page or grade again.`,
		late: "The file was saved after the due date, according to the learner's clock.",
		receivedLate: (time: string): string =>
			`The work arrived after the due date, on ${time} by the clock of the teacher's computer.`,
		assignment: (title: string): string => `The file is for another assignment, "${title}".`,
		sender: (sender: string, name: string): string => `${sender} handed in a file that was made by ${name}.`,
		owner: (title: string, name: string): string => `The recording of "${title}" was made by ${name}.`,
		seed: (title: string): string =>
			`The recording of "${title}" wasn't made under the name in this file, or not for this assignment. It doesn't fit anybody else in the class, so ask the learner where it's from.`,
		twin: (title: string, name: string): string =>
			`In "${title}", keys were pressed at the same intervals as in the file of ${name}, to the millisecond. One is a copy of the other.`,
		lent: (title: string, name: string): string => `${name} handed in a copy of this recording of "${title}".`,
		unreadable: (title: string): string => `The recording of "${title}" can't be read. Ask for a new file.`,
		inputs: (title: string): string =>
			`In the recording of "${title}", something is done before the machines have started.`,
		machines: (title: string): string =>
			`The recording of "${title}" doesn't start as the lesson does: its machines, files, images or history differ. Either it was forged, or the lesson has changed. It was replayed on the lesson's own machines.`,
		missed: (title: string, steps: number): string =>
			`In "${title}", the replay doesn't confirm ${units(steps, 'step')} that the file claims. Either it was forged, or the lesson or Swarmlab has changed. Only confirmed steps count.`,
		unrecorded: (title: string, steps: number): string =>
			`In "${title}", ${steps === 1 ? "one step has a tick but no recording, so it doesn't" : `${steps} steps have a tick but no recording, so they don't`} count.`,
		edition: (title: string): string =>
			`"${title}" has changed since this was recorded, and the version that the learner had isn't available here. Only steps that today's version confirms are counted. Grade the file with the learner's version, or set the points yourself.`,
		simulation: (title: string): string =>
			`Swarmlab's simulation has changed since "${title}" was recorded, and can't replay all of it. Only confirmed steps are counted. Grade the file with the learner's version of Swarmlab, or set the points yourself.`,
		long: (title: string, days: number): string =>
			`"${title}" has ${units(days, 'day')} of recordings, which is more than Swarmlab replays. Set the points yourself, or lift the limit with "swarmlab grade --seconds".`,
		busy: (title: string): string =>
			`Replaying "${title}" takes more work than a whole weekend in any lesson of the course, so it was stopped. Set the points yourself, or lift the limit with "swarmlab grade --seconds".`,
		slow: (title: string): string =>
			`Replaying "${title}" took longer than --seconds allows. Grade it again with more time, or without that option.`,
		stopped: (title: string): string => `Grading was stopped before "${title}" had been replayed. Grade it again.`,
		offline: (title: string): string =>
			`The earlier versions of "${title}" couldn't be loaded. Check your connection, and grade it again.`,
		failed: (title: string, message: string): string =>
			`Swarmlab failed while replaying "${title}". That isn't the learner's fault. Grade it again, or set the points yourself. (${message})`,
		file: (source: string, time: string): string => [source, time && `saved ${time}`].filter(Boolean).join(', '),
		otherFile: (title: string, file: string): string => `"${title}" is taken from another file (${file}).`,
		unconfirmedFile: (title: string, file: string, verdict: string): string =>
			`In "${title}", another file claims more steps (${file}), but its verdict is "${verdict}". The best verified work counts instead.`,
		earlierUpload: (title: string): string => `"${title}" keeps its points from an earlier upload.`,
		fewerPoints: (title: string, points: number, file: string, more: number | undefined, other: string): string =>
			`In "${title}", the work that counts is worth ${units(points, 'point')} (${file}), but another file ${more === undefined ? "may be worth more, and hasn't been graded yet" : `is worth ${more}`} (${other}). The points stay unless the teacher changes them.`,
		fewerSteps: (title: string, steps: number, file: string, more: number, other: string): string =>
			`In "${title}", the work that counts has ${units(steps, 'step')} done (${file}), but another file has ${more} (${other}).`,
		loaded: (names: readonly string[]): string => `Some of the progress was loaded from somebody else: ${list(names)}.`,
		loadedEdited: 'Some of the progress was loaded from an edited file.'
	},
	losses: {
		assisted: (title: string, steps: number, points: number): string =>
			`"${title}" loses ${units(points, 'point')}: the learner saw the solution of ${units(steps, 'step')}.`,
		unconfirmed: (title: string, steps: number, points: number): string =>
			`"${title}" loses ${units(points, 'point')}: no replay confirms ${units(steps, 'step')} with a tick.`,
		skipped: (title: string, steps: number, points: number): string =>
			`"${title}" loses ${units(points, 'point')}: the learner skipped ${units(steps, 'step')}.`,
		undone: (title: string, steps: number, points: number): string =>
			`"${title}" loses ${units(points, 'point')}: the learner hasn't done ${units(steps, 'step')}.`
	},
	beingGraded: 'being graded',
	steps: (done: number, of: number, assisted: number): string =>
		`${done} of ${units(of, 'step')} confirmed${assisted > 0 ? `, ${assisted} of them with the solution` : ''}`,
	total: (points: number, of: number): string => `${points} of ${units(of, 'point')}`,
	allConfirmed: 'The replay has confirmed every step that has a tick.',
	source: (file: string, time: string): string => `${file}, saved ${time}`,
	replaying: (done: number, of: number): string => `Replayed ${done} of ${units(of, 'recorded lesson')}`,
	ready: 'The marks are ready.',
	stop: 'Stop grading',
	again: 'Grade the rest',
	ungraded: (n: number): string => `${n === 1 ? "One row isn't" : `${n} rows aren't`} graded yet.`,
	byFiles: "The lessons and the due date are those that most files name. Check that they're the ones you set.",
	gradeOther: (title: string): string => `Grade "${title}" instead`,
	missing: (names: readonly string[]): string =>
		`This site doesn't have ${list(names)}, so the points leave ${names.length === 1 ? 'it' : 'them'} out.`,
	watch: {
		one: 'Watch',
		other: (n: number): string => `Watch the other file${n > 0 ? `, attempt ${n}` : ''}`,
		nth: (n: number): string => `Watch attempt ${n}`,
		title: (name: string): string => `This is where ${name} left off.`,
		text: 'Go back to return to the class.',
		play: 'Play from the start',
		failed: "This attempt couldn't be opened. If you're online, the browser's console says why."
	},
	question: 'question for you',
	decided: 'your decision',
	edit: {
		title: 'Change or confirm this row',
		note: 'Note (optional)',
		save: 'Save the mark',
		reset: "Use Swarmlab's mark",
		sameAs: 'Same person as',
		choose: 'Choose a row',
		merge: 'Merge the rows',
		mergeLead: 'In a merged row, each lesson is taken from the file with the best verified work.',
		alsoCounted: (text: string): string => `Also counted: ${text}`,
		notCounted: (text: string): string => `Not counted: ${text}`,
		split: 'Give it its own row',
		remove: 'Remove this row',
		removed: "You've removed this row.",
		restore: 'Put it back'
	},
	changes: {
		verdict: (text: string): string => `The verdict was changed from "${text}".`,
		points: (before: number): string => `The points were changed from ${before}.`,
		ownPoints: 'The points were set without a complete replay.',
		confirmed: 'The mark was confirmed.',
		newFile: 'That was decided for another file than the one that counts now. Does it still hold?',
		merged: 'This row was merged with another.',
		split: 'This row was split from another.'
	},
	csv: {
		id: 'Platform ID',
		number: 'Student number',
		changes: 'Changed by the teacher',
		findings: 'Findings',
		saved: 'Saved',
		late: 'Late',
		outOf: 'Out of',
		pointsIn: (title: string): string => `Points: ${title}`
	}
};

export type MarkTexts = typeof markTexts;
