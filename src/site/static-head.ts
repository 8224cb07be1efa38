import { escapeText } from '../core/formats/html.ts';
import type { LanguageTag } from '../core/locale/languages.ts';

const POLICY = /<meta\s+http-equiv="Content-Security-Policy"[^>]*>/g;
const SHARED =
	/<meta name="(?:viewport|color-scheme|theme-color|referrer)"[^>]*>|<link rel="(?:[\w -]*icon|stylesheet)"[^>]*>/g;

interface StaticPage {
	title: string;
	summary: string;
	language: LanguageTag;
	/** The page's file name in every language, including the current one. */
	pages: readonly { language: LanguageTag; page: string }[];
	script: string;
}

/**
 * Renders the `<head>` of a static page, reusing the Content-Security-Policy, icons and styles of the built index.html.
 */
export function staticHead(index: string, { language, pages, script, ...texts }: StaticPage): string {
	const tags = (kind: RegExp): string => index.match(kind)!.join('\n');
	const [title, summary] = [escapeText(texts.title), escapeText(texts.summary)];
	return `<meta charset="utf-8" />
${tags(POLICY).replace(/script-src [^;]*/, "script-src 'self'")}
<title>${title} · Swarmlab</title>
<meta name="description" content="${summary}" />
<meta property="og:type" content="article" />
<meta property="og:site_name" content="Swarmlab" />
<meta property="og:title" content="${title}" />
<meta property="og:description" content="${summary}" />
<link rel="canonical" href="./${pages.find((one) => one.language === language)!.page}" />
${pages.map((one) => `<link rel="alternate" hreflang="${one.language}" href="./${one.page}" />`).join('\n')}
<script src="./${script}"></script>
${tags(SHARED)}`;
}
