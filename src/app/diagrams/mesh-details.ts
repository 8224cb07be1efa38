export { default as FlightCaption } from './FlightCaption.svelte';
export { default as IngressSide } from './IngressSide.svelte';
