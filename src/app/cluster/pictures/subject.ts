import type { Component } from 'svelte';
import type { Language } from '../../../core/locale/languages.ts';
import type { ClusterView } from '../../../core/view/cluster.ts';
import type { Film, Scene } from '../film/film.ts';
import type { Mask } from './mask/mask.ts';

export type PictureFormat = 'gif' | 'png' | 'svg';

/** What the dialog saves: a story, a figure or a diagram. Its pictures take the values that the author has chosen to show. */
export interface Subject {
	/** The file's name, without an extension. */
	name: string;
	language: Language;
	/** The picture for PNG and SVG. */
	still(shown: ReadonlySet<string>): Content & { scene: Scene };
	/** Builds the film for a GIF. Undefined if there's nothing to animate. */
	film: ((shown: ReadonlySet<string>) => Promise<Content & { film: Film }>) | undefined;
	/** Where the picture links to. A session has no address if it turns out differently without its passwords. */
	link: { to: 'session' | 'figure'; address(): Promise<string | undefined> };
	/** A further drawing above the diagram. */
	Above?: Component<{ cluster: ClusterView; now: number; width: number; language: Language; asText: boolean }>;
}

interface Content {
	/** The mask that has been applied to the picture's data, commands and captions. */
	mask: Mask;
	/** Lines of text at the picture's top. */
	heading: readonly string[];
	/** The text alternative. */
	alt: string;
}
