export { default as Article } from './Article.svelte';
export { default as Contents } from './Contents.svelte';
export { default as Home } from './Home.svelte';
