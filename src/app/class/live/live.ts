export { default as Bring } from './Bring.svelte';
export { default as LiveNotes } from './LiveNotes.svelte';
export { default as Room } from './Room.svelte';
export { teaching } from './live-teacher.svelte.ts';
export { handIn } from './client.ts';
