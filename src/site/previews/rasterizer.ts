// Converts the previews to PNG without a browser.
import { existsSync, readFileSync } from 'node:fs';
import { basename } from 'node:path';
import { pathToFileURL } from 'node:url';
import type * as Resvg from '@resvg/resvg-wasm';
import { LANGUAGE_INFO, type Language } from '../../core/locale/languages.ts';
import { inPackage, inProject } from '../project-paths.ts';

const RESVG = '@resvg/resvg-wasm/index.mjs';
const WASM = '@resvg/resvg-wasm/index_bg.wasm';
const FONTS = ['sans', 'mono'].flatMap((face) =>
	[400, 700].map((weight) => `@fontsource/ibm-plex-${face}/files/ibm-plex-${face}-latin-${weight}-normal.woff2`)
);
/** The files in node_modules that the rasteriser loads. The package has unchanged copies in `lib/png`. */
export const RASTERIZER_FILES = [RESVG, WASM, ...FONTS];

/** Where macOS, Windows and the common Linux distributions install a Chinese font. It's too large for us to ship. */
const CHINESE_FONTS = [
	'/System/Library/Fonts/Hiragino Sans GB.ttc',
	`${process.env['WINDIR'] ?? 'C:/Windows'}/Fonts/msyh.ttc`,
	'/usr/share/fonts/opentype/noto/NotoSansCJK-Regular.ttc',
	'/usr/share/fonts/noto-cjk/NotoSansCJK-Regular.ttc',
	'/usr/share/fonts/noto/NotoSansCJK-Regular.ttc',
	'/usr/share/fonts/google-noto-sans-cjk-fonts/NotoSansCJK-Regular.ttc',
	'/usr/share/fonts/truetype/wqy/wqy-microhei.ttc'
];
/** Matches the characters that our own fonts lack. */
const NOT_LATIN = /[^\n -~\u00a0-\u00ff–—‘’“”•…‹›€−]/gu;
const CHINESE = /[\p{Script=Han}\u3000-\u303f\uff00-\uffef]/u;
/** Substitutes for the diagrams' characters that our fonts lack. */
const SUBSTITUTES: Readonly<Record<string, string>> = { '→': '›', '←': '‹', '\u202f': '\u00a0' };

export interface Rasterizer {
	/** Returns true if there's a font for the language, judging by its own name. */
	canDraw: (language: Language) => boolean;
	/** Leaves out the characters for which there's no font. */
	toPng: (svg: string, width: number) => Uint8Array;
}

let loading: Promise<typeof Resvg> | undefined;

/** @param chineseFonts the files to try, in order */
export async function loadRasterizer(chineseFonts: readonly string[] = CHINESE_FONTS): Promise<Rasterizer> {
	const resvg = await (loading ??= loadResvg());
	const latin = FONTS.map((font) => readFileSync(pathOf(font)));
	const file = chineseFonts.find((path) => existsSync(path));
	const chinese = file === undefined ? [] : [readFileSync(file)];
	const drawable = (text: string): string =>
		text.replace(NOT_LATIN, (sign) => SUBSTITUTES[sign] ?? (file !== undefined && CHINESE.test(sign) ? sign : ''));
	return {
		canDraw: (language) => drawable(LANGUAGE_INFO[language].name) === LANGUAGE_INFO[language].name,
		toPng(svg, width) {
			const named = drawable(svg)
				.replaceAll('currentcolor', 'currentColor')
				.replaceAll('system-ui,sans-serif', 'IBM Plex Sans')
				.replaceAll('ui-monospace,Menlo,Consolas,monospace', 'IBM Plex Mono');
			const image = new resvg.Resvg(named, {
				font: { fontBuffers: CHINESE.test(named) ? [...latin, ...chinese] : latin },
				fitTo: { mode: 'width', value: width },
				background: 'white'
			});
			const rendered = image.render();
			const png = rendered.asPng();
			rendered.free();
			image.free();
			return png;
		}
	};
}

async function loadResvg(): Promise<typeof Resvg> {
	const resvg = (await import(/* @vite-ignore */ pathToFileURL(pathOf(RESVG)).href)) as typeof Resvg;
	await resvg.initWasm(readFileSync(pathOf(WASM)));
	return resvg;
}

function pathOf(file: string): string {
	const packed = inPackage(`png/${basename(file)}`);
	return existsSync(packed) ? packed : inProject(`node_modules/${file}`);
}
