import { folderOf } from '../../../../core/locale/languages.ts';
import type { postHints } from '../../../../languages/en/post-hints.ts';
import { elementOf } from '../tree.ts';
import { applyAppearance, type Appearance } from './appearance.ts';
import type { FoundPost, PagePlan } from './find-post.ts';
import { createWidget, setText } from './widget.ts';

const HINTS = import.meta.glob<typeof postHints>('../../../../languages/*/post-hints.ts', {
	eager: true,
	import: 'postHints'
});

/** Shows warnings if there are no runnable commands, if hints are invalid, or if the cluster can't be saved. */
export class Notices {
	readonly #widget = createWidget('swarm-lab-notice', [
		'div',
		{ class: 'notice' },
		['div', { role: 'alert' }],
		['div', { class: 'answers' }, ['button', {}]]
	]);
	#isClosed = false;

	draw(
		{ source, series, unmatchedSelector }: FoundPost,
		{ blocks, problems }: PagePlan,
		isUnsaved: boolean,
		appearance: Appearance
	): void {
		const { host, box, find } = this.#widget;
		const { texts, language } = appearance;
		const hints = HINTS[`../../../../languages/${folderOf(language, 'post-hints.ts')}/post-hints.ts`]!;
		// Only warn about a post without commands if the source is a <swarm-lab> (which has a shadow root). A <script> may
		// be included on every page of a site, and a tag on every page of a series.
		const emptyTag = blocks.length === 0 && (!series || unmatchedSelector) ? source.shadowRoot : null;
		const lines = problems.map(({ kind, hint }) => hints[kind](hint));
		if (emptyTag) lines.unshift(unmatchedSelector ? texts.noContainer(unmatchedSelector) : texts.noCode);
		if (isUnsaved) lines.push(texts.unsaved);
		if (lines.length === 0 || this.#isClosed) return this.remove();
		applyAppearance(box, appearance);
		const list = find('[role=alert]');
		if (list.textContent !== lines.join('')) list.replaceChildren(...lines.map((line) => elementOf(['p', {}, line])));
		// If the post has runnable blocks, float the notice so that it doesn't shift the text.
		find('.notice').classList.toggle('floating', !emptyTag);
		find('.notice').classList.toggle('top', isUnsaved);
		find('.answers').hidden = !!emptyTag;
		setText(find('button'), texts.close);
		find('button').onclick = () => {
			this.#isClosed = true;
			this.remove();
		};
		const parent = emptyTag ?? document.documentElement;
		if (host.parentNode !== parent) parent.append(host);
	}

	remove(): void {
		this.#widget.host.remove();
	}
}
