// What the page does by itself in steps with tests, and in those that only prepare a lesson. It's loaded with the first one.
import { untrack } from 'svelte';
import { hurrySetup } from '../../course/autoplay/hurry-setup.ts';
import { stepTestOf } from '../../course/autoplay/step-test.svelte.ts';
import type { Walk } from './walk.svelte.ts';

/** Call it in an effect. It works while the lesson's text isn't shown, too. */
export function followStep({ session, guide, isSimulated, isSkipping }: Walk): void {
	if (!session || !isSimulated || isSkipping) return;
	stepTestOf(session).runIfDue();
	if (!guide.step.isSetup) return;
	const last = guide.step.blocks.findLastIndex(({ type }) => type === 'command');
	for (const [index, run] of guide.runs) untrack(() => void hurrySetup(session, run, index === last));
}
