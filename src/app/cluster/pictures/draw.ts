import { sum } from 'd3';
import { mount, unmount } from 'svelte';
import { Lazy } from '../../ui/loading/lazy.svelte.ts';
import { creditedSite } from '../../ui/pictures/credit.ts';
import { canvasOf } from '../../ui/pictures/save-picture.ts';
import { svgText, tracedSvg } from '../../ui/pictures/standalone-svg.ts';
import type { Scene } from '../film/film.ts';
import { loadFilm } from '../film/load-film.ts';
import { Reel } from '../film/reel.ts';
import { framesOf, MAX_MEGABYTES, TooLargeError, withMotions } from './frames.ts';
import type { Mask } from './mask/mask.ts';
import { drawAt, lengthOf, motionsOf, type Motion } from './motions.ts';
import Sheet from './Sheet.svelte';
import type { PictureFormat, Subject } from './subject.ts';

const ENCODER = new Lazy(() => import('../../ui/pictures/gif-writer.ts'));
/** The share of a GIF's time that goes into measuring its scenes, and then into tracing them. */
const PASS = 0.1;
/** A scene whose traveller has made no more than this share of its way is the first of that way. */
const FIRST_SHARE = 0.01;

export interface Drawn {
	file: Blob;
	alt: string;
	/** Knows the values that the picture hides. */
	mask: Mask;
	/** An SVG document of the picture, or of a GIF's last frame. */
	poster: string;
	/** A GIF's length in ms. */
	ms?: number;
}

/** The functions that Sheet.svelte exports. */
interface SheetApi {
	show(scene: Scene, share?: number): Promise<HTMLElement>;
	measure(): void;
	fit(): void;
}

interface Job {
	/** The hidden values that the author has chosen to show. */
	shown: ReadonlySet<string>;
	signal: AbortSignal;
	/** Called with the share of the work that's done. */
	onprogress(share: number): void;
}

/** @throws TooLargeError, or the signal's reason once it's aborted */
export function draw(subject: Subject, format: PictureFormat, job: Job): Promise<Drawn> {
	return format === 'gif' ? drawGif(subject, job) : drawStill(subject, format, job);
}

async function drawStill(subject: Subject, format: 'png' | 'svg', job: Job): Promise<Drawn> {
	const { scene, heading, alt, mask } = subject.still(job.shown);
	await loadFilm({ shots: [scene] }, subject.language);
	const layout = { heading, hasTerminal: scene.command !== undefined, isFilm: false };
	const poster = await withSheet(subject, layout, async (sheet) => {
		await sheet.show(scene);
		sheet.measure();
		sheet.fit();
		return svgText(tracedSvg(await sheet.show(scene), alt, mask.sentence));
	});
	const file =
		format === 'svg' ? new Blob([poster], { type: 'image/svg+xml' }) : await (await canvasOf(poster)).convertToBlob();
	return { file, alt, mask, poster };
}

async function drawGif(subject: Subject, job: Job): Promise<Drawn> {
	const [{ film, heading, alt, mask }, { GifWriter }] = await Promise.all([
		subject.film!(job.shown),
		ENCODER.request()
	]);
	await loadFilm(film, subject.language);
	const reel = new Reel(film);
	const scenes = framesOf(reel);
	const hasTerminal = film.shots.some(({ command }) => command);
	const sceneOf = (index: number): Scene => {
		job.signal.throwIfAborted();
		return reel.sceneAt(scenes[index]!.position);
	};
	const traced = await withSheet(subject, { heading, hasTerminal, isFilm: true }, async (sheet) => {
		for (const i of scenes.keys()) {
			const scene = sceneOf(i);
			// Only the traveller moves during most of its way.
			if (scene.share > FIRST_SHARE && scene.share < 1) continue;
			await sheet.show(scene);
			sheet.measure();
			job.onprogress((PASS * (i + 1)) / scenes.length);
		}
		sheet.fit();
		const drawings: { diagram: Scene['diagram']; drawing: SVGElement; motions: Motion[] }[] = [];
		for (const [i, { position, ms }] of scenes.entries()) {
			const scene = sceneOf(i);
			const drawing = tracedSvg(await sheet.show(scene, Math.min(1, (position + ms) / reel.ms)), alt, mask.sentence);
			const before = drawings.findLast(({ diagram }) => diagram === scene.diagram)?.drawing;
			// Many sites show the first frame as a still, so it has to be complete.
			drawings.push({
				diagram: scene.diagram,
				drawing,
				motions: motionsOf(drawing, i === 0 ? drawing : before, scene)
			});
			job.onprogress(PASS + (PASS * (i + 1)) / scenes.length);
		}
		return drawings;
	});
	const motionMs = traced.map(({ motions }) => lengthOf(motions));
	const frames = withMotions(scenes, motionMs).flatMap((own, i) => own.map((frame) => ({ ...frame, ...traced[i]! })));
	const gif = new GifWriter();
	let poster = '';
	for (const [i, { drawing, motions, position, ms }] of frames.entries()) {
		job.signal.throwIfAborted();
		drawAt(motions, position);
		poster = svgText(drawing);
		const canvas = await canvasOf(poster);
		gif.add(canvas.getContext('2d')!.getImageData(0, 0, canvas.width, canvas.height), ms);
		if (gif.size > MAX_MEGABYTES * 1e6) throw new TooLargeError();
		job.onprogress(2 * PASS + ((1 - 2 * PASS) * (i + 1)) / frames.length);
	}
	return { file: new Blob([gif.finish()], { type: 'image/gif' }), alt, mask, poster, ms: sum(frames, ({ ms }) => ms) };
}

async function withSheet<T>(
	{ language, Above }: Subject,
	layout: { heading: readonly string[]; hasTerminal: boolean; isFilm: boolean },
	use: (sheet: SheetApi) => Promise<T>
): Promise<T> {
	const props = { ...layout, language, site: creditedSite(), ...(Above && { Above }) };
	const sheet = mount(Sheet, { target: document.body, props }) as SheetApi;
	try {
		return await use(sheet);
	} finally {
		void unmount(sheet);
	}
}
