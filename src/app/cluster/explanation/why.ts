export { whatIsWrong } from '../../../core/view/diagnosis/diagnose.ts';
export { problemText } from '../../../languages/narration/problem-text.ts';
export { DIAGNOSIS_TEXTS } from './diagnosis-texts.ts';
export { default as Why } from './WhyButton.svelte';
