import { clock } from '../../core/view/text/common.ts';
import { app } from './cluster/app.ts';
import { breaking } from './cluster/breaking.ts';
import { brokenText } from './cluster/broken.ts';
import { classic } from './cluster/classic.ts';
import { events } from './cluster/events.ts';
import { ingress } from './cluster/ingress.ts';
import { images } from './cluster/images.ts';
import { machine } from './cluster/machine.ts';
import { messages } from './cluster/messages.ts';
import { moments } from './cluster/moments.ts';
import { networks } from './cluster/networks.ts';
import { play } from './cluster/play.ts';
import { raft } from './cluster/raft.ts';
import { replicas } from './cluster/replicas.ts';
import { rollout } from './cluster/rollout.ts';
import { seenBy } from './cluster/seen-by.ts';
import { slowMotion } from './cluster/slow-motion.ts';
import { symptoms } from './cluster/symptoms.ts';
import { visitors } from './cluster/visitors.ts';
import { volumes } from './cluster/volumes.ts';

/**
 * Texts for the diagrams, their text alternatives and the explanation line. Docker's names for states aren't
 * translated.
 */
export const cluster = {
	clock,
	comma: ', ',
	stop: '.',
	/** Separator between sentences. */
	space: ' ',
	/** Rewrites a sentence that addresses the learner ("you …") for an action that the learner didn't perform. */
	bySomebody: (text: string): string =>
		text
			.replace(/^you /, 'somebody ')
			.replace(/^You( |$)/, 'Somebody$1')
			.replace(/^Your /, 'A ')
			.replace(/\byour (?=request|connection|command)/, 'a '),
	machine,
	raft,
	replicas,
	rollout,
	volumes,
	images,
	visitors,
	ingress,
	messages,
	networks,
	app,
	classic,
	seenBy,
	play,
	breaking,
	broken: brokenText,
	events,
	moments,
	slowMotion,
	symptoms,
	/** Joins a sentence and its reason. The second part is left out if there's no room for it. */
	because: (text: string, reason: string): [main: string, rest: string] => [text, ` because ${reason}`],
	/** Pronouns and patterns that `explainCause` uses to avoid repeating names. */
	refers: {
		it: 'it',
		previous: 'the previous task',
		ofIt: /\bit's (?=container|heartbeat|request|disk|clock)/,
		its: 'its ',
		program: 'the program in its container ended'
	}
};

export type ClusterTexts = typeof cluster;
