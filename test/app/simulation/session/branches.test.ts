import { expect, it } from 'vitest';
import { Branches } from '../../../../src/app/simulation/session/branches.svelte.ts';
import { Story } from '../../../core/view/story.ts';

it('a branch that begins at an image pull has an integer event number, which stored branches require', () => {
	const { world } = Story.swarm(1, 0).do('docker pull nginx');
	const { t, seq } = world.sim.trace.retained.find(({ type }) => type === 'image.transfer')!;
	const branches = new Branches();
	branches.begin({ t, seq }, branches.leave({ recording: world.recording(), clicks: {}, moments: [] }));
	expect([seq, branches.current.from!.seq].map(Number.isInteger)).toEqual([false, true]);
});
