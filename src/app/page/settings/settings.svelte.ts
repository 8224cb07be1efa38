import { createContext } from 'svelte';
import { isLanguage, preferredLanguage, SOURCE_LANGUAGE, type Language } from '../../../languages/table.ts';
import { classOf, currentLearner } from '../../work/progress/learner.ts';
import type { ScreenLook } from '../../panes/xterm/screens.ts';
import { keep, kept } from '../../work/storage/storage.ts';
import { deckScale, isDeck, withDeck } from './deck.ts';
import { defaultSizes, isSizes, layoutFor, type Layout, type Sizes } from './layout.ts';
import { loadTexts, textsOf } from './texts.ts';

type ThemeChoice = 'system' | 'light' | 'dark';

const isTheme = (value: unknown): value is ThemeChoice => value === 'system' || value === 'light' || value === 'dark';
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';
const isNumber = (value: unknown): value is number => Number.isFinite(value);

/** The language that the reader has chosen, or else their browser's. */
export const wantedLanguage = (): Language => kept('language', isLanguage) ?? preferredLanguage(navigator.languages);

/** How the page looks and speaks: language, theme, sizes, and what else somebody can choose for all of it. */
export class Settings {
	/** English until the language that the reader wants is loaded. */
	language = $state<Language>(SOURCE_LANGUAGE);
	theme = $state<ThemeChoice>(kept('theme', isTheme) ?? 'system');
	private systemDark = $state(matchMedia('(prefers-color-scheme: dark)').matches);
	singleKeys = $state(kept('keys', isBoolean) ?? true);
	screenReader = $state(kept('reader', isBoolean) ?? false);
	asText = $state(kept('text', isBoolean) ?? false);
	/** Others look at this screen, too: on a wall, or through a beamer. */
	isPresenting = $state(isDeck(location.search));
	/** What the learner's class has chosen, in per cent. */
	readonly textSize = classOf(currentLearner())?.size ?? 100;
	/** How much larger than usual everything is. */
	scale = $state(deckScale(location.search, innerWidth, this.textSize / 100));
	layout = $state<Layout>(layoutFor(innerWidth / this.scale, innerHeight / this.scale));
	sizes = $state.raw<Sizes>(defaultSizes('desk', 1));
	/** The terminal's height, if the learner has chosen one. */
	terminalHeight = $state<number | undefined>();
	/** Something has changed that terminals have to follow, or that was stored. */
	onChange: () => void = () => {};

	/** Worked with a thumb: an input row of our own, menus from the foot. */
	touch = $derived(this.layout === 'phone' || this.layout === 'landscape');
	t = $derived(textsOf(this.language));
	ground = $derived<'light' | 'dark'>(this.theme === 'system' ? (this.systemDark ? 'dark' : 'light') : this.theme);

	constructor() {
		matchMedia('(prefers-color-scheme: dark)').addEventListener('change', (event) => {
			this.systemDark = event.matches;
			this.applyTheme();
		});
		addEventListener('resize', () => this.setLayout(layoutFor(innerWidth / this.scale, innerHeight / this.scale)));
		this.applyScale();
		this.applyTheme();
	}

	/** Large type is in the address, so that a reload keeps it. */
	setPresenting(on: boolean): void {
		const { pathname, search, hash } = location;
		history.replaceState(null, '', pathname + withDeck(search, on) + hash);
		this.isPresenting = on;
		this.scale = deckScale(location.search, innerWidth, this.textSize / 100);
		this.onChange();
		this.applyScale();
	}

	private applyScale(): void {
		document.documentElement.style.fontSize = this.scale === 1 ? '' : `${this.scale * 100}%`;
		this.setLayout(layoutFor(innerWidth / this.scale, innerHeight / this.scale));
	}

	get screenLook(): ScreenLook {
		return { ground: this.ground, reader: this.screenReader, scale: this.scale, language: this.language };
	}

	/** To be awaited before `setLanguage`. */
	loadLanguage(language: Language): Promise<void> {
		return loadTexts(language);
	}

	/** @param isChosen by the reader, who wants it next time, too */
	setLanguage(language: Language, isChosen: boolean): void {
		this.language = document.documentElement.lang = language;
		if (!isChosen) return;
		keep('language', language);
		this.onChange();
	}

	setTheme(theme: ThemeChoice): void {
		this.theme = theme;
		keep('theme', theme);
		this.applyTheme();
	}

	setSingleKeys(on: boolean): void {
		this.singleKeys = on;
		keep('keys', on);
	}

	setScreenReader(on: boolean): void {
		this.screenReader = on;
		keep('reader', on);
		this.onChange();
	}

	setAsText(on: boolean): void {
		this.asText = on;
		keep('text', on);
	}

	resize(sizes: Partial<Sizes>): void {
		this.sizes = { ...this.sizes, ...sizes };
		keep(this.sizesKey, this.sizes);
	}

	resetSize(which: keyof Sizes): void {
		this.resize({ [which]: defaultSizes(this.layout, this.scale)[which] });
	}

	/** @param height undefined: what the diagram leaves */
	setTerminalHeight(height: number | undefined): void {
		this.terminalHeight = height;
		keep(`${this.sizesKey}.terminal`, height ?? 0);
	}

	protected setLayout(layout: Layout): void {
		this.layout = layout;
		this.sizes = kept(this.sizesKey, isSizes) ?? defaultSizes(layout, this.scale);
		// Older pages stored a height with the other sizes, whether somebody had chosen it or not. That one is ignored.
		this.terminalHeight = kept(`${this.sizesKey}.terminal`, isNumber) || undefined;
	}

	private get sizesKey(): string {
		return `sizes.${this.layout}${this.scale === 1 ? '' : `.${this.scale}`}`;
	}

	private applyTheme(): void {
		const root = document.documentElement;
		if (this.theme === 'system') delete root.dataset['theme'];
		else root.dataset['theme'] = this.theme;
		this.onChange();
	}
}

export const [useSettings, provideSettings] = createContext<Settings>();
