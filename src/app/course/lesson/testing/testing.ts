// Entry point of the lazy chunk for steps that have tests.
export { stepTestOf } from '../../../simulation/autoplay/step-test.svelte.ts';
export { default as TestStatus } from './TestStatus.svelte';
