export { diagramComponent } from '../diagrams/diagram.ts';
export { ring } from '../diagrams/rings.ts';
export { providePlaces, Size } from '../diagrams/size.svelte.ts';
export { default as Explanation } from '../explanation/Explanation.svelte';
export { default as NodeMenu } from '../faults/LateNodeMenu.svelte';
export { default as Controls } from '../time/Controls.svelte';
export { default as Diagrams } from './Diagrams.svelte';
