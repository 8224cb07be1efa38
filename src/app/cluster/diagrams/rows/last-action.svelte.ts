// Gives the last action to a view of the rows and to its text version.
import { getContext, setContext } from 'svelte';
import { lastActionIn } from '../../../../core/view/last-action.ts';
import { actionWordings } from '../../../../languages/narration/action-text.ts';
import { CLUSTER_TEXTS } from '../../../../languages/narration/cluster-texts.ts';
import type { DiagramProps } from '../diagram.ts';

type Source = Pick<DiagramProps, 'source' | 'now' | 'language' | 'still'> & {
	hidesWhy: boolean | undefined;
	drawsRequests?: true;
};

class LastActionText {
	constructor(private readonly props: () => Source) {}

	private readonly inputs = $derived.by(() => this.props());
	private readonly second = $derived(Math.floor(this.inputs.now / 1000));
	private readonly source = $derived(this.inputs.source);
	private readonly language = $derived(this.inputs.language);
	private readonly hidesWhy = $derived(this.inputs.hidesWhy);
	private readonly tellsOutcome = $derived(!this.inputs.drawsRequests);
	private readonly isStill = $derived(this.inputs.still !== undefined);

	/** One string, so that nothing is drawn again while the words stay the same. */
	private readonly lines = $derived.by(() => {
		const now = this.second * 1000;
		const action = this.isStill ? undefined : lastActionIn(this.source.cluster, now);
		return action ? actionWordings(action, now, this.language, this.hidesWhy, this.tellsOutcome).join('\n') : '';
	});

	/** The last action's wordings, longest first. Empty without an action, and in a story, whose moments have their own. */
	readonly wordings = $derived(this.lines ? this.lines.split('\n') : []);

	/** Returns a view's description, followed by the action. */
	after(sentence: string): string {
		const { space, stop } = CLUSTER_TEXTS[this.language];
		return this.lines ? `${sentence}${space}${this.wordings[0]}${stop}` : sentence;
	}
}

const KEY = Symbol('last action');

/** Must be called during the initialisation of a view's top-level component. */
export const provideLastAction = (props: () => Source): void => void setContext(KEY, new LastActionText(props));
export const useLastAction = (): LastActionText | undefined => getContext<LastActionText | undefined>(KEY);

type Listener = (text: string) => void;
const LISTENER = Symbol('action listener');

/** Tells `listener` how a diagram inside this component words the last action, or '' while it shows none. */
export const provideActionListener = (listener: Listener): void => void setContext(LISTENER, listener);
export const useActionListener = (): Listener | undefined => getContext<Listener | undefined>(LISTENER);
