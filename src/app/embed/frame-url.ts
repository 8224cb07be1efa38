/**
 * The frame's URL, whose query holds the embed options. An inline frame has no URL of its own, so loader/inline.ts
 * passes it in `data-address`.
 */
export const frameUrl = new URL(document.documentElement.dataset['address'] ?? location.href);
// Fall back to the copy of the query in the frame's name. Servers such as `docusaurus serve` drop the query when they
// redirect x.html to x.
if (frameUrl.search === '' && window.name.startsWith('?')) frameUrl.search = window.name;
