/** Files with a hash in their name. `swarmlab class` lets browsers keep them without asking again. */
export const NEVER_CHANGES = /^(assets|lessons)\/.*-[\w-]{8}\.\w+$/;
