import { isLocalAddress } from '../../../classroom/homework-link.ts';
import { siteAddress } from '../../routing/site-address.ts';

/** Returns the site's address if other people can open it. */
export function publishedAddress(): string | undefined {
	const address = siteAddress();
	return /^https?:/.test(address) && !isLocalAddress(address) ? address : undefined;
}

/** Returns the short address for a picture's credit, or '' if the site isn't published. */
export const creditedSite = (): string => publishedAddress()?.replace(/^https?:\/\/|\/(?:index\.html)?$/g, '') ?? '';
