import type { JsonMessage } from '../../api/wire/image.ts';
import { sleep, type Process } from '../../sim/process.ts';
import { humanSize } from '../../formats/go-units.ts';
import { diffIdsOf } from './content.ts';
import type { ImageSource } from './source.ts';
import { stableHex } from './reference.ts';

/** Download and extraction speeds, in bytes per virtual millisecond. */
export interface PullSpeed {
	download: number;
	extract: number;
}

/** Returns the pull speed of a Raspberry Pi with an SD card for ARM, and of a well-connected server otherwise. */
export function pullSpeed(architecture: string): PullSpeed {
	return architecture.startsWith('arm') ? { download: 3_000, extract: 9_000 } : { download: 12_000, extract: 70_000 };
}

/** Interval between progress messages. Source: moby pkg/progress. */
const PROGRESS_MS = 100;
/** Retry interval of a stalled download. Linux keeps a stalled connection open for about 15 minutes (tcp(7)). */
const RETRANSMIT_MS = 1000;

/**
 * Downloads the missing layers one at a time, then extracts them.
 * @param present diff IDs already on disk; completed layers are added
 * @param onProgress receives the messages that `docker pull` shows
 * @param slowness returns the current slowdown factor, or Infinity if the download is stalled
 */
export function* pullLayers(
	source: ImageSource,
	speed: PullSpeed,
	present: Set<string>,
	onProgress: (message: JsonMessage) => void,
	slowness: () => number
): Process<void> {
	const diffIds = diffIdsOf(source);
	/** Derive the displayed layer IDs from the content, so that shared layers have the same ID in every image. */
	const ids = diffIds.map((diffId) => stableHex(`compressed ${diffId}`).slice(0, 12));
	const missing: number[] = [];
	for (const [i, id] of ids.entries()) {
		// A layer can only be reused if all layers below it are present too. Source: moby distribution/xfer/download.go.
		if (missing.length === 0 && present.has(diffIds[i]!))
			onProgress({ status: 'Already exists', progressDetail: {}, id });
		else {
			onProgress({ status: 'Pulling fs layer', progressDetail: {}, id });
			missing.push(i);
		}
	}
	for (const i of missing) {
		const total = source.layers[i]!.compressed;
		const id = ids[i]!;
		yield* progress('Downloading', id, total, speed.download, onProgress, slowness);
		onProgress({ status: 'Verifying Checksum', progressDetail: {}, id });
		onProgress({ status: 'Download complete', progressDetail: {}, id });
	}
	for (const i of missing) {
		const layer = source.layers[i]!;
		const id = ids[i]!;
		yield* progress(
			'Extracting',
			id,
			layer.compressed,
			(speed.extract * layer.compressed) / Math.max(1, layer.unpacked),
			onProgress
		);
		onProgress({ status: 'Pull complete', progressDetail: {}, id });
		present.add(diffIds[i]!);
	}
}

/** Simulates the transfer of one layer, and reports progress every 100 ms. */
export function* progress(
	status: string,
	id: string,
	total: number,
	bytesPerMs: number,
	onProgress: (message: JsonMessage) => void,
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
		onProgress({
			status,
			progressDetail: { current: Math.round(current), total },
			progress: progressBar(Math.round(current), total),
			id
		});
	}
}

/** Renders a progress bar such as '[=====> ] 5.2MB/28.2MB' for POST /images/create. */
export function progressBar(current: number, total: number): string {
	const filled = Math.min(50, Math.trunc((current / total) * 50));
	return `[${'='.repeat(filled)}>${' '.repeat(50 - filled)}] ${humanSize(current).padStart(8)}/${humanSize(total)}`;
}
