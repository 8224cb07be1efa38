import { figureFrame } from '../../../common/figure-frame.ts';
import type { SeenEvent } from '../../../core/view/cluster.ts';
import { reviveView } from '../../../core/view/revive.ts';
import type { FigureTexts } from '../../../languages/en/figure.ts';
import { CLUSTER_TEXTS } from '../../../languages/narration/cluster-texts.ts';
import type { Scene } from '../../cluster/film/film.ts';
import { Mask } from '../../cluster/pictures/mask/mask.ts';
import { maskedData } from '../../cluster/pictures/mask/masked-data.ts';
import { commandsIn, sourcesOf } from '../../cluster/pictures/mask/sources.ts';
import { showPictureDialog } from '../../cluster/pictures/show-dialog.ts';
import { shownCommand, shownOutput } from '../../cluster/pictures/shown-command.ts';
import { traceFigure } from '../../simulation/worker-client/figure-trace.ts';
import { describe } from './choices.ts';
import { figureFilm, shownParts } from './figure-film.ts';
import Heartbeats from './Heartbeats.svelte';
import type { Player } from './player.svelte.ts';
import type { Run } from './run.svelte.ts';
import { sandboxLink } from './sharing.ts';

type Moment = Pick<Run, 'figure' | 'machines' | 'cluster' | 'now' | 'transcript'>;

/**
 * Opens the dialog that saves a figure as a picture, with the reader's settings.
 * @param name the name that other sites use to embed the figure, if it has one
 */
export function saveFigurePicture(player: Player, run: Run, words: FigureTexts, name: string | undefined): void {
	const { figure, language, setting, presses } = player;
	// The run goes on while the dialog is open.
	const { machines, now, transcript } = run;
	const moment: Moment = {
		figure,
		machines,
		now,
		transcript: [...transcript],
		cluster: reviveView(structuredClone(run.cluster))
	};
	const choices = describe(figure, player, words);
	const result = player.isAtEnd ? player.result!.result : '';
	const { space, stop } = CLUSTER_TEXTS[language];
	const altOf = (ending: string): string =>
		[figure.caption, choices && choices + stop, ending].filter(Boolean).join(space);

	function maskOf(events: readonly SeenEvent[], shown: ReadonlySet<string>): Mask {
		const scripts = figure.scripts.flatMap(({ setup, play, buttons }) => [setup, play, ...Object.values(buttons)]);
		const ran = [...moment.cluster.commands, ...events.filter((event) => event.type === 'command')];
		const commands = [...new Set([...scripts.flatMap(commandsIn), ...ran.map(({ line }) => line)])];
		// A figure with a name is published with its commands. An author's own figure may never be.
		const supplies = name ? { commands, files: figure.supplies } : undefined;
		const sources = sourcesOf(moment.cluster, events, supplies);
		return new Mask({ ...sources, commands: [...sources.commands, ...commands] }, shown);
	}

	showPictureDialog({
		name: figure.id,
		language,
		still(shown) {
			const mask = maskOf([], shown);
			return {
				scene: sceneOf(moment, result || figure.caption, mask),
				heading: [result && figure.caption, choices].filter(Boolean).map(mask.sentence),
				alt: mask.sentence(altOf(result)),
				mask
			};
		},
		async film(shown) {
			const trace = await traceFigure(figure, setting, presses);
			const mask = maskOf(trace.events, shown);
			const film = figureFilm(figure, trace, { machines, language, mask });
			const heading = [choices].filter(Boolean).map(mask.sentence);
			return { film, heading, alt: mask.sentence(altOf(trace.outcome.result)), mask };
		},
		link: name
			? { to: 'figure', address: () => Promise.resolve(new URL(figureFrame(name, language), document.baseURI).href) }
			: { to: 'session', address: async () => sandboxLink(await run.playback.moment(), figure.view, run.terminal) },
		...(figure.show.includes('heartbeats') && { Above: Heartbeats })
	});
}

function sceneOf({ figure, machines, cluster, now, transcript }: Moment, caption: string, mask: Mask): Scene {
	const last = transcript.at(-1);
	const text = last ? shownCommand(last.text, mask) : '';
	return {
		diagram: figure.view,
		show: shownParts(figure),
		machines,
		cluster: maskedData(cluster, mask),
		now,
		speed: 0,
		share: 1,
		still: undefined,
		caption: mask.sentence(caption),
		command: last && { machine: last.node, text, typed: text.length, lines: shownOutput(last.text, last.output, mask) },
		skipped: undefined,
		isAsked: false
	};
}
