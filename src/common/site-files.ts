/** Matches files with a content hash in their name, which browsers may cache forever. */
export const IMMUTABLE_FILE = /^(assets|lessons)\/.*-[\w-]{8}\.\w+$/;
