import { clock } from '../../core/view/words/common.ts';
import { app } from './cluster/app.ts';
import { breaking } from './cluster/breaking.ts';
import { brokenText } from './cluster/broken.ts';
import { classic } from './cluster/classic.ts';
import { events } from './cluster/events.ts';
import { ingress } from './cluster/ingress.ts';
import { images } from './cluster/images.ts';
import { machine } from './cluster/machine.ts';
import { messages } from './cluster/messages.ts';
import { networks } from './cluster/networks.ts';
import { raft } from './cluster/raft.ts';
import { replicas } from './cluster/replicas.ts';
import { rollout } from './cluster/rollout.ts';
import { seenBy } from './cluster/seen-by.ts';
import { visitors } from './cluster/visitors.ts';
import { volumes } from './cluster/volumes.ts';

/** What diagrams, their text versions and the explanation line say. State words that Docker prints aren't translated. */
export const cluster = {
	clock,
	comma: ', ',
	stop: '.',
	/** Between two sentences. */
	space: ' ',
	/** A sentence about what the learner did, if it was somebody else. */
	bySomebody: (text: string): string =>
		text.replace(/^you /, 'somebody ').replace(/\byour (?=request|connection)/, 'a '),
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
	breaking,
	broken: brokenText,
	events,
	/** How a cause refers to what its effect has just named (languages/narration/explain.ts). */
	refers: {
		it: 'it',
		previous: 'the previous task',
		ofIt: /\bit's (?=container|heartbeat|request|disk|clock)/,
		its: 'its ',
		program: 'the program in its container ended',
		/** Finds the number of a Raft term in a sentence. */
		term: /term (\d+)/,
		/** What a sentence can do without if the term has been named. */
		inTerm: (term: string): RegExp => new RegExp(` (?:in|for) term ${term}\\b`)
	}
};

export type Words = typeof cluster;
