import type { ClusterTexts } from '../en/cluster.ts';
import type { Language } from '../../core/locale/languages.ts';

/**
 * The cluster texts of each loaded language. `loadLanguages` fills this in Node, and the page adds languages on demand.
 */
export const CLUSTER_TEXTS = {} as Record<Language, ClusterTexts>;
