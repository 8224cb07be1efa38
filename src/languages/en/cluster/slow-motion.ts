import type { Scene } from '../../../core/view/slow-motion.ts';
import { summarizeRequest } from '../../../core/view/requests/request-summary.ts';
import { list } from './phrases.ts';

/** What the explanation line says while slow motion holds time. */
export const slowMotion = {
	/** Shown in films and figures, which have no line. */
	tag: 'Slow motion',
	skips: ' · any key skips it',
	beat(scene: Scene): string {
		if (scene.is === 'trip')
			return `${scene.nth > 1 ? `Request ${scene.nth}` : 'Your request'} goes to ${summarizeRequest(scene.journey).address}`;
		const { machine, topic } = scene;
		if (scene.is === 'timeout') return `${machine}'s timer runs out, so it becomes a candidate`;
		if (scene.is === 'ask')
			return topic === 'election'
				? `${machine} asks the other managers for their votes`
				: `${machine} sends the change to the other managers`;
		return topic === 'election'
			? `${list(scene.from)}'s answer goes back to ${machine}`
			: `${machine} waits until a majority has confirmed the change`;
	}
};
