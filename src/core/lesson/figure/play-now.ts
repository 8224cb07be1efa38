import { World } from '../../world/world.ts';
import { playNow } from '../run/player.ts';
import { figureRecording, FigureRun } from './figure-run.ts';
import type { Figure } from './figure.ts';
import { startSetting } from './settings.ts';

/** Plays a figure to its end, and then presses the given buttons. All lazy modules must already be loaded. */
export function playFigure(figure: Figure, setting = startSetting(figure), presses: readonly string[] = []): FigureRun {
	const run = new FigureRun(figure, setting, new World(figureRecording(figure, setting)));
	playNow(run.setUp());
	playNow(run.play());
	for (const button of presses) playNow(run.press(button));
	return run;
}
