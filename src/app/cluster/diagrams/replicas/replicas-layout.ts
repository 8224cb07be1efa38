// Lays out the Replicas diagram: what's wanted on the left, the machines as rows, and wires between them.
import { max, range, sum } from 'd3';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Extent } from '../layout/boxes.ts';
import { mono, sans, widthIn } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { formsFor, type Form } from './densities.ts';
import type { ImagePlacer, ImageRows } from './image-rows.ts';
import { planPanel, type PlacedPanel } from './panel-layout.ts';
import { planRows, type PlacedRow, type RowPlan } from './row-layout.ts';
import type { Scene } from './scene.ts';
import { BUS, wireOf, type Wire } from './wires.ts';

export interface ReplicasLayout extends Extent {
	/** The index of the chosen form. A higher one is denser. */
	form: number;
	/** Undefined for a single machine that isn't in a swarm. */
	panel: PlacedPanel | undefined;
	rows: PlacedRow[];
	wires: Wire[];
	registries: (ImageRows & Point)[];
}

export interface LayoutOptions extends Extent {
	texts: ClusterTexts;
	images?: ImagePlacer | undefined;
	/** The index of the roomiest form to try. */
	fromForm?: number;
	/** True if the rows should grow to fill the height. */
	fills?: boolean;
}

const PANEL = { share: 0.25, least: 76, most: 230, widestShare: 0.36 };
/** The width, in px, that the panel needs besides a service's name (for its count) and besides the title (for an icon). */
const [NAME_EXTRA, TITLE_EXTRA] = [76, 38];
const WIRES = { share: 0.08, least: 18, most: 84 };
/** The height up to which rows are stretched, as a multiple of their least height. */
const MAX_STRETCH = 1.9;
/** The least height of a panel, which leaves room for its title and a line below. */
const MIN_HEIGHT = 64;

const clamp = (value: number, { least, most }: { least: number; most: number }): number =>
	Math.round(Math.max(least, Math.min(most, value)));

/**
 * Returns the roomiest layout that fits the height, or else the lowest.
 * @param scenes all frames of a story, or only the present. The layout has room for each of them.
 * @returns a function that places one of the scenes
 */
export function replicasLayout(scenes: readonly Scene[], options: LayoutOptions): (scene: Scene) => ReplicasLayout {
	const { width, texts, images } = options;
	const margin = width < 480 ? { x: 6, y: 4 } : { x: 12, y: 6 };
	const inner = width - 2 * margin.x;
	const registries = images?.registries(inner) ?? [];
	const height = options.height - 2 * margin.y - sum(registries, (one) => one.height + margin.y);

	const machines = max(scenes, ({ rows }) => rows.length)!;
	const hasPanel = machines > 1 || scenes.some(({ view }) => view.inSwarm || view.abandoned.length > 0);
	const panelBox = { ...margin, width: panelWidth(scenes, inner, texts), height };
	const panel = hasPanel ? planPanel(scenes, panelBox, texts) : undefined;
	const left = margin.x + (panel?.width ?? 0);
	const right = width - margin.x;

	const tryForm = ({ density, columns }: Form) => {
		const gap = !panel ? 0 : columns > 1 ? BUS.gap : clamp(width * WIRES.share, WIRES);
		const rowWidth = Math.floor((right - left) / columns) - gap;
		const plans = planRows(scenes, { density, width: rowWidth, texts, images });
		const perColumn = Math.ceil(plans.length / columns);
		const stacks = range(columns).map((i) => plans.slice(i * perColumn, (i + 1) * perColumn));
		const top = columns > 1 ? BUS.top : 0;
		const heightOf = (stack: RowPlan[]): number =>
			top + sum(stack, (plan) => plan.height + density.rowGap) - density.rowGap;
		return { density, gap, rowWidth, stacks, top, perColumn, height: max(stacks, heightOf)! };
	};
	const forms = formsFor(machines, right - left);
	const limit = Math.max(height, panel?.height ?? 0);
	let form = Math.min(options.fromForm ?? 0, forms.length - 1);
	let best = tryForm(forms[form]!);
	for (let i = form + 1; i < forms.length && best.height > limit; i++) {
		const tried = tryForm(forms[i]!);
		if (tried.height < best.height) [best, form] = [tried, i];
	}

	const { density, gap, rowWidth, stacks, top, perColumn } = best;
	const natural = Math.max(best.height, panel ? Math.max(panel.height, Math.min(MIN_HEIGHT, height)) : 0);
	const target = options.fills ? Math.max(natural, height) : natural;
	const least = levelHeight(stacks, target - top - (perColumn - 1) * density.rowGap, density.row * MAX_STRETCH);
	const heightOf = (plan: RowPlan): number => Math.max(least, plan.height);
	const rowsHeight = max(
		stacks,
		(stack) => top + sum(stack, (plan) => heightOf(plan) + density.rowGap) - density.rowGap
	)!;
	const total = Math.max(natural, rowsHeight);
	const boxes = stacks.flatMap((stack, column) => {
		let y = margin.y + top + Math.floor((total - rowsHeight) / 2);
		return stack.map((plan) => {
			const box = { x: left + gap + column * (rowWidth + gap), y, width: rowWidth, height: heightOf(plan) };
			y += box.height + density.rowGap;
			return { plan, box };
		});
	});

	const hub = { x: left, y: margin.y + total / 2 };
	const busY = stacks.length > 1 ? margin.y + 1 : undefined;
	let bottom = total + 2 * margin.y;
	const placedRegistries = registries.map((one) => {
		const placed = { ...one, x: margin.x, y: bottom };
		bottom += one.height + margin.y;
		return placed;
	});
	return (scene) => {
		const rows = boxes.flatMap(({ plan, box }) => plan.place(scene, box) ?? []);
		const wires = panel ? rows.flatMap((row) => wireOf(row, hub, busY) ?? []) : [];
		return {
			width,
			height: bottom,
			form,
			panel: panel?.place(scene, total),
			rows,
			wires,
			registries: placedRegistries
		};
	};
}

/** Returns the panel's width. It's a share of the diagram, and a little more if a service's name or the title needs that. */
function panelWidth(scenes: readonly Scene[], width: number, { replicas }: ClusterTexts): number {
	const title = widthIn(replicas.wanted(2)[0]!, sans(12, 600)) + TITLE_EXTRA;
	const name = max(scenes, ({ view }) => max(view.services, ({ shortName }) => widthIn(shortName, mono(12)))) ?? 0;
	const widest = width * PANEL.widestShare;
	return clamp(Math.max(width * PANEL.share, Math.min(widest, name + NAME_EXTRA), title <= widest ? title : 0), PANEL);
}

/** Returns the greatest height, up to `most`, to which all lower rows can grow without a column exceeding `room`. */
function levelHeight(stacks: readonly RowPlan[][], room: number, most: number): number {
	let level = Math.floor(most);
	while (level > 0 && stacks.some((stack) => sum(stack, ({ height }) => Math.max(level, height)) > room)) level--;
	return level;
}
