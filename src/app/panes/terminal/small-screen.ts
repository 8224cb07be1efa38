export { default as TerminalKeys } from './TerminalKeys.svelte';
export { default as PhoneInput } from './PhoneInput.svelte';
