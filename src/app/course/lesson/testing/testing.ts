// What the goals of a step with tests need. It's loaded with the first one.
export { stepTestOf } from '../../autoplay/step-test.svelte.ts';
export { default as TestStatus } from './TestStatus.svelte';
