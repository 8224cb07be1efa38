import { INGRESS } from '../../app/cluster/diagrams/diagram-table.ts';
import { TEXT_VIEW } from '../../app/cluster/diagrams/lazy.ts';
import StillDiagram from '../../app/course/contents/demo/StillDiagram.svelte';
import { stillFile, TOUR_DIAGRAMS, type TourDiagram, type TourStill } from '../../app/course/contents/demo/still.ts';
import { INITIAL_RECORDING, TERMINAL_MACHINE } from '../../app/course/contents/demo/story.ts';
import { LAZY_CLUSTER_TEXTS } from '../../app/page/settings/texts.ts';
import { World } from '../../common/eager-world.ts';
import { LANGUAGES, type Language } from '../../core/locale/languages.ts';
import { onlyPicture, withoutComments } from './only-picture.ts';
import { renderComponent, styleElement } from './render-component.ts';

/** The widths and heights, in px, that fit into the cells of Demo.svelte. */
const SIZES = {
	main: { wide: [568, 278], narrow: [316, 278] },
	small: { wide: [210, 128], narrow: [158, 108] }
} as const;
/** Matches a terminal's control sequences, and the carriage returns in its line breaks. */
const CONTROLS = /\x1b\[[\d;?]*[A-Za-z]|\x1b\][^\x07]*\x07|\r/g;

/** Simulates the start of the start page's tour, and returns the files with its still, by path. */
export async function tourStills(): Promise<[path: string, text: string][]> {
	await Promise.all([INGRESS, TEXT_VIEW, ...Object.values(LAZY_CLUSTER_TEXTS)].map((part) => part.request()));
	const world = new World(INITIAL_RECORDING);
	let printed = '';
	world.terminal(TERMINAL_MACHINE).onOutput((text) => (printed += text));
	world.sim.runUntil(INITIAL_RECORDING.end);
	const terminal = printed.replace(CONTROLS, '');
	return LANGUAGES.map((language) => [stillFile(language), JSON.stringify({ ...draw(world, language), terminal })]);
}

function draw({ view, sim, machines }: World, language: Language): Omit<TourStill, 'terminal'> {
	const styles: string[] = [];
	const render = (name: TourDiagram, size: 'wide' | 'narrow', isText = false): string => {
		const isMain = name === TOUR_DIAGRAMS[0];
		const [width, height] = SIZES[isMain ? 'main' : 'small'][size];
		const form = isText ? 'text' : isMain ? 'full' : 'peek';
		const narrow = isMain && size === 'narrow';
		const props = { name, width, height, form, narrow, cluster: view, machines, now: sim.now, language } as const;
		const { html, styles: own } = renderComponent(StillDiagram, props, `tour-${name}-${size}`);
		styles.push(...own);
		return isText ? withoutComments(html) : `<div style="width:${width}px">${onlyPicture(withoutComments(html))}</div>`;
	};
	const both = (name: TourDiagram) => ({ wide: render(name, 'wide'), narrow: render(name, 'narrow') });
	const diagrams = { replicas: both('replicas'), raft: both('raft'), ingress: both('ingress') };
	const text = render(TOUR_DIAGRAMS[0], 'wide', true);
	return { diagrams, text, styles: styleElement(styles) };
}
