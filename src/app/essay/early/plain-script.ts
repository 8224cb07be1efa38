/** The script for static pages that contain only text and a `StaticHeader`. */
import { passLanguage } from './pass-language.ts';
import { applyTheme, initThemeToggle } from './theme.ts';

applyTheme();
passLanguage();
addEventListener('DOMContentLoaded', initThemeToggle);
