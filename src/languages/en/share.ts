/** Texts for the Share menu, and for opening a shared link. */
export const share = {
	saveAs: {
		saveAs: 'Save as…',
		sh: 'Script for real machines (.sh)',
		folder: 'Folder for real servers (.zip)…',
		help: {
			sh: 'It repeats all your commands. Put real passwords in place of the placeholders first. At the end, every machine leaves the swarm.',
			folder: 'It has your files so far and a setup script, with placeholders for the values that may be passwords.'
		},
		md: 'Transcript (.md)',
		cast: 'Terminal recording for asciinema (.cast)',
		diagram: 'Picture (.gif, .png or .svg)…',
		picture: 'Save this picture',
		working: 'Getting the file ready…',
		saved: (file: string): string => `Saved as ${file}.`,
		failed: "The file couldn't be created. Try again in a moment."
	},
	copyEmbed: {
		copy: 'Copy embed code',
		step: 'Embed only this step',
		help: 'Paste it into a blog post or any other web page.',
		example: 'See a blog post with Run buttons',
		copied: 'Embed code copied.',
		unreachable: (host: string): string =>
			`Readers on the internet can't reach ${host}. Run "swarmlab site --posts" with your post's file, and use the script that it prints.`,
		notCopied: "Your browser didn't copy it. Copy it from this field:"
	},
	puzzle: 'Share as a puzzle…',
	puzzleHelp: "Let somebody else repair what you've broken.",
	note: 'Note (optional)',
	copy: 'Copy link',
	about: (size: string, clock: string): string => `${size}, opens at ${clock}`,
	copied: (size: string, clock: string): string => `Link copied (${size}). It opens at ${clock}.`,
	unreachable: (host: string): string => `It only opens for people who can reach ${host}, so not on the internet.`,
	notCopied: "Your browser doesn't let this page copy anything. Copy the link yourself:",
	long: (most: string): string => `Some chat programs, such as Discord, only accept ${most} characters.`,
	tooLong: (size: string, most: string): string =>
		`This session is too long for a link: it would have ${size} characters, but many chat programs only accept ${most}. Send a file instead.`,
	failed: "The session can't be put into a link right now. Send a file instead.",
	oneBranch:
		'The link only has the branch in view, because it would be too long with the others. A recording has all of them.',
	embedLacks: {
		branches: 'The code only has the branch in view, because it would be too long with the others.',
		session: "This session can't be put into the code, so your readers will get a new swarm of the same size."
	},
	file: 'Save a recording to share',
	fileHelp: 'To open it, choose "Open file" at the top of the page.',

	says: 'A note from the person who shared this:',
	yours: 'This is a shared session. Your own session of this lesson is still there.',
	back: 'Back to my session',
	unreadable: "This link can't be opened.",
	damaged: 'Part of it is missing or was changed. Ask for it again, or copy the whole link.',
	large: (megabytes: number): string => `It unpacks to more than ${megabytes} MB, which is Swarmlab's limit.`,
	newer: (version: string): string =>
		`It was made with a newer version of Swarmlab (link format ${version}). To get that version, reload the page while you're online, or open the link where it was made.`,
	lessonGone: (lesson: string): string => `It belongs to the lesson "${lesson}", which isn't part of the course here.`,
	lessonChanged: 'The machines in this lesson have changed since the link was created.',
	differs: {
		title: "This session didn't end the way it did when the link was created.",
		text: (was: string, is: string): string =>
			was === is
				? 'The nodes and services are the same, but details may differ.'
				: `The nodes and services are the same, but details may differ. The link was made with Swarmlab ${was}, and this is ${is}.`
	}
};

export type ShareTexts = typeof share;
