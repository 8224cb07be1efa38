import { byLanguage } from '../../../core/locale/languages.ts';
import { loadReadyPlans } from '../../catalog/site-index.ts';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';

export const READY_PLANS = new Lazy(async () => (await loadReadyPlans()) ?? byLanguage(() => []));

/** A plan's page is at `#/class/plan=ID`. */
export const PLAN_PREFIX = 'plan=';
