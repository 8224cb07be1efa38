/** Texts that only the layout for phones and narrow embeds needs. */
export const narrow = {
	enlarge: 'Enlarge the diagram',
	shrink: 'Shrink the diagram',
	more: 'Hints and more',
	diagrams: 'Other diagrams and the timeline'
};
