/** Prefix of the keys under which blog posts save their clusters. A blog can share its origin with the course. */
export const POST_PREFIX = 'swarm-lab-post ';

export const postKeys = (backend: Pick<Storage, 'key' | 'length'>): string[] =>
	Array.from({ length: backend.length }, (_, i) => backend.key(i) ?? '').filter((key) => key.startsWith(POST_PREFIX));
