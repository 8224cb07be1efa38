import { GIFEncoder, nearestColorIndex, quantize } from 'gifenc';

/** The most frequent colours of a frame are kept exactly. Otherwise, redrawn areas would stand out from the background. */
const EXACT_COLOURS = 127;
/** The number of colours that stand in for all others, which are mostly the smoothed edges of shapes. */
const OTHER_COLOURS = 128;
/** The palette index of pixels that are the same as in the frame before. */
const UNCHANGED = 0;
/** The GIF disposal method that leaves a frame in place below the next one. */
const KEEP = 1;

/** Encodes opaque frames of one size as a looping GIF. Each frame only stores the pixels that have changed. */
export class GifWriter {
	private readonly encoder = GIFEncoder();
	private previous: Uint32Array | undefined;

	/** The number of bytes so far. */
	get size(): number {
		return this.encoder.bytesView().length;
	}

	add({ data, width, height }: Pick<ImageData, 'data' | 'width' | 'height'>, ms: number): void {
		const pixels = new Uint32Array(data.buffer);
		const { previous } = this;
		if (previous && previous.length !== pixels.length) throw new Error("The GIF's frames differ in size.");
		const counts = new Map<number, number>();
		forEachRun(pixels, previous, (colour, from, to) => counts.set(colour, (counts.get(colour) ?? 0) + to - from));
		const colours = [...counts.keys()].sort((a, b) => counts.get(b)! - counts.get(a)!);
		const others = new Uint8Array(Uint32Array.from(colours.slice(EXACT_COLOURS)).buffer);
		const palette = [
			...colours.slice(0, EXACT_COLOURS).map(rgbOf),
			...(others.length > 0 ? quantize(others, OTHER_COLOURS) : [])
		];
		const indexOf = new Map(
			colours.map((colour, i) => [colour, 1 + (i < EXACT_COLOURS ? i : nearestColorIndex(palette, rgbOf(colour)))])
		);
		const indexes = new Uint8Array(pixels.length).fill(UNCHANGED);
		forEachRun(pixels, previous, (colour, from, to) => indexes.fill(indexOf.get(colour)!, from, to));
		this.encoder.writeFrame(indexes, width, height, {
			palette: [[255, 255, 255], ...palette],
			delay: ms,
			transparent: previous !== undefined,
			transparentIndex: UNCHANGED,
			dispose: KEEP
		});
		this.previous = pixels;
	}

	finish(): Uint8Array<ArrayBuffer> {
		this.encoder.finish();
		return this.encoder.bytes();
	}
}

/** Calls `visit` for each run of one colour that starts with a changed pixel. `to` is exclusive. */
function forEachRun(
	pixels: Uint32Array,
	previous: Uint32Array | undefined,
	visit: (colour: number, from: number, to: number) => void
): void {
	for (let i = 0; i < pixels.length;) {
		const from = i++;
		const colour = pixels[from]!;
		if (previous?.[from] === colour) continue;
		while (pixels[i] === colour && previous?.[i] !== colour) i++;
		visit(colour, from, i);
	}
}

const rgbOf = (colour: number): number[] => [colour & 0xff, (colour >> 8) & 0xff, (colour >> 16) & 0xff];
