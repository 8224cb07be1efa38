import type { JsonMessage } from '../../api/wire/image.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { humanSize } from '../../formats/go-units.ts';
import { diffIdsOf } from './content.ts';
import type { ImageSource } from './source.ts';
import { stableHex } from './reference.ts';

/** How fast a machine fetches and unpacks, bytes per virtual millisecond. */
export interface PullSpeed {
	download: number;
	extract: number;
}

/** A server on a good line, and a Raspberry Pi with its SD card. */
export function pullSpeed(architecture: string): PullSpeed {
	return architecture.startsWith('arm') ? { download: 3_000, extract: 9_000 } : { download: 12_000, extract: 70_000 };
}

/** At most so many progress lines a second, all layers together. Source: moby pkg/progress, 100 ms apart. */
const PROGRESS_MS = 100;
/** How often a connection tries again that has stopped: the kernel keeps it for a quarter of an hour (tcp(7)). */
const RETRANSMIT_MS = 1000;

/**
 * Fetches the layers that are not there yet, one after the other, and unpacks them.
 * @param present layers on this disk; new ones are added as they become complete
 * @param tell what `docker pull` shows
 * @param slowness how many times longer than usual the download takes at the moment; Infinity: nothing comes in
 */
export function* pullLayers(
	source: ImageSource,
	speed: PullSpeed,
	present: Set<string>,
	tell: (message: JsonMessage) => void,
	slowness: () => number
): Process<void> {
	const diffIds = diffIdsOf(source);
	/** What the layers are called while they're pulled: images share those that have the same content. */
	const ids = diffIds.map((diffId) => stableHex(`compressed ${diffId}`).slice(0, 12));
	const missing: number[] = [];
	for (const [i, id] of ids.entries()) {
		// A layer is what it is on top of those below it. Source: moby distribution/xfer/download.go.
		if (missing.length === 0 && present.has(diffIds[i]!)) tell({ status: 'Already exists', progressDetail: {}, id });
		else {
			tell({ status: 'Pulling fs layer', progressDetail: {}, id });
			missing.push(i);
		}
	}
	for (const i of missing) {
		const total = source.layers[i]!.compressed;
		const id = ids[i]!;
		yield* progress('Downloading', id, total, speed.download, tell, slowness);
		tell({ status: 'Verifying Checksum', progressDetail: {}, id });
		tell({ status: 'Download complete', progressDetail: {}, id });
	}
	for (const i of missing) {
		const layer = source.layers[i]!;
		const id = ids[i]!;
		yield* progress(
			'Extracting',
			id,
			layer.compressed,
			(speed.extract * layer.compressed) / Math.max(1, layer.unpacked),
			tell
		);
		tell({ status: 'Pull complete', progressDetail: {}, id });
		present.add(diffIds[i]!);
	}
}

/** Of one layer, a line every 100 ms. */
export function* progress(
	status: string,
	id: string,
	total: number,
	bytesPerMs: number,
	tell: (message: JsonMessage) => void,
	slowness = (): number => 1
): Process<void> {
	let current = 0;
	while (current < total) {
		let times = slowness();
		for (; times === Infinity; times = slowness()) yield* sleep(RETRANSMIT_MS);
		const rate = bytesPerMs / times;
		const step = Math.min(total - current, rate * PROGRESS_MS);
		yield* sleep(Math.max(1, Math.round(step / rate)));
		current += step;
		tell({
			status,
			progressDetail: { current: Math.round(current), total },
			progress: bar(Math.round(current), total),
			id
		});
	}
}

/** '[=====>     ]   5.2MB/28.2MB', as in the stream of POST /images/create. */
export function bar(current: number, total: number): string {
	const filled = Math.min(50, Math.trunc((current / total) * 50));
	return `[${'='.repeat(filled)}>${' '.repeat(50 - filled)}] ${humanSize(current).padStart(8)}/${humanSize(total)}`;
}
