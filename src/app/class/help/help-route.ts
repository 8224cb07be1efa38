import type { Route } from '../../routing/route.ts';

export const HELP_PREFIX = 'help=';

/** Returns the route at which the teacher opens a request for help. */
export const helpRoute = (id: string): Route => ({ page: 'class', link: HELP_PREFIX + id });
