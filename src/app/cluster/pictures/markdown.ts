/** Returns the Markdown that shows a picture file, as a link if there is one. */
export function pictureMarkdown(file: string, alt: string, link: string | undefined): string {
	const text = alt
		.replaceAll('`', '')
		.replace(/\s+/g, ' ')
		.trim()
		.replace(/[\\[\]<>*_&]/g, '\\$&');
	const image = `![${text}](${destination(encodeURIComponent(file))})`;
	return link ? `[${image}](${destination(link)})` : image;
}

const destination = (address: string): string => address.replaceAll('(', '%28').replaceAll(')', '%29');
