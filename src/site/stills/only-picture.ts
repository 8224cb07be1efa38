/** Matches an opening tag. Allows `>` in attribute values, because Svelte doesn't escape it there. */
const TAG = /<\w+(?:\s+[\w:-]+(?:="[^"]*")?)*\s*\/?>/g;
const FOR_MARKS = / (?:role|tabindex|title|aria-[\w-]+|data-(?:mark|seq|machine))="[^"]*"/g;

/** Strips HTML comments, which Svelte only needs for hydration. */
export const withoutComments = (html: string): string => html.replace(/<!--[^>]*-->/g, '');

/**
 * Shrinks a rendered diagram by removing labels and interactive attributes, and shortening decimals. Still images have
 * a separate text alternative.
 */
export function onlyPicture(html: string): string {
	return html
		.replace(/<(title|desc)\b[^<]*<\/\1>/g, '')
		.replace(TAG, (tag) => tag.replace(FOR_MARKS, '').replace(/(\d\.\d\d)\d+/g, '$1'));
}
