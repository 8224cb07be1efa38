export { mayPlay, maySee, playCost } from './costs.ts';
export { goOnAsOwner } from './file-owner.ts';
export { default as HandIn } from './HandIn.svelte';
export { default as Reminder } from './Reminder.svelte';
