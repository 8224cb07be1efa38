/** The script in an essay's `<head>`. It implements all interaction except playing the figures. */
import { isDeck } from '../../settings/deck.ts';
import { trackSection } from './track-section.ts';
import { loadFigures } from './load-figures.ts';
import { passLanguage } from './pass-language.ts';
import { initSlides } from './slides.ts';
import { applyTheme, initThemeToggle } from './theme.ts';

applyTheme();
passLanguage();
document.documentElement.toggleAttribute('data-deck', isDeck(location.search));
addEventListener('DOMContentLoaded', () => {
	initThemeToggle();
	initSlides();
	trackSection();
	loadFigures();
});
