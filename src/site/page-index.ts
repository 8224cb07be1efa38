import type { SiteIndex } from '../app/catalog/site-index.ts';

/** Matches the element that holds a page's lesson index, and captures its JSON. */
export const INDEX = /<script type="application\/json" id="site-index">([^]*?)<\/script>/;

export const indexIn = (page: string): SiteIndex => JSON.parse(INDEX.exec(page)![1]!) as SiteIndex;
