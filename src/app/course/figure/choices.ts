import type { Figure, Outcome, Setting } from '../../../core/lesson/figure/figure.ts';
import type { FigureTexts } from '../../../languages/en/figure.ts';

/** The reader's input to a figure's controls. */
export interface Choices {
	setting: Setting;
	/** The names of the buttons, in the order in which they were pressed. */
	presses: readonly string[];
}

export type Result = Choices & Outcome;

export const isSame = (one: Choices, other: Choices): boolean =>
	String(one.presses) === String(other.presses) &&
	Object.entries(one.setting).every(([name, at]) => other.setting[name] === at);

/** Describes the reader's choices, for example "Health check: off, Cut the power". */
export function describe({ controls }: Figure, { setting, presses }: Choices, texts: FigureTexts): string {
	return texts.list(
		controls.flatMap((control) => {
			if (control.kind !== 'button')
				return texts.choice(control.label, control.positions[setting[control.name]!]!.label);
			const times = presses.filter((name) => name === control.name).length;
			return times === 0 ? [] : control.label + (times > 1 ? ` ×${times}` : '');
		})
	);
}
