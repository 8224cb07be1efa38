import { RangeSet, StateEffect, StateField } from '@codemirror/state';
import { Decoration, EditorView, GutterMarker, gutterLineClass } from '@codemirror/view';

/** Highlights the lines that a lesson refers to. Line numbers are 1-based. */
export const markLines = StateEffect.define<readonly number[]>();

const LINE = Decoration.line({ class: 'marked' });
const NUMBER = new (class extends GutterMarker {
	override elementClass = 'marked';
})();

/** The start offsets of the highlighted lines. */
export const markedLines = StateField.define<number[]>({
	create: () => [],
	update(starts, { effects, newDoc, docChanged }) {
		const lines = effects.findLast((effect) => effect.is(markLines))?.value;
		if (!lines) return docChanged ? [] : starts;
		return lines.filter((line) => line >= 1 && line <= newDoc.lines).map((line) => newDoc.line(line).from);
	},
	provide: (field) => [
		EditorView.decorations.from(field, (starts) =>
			Decoration.set(
				starts.map((at) => LINE.range(at)),
				true
			)
		),
		gutterLineClass.from(field, (starts) =>
			RangeSet.of(
				starts.map((at) => NUMBER.range(at)),
				true
			)
		)
	]
});
