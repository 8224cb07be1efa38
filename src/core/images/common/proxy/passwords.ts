import { fromBase64 } from '../../../formats/base64.ts';
import type { Notes } from '../../../sim/notes.ts';
import { matchesHash } from '../../../formats/password-hash.ts';

const CACHE_MAX = 256;
/** Caches the results of password checks, because hashing is slow and simulated visitors repeat the same password. */
const checked = new Map<string, boolean | undefined>();

/** Parses Basic credentials from the value of an Authorization header. */
export function basicCredentials(header: string | undefined): { user: string; password: string } | undefined {
	if (header === undefined) return undefined;
	const encoded = /^basic +([\w+/=]+)$/i.exec(header)?.[1];
	const [, user, password = ''] = /^([^:]*):(.*)$/s.exec(fromBase64(encoded ?? '')) ?? [];
	return user === undefined ? undefined : { user, password };
}

/** Returns true if `password` matches `hash`, which is in htpasswd format. */
export function verifyPassword(password: string, hash: string, notes: Notes): boolean {
	const key = `${hash}:${password}`;
	if (checked.size >= CACHE_MAX) checked.clear();
	if (!checked.has(key)) checked.set(key, matchesHash(password, hash));
	const isRight = checked.get(key);
	if (isRight === undefined && /^\$\w+\$/.test(hash))
		notes.show(
			`Swarmlab can't check passwords whose hash begins with ${hash.slice(0, 7)}, so nobody can log in with them.`
		);
	return isRight === true;
}
