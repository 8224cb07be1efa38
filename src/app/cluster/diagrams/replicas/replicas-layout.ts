// Lays out the Replicas diagram: what's wanted on the left, the tasks in the machines' rows, and wires between them.
import { max, sum } from 'd3';
import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { Extent } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Label } from '../layout/labels.ts';
import type { Point } from '../motion.ts';
import { framesFor, type Frame, type FrameOptions } from '../rows/frame.ts';
import { DENSITIES } from './densities.ts';
import type { ImagePlacer, RegistrySheet } from './image-rows.ts';
import { LARGE_METER } from './meters.ts';
import { FOLD, planPanel, type PlacedPanel } from './panel-layout.ts';
import { planRows, type PlacedRow } from './row-layout.ts';
import type { Scene } from './scene.ts';
import { wireOf, type Wire } from './wires.ts';

export interface ReplicasLayout extends Extent {
	/** The index of the chosen density. A higher one is denser. */
	form: number;
	frame: Frame;
	panel: PlacedPanel;
	rows: PlacedRow[];
	/** The words above the rows. */
	headings: Label[];
	wires: Wire[];
	registries: (RegistrySheet & Point)[];
}

export interface LayoutOptions extends FrameOptions {
	images?: ImagePlacer | undefined;
	/** The ID of the service that should have room for its minus and plus. */
	scaled?: string | undefined;
	/** The index of the roomiest density to try. */
	fromForm?: number;
	/** All frames of a story, if other views show some of them. The rows have room for those, too. */
	clusters?: readonly ReplicasViewModel[] | undefined;
}

/** The roomiest density beside images. Its tasks are as high as the images' chips. */
const FORM_WITH_IMAGES = 2;

/**
 * Returns the roomiest layout whose tasks fit into their rows. If none does, the rows get higher.
 * @param scenes all frames of a story, or only the present. The layout has room for each of them.
 * @returns a function that places one of the scenes
 */
export function replicasLayout(scenes: readonly Scene[], options: LayoutOptions): (scene: Scene) => ReplicasLayout {
	const { texts, images } = options;
	const views = options.clusters ?? scenes.map(({ view }) => view);
	let frameOf = framesFor(views, options);
	const plansAt = (form: number) => {
		const frames = new Map(scenes.map((scene) => [scene, frameOf(scene.view)]));
		const plans = planRows(frames, { density: DENSITIES[form]!, texts, images });
		const rowHeight = max(frames.values(), ({ rows }) => rows[0]?.height) ?? 0;
		return { form, plans, rowHeight, needed: max(plans.values(), (plan) => plan.height) ?? 0 };
	};
	let best = plansAt(Math.min(Math.max(options.fromForm ?? 0, images ? FORM_WITH_IMAGES : 0), DENSITIES.length - 1));
	for (let form = best.form + 1; form < DENSITIES.length && best.needed > best.rowHeight; form++) {
		const tried = plansAt(form);
		if (tried.needed < best.needed) best = tried;
	}
	// A higher row can have a wider head, which leaves less room for the tasks.
	while (best.needed > best.rowHeight) {
		frameOf = framesFor(views, { ...options, least: best.needed });
		best = plansAt(best.form);
	}

	const { panel: box, panelRoom, height: frameHeight } = frameOf(scenes[0]!.view);
	// The registries take their room from the panel, so that no row moves for them.
	const registries = images?.registries(box.width) ?? [];
	const below = sum(registries, (one) => one.height + box.y);
	const panel = planPanel(scenes, { ...box, height: panelRoom - below }, texts, options.scaled);
	const total = Math.max(box.height - below, panel.height);
	const placedRegistries = registries.map((one, i) => {
		const above = sum(registries.slice(0, i), ({ height }) => height + box.y);
		return { ...one, x: box.x, y: 2 * box.y + total + above };
	});
	return (scene) => {
		const frame = frameOf(scene.view);
		const rows = frame.rows.map((row) => best.plans.get(row.key)!.place(scene, row));
		const { y, height: above } = frame.headings;
		const hub = { x: box.x + box.width, y: Math.min(y + (box.height + above) / 2, y + total - 2 * FOLD) };
		const wires = rows.flatMap((row) => wireOf(row, hub, frame.columns > 1 ? box.y + 1 : undefined) ?? []);
		const { form } = best;
		return {
			width: frame.width,
			height: frameHeight + total + below - box.height,
			form,
			frame,
			panel: panel.place(scene, total),
			rows,
			headings: meterHeading(rows, frame, options),
			wires,
			registries: placedRegistries
		};
	};
}

/** Says what the small bars show. A large one has a caption of its own. */
function meterHeading(rows: readonly PlacedRow[], { headings }: Frame, { texts }: LayoutOptions): Label[] {
	const row = rows.find(({ meter }) => meter && meter.height < LARGE_METER);
	if (!row || headings.height === 0) return [];
	const font = sans(11);
	const text = texts.replicas
		.reservations(row.node.reservations!)
		.find((one) => widthIn(one, font) <= row.width - row.meter!.x);
	return text ? [labelAt(text, row.x + row.meter!.x, headings.y + headings.height / 2 - 1, font, 'quiet')] : [];
}
