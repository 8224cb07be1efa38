/** What `late.ts` declares, for a page to load at once. */
export { renderList, rowOf, templateFault } from './list.ts';
export { Template, TemplateError, TemplateSyntaxError } from './template.ts';
