/** Matches files with a content hash in their name, which browsers may cache forever. */
export const NEVER_CHANGES = /^(assets|lessons)\/.*-[\w-]{8}\.\w+$/;
