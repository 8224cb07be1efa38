// The part of gifenc that we use. The package has no types.
declare module 'gifenc' {
	type Palette = number[][];

	interface FrameOptions {
		palette: Palette;
		/** In ms. */
		delay: number;
		transparent: boolean;
		transparentIndex: number;
		dispose: number;
	}

	export function GIFEncoder(): {
		writeFrame(indexes: Uint8Array, width: number, height: number, options: FrameOptions): void;
		finish(): void;
		bytes(): Uint8Array<ArrayBuffer>;
		bytesView(): Uint8Array;
	};
	export function quantize(rgba: Uint8Array, maxColors: number): Palette;
	export function nearestColorIndex(palette: Palette, colour: number[]): number;
}
