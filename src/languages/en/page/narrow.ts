/** Texts that only the layout for phones and narrow embeds needs. */
export const narrow = {
	enlarge: 'Enlarge the diagram',
	shrink: 'Shrink the diagram',
	more: 'Hints and more',
	notOver: 'Finish this step first. The ⋯ menu has help.',
	lessonDone: 'Lesson complete.',
	unread: 'with new text',
	urgent: 'Something is in your way. Tap the goal to see what.',
	diagrams: 'Other diagrams and the timeline'
};
