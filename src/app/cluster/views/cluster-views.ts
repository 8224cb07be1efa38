export { diagramComponent } from '../diagrams/diagram.ts';
export { default as Explanation } from './ExplanationLine.svelte';
export { default as RequestSentence } from '../explanation/RequestSentence.svelte';
export { default as Controls } from '../time/Controls.svelte';
export { default as SkipWait } from '../time/SkipWait.svelte';
export { default as TimeButton } from '../time/TimeButton.svelte';
export { default as TimeTools } from '../time/TimeTools.svelte';
export { default as Diagrams } from './Diagrams.svelte';
export { followSubject } from './follow-subject.ts';
