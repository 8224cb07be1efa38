import { hasWebKit } from '../../support/install/firefox-webkit.ts';
import { byTier } from '../../support/tiers.ts';
import { startChromium } from './chromium.ts';
import { startFirefox } from './firefox.ts';
import type { Visitor } from './visitor.ts';
import { startWebKit } from './webkit.ts';

export const ALL_BROWSERS: [name: string, start: () => Promise<Visitor>][] = [
	['Chromium', startChromium],
	['Firefox', startFirefox]
];
if (hasWebKit) ALL_BROWSERS.push(['WebKitGTK', startWebKit]);

/** Returns all browsers in a full run, and otherwise only `usual`. engines.test.ts always uses Firefox and WebKitGTK. */
export function browsers(usual: 'Chromium' | 'Firefox'): typeof ALL_BROWSERS {
	return byTier(
		ALL_BROWSERS.filter(([name]) => name === usual),
		ALL_BROWSERS
	);
}
