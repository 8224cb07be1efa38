import { max } from 'd3';
import type { ReplicasViewModel } from '../../../../core/view/replicas/replicas.ts';
import type { DiagramSize } from '../diagram-props.ts';
import { MotionState } from '../frame/motion-state.svelte.ts';
import { availableSpace, type AvailableSpace } from '../frame/size.svelte.ts';
import type { Extent } from '../layout/boxes.ts';
import { marginWidth } from '../play/margin-layout.ts';
import { usePlay } from '../play/play.ts';
import { zoomFor } from './frame.ts';
import { VISITORS_HEIGHT } from './visitors.ts';

const DEFAULTS: Readonly<Record<DiagramSize, Extent>> = {
	focus: { width: 1050, height: 340 },
	phone: { width: 390, height: 340 },
	peek: { width: 700, height: 150 }
};

/** The room that a view of the rows has, and whether it may animate. Create it during component initialisation. */
export class RowSpace {
	readonly available: AvailableSpace;
	readonly motion = new MotionState();
	readonly play = usePlay();

	/** @param clusters returns all frames of a story, or only the present */
	constructor(
		private readonly size: DiagramSize,
		private readonly clusters: () => readonly ReplicasViewModel[]
	) {
		this.available = availableSpace(size, DEFAULTS[size].width, DEFAULTS[size].height);
	}

	private readonly sites = $derived.by(() => max(this.clusters(), ({ visitors }) => visitors.length) ?? 0);
	private readonly rows = $derived.by(() => max(this.clusters(), ({ nodeRows }) => nodeRows.length) ?? 0);

	private readonly hasMargin = $derived.by(
		() => this.play?.margin !== undefined && !(this.size === 'phone' && this.play.isMarginDeferred)
	);

	/** The size to lay out for, without the visitors' lines. The drawing is then enlarged by `zoom`. */
	readonly box = $derived.by((): Extent & { zoom: number; fills: boolean; aside: number } => {
		const { width, isStage } = this.available;
		const height = this.available.height - this.sites * VISITORS_HEIGHT;
		const zoom = isStage ? zoomFor({ width, height }, this.rows) : 1;
		return {
			width: width / zoom,
			height: height / zoom,
			zoom,
			fills: isStage || this.play?.fillsHeight === true,
			aside: this.hasMargin ? marginWidth(width / zoom) : 0
		};
	});
}
