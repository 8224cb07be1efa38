import { figureFrame } from '../../../common/figure-frame.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { FigureTexts } from '../../../languages/en/figure.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Scene } from '../../cluster/film/film.ts';
import { maskFor, type Mask } from '../../cluster/pictures/mask.ts';
import { showPictureDialog } from '../../cluster/pictures/show-dialog.ts';
import { shownCommand, shownOutput } from '../../cluster/pictures/shown-command.ts';
import { traceFigure } from '../../simulation/worker-client/figure-trace.ts';
import { describe } from './choices.ts';
import { figureFilm, shownParts } from './figure-film.ts';
import Heartbeats from './Heartbeats.svelte';
import type { Player } from './player.svelte.ts';
import type { Run } from './run.svelte.ts';
import { sandboxLink } from './sharing.ts';

/**
 * Opens the dialog that saves a figure as a picture, with the reader's settings.
 * @param name the name that other sites use to embed the figure, if it has one
 */
export function saveFigurePicture(player: Player, run: Run, words: FigureTexts, name: string | undefined): void {
	const { figure, language, setting, presses } = player;
	// A paused run has yet to show some of its commands.
	const scripts = [figure.setup, figure.play, ...figure.controls.map((one) => (one.kind === 'button' ? one.text : ''))];
	const mask = maskFor([...scripts, ...run.cluster.commands.map(({ line }) => line)]);
	const title = mask(figure.caption);
	const choices = mask(describe(figure, player, words));
	const result = player.isAtEnd ? mask(player.result!.result) : '';
	const { space, stop } = CLUSTER_TEXTS[language];
	const altOf = (ending: string): string => [title, choices && choices + stop, ending].filter(Boolean).join(space);
	showPictureDialog({
		name: figure.id,
		language,
		mask,
		still: {
			scene: sceneOf(run, result || title, mask),
			heading: [result && title, choices].filter(Boolean),
			alt: altOf(result)
		},
		async film() {
			const trace = await traceFigure(figure, setting, presses);
			const film = figureFilm(figure, trace, { machines: run.machines, language, mask });
			return { film, heading: [choices].filter(Boolean), alt: altOf(mask(trace.outcome.result)) };
		},
		link: name
			? { to: 'figure', address: () => Promise.resolve(new URL(figureFrame(name, language), document.baseURI).href) }
			: { to: 'session', address: async () => sandboxLink(await run.playback.moment(), figure.view, run.terminal) },
		...(figure.show.includes('heartbeats') && { Above: Heartbeats })
	});
}

function sceneOf({ figure, machines, cluster, now, transcript }: Run, caption: string, mask: Mask): Scene {
	const last = transcript.at(-1);
	const text = last ? shownCommand(last.text, mask) : '';
	return {
		diagram: figure.view,
		show: shownParts(figure),
		machines,
		cluster: reviveView(structuredClone(cluster)),
		now,
		speed: 0,
		still: undefined,
		caption,
		command: last && { machine: last.node, text, typed: text.length, lines: shownOutput(last.output, mask) },
		skipped: undefined,
		isAsked: false
	};
}
