import { Late } from '../../sim/late.ts';
import type * as Templates from './templates.ts';

/** Go templates, which only a `--format` of somebody's own needs: `templates.ts`. */
export type TemplateSoftware = typeof Templates;
export const templateSoftware = new Late<TemplateSoftware>('Go templates');
