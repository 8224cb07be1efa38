/** The script in an essay's `<head>`. It implements all interaction except playing the figures. */
import { isDeck } from '../../page/settings/deck.ts';
import { followParts } from './follow-parts.ts';
import { loadFigures } from './load-figures.ts';
import { passLanguage } from './pass-language.ts';
import { offerSlides } from './slides.ts';
import { applyTheme, offerTheme } from './theme.ts';

applyTheme();
passLanguage();
document.documentElement.toggleAttribute('data-deck', isDeck(location.search));
addEventListener('DOMContentLoaded', () => {
	offerTheme();
	offerSlides();
	followParts();
	loadFigures();
});
