// Lays out each machine's disk in its row, followed by what a thief could read from it.
import type { Disk } from '../../../../core/view/raft/disks.ts';
import type { ClusterTexts } from '../../../../languages/en/cluster.ts';
import type { Box } from '../layout/boxes.ts';
import { labelAt, sans, widthIn, type Font, type Label } from '../layout/labels.ts';
import { rowOf, type Frame } from '../rows/frame.ts';
import type { Stretch } from './exchange-layout.ts';

export interface PlacedDisk extends Box {
	disk: Disk;
	labels: Label[];
}

/** The room for the key or padlock at the start of a disk. */
const SIGN = 26;
const GAP = 10;
const CONTENT = sans(12);
const LOSS = sans(12, 600);

export function disksLayout(
	disks: readonly Disk[],
	frame: Frame,
	{ x, width }: Stretch,
	{ raft: { disk: t } }: ClusterTexts
): PlacedDisk[] {
	const fitting = (wordings: readonly string[], room: number, font: Font): string =>
		wordings.find((one) => widthIn(one, font) <= room) ?? '';
	const contentOf = ({ kind }: Disk): string => fitting(t.content[kind], width / 2 - SIGN - GAP, CONTENT);
	const diskWidth =
		SIGN + Math.max(0, ...disks.map(contentOf).map((text) => (text ? widthIn(text, CONTENT) + GAP : 0)));
	return disks.flatMap((disk) => {
		const row = rowOf(frame, disk.machine);
		if (!row) return [];
		const middle = row.y + row.height / 2;
		const height = Math.min(28, row.height - 4);
		const loss = fitting(t.loss(disk), width - diskWidth - GAP, LOSS);
		const tone = ({ open: 'bad', locked: 'good', worker: 'quiet' } as const)[disk.kind];
		const labels = [
			labelAt(contentOf(disk), x + SIGN, middle, CONTENT, disk.kind === 'worker' ? 'quiet' : 'ink'),
			labelAt(loss, x + diskWidth + GAP, middle, LOSS, tone)
		].filter(({ text }) => text);
		return { disk, x, y: middle - height / 2, width: diskWidth, height, labels };
	});
}
