import { createContext } from 'svelte';
import { MediaQuery } from 'svelte/reactivity';
import { pageLanguageOf, SOURCE_LANGUAGE, type LanguageTag } from '../../core/locale/languages.ts';
import { nearestTag } from '../../core/locale/nearest-tag.ts';
import { SITE_LANGUAGES } from '../routing/site-languages.ts';
import { classOf, currentLearner } from '../storage/progress/learner.ts';
import type { ScreenAppearance } from '../xterm/screens.ts';
import { isText, saveValue, loadValue } from '../storage/storage.ts';
import { deckScale, isDeck, PRESENTED_TERMINAL, withDeck } from './deck.ts';
import { defaultSizes, isSizes, layoutFor, type Layout, type Sizes } from './layout.ts';
import { loadTexts, textsOf } from './texts.ts';

type ThemeChoice = 'system' | 'light' | 'dark';

export const isTheme = (value: unknown): value is ThemeChoice =>
	value === 'system' || value === 'light' || value === 'dark';
const isBoolean = (value: unknown): value is boolean => typeof value === 'boolean';
const isNumber = (value: unknown): value is number => Number.isFinite(value);

/** Returns the site's language that's nearest to `wanted`, or else to the browser's preferences. */
export const offeredLanguage = (wanted = ''): LanguageTag =>
	nearestTag([wanted, ...navigator.languages], SITE_LANGUAGES) ?? SOURCE_LANGUAGE;

/** Returns the saved language, falling back to the browser's preference. */
export const initialLanguage = (): LanguageTag => offeredLanguage(loadValue('language', isText));

/** User preferences for the whole page, such as language, theme and pane sizes. */
export class Settings {
	/** The language in which the reader wants lessons. Stays English until the page's words for it have loaded. */
	lessonLanguage = $state<LanguageTag>(SOURCE_LANGUAGE);
	/** The language of the page's own words. */
	readonly language = $derived(pageLanguageOf(this.lessonLanguage));
	theme = $state<ThemeChoice>(loadValue('theme', isTheme) ?? 'system');
	private systemDark = $state(matchMedia('(prefers-color-scheme: dark)').matches);
	private readonly coarsePointer = new MediaQuery('(pointer: coarse)');
	singleKeys = $state(loadValue('keys', isBoolean) ?? true);
	asText = $state(loadValue('text', isBoolean) ?? false);
	hasSlowMotion = $state(loadValue('slow-motion', isBoolean) ?? true);
	/** True in presentation mode, which enlarges everything for a projector. */
	isPresenting = $state(isDeck(location.search));
	/** The text size that is set for the learner's class, in percent. */
	readonly textSize = classOf(currentLearner())?.size ?? 100;
	/** The UI's scale factor. 1 is the normal size. */
	scale = $state(deckScale(location.search, innerWidth, this.textSize / 100));
	layout = $state<Layout>(layoutFor(innerWidth / this.scale, innerHeight / this.scale));
	sizes = $state.raw<Sizes>(defaultSizes('desk', 1));
	/** The terminal's height, if the learner has chosen one. */
	terminalHeight = $state<number | undefined>();
	/** Called after a setting that affects the terminals has changed. */
	onChange: () => void = () => {};

	/** True in the phone layouts, which use a custom input row and open menus from the bottom. */
	touch = $derived(this.layout === 'phone' || this.layout === 'landscape');
	/** True on phones and tablets, where focusing a terminal or a field opens the on-screen keyboard. */
	hasTouch = $derived(this.touch || this.coarsePointer.current);
	t = $derived(textsOf(this.language));
	colorScheme = $derived<'light' | 'dark'>(this.theme === 'system' ? (this.systemDark ? 'dark' : 'light') : this.theme);

	constructor() {
		matchMedia('(prefers-color-scheme: dark)').addEventListener('change', (event) => {
			this.systemDark = event.matches;
			this.applyTheme();
		});
		addEventListener('resize', () => this.setLayout(layoutFor(innerWidth / this.scale, innerHeight / this.scale)));
		this.applyScale();
		this.applyTheme();
	}

	/** Turns presentation mode on or off. The mode is stored in the URL, so that it survives a reload. */
	setPresenting(on: boolean): void {
		const { pathname, search, hash } = location;
		history.replaceState(null, '', pathname + withDeck(search, on) + hash);
		this.isPresenting = on;
		this.scale = deckScale(location.search, innerWidth, this.textSize / 100);
		this.onChange();
		this.applyScale();
	}

	protected applyScale(): void {
		document.documentElement.style.fontSize = this.scale === 1 ? '' : `${this.scale * 100}%`;
		this.setLayout(layoutFor(innerWidth / this.scale, innerHeight / this.scale));
	}

	get screenOptions(): ScreenAppearance {
		const scale = this.scale * (this.isPresenting ? PRESENTED_TERMINAL : 1);
		return { ground: this.colorScheme, scale, language: this.language };
	}

	/** Loads a language's texts. Await this before calling `setLanguage`. */
	loadLanguage(language: LanguageTag): Promise<void> {
		return loadTexts(pageLanguageOf(language));
	}

	/** @param isChosen true if the reader chose the language, in which case it's saved for later visits */
	setLanguage(language: LanguageTag, isChosen: boolean): void {
		this.lessonLanguage = language;
		document.documentElement.lang = this.language;
		if (!isChosen) return;
		saveValue('language', language);
		this.onChange();
	}

	setTheme(theme: ThemeChoice): void {
		this.theme = theme;
		saveValue('theme', theme);
		this.applyTheme();
	}

	setSingleKeys(on: boolean): void {
		this.singleKeys = on;
		saveValue('keys', on);
	}

	setAsText(on: boolean): void {
		this.asText = on;
		saveValue('text', on);
	}

	setSlowMotion(on: boolean): void {
		this.hasSlowMotion = on;
		saveValue('slow-motion', on);
	}

	resize(sizes: Partial<Sizes>): void {
		this.sizes = { ...this.sizes, ...sizes };
		saveValue(this.sizesKey, this.sizes);
	}

	resetSize(which: keyof Sizes): void {
		this.resize({ [which]: defaultSizes(this.layout, this.scale)[which] });
	}

	/** @param height the height in pixels, or undefined to size the terminal automatically */
	setTerminalHeight(height: number | undefined): void {
		this.terminalHeight = height;
		saveValue(`${this.sizesKey}.terminal`, height ?? 0);
	}

	protected setLayout(layout: Layout): void {
		this.layout = layout;
		this.sizes = loadValue(this.sizesKey, isSizes) ?? defaultSizes(layout, this.scale);
		// The terminal's height has its own key. Older versions saved it with the other sizes even if the user had never
		// set it, so that value is ignored.
		this.terminalHeight = loadValue(`${this.sizesKey}.terminal`, isNumber) || undefined;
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
