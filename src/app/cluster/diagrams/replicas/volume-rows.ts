import type { VolumeMark } from '../../../../core/view/replicas/volumes.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import { textWidth, wrap, wrapName } from '../layout/text.ts';

/** The layout of one row in a node's list of volumes. Labels are positioned relative to the row's top left corner. */
export interface PlacedVolume {
	/** The volume, or undefined for a final row that counts the omitted volumes. */
	volume: VolumeMark | undefined;
	y: number;
	height: number;
	labels: { kind: 'name' | 'facts'; text: string; x: number; y: number }[];
}

const ROW = { height: 22, line: 14, baseline: 15.2, name: 23, end: 3, space: 10, px: 11.5 };
/** Maximum number of volume rows per node. The diagram's text alternative lists all volumes. */
const MAX_ROWS = 4;

/**
 * Lays out a node's volumes. A summary of each volume's contents goes beside its name, or below it if it doesn't fit.
 * @param isLow true to omit the summary instead of moving it below the name
 */
export function volumeRows(
	volumes: readonly VolumeMark[],
	width: number,
	isLow: boolean,
	texts: ClusterTexts
): PlacedVolume[] {
	const shown = volumes.length > MAX_ROWS ? volumes.slice(0, MAX_ROWS - 1) : volumes;
	const rows: PlacedVolume[] = [];
	let y = 0;
	for (const volume of shown) {
		const name = volume.kind === 'anonymous' ? texts.volumes.anonymous : volume.name;
		const facts = texts.volumes.facts(volume);
		const space = width - ROW.name - ROW.end;
		const factsWidth = textWidth(facts, ROW.px);
		const isBeside = textWidth(name, ROW.px, 'mono') + ROW.space + factsWidth <= space;
		const lines = [
			...wrapName(name, space, ROW.px).map((text) => ({ kind: 'name' as const, text })),
			...(isBeside || isLow ? [] : wrap(facts, space, ROW.px)).map((text) => ({ kind: 'facts' as const, text }))
		];
		const labels = lines.map((line, i) => ({ ...line, x: ROW.name, y: ROW.baseline + i * ROW.line }));
		if (isBeside) labels.push({ kind: 'facts', text: facts, x: width - ROW.end - factsWidth, y: ROW.baseline });
		const height = ROW.height + (lines.length - 1) * ROW.line;
		rows.push({ volume, y, height, labels });
		y += height;
	}
	if (shown.length < volumes.length) {
		const text = texts.volumes.more(volumes.length - shown.length);
		const labels = [{ kind: 'facts' as const, text, x: ROW.name, y: ROW.baseline }];
		rows.push({ volume: undefined, y, height: ROW.height, labels });
	}
	return rows;
}
