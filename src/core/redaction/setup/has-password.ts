// Decides the mode of an exported file that keeps its values. Nothing here decides what's hidden.
import { HASH } from '../hidden.ts';
import { Excerpt } from './excerpt.ts';
import { MAX_FILE_LENGTH, scanFile } from './file-values.ts';
import { Knowledge, Scan } from './scan.ts';

/** Returns true if the text contains a private key or a registry login, which placeholders can't make safe to export. */
export const hasPrivateKey = (text: string): boolean => /PRIVATE KEY-----|"PrivateKey"|"auths"\s*:/.test(text);

/** Returns true if a file has a key, a token, a hash, or a hidden value that's named or used as a password. */
export function hasPassword(path: string, text: string): boolean {
	if (hasPrivateKey(text) || text.includes('SWMTKN-') || text.search(HASH) >= 0) return true;
	if (text.length > MAX_FILE_LENGTH) return false;
	const scan = new Scan(new Knowledge());
	scanFile(path, Excerpt.of(text), scan);
	return scan.found.some(({ isPassword }) => isPassword);
}
